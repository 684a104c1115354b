package app

import (
	"context"
	"time"

	"gongzhi/internal/backup"
	"gongzhi/internal/module"
	"gongzhi/store/stores"
)

// recordRestore skips in a restored database what may have been given out since the backup, and says so. m is nil for a backup without a
// manifest.
func (c *backupCheck) recordRestore(ctx context.Context, s *stores.Store, m *backup.Manifest) {
	var backedUp time.Time
	if m != nil {
		backedUp = m.Time
	}
	restore, err := s.RecordRestore(context.WithoutCancel(ctx), backedUp, time.Now()) // an interrupted restore may still be started
	if err != nil {
		c.fault("没能跳过备份以后可能用过的编号：%w", err)
		return
	}
	c.say("编号：备份以后发出过的号不能再用，所以今年各类办件的编号和清单的版本号都跳过 %d 个。比如原来该编 001 的，现在编 %d。明年照常从 001 编起",
		restore.Skipped, restore.Skipped+1)
	c.say("对接系统：用这份数据启动以后，它们会收到一条「数据已从备份恢复」的事件，接着收到新的事件，不用重新设置")
}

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
	a.background("restores", func(ctx context.Context) error {
		return module.Every(ctx, restoreCheckEvery, func(ctx context.Context) {
			_ = check(ctx) // 系统健康 reports a database that is away
		})
	})
}
