package doctor

import (
	"context"
	"path/filepath"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/engine"
	"gongzhi/internal/ops"
)

// clockCheck returns the check that the engine holds no time in the future, which stops all its timers.
func (e *examination) clockCheck() Check {
	return Check{Name: "机器的时间", Settings: e.settingName(engineAddress), Run: e.checkClock}
}

func (e *examination) checkClock(ctx context.Context) Finding {
	now := time.Now()
	limit := now.Add(ops.ClockTolerance)

	latest, err := e.readLatestStart(ctx, limit)
	switch {
	case err != nil: // the engine's own checks say why
		return Findingf(Skipped, "先要读得到流程引擎")
	case latest.After(limit):
		return Findingf(Failed, "%s", ops.DescribeFutureTime(latest))
	}

	return Findingf(OK, "现在是北京时间 %s，流程引擎里没有更晚的时间", now.In(calendar.Zone).Format("2006-01-02 15:04"))
}

// readLatestStart returns when the engine last began a workflow. It may return the zero time if that was before limit.
func (e *examination) readLatestStart(ctx context.Context, limit time.Time) (time.Time, error) {
	if e.Folder != "" { // its engine may be stopped
		return backupfile.LatestStart(ctx, filepath.Join(e.Folder, datadir.EngineFile))
	}

	dialled := make(chan struct{})
	go func() { // dialling takes no context
		_, _ = e.engine()
		close(dialled)
	}()
	select {
	case <-dialled:
	case <-ctx.Done():
		return time.Time{}, ctx.Err()
	}

	c, err := e.engine()
	if err != nil {
		return time.Time{}, err
	}
	sweeps := config.SweepsNamespace(e.Config.TemporalNamespace)
	return engine.NewInspector(c, sweeps).LatestStartAfter(ctx, sweeps, limit)
}
