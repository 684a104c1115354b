package recovery

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// TestUnusableBackupsFail: neither backup nor restore passes a folder that could not go on.
func TestUnusableBackupsFail(t *testing.T) {
	t.Parallel()
	dir, k := released.OpenKept(t, filepath.Join(systemtest.Release("2805cae"), "data.tar.gz"))
	data := filepath.Join(dir, "data")
	engine := filepath.Join(data, "temporal.db")
	systemtest.Must(t, "migrate", "--data", data)
	bothFail := func(name string, want ...string) {
		file := filepath.Join(dir, name+".zip")
		for _, out := range []string{
			mustFail(t, "backup", file, "--data", data),
			mustFail(t, "restore", file, "--data", filepath.Join(dir, name)),
		} {
			for _, words := range want {
				require.Contains(t, out, words)
			}
		}
	}
	systemtest.ExecOn(t, engine, `DELETE FROM current_executions WHERE workflow_id = ?`,
		procedure.WorkflowID(k.Cases["voting"]))
	systemtest.ExecOn(
		t,
		engine,
		`DELETE FROM history_node WHERE node_id > 1 AND tree_id = (SELECT run_id FROM current_executions WHERE workflow_id = ?)`,
		procedure.WorkflowID(k.Cases["decision"]),
	)
	db := systemtest.OpenFile(t, engine)
	var root, size int
	require.NoError(t, db.QueryRow(
		"SELECT rootpage, page_size FROM sqlite_master, pragma_page_size WHERE name = 'timer_tasks'",
	).Scan(&root, &size))
	require.NoError(t, db.Close())
	key := filetest.Read(t, filepath.Join(data, "ballot.key"))
	require.NoError(t, os.WriteFile(filepath.Join(data, "ballot.key"), []byte(strings.Repeat("1e", 32)), 0o600))
	bothFail("lacking", "有 1 件不在流程引擎的数据里："+k.Cases["voting"], "残缺或者读不出来："+k.Cases["decision"],
		"gongzhi recover", "表决密钥不对")

	require.NoError(t, os.WriteFile(filepath.Join(data, "ballot.key"), key, 0o600))
	content := filetest.Read(t, engine)
	clear(content[(root-1)*size : root*size])
	require.NoError(t, os.WriteFile(engine, content, 0o600))
	systemtest.ExecOn(t, filepath.Join(data, "gongzhi.db"), "DELETE FROM poll_leaves WHERE idx = 1")
	bothFail("zeroed", "temporal.db 不能用", "gongzhi recover", "表决的票不完整")
}
