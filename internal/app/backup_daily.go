package app

import (
	"context"
	"io"
	"os"
	"time"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/maintenance/backup"
	"gongzhi/internal/jobs"
)

// BackUpDaily starts a job that backs up a data folder daily, and stores a failure for the health page. Backups into
// the default folder begin when there is a passphrase or a recovery phrase, so they are always encrypted.
func (a *App) BackUpDaily(ctx context.Context, f backup.Folder) {
	settings := f.Config.Backup
	s, err := settings.Schedule()
	if err != nil || s.Dir == "" { // New has refused wrong settings
		return
	}

	f.HasKeys = true
	s.Lacking = func() int64 { return f.LackingSpace(s.Dir, false) }
	s.Take = func(ctx context.Context, to string) error {
		if settings.Dir == "" { // a folder that the operator names may be a disk that is not mounted
			if err := os.MkdirAll(s.Dir, 0o700); err != nil {
				return err
			}
		}
		return f.Backup(ctx, io.Discard, to, false)
	}
	s.Damage = func(ctx context.Context) ([]backupfile.Damage, error) {
		history, err := backupfile.ReadHistory(ctx, a.Store.Setting)
		return history.Damage, err
	}

	run := func(ctx context.Context) error {
		confirmedAt, hasPhrase, err := a.Store.Setting(ctx, backupfile.PhraseSetting)
		s.Since, _ = time.Parse(time.RFC3339, confirmedAt) // zero if there is none
		s.Encrypted = hasPhrase || settings.Passphrase != ""
		if err != nil || (settings.Dir == "" && !s.Encrypted) {
			return err
		}

		name, err := s.Tick(ctx, time.Now())
		if name != "" {
			a.log.InfoContext(ctx, "backup written and checked", "file", name)
		}
		if err == nil || ctx.Err() != nil {
			return nil
		}
		// The next attempt is an hour later, so the setting reports the failure until then.
		a.log.ErrorContext(ctx, "backup failed", "error", err)
		return a.Store.SaveSetting(ctx, backupfile.FailedSetting, time.Now().Format(time.RFC3339Nano))
	}

	a.startJobs(jobs.Job{
		Name:         "backup",
		Title:        "定时备份",
		Every:        20 * time.Second,
		AtStart:      true,
		StalledAfter: 12 * time.Hour,
		Run:          run,
	})
}
