package app

import (
	"context"
	"io"
	"time"

	"gongzhi/internal/maintenance/backup"
	"gongzhi/internal/module"
)

// BackUpDaily takes the daily backup of a data folder while the program runs, if the settings ask for one.
func (a *App) BackUpDaily(f backup.Folder) {
	s, err := f.Config.Backup.Schedule()
	if err != nil || s.Dir == "" { // New has refused wrong settings
		return
	}
	f.HasKeys = true
	s.Take = func(ctx context.Context, to string) error { return f.Backup(ctx, io.Discard, to, false) }
	a.background("backup", func(ctx context.Context) error {
		return module.Every(ctx, 20*time.Second, func(ctx context.Context) {
			name, err := s.Tick(ctx, time.Now())
			if name != "" {
				a.log.InfoContext(ctx, "backup written and checked", "file", name)
			}
			if err == nil || ctx.Err() != nil {
				return
			}
			a.log.ErrorContext(ctx, "backup failed", "error", err)
			if err := a.Store.SaveSetting(ctx, backup.FailedSetting, time.Now().Format(time.RFC3339Nano)); err != nil {
				a.log.ErrorContext(ctx, "the failed backup was not noted", "error", err)
			}
		})
	})
}
