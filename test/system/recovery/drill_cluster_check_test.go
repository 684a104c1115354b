package recovery

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// TestDrillClusterBackupCheck checks encrypted backups of a cluster on Temporal's own server and PostgreSQL. A whole
// one passes. The check fails for an engine that lacks a case, and for other keys.
func TestDrillClusterBackupCheck(t *testing.T) {
	t.Parallel()
	tools := pgtest.Binaries(t)
	engineDSN := pgtest.Schema(t)
	listen := systemtest.FreeAddress(t)
	c := systemtest.ClusterOn(t, pgtest.Schema(t), listen).Changed("PATH="+tools+":"+os.Getenv("PATH"),
		"GONGZHI_TEMPORAL_DATABASE_URL="+engineDSN, "GONGZHI_PAYLOAD_KEY="+strings.Repeat("0c", 32),
		"GONGZHI_BACKUP_PASSPHRASE=一句够长的口令 of words")
	emptyCluster := func() *systemtest.Cluster {
		return c.With(pgtest.Schema(t), "GONGZHI_TEMPORAL_DATABASE_URL="+pgtest.Schema(t),
			"GONGZHI_BLOB_URL=file://"+t.TempDir())
	}
	programs := []*systemtest.Program{systemtest.TemporalOn(t, engineDSN, listen), c.Worker(t), c.Server(t)}
	w := systemtest.NewTown(programs[2].URL, c.Password)
	first := w.FileAtLength(t, "引擎里还在的")
	second := w.FileAtLength(t, "引擎里丢了的")

	whole := filepath.Join(t.TempDir(), "whole.zip")
	c.Command(t, "", "backup", whole)
	for _, p := range programs {
		p.Kill()
	}
	require.Len(t, storetest.QueryRows(t, c.Open(t), "SELECT value FROM settings WHERE id = 'backup.good'"), 1)
	require.Contains(t, emptyCluster().Command(t, "", "restore", whole), "2 件在办的办件都在它的数据里\n流程引擎：加密的 2 件")

	fails := func(c *systemtest.Cluster, args ...string) string {
		out, err := systemtest.Command(t.Context(), c.Env, "gongzhi-server", args...).CombinedOutput()
		require.Error(t, err, "%s", out)
		return string(out)
	}
	_, err := c.With(engineDSN).Open(t).
		Exec("DELETE FROM executions WHERE workflow_id = $1", procedure.WorkflowID(second))
	require.NoError(t, err)
	lacking := filepath.Join(t.TempDir(), "lacking.zip")
	missing := "有 1 件不在流程引擎的数据里：" + second + "。它们要用 gongzhi-server recover"
	require.Contains(t, fails(c, "backup", lacking), missing)
	otherKeys := emptyCluster().Changed("GONGZHI_PAYLOAD_KEY="+strings.Repeat("1d", 32),
		"GONGZHI_BALLOT_KEY="+strings.Repeat("1e", 32))
	said := fails(otherKeys, "restore", lacking)
	for _, fault := range []string{missing, "表决密钥不对", "引擎密钥不对", "解不开流程引擎里的 1 件办件：" + first} {
		require.Contains(t, said, fault)
	}
}
