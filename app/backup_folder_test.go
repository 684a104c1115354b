package app

import (
	"database/sql"
	"io"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/store"
	"gongzhi/store/stores"
	"gongzhi/test/pgtest"
)

// stoppedFolder is a data folder with a record and its key.
func stoppedFolder(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, filesFolder), 0o700))
	address := "sqlite:" + filepath.Join(dir, recordFile)
	require.NoError(t, store.Migrate(t.Context(), address))
	s, err := stores.Open(t.Context(), store.Options{URL: address})
	require.NoError(t, err)
	_, err = ballotSecret(t.Context(), Config{BallotKeyFile: filepath.Join(dir, keyFile)}, s)
	require.NoError(t, err)
	require.NoError(t, s.Close())
	return dir
}

func execIn(t *testing.T, file, query string) {
	t.Helper()
	db, err := sql.Open("sqlite", file)
	require.NoError(t, err)
	_, err = db.Exec(query)
	require.NoError(t, err)
	require.NoError(t, db.Close())
}

func TestFolder_WhereBackupsGo(t *testing.T) {
	t.Parallel()
	f, file, link := Folder{Dir: stoppedFolder(t)}, filepath.Join(t.TempDir(), "b.zip"), filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.Symlink(filepath.Join(f.Dir, filesFolder), link))
	require.ErrorContains(t, f.Backup(t.Context(), io.Discard, filepath.Join(link, "b.zip"), true), "附件目录")
	require.NoError(t, f.Backup(t.Context(), io.Discard, file, true))

	disk := Folder{Dir: t.TempDir()}
	require.NoError(t, os.Mkdir(filepath.Join(disk.Dir, "lost+found"), 0o700))
	require.NoError(t, disk.Restore(t.Context(), io.Discard, file))
	require.ErrorContains(t, disk.Restore(t.Context(), io.Discard, file), "已经存在")

	err := Folder{Dir: t.TempDir(), Config: Config{BallotKey: strings.Repeat("1e", 32)}}.Restore(t.Context(), io.Discard, file)
	require.Regexp(t, "(?s)问题只在密钥.*GONGZHI_BALLOT_KEY 优先于备份里的 ballot.key", err)
}

func TestBackup_NamesTheSetting(t *testing.T) {
	t.Parallel()
	empty, file := pgtest.Schema(t), filepath.Join(t.TempDir(), "b.zip")
	cfg := Config{DatabaseURL: empty, TemporalDatabaseURL: empty, BlobURL: t.TempDir()}
	require.Regexp(t, "GONGZHI_BLOB_URL：开头要有", Backup(t.Context(), io.Discard, cfg, file, false))
	cfg.BlobURL = "file://" + cfg.BlobURL
	require.Regexp(t, `没有该有的表\n.*GONGZHI_TEMPORAL_DATABASE_URL`, Backup(t.Context(), io.Discard, cfg, file, false))
}

func TestDoctor_StoppedFolder(t *testing.T) {
	t.Parallel()
	dir := stoppedFolder(t)
	engine := filepath.Join(dir, engineFile)
	execIn(t, engine, "CREATE TABLE t AS SELECT zeroblob(20000)")
	out, err := diagnosed(t, dir, nil)
	require.NoError(t, err, out)
	require.Contains(t, out, "gongzhi.db、temporal.db 通过")

	content, err := os.ReadFile(engine)
	require.NoError(t, err)
	clear(content[len(content)/2:])
	require.NoError(t, os.WriteFile(engine, content, 0o600))
	require.NoError(t, moveMark{ID: "1", Done: true}.write(dir))
	execIn(t, filepath.Join(dir, recordFile), "INSERT INTO attachments (id, name, type, size, sha256, case_number, by_user, by_name, unit, at) VALUES ('abc', 'abc', 'abc', 0, 'abc', 'abc', 'abc', 'abc', 'abc', 0)")
	out, err = diagnosed(t, dir, nil)
	require.EqualError(t, err, "3 项没有通过：数据目录、数据文件、附件存储", out)
	require.Regexp(t, "(?s)move.marked.*temporal.db-wal、temporal.db-shm.*gongzhi recover.*有 1 个不在这里", out)

	require.NoError(t, os.WriteFile(filepath.Join(dir, filesFolder, "abc"), nil, 0o600))
	require.NoError(t, os.WriteFile(engine, []byte(strings.Repeat("garbage ", 100)), 0o600))
	out, err = diagnosed(t, dir, nil)
	require.EqualError(t, err, "2 项没有通过：数据目录、数据文件", out)
	require.Contains(t, out, "temporal.db 已经损坏")
}

func TestDoctor_ClosedObjectStore(t *testing.T) {
	for name, value := range map[string]string{"AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "secret", "AWS_EC2_METADATA_DISABLED": "true"} {
		t.Setenv(name, value)
	}
	closed := httptest.NewServer(nil)
	closed.Close()
	out, _ := diagnosed(t, t.TempDir(), func(d *Diagnosis) {
		d.Folder, d.Limit, d.Config.BlobURL = "", 500*time.Millisecond, "s3://files?region=here&endpoint="+closed.URL
	})
	require.Contains(t, out, "写不进去：连接被拒绝")
}
