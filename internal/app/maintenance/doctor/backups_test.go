package doctor

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/datadir/datadirtest"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
)

func TestDoctorSaysWhetherADailyBackupIsTaken(t *testing.T) {
	t.Parallel()
	data, there := t.TempDir(), t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(data, datadir.FilesFolder), 0o700))
	require.NoError(t, datadir.AddPhrase(data, backupfile.NewPhrase())) // left by another installation
	withPhrase, phraseLost := t.TempDir(), t.TempDir()
	require.NoError(t, datadir.AddPhrase(withPhrase, backupfile.NewPhrase()))

	for _, c := range []struct {
		folder   string
		settings config.BackupSettings
		level    Level
		says     string
	}{
		{data, config.BackupSettings{Dir: there}, Warning, "备份没有加密"},
		{data, config.BackupSettings{DataDir: data}, Skipped, "抄录恢复口令后，每天 02:30 备份，保留 7 份"},
		{data, config.BackupSettings{Dir: filepath.Join(there, "missing")}, Failed, "不存在，备份做不成"},
		{data, config.BackupSettings{Dir: filepath.Join(data, datadir.FilesFolder)}, Failed, "不能放在附件目录"},
		{data, config.BackupSettings{Dir: there, Keep: "0"}, Skipped, "改正设置"},
		{withPhrase, config.BackupSettings{DataDir: withPhrase}, OK, "用恢复口令加密"},
		{phraseLost, config.BackupSettings{DataDir: phraseLost}, Failed, datadir.PhraseFile(phraseLost)},
		{"", config.BackupSettings{Dir: there}, Warning, "集群不做定时备份"},
	} {
		e := &examination{
			Diagnosis: Diagnosis{
				Folder: c.folder,
				Config: config.Config{Backup: c.settings, BlobURL: datadir.FilesURL(data)},
			},
		}
		e.store = func() (*stores.Store, error) {
			s := storetest.OpenURL(t, storetest.SQLite(t))
			if c.folder == data {
				return s, nil
			}
			return s, s.SaveSetting(t.Context(), backupfile.PhraseSetting, time.Now().Format(time.RFC3339))
		}
		found := e.checkDailyBackup(t.Context())
		require.Contains(t, found.Text, c.says)
		require.Equal(t, c.level, found.Level, found.Text)
	}
}

func TestDoctorReportsTheBackupsThatWereMade(t *testing.T) {
	t.Parallel()
	dir := datadirtest.Stopped(t)
	for _, step := range []struct {
		setting  string
		hoursAgo time.Duration
		says     string
	}{
		{backupfile.FirstStartSetting, 60, `\[注意\] 最近的备份：还没有`},
		{backupfile.GoodSetting, 50, `\[注意\] 最近的备份：超过 48 小时`},
		{backupfile.GoodSetting, 2, `\[正常\] 最近的备份`},
		{backupfile.FailedSetting, 1, `\[注意\] 最近的备份：.*定时备份没有成功`},
	} {
		at := time.Now().Add(-step.hoursAgo * time.Hour).Format(time.RFC3339Nano)
		execIn(t, filepath.Join(dir, datadir.RecordFile),
			"REPLACE INTO settings (id, value) VALUES ('"+step.setting+"', '"+at+"')")
		out, _ := diagnosed(t, dir, func(d *Diagnosis) { d.Config.Backup.Dir = t.TempDir() })
		require.Regexp(t, step.says, out)
	}
}
