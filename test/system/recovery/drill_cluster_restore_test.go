package recovery

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"

	"gongzhi/internal/embedded"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/filetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// TestDrillClusterRestore: a backup that is taken while people work goes on in another place. One of the record alone,
// put under an engine that is further, gives no number twice, and what it has lost can be cleared.
func TestDrillClusterRestore(t *testing.T) {
	t.Parallel()
	tools := pgtest.Binaries(t)
	place := func(c *systemtest.Cluster, dsn string) (at *systemtest.Cluster, engineDSN, listen string) {
		engineDSN, listen = pgtest.Schema(t), systemtest.FreeAddress(t)
		return c.With(
			dsn,
			"PATH="+tools+":"+os.Getenv("PATH"),
			"GONGZHI_TEMPORAL_DATABASE_URL="+engineDSN,
			"GONGZHI_TEMPORAL_ADDRESS="+listen,
			"GONGZHI_BLOB_URL=file://"+t.TempDir(),
		), engineDSN, listen
	}
	refuses := func(c *systemtest.Cluster, why string, args ...string) {
		out, err := systemtest.Command(t.Context(), c.Env, "gongzhi-server", args...).CombinedOutput()
		require.Error(t, err)
		require.Contains(t, string(out), why)
	}
	c, engineDSN, listen := place(systemtest.ClusterOn(t, pgtest.Schema(t), "").Changed("GONGZHI_TEMPORAL_SEARCH=yes"),
		"")
	programs := []*systemtest.Program{systemtest.TemporalOn(t, engineDSN, listen), c.Worker(t), c.Server(t)}
	w := systemtest.NewTown(programs[2].URL, c.Password)
	direct, err := client.Dial(client.Options{HostPort: listen, Namespace: embedded.DefaultNamespace})
	require.NoError(t, err)
	defer direct.Close()
	finds := func(n int64, query string) {
		systemtest.Eventually(t, query, systemtest.SettleLimit, func() bool {
			r, err := direct.CountWorkflow(t.Context(), &workflowservice.CountWorkflowExecutionsRequest{Query: query})
			return err == nil && r.Count == n
		})
	}
	first := w.FileAtLength(t, systemtest.LeftAlone)
	finds(1, "GongzhiUnit = 'XW-TJJ' AND GongzhiStages = '形式审查' AND GongzhiDue = '"+
		w.Task(t, first, "formal-review", "office.qian").Day+"'")
	w.Answer(t, "office.qian", first, "formal-review", procedure.Accept, "", w.Attach(t, "office.qian"))
	finds(1, "GongzhiHolders = '0202'")
	finds(0, "GongzhiStages = '形式审查'")

	whole, alone := filepath.Join(t.TempDir(), "whole.zip"), filepath.Join(t.TempDir(), "alone.zip")
	c.Command(t, "", "backup", alone, "--record-only")
	k, stop := systemtest.Busy(t, w)
	written := k.More(t, 10)
	c.Command(t, "", "backup", whole)
	stop()
	require.Empty(t, k.Failures)
	refuses(c, "不会覆盖现有数据", "restore", whole)
	given := storetest.QueryRows(t, c.Open(t), "SELECT number FROM cases ORDER BY number")
	finds(1, "WorkflowId = '"+procedure.WorkflowID(given[len(given)-1])+"'")
	programs[1].Stop(t)
	programs[2].Stop(t)

	older := c.With(pgtest.Schema(t), "GONGZHI_TEMPORAL_DATABASE_URL=")
	require.Contains(t, older.Command(t, "", "restore", alone), "流程引擎：不在备份里")
	older.Worker(t)
	behind := systemtest.NewTown(older.Server(t).URL, c.Password)
	require.NotContains(t, given, behind.FileAtLength(t, "恢复以后的"))

	there, engineDSN, listen := place(c, pgtest.Schema(t))
	content := filetest.Read(t, whole)
	content[1000] ^= 1
	require.NoError(t, os.WriteFile(alone, content, 0o600))
	refuses(there, "已损坏", "restore", alone)
	require.Contains(t, there.Command(t, "", "restore", whole), "1 个附件\n记录完整")
	systemtest.TemporalOn(t, engineDSN, listen)
	there.Worker(t)
	db := there.Open(t)
	systemtest.GoOn(t, w.Moved(there.Server(t).URL))
	systemtest.Eventually(t, "what was under way is settled", systemtest.SweepLimit,
		func() bool { return systemtest.Pending(t, db) == 0 })
	require.Empty(t, systemtest.Lost(t, db, written))

	systemtest.Eventually(t, "a lost case is on the list", 2*systemtest.SweepLimit, func() bool {
		return len(behind.Stuck(t, ops.Disagree)) > 0
	})
	orphan := behind.Stuck(t, ops.Disagree)[0]
	behind.Abandon(t, orphan)
	finds(1, "ExecutionStatus = 'Terminated' AND WorkflowId = '"+procedure.WorkflowID(orphan.Cause)+"'")
}
