package system

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"

	"gongzhi/internal/embedded"
	"gongzhi/internal/ops"
	"gongzhi/procedure"
	"gongzhi/store/storetest"
	"gongzhi/test/filetest"
	"gongzhi/test/pgtest"
)

// TestDrillClusterRestore: a backup that is taken while people work goes on in another place. One of the record alone,
// put under an engine that is further, gives no number twice, and what it has lost can be cleared.
func TestDrillClusterRestore(t *testing.T) {
	t.Parallel()
	tools := pgtest.Binaries(t)
	place := func(c *cluster, dsn string) (at *cluster, engineDSN, listen string) {
		engineDSN, listen = pgtest.Schema(t), freeAddress(t)
		return c.with(
			dsn,
			"PATH="+tools+":"+os.Getenv("PATH"),
			"GONGZHI_TEMPORAL_DATABASE_URL="+engineDSN,
			"GONGZHI_TEMPORAL_ADDRESS="+listen,
			"GONGZHI_BLOB_URL=file://"+t.TempDir(),
		), engineDSN, listen
	}
	refuses := func(c *cluster, why string, args ...string) {
		out, err := command(t.Context(), c.env, "gongzhi-server", args...).CombinedOutput()
		require.Error(t, err)
		require.Contains(t, string(out), why)
	}
	c, engineDSN, listen := place(clusterOn(t, pgtest.Schema(t), "").changed("GONGZHI_TEMPORAL_SEARCH=yes"), "")
	programs := []*program{temporalOn(t, engineDSN, listen), c.worker(t), c.server(t)}
	w := newTown(programs[2].url, c.password)
	direct, err := client.Dial(client.Options{HostPort: listen, Namespace: embedded.DefaultNamespace})
	require.NoError(t, err)
	defer direct.Close()
	finds := func(n int64, query string) {
		eventually(t, query, settleLimit, func() bool {
			r, err := direct.CountWorkflow(t.Context(), &workflowservice.CountWorkflowExecutionsRequest{Query: query})
			return err == nil && r.Count == n
		})
	}
	first := w.fileAtLength(t, leftAlone)
	finds(1, "GongzhiUnit = 'XW-TJJ' AND GongzhiStages = '形式审查' AND GongzhiDue = '"+
		w.task(t, first, "formal-review", "office.qian").Day+"'")
	w.answer(t, "office.qian", first, "formal-review", procedure.Accept, "", w.attach(t, "office.qian"))
	finds(1, "GongzhiHolders = '0202'")
	finds(0, "GongzhiStages = '形式审查'")

	whole, alone := filepath.Join(t.TempDir(), "whole.zip"), filepath.Join(t.TempDir(), "alone.zip")
	c.command(t, "", "backup", alone, "--record-only")
	k, stop := busy(t, w)
	written := k.more(t, 10)
	c.command(t, "", "backup", whole)
	stop()
	require.Empty(t, k.failures)
	refuses(c, "不会覆盖现有数据", "restore", whole)
	given := storetest.QueryRows(t, c.open(t), "SELECT number FROM cases ORDER BY number")
	finds(1, "WorkflowId = '"+procedure.WorkflowID(given[len(given)-1])+"'")
	programs[1].stop(t)
	programs[2].stop(t)

	older := c.with(pgtest.Schema(t), "GONGZHI_TEMPORAL_DATABASE_URL=")
	require.Contains(t, older.command(t, "", "restore", alone), "流程引擎：不在备份里")
	older.worker(t)
	behind := newTown(older.server(t).url, c.password)
	require.NotContains(t, given, behind.fileAtLength(t, "恢复以后的"))

	there, engineDSN, listen := place(c, pgtest.Schema(t))
	content := filetest.Read(t, whole)
	content[1000] ^= 1
	require.NoError(t, os.WriteFile(alone, content, 0o600))
	refuses(there, "已损坏", "restore", alone)
	require.Contains(t, there.command(t, "", "restore", whole), "1 个附件\n记录完整")
	temporalOn(t, engineDSN, listen)
	there.worker(t)
	db := there.open(t)
	goOn(t, w.moved(there.server(t).url))
	eventually(t, "what was under way is settled", sweepLimit, func() bool { return pending(t, db) == 0 })
	require.Empty(t, lost(t, db, written))

	eventually(t, "a lost case is on the list", 2*sweepLimit, func() bool {
		return len(behind.stuck(t, ops.Disagree)) > 0
	})
	orphan := behind.stuck(t, ops.Disagree)[0]
	behind.abandon(t, orphan)
	finds(1, "ExecutionStatus = 'Terminated' AND WorkflowId = '"+procedure.WorkflowID(orphan.Cause)+"'")
}
