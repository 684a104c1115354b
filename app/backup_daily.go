package app

import (
	"context"
	"io"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/maintenance/backup"
)

// BackUpDaily takes the daily backup of a data folder while the program runs, if the settings ask for one.
func (a *App) BackUpDaily(f backup.Folder) {
	s, err := f.Config.Backup.Schedule()
	if err != nil || s.Dir == "" { // New has refused wrong settings
		return
	}
	f.HasKeys = true
	s.Take = func(ctx context.Context, to string) error { return f.Backup(ctx, io.Discard, to, false) }
	run := func(ctx context.Context) error {
		name, err := s.Tick(ctx, time.Now())
		if name != "" {
			a.log.InfoContext(ctx, "backup written and checked", "file", name)
		}
		if err == nil || ctx.Err() != nil {
			return nil
		}
		// The next attempt is an hour later, so the setting reports the failure until then.
		a.log.ErrorContext(ctx, "backup failed", "error", err)
		return a.Store.SaveSetting(ctx, backup.FailedSetting, time.Now().Format(time.RFC3339Nano))
	}
	a.startJobs(jobs.Job{Name: "backup", Title: "定时备份", Every: 20 * time.Second, AtStart: true, StalledAfter: 12 * time.Hour, Run: run})
}
