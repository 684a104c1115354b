package backup

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/datadir/datadirtest"
	"gongzhi/test/filetest"
	"gongzhi/test/pgtest"
)

func TestFolder_WhereBackupsGo(t *testing.T) {
	t.Parallel()
	f := Folder{Dir: datadirtest.Stopped(t)}
	file := filepath.Join(t.TempDir(), "b.zip")
	link := filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.Symlink(filepath.Join(f.Dir, datadir.FilesFolder), link))
	require.ErrorContains(t, f.Backup(t.Context(), io.Discard, filepath.Join(link, "b.zip"), true), "附件目录")
	require.NoError(t, f.Backup(t.Context(), io.Discard, file, true))

	disk := Folder{Dir: t.TempDir()}
	require.NoError(t, os.Mkdir(filepath.Join(disk.Dir, "lost+found"), 0o700))
	require.NoError(t, disk.Restore(t.Context(), io.Discard, file))
	require.ErrorContains(t, disk.Restore(t.Context(), io.Discard, file), "已存在")

	err := Folder{
		Dir:    t.TempDir(),
		Config: config.Config{BallotKey: strings.Repeat("1e", 32)},
	}.Restore(t.Context(), io.Discard, file)
	require.Regexp(t, "(?s)问题只在密钥.*GONGZHI_BALLOT_KEY 优先于备份里的 ballot.key", err)
}

func TestFolder_EarlierBackupsRestoreAfterANewPhrase(t *testing.T) {
	t.Parallel()
	f, away := Folder{Dir: datadirtest.Stopped(t)}, t.TempDir()
	backUp := func(name string) string {
		file := filepath.Join(away, name)
		require.NoError(t, f.Backup(t.Context(), io.Discard, file, true))
		return file
	}
	first := backupfile.NewPhrase()
	require.NoError(t, datadir.AddPhrase(f.Dir, first))
	plain := backUp("plain.zip") // this database has not confirmed the phrase
	db, err := backupfile.OpenSQLite(filepath.Join(f.Dir, datadir.RecordFile))
	noteBackup(t.Context(), io.Discard, backupfile.PhraseSetting, nil, db, err)
	underFirst := backUp("first.zip")
	require.NoError(t, datadir.AddPhrase(f.Dir, backupfile.NewPhrase()))
	f.Config.Backup.Passphrase = "一句够长的口令 of words"
	underPassphrase := backUp("passphrase.zip")
	require.Regexp(t, `-> scrypt \S+ 10\n`, string(filetest.Read(t, underFirst)[:80]))
	require.Regexp(t, `-> scrypt \S+ 18\n`, string(filetest.Read(t, underPassphrase)[:80]))

	openers := map[string]string{plain: "", underFirst: first, underPassphrase: f.Config.Backup.Passphrase}
	for file, want := range openers {
		a, opener, err := f.open(t.Context(), file)
		require.NoError(t, err)
		require.NoError(t, a.Close())
		require.Equal(t, want, opener)
	}

	restored := Folder{Dir: filepath.Join(t.TempDir(), "data"), AskPhrase: func() string { return first }}
	require.NoError(t, datadir.AddPhrase(restored.Dir, backupfile.NewPhrase())) // that of a trial
	for _, newest := range []string{first, backupfile.NewPhrase()} {
		if newest != first {
			require.NoError(t, datadir.AddPhrase(restored.Dir, newest))
		}
		require.NoError(t, os.RemoveAll(restored.Dir))
		require.NoError(t, restored.Restore(t.Context(), io.Discard, underFirst))
		encrypts, err := restored.passphrase(t.Context())
		require.NoError(t, err)
		require.Equal(t, newest, encrypts)

		db, err := backupfile.OpenSQLite(filepath.Join(restored.Dir, datadir.RecordFile))
		require.NoError(t, err)
		var isConfirmed bool
		row := db.QueryRow("SELECT value <> '' FROM settings WHERE id = $1", backupfile.PhraseSetting)
		require.NoError(t, row.Scan(&isConfirmed))
		require.NoError(t, db.Close())
		require.Equal(t, newest == first, isConfirmed)

		neighbour := filepath.Join(filepath.Dir(restored.Dir), "a") // its file comes first by name
		require.NoError(t, datadir.AddPhrase(neighbour, first))
		require.NoError(t, datadir.AddPhrase(neighbour, backupfile.NewPhrase()))
	}
}

