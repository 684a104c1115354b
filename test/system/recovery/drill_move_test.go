package recovery

import (
	"context"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/filetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// demonstrate runs server and worker on the cluster in this process. Released data is a demonstration, which the
// cluster's programs refuse.
func demonstrate(t *testing.T, c *systemtest.Cluster) *systemtest.Town {
	t.Helper()
	cfg, err := config.Load(c.Setting)
	require.NoError(t, err)

	a, err := app.New(t.Context(), cfg, app.Parts{
		Server: true,
		Worker: true,
		Logger: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelError})),
		Demo: &app.Demo{
			Speed:    1,
			Password: demo.Password,
			Seed:     func(context.Context, *stores.Store) error { return nil },
		},
	})
	require.NoError(t, err)

	t.Cleanup(func() { require.NoError(t, a.Close()) })
	return systemtest.NewTown("http://"+a.Addr, demo.Password)
}

func releasedFolder(t *testing.T, release string) (data string, k released.Kept) {
	t.Helper()
	dir, k := released.OpenKept(t, filepath.Join(systemtest.Release(release), "data.tar.gz"))
	return filepath.Join(dir, "data"), k
}

func hasNoScratch(t *testing.T, data string) {
	t.Helper()
	left, err := filepath.Glob(filepath.Join(data, backupfile.ScratchPrefix+"*", "*"))
	require.NoError(t, err)
	require.Empty(t, left)
}

// TestDrillMoveReleased moves the folder of each release as that release left it, and plays its cases to their
// ends on the cluster.
func TestDrillMoveReleased(t *testing.T) {
	t.Parallel()
	for _, release := range systemtest.DrilledReleases(t) {
		t.Run(filepath.Base(release), func(t *testing.T) {
			data, k := releasedFolder(t, filepath.Base(release))
			c, untouched := emptyCluster(t, data), folderDigests(t, data)
			move(t, c, data, true, "这是预演", "--demo", "--dry-run")
			db := c.Open(t)
			require.Equal(t, "0", count(t, db, "pg_tables WHERE schemaname = current_schema()"))
			require.NoFileExists(t, filepath.Join(data, "moved.json"))
			t.Log(move(t, c, data, true, "搬迁完成", "--demo"))
			require.Equal(t, untouched, folderDigests(t, data))
			require.Equal(t, "0", count(t, db, "unsealed_rolls"), "plain text has reached the cluster")
			require.FileExists(t, filepath.Join(c.Setting("GONGZHI_CHECKPOINT_DIR"), k.Cases["voting"]+".txt"))
			old := systemtest.OpenFile(t, filepath.Join(data, "gongzhi.db"))
			for _, query := range []string{
				"SELECT id || name FROM users",
				"SELECT number || state FROM cases",
				"SELECT id || sha256 FROM attachments",
				"SELECT id || state FROM tasks",
				"SELECT case_number || hash FROM chains",
			} {
				require.ElementsMatch(t, storetest.QueryRows(t, old, query), storetest.QueryRows(t, db, query), query)
			}

			w := demonstrate(t, c)
			id := storetest.QueryRows(t, old, "SELECT min(id) FROM attachments WHERE case_number = $1",
				k.Cases["works"])[0]
			stored := storetest.QueryRows(t, old, "SELECT sha256 FROM attachments WHERE id = $1", id)[0]
			served := w.As(t, released.Organiser).
				Expect(t, http.StatusOK, request{Method: "GET", Path: "/attachments/" + id})
			require.Equal(t, filetest.Read(t, filepath.Join(data, "files", stored)), served.Body)
			released.ContinueReleased(t, w, k)
			require.Contains(t, c.Command(t, "", "verify", "all"), "记录完整")
		})
	}
}

// TestDrillMoveRefuses: each refusal leaves the folder usable and the target empty.
func TestDrillMoveRefuses(t *testing.T) {
	t.Parallel()
	data, k := releasedFolder(t, "b10c125")
	c := emptyCluster(t, data)
	refuses := func(c *systemtest.Cluster, says string) {
		t.Helper()
		move(t, c, data, false, says, "--demo")
		require.NoFileExists(t, filepath.Join(data, "moved.json"))
		hasNoScratch(t, data)
	}
	move(t, c, data, false, "move.demo")
	used, others := pgtest.Schema(t), t.TempDir()
	systemtest.ClusterOn(t, used, c.Engine.HostPort())
	require.NoError(t, os.WriteFile(filepath.Join(others, strings.Repeat("ab", 32)), nil, 0o600))
	for setting, says := range map[string]string{
		"GONGZHI_BALLOT_KEY=":                        "move.ballot_key",
		"GONGZHI_CHECKPOINT_DIR=":                    "move.checkpoints",
		"GONGZHI_CHECKPOINT_DIR=/dev/null/no":        "无法存放检查点",
		"GONGZHI_DATABASE_URL=":                      "PostgreSQL",
		"GONGZHI_DATABASE_URL=" + used:               "move.not_empty",
		"GONGZHI_TEMPORAL_NAMESPACE=none":            "namespace.missing",
		"GONGZHI_BLOB_URL=file://" + others:          "move.files_not_empty",
		"GONGZHI_BLOB_URL=file://" + data + "/files": "不得位于数据目录内",
		"GONGZHI_BLOB_URL=file://" + others + "/no":  "无法存放附件",
	} {
		refuses(c.Changed(setting), says)
	}

	db := systemtest.OpenFile(t, filepath.Join(data, "gongzhi.db"))
	exec := func(statement string, args ...any) {
		_, err := db.Exec(statement, args...)
		require.NoError(t, err)
	}
	exec("INSERT INTO settings VALUES ('payload.key', 'of another key')")
	refuses(c, "move.payload_key")
	exec("DELETE FROM settings WHERE id = 'payload.key'")

	vote := k.Cases["voting"]
	file := storetest.QueryRows(t, db, "SELECT min(sha256) FROM attachments WHERE case_number <> ''")[0]
	exec("DELETE FROM poll_leaves WHERE poll = $1 AND idx >= 4", vote) // as in an older backup
	exec("DELETE FROM poll_checkpoints WHERE poll = $1", vote)
	exec("UPDATE polls SET leaves = 4 WHERE number = $1", vote)
	refuses(c, "缺少表决记录第 5 条")
	require.NoError(t, os.WriteFile(filepath.Join(data, "files", file), []byte("另一张凭证"), 0o600))
	refuses(c, "被改动过")
	require.Equal(t, "0", count(t, c.Open(t), "pg_tables WHERE schemaname = current_schema()"))

	move(t, c, data, true, "搬迁完成", "--demo", "--as-is")
	require.Equal(t, "1", count(t, c.Open(t), "deeds WHERE changes LIKE '%照原样搬迁%'"))
	require.True(t, released.Poll(t, demonstrate(t, c), vote).Held, "the cluster has the checkpoint that shows the gap")

	// Neither a second cluster, nor a second district in the same engine.
	second := c.Changed("GONGZHI_DATABASE_URL=" + pgtest.Schema(t))
	move(t, second, data, false, "move.marked", "--demo")
	require.NoError(t, os.Remove(filepath.Join(data, "moved.json")))
	refuses(second, "move.engine_not_empty")
}
