package doctor

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/datadir"
)

const backupDir = "GONGZHI_BACKUP_DIR"

// backupChecks returns the check of the daily backup's settings and, for a server, that of the backups that
// were really made.
func (e *examination) backupChecks() (checks []Check) {
	if e.Folder != "" || e.Config.Backup.Dir != "" {
		checks = append(checks, Check{
			Name:     "定时备份",
			Target:   e.Config.Backup.Folder(),
			Settings: backupDir,
			Run:      e.checkDailyBackup,
		})
	}
	if e.Server {
		checks = append(checks, Check{
			Name:     "最近的备份",
			Settings: e.settingName("GONGZHI_DATABASE_URL"),
			Run:      e.checkLastBackup,
		})
	}
	return checks
}

// checkDailyBackup checks that the program will take a daily backup, and can write it. The backup creates only its
// default folder, since another may be a disk that is not mounted.
func (e *examination) checkDailyBackup(ctx context.Context) Finding {
	settings := e.Config.Backup
	schedule, wrong := settings.Schedule()
	switch {
	case e.Folder == "":
		return Findingf(Warning, "集群不做定时备份，%s 不起作用。请把 gongzhi-server backup 放进 cron", backupDir)
	case wrong != nil:
		return Findingf(Skipped, "先要改正设置")
	}

	if err := datadir.CheckBackupDir(e.Config.BlobURL, schedule.Dir); err != nil {
		return Finding{Level: Failed, Text: err.Error(), Advice: backupDir}
	}
	if err := CheckWritableFolder(schedule.Dir, settings.Dir == ""); err != nil {
		f := Explain(err, backupDir)
		f.Text += "，备份做不成。这个目录要先建好，并且属于运行程序的账号"
		return f
	}

	plan := fmt.Sprintf("每天 %s 备份，保留 %d 份", time.Time{}.Add(schedule.At).Format("15:04"), schedule.Keep)
	if settings.Passphrase != "" {
		return Findingf(OK, "目录可以写入。%s，用设置的口令加密", plan)
	}

	phrases, err := datadir.ReadPhrases(e.Folder)
	hasHadPhrase := e.hasHadPhrase(ctx)
	if hasHadPhrase && len(phrases) > 0 {
		return Findingf(OK, "目录可以写入。%s，用恢复口令加密", plan)
	}
	if hasHadPhrase {
		return Findingf(Failed,
			"读不到 %s 里的恢复口令，无法备份。请核对其权限、写回口令，或请系统管理员登录后重新设置",
			datadir.PhraseFile(e.Folder))
	}
	if err := errors.Join(err, CheckWritableFolder(filepath.Dir(e.Folder), true)); err != nil {
		return Findingf(Warning, "恢复口令无法保存到 %s。请让运行程序的账号能够读写该位置，或设置 GONGZHI_BACKUP_PASSPHRASE",
			datadir.PhraseFile(e.Folder))
	}
	if settings.Dir != "" {
		return Findingf(Warning, "目录可以写入。%s，但备份没有加密。系统管理员登录并抄录恢复口令后才加密", plan)
	}
	return Findingf(Skipped, "目录可以写入。系统管理员登录并抄录恢复口令后，%s，并加密", plan)
}

// hasHadPhrase reports whether the database opens, and a recovery phrase was ever confirmed in it.
func (e *examination) hasHadPhrase(ctx context.Context) bool {
	s, err := e.store()
	if err != nil {
		return false
	}
	_, confirmed, _ := s.Setting(ctx, backupfile.PhraseSetting) // the check of the database reports a failure
	return confirmed
}

// checkLastBackup reports when a backup last passed its check, by the figures that the health page shows. It does not
// look for the file.
func (e *examination) checkLastBackup(ctx context.Context) Finding {
	s, err := e.store()
	if err != nil {
		return Findingf(Skipped, "先要打得开数据库")
	}

	history, err := backupfile.ReadHistory(ctx, s.Setting)
	if err != nil {
		return Explain(err, e.settingName("GONGZHI_DATABASE_URL"))
	}
	format := func(t time.Time) string { return t.In(calendar.Zone).Format("2006-01-02 15:04") }
	text := "还没有通过核验的备份"
	if !history.Good.IsZero() {
		text = fmt.Sprintf("最近一份通过核验的是 %s 做的，文件还在不在没有查", format(history.Good))
	}

	maxAge, _ := e.Config.Backup.MaxAge()
	hasFailed := e.Config.ReportsFailedBackups() && history.HasFailedSince()
	switch {
	case hasFailed && e.Folder != "":
		return Findingf(Warning, "%s 的定时备份没有成功，原因在日志的 backup failed 一行。%s",
			format(history.Failed), text)
	case hasFailed:
		return Findingf(Warning, "%s 的备份没有成功，原因在备份命令的输出里。%s", format(history.Failed), text)
	case history.IsMisdated(maxAge):
		return Findingf(Warning, "最近一份备份的日期尚未到来，请重新备份")
	case len(history.Damage) > 0:
		return Findingf(Warning, "%s%s", history.Damage[len(history.Damage)-1].Describe(), text)
	case history.Good.IsZero() && maxAge == 0:
		return Findingf(Skipped, "本系统没有做过备份；别的办法做的，这里看不到")
	case history.Good.IsZero():
		return Findingf(Warning, "%s", text)
	case history.IsOverdue(time.Now(), maxAge):
		return Findingf(Warning, "超过 %d 小时没有备份。%s", int(maxAge.Hours()), text)
	}

	return Findingf(OK, "%s", text)
}