func TestFolder_ADamagedAttachmentStopsOnlyItself(t *testing.T) {
	t.Parallel()
	f := Folder{Dir: datadirtest.Stopped(t)}
	db, err := backupfile.OpenSQLite(filepath.Join(f.Dir, datadir.RecordFile))
	require.NoError(t, err)
	defer db.Close()

	var paths []string
	write := func(i int, content string) {
		require.NoError(t, os.WriteFile(filepath.Join(f.Dir, paths[i]), []byte(content), 0o600))
	}
	for i, name := range []string{"甲", "乙", "丙", "丁"} {
		sum := fmt.Sprintf("%x", sha256.Sum256([]byte(name)))
		paths = append(paths, "files/"+sum)
		write(i, name)
		_, err := db.Exec(`INSERT INTO attachments
			(id, name, type, size, sha256, case_number, by_user, by_name, unit, at)
			VALUES ($1, $1, '', 3, $2, 'XW-1', '', '', '', 0)`, name, sum)
		require.NoError(t, err)
	}

	var file string
	var said strings.Builder
	backUp := func() backupfile.History {
		file = filepath.Join(t.TempDir(), "b.zip")
		require.NoError(t, f.Backup(t.Context(), &said, file, true))
		history, err := backupfile.ReadHistory(t.Context(), plainSettings{db}.read)
		require.NoError(t, err)
		return history
	}
	damage := func(i int, before backupfile.History) backupfile.Damage {
		return backupfile.Damage{IntactAt: before.Good, Cases: map[string]string{paths[i]: "XW-1"}}
	}

	first := backUp()
	write(0, "残缺")
	second := backUp()
	require.Regexp(t, "XW-1 .*「甲」.*"+paths[0], said.String())
	require.NoError(t, os.Remove(filepath.Join(f.Dir, paths[1])))
	require.Equal(t, []backupfile.Damage{damage(0, first), damage(1, second)}, backUp().Damage)

	said.Reset()
	require.NoError(t, Folder{Dir: t.TempDir()}.Restore(t.Context(), &said, file))
	require.Regexp(t, "XW-1 .*「甲」.*"+paths[0], said.String())
	require.Contains(t, said.String(), repairAdvice)

	write(0, "甲")
	require.Equal(t, []backupfile.Damage{damage(1, second)}, backUp().Damage)

	write(2, "残缺")
	write(3, "残缺")
	const most = "3 个附件缺少或已损坏"
	require.ErrorContains(t, f.Backup(t.Context(), io.Discard, file+"2", true), most)
	require.ErrorContains(t, Folder{Dir: t.TempDir()}.Restore(t.Context(), io.Discard, file+"2"), most)
}

func TestFolder_RefusesABackupThatWouldFillTheDisk(t *testing.T) {
	t.Parallel()
	f, away := Folder{Dir: datadirtest.Stopped(t)}, t.TempDir()
	free, _, err := backupfile.DiskSpace(away)
	require.NoError(t, err)
	sparse := filepath.Join(f.Dir, datadir.FilesFolder, "large")
	require.NoError(t, os.WriteFile(sparse, nil, 0o600))
	require.NoError(t, os.Truncate(sparse, 2*free))

	ctx, cancel := context.WithCancel(t.Context())
	cancel() // so that nothing large is written even without the check
	f.Config.Backup.Passphrase = "一句够长的口令 of words"
	require.ErrorContains(t, f.Backup(ctx, io.Discard, filepath.Join(away, "b.zip"), true), "磁盘空间不足")
}

func TestBackup_NamesTheSetting(t *testing.T) {
	t.Parallel()
	empty, file := pgtest.Schema(t), filepath.Join(t.TempDir(), "b.zip")
	cfg := config.Config{DatabaseURL: empty, TemporalDatabaseURL: empty, BlobURL: t.TempDir()}
	require.Regexp(t, "GONGZHI_BLOB_URL：开头要有", WriteCluster(t.Context(), io.Discard, cfg, file, false))
	cfg.BlobURL = "file://" + cfg.BlobURL
	require.Regexp(t, `没有该有的表\n.*GONGZHI_TEMPORAL_DATABASE_URL`,
		WriteCluster(t.Context(), io.Discard, cfg, file, false))
}

func TestAGoodBackupClearsTheLastFailure(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "settings.db")
	db, err := sql.Open("sqlite", file)
	require.NoError(t, err)
	defer db.Close()
	_, err = db.Exec("CREATE TABLE settings (id TEXT PRIMARY KEY, value TEXT)")
	require.NoError(t, err)
	noteAndList := func(setting string) (names string) {
		own, err := sql.Open("sqlite", file)
		noteBackup(t.Context(), io.Discard, setting, nil, own, err)
		require.NoError(t, db.QueryRow("SELECT group_concat(id, ' ' ORDER BY id) FROM settings").Scan(&names))
		return names
	}

	require.Equal(t, "backup.failed", noteAndList(backupfile.FailedSetting))
	require.Equal(t, "backup.damage backup.good", noteAndList(backupfile.GoodSetting))
	require.Equal(t, "backup.damage backup.failed backup.good", noteAndList(backupfile.FailedSetting))
}
