package app

import (
	"context"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/store/stores"
)

// restoreCheckEvery is how often a running program looks whether its database has been restored.
const restoreCheckEvery = 10 * time.Second

// watchRestores does what the command restore does for a database that was restored with PostgreSQL's own tools. The first check ends
// before the program gives out anything.
func (a *App) watchRestores(ctx context.Context, s *stores.Store) {
	check := func(ctx context.Context) error {
		restore, err := s.DetectRestore(ctx, time.Now())
		if restore != nil {
			a.log.WarnContext(ctx, "database was restored: numbers are skipped", "skipped", restore.Skipped, "kept_until", restore.KeptUntil)
		}
		return err
	}
	if err := check(ctx); err != nil { // a hosted PostgreSQL may withhold the functions that identify it
		a.log.WarnContext(ctx, "a restore with PostgreSQL's own tools may go unnoticed", "error", err)
	}
	a.startJobs(jobs.Job{Name: "restores", Title: "检查数据库是否恢复过", Every: restoreCheckEvery, Run: func(ctx context.Context) error {
		_ = check(ctx) // with such a PostgreSQL it always fails; 系统健康 reports a database that is away
		return nil
	}})
}
