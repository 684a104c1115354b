package app

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/module"
)

func TestAFailingJobIsAnIncidentUntilItSucceeds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := storetest.OpenURL(t, storetest.SQLite(t))
		var isMended atomic.Bool
		run := func(context.Context) error {
			if isMended.Load() {
				return nil
			}
			return errors.New("bad file")
		}

		start := func(process string, job jobs.Job) (stop func()) {
			runner := &jobs.Runner{Log: slog.New(slog.DiscardHandler), Now: time.Now}
			return runner.Start(job, (&jobReporter{runner: runner, faults: s, process: process}).job())
		}
		findingsAfter := func(wait time.Duration) []ops.Finding {
			time.Sleep(wait)
			synctest.Wait()
			found, err := ops.BackgroundDetector{Faults: s, Engine: time.Now}.Detect(t.Context(), time.Now())
			require.NoError(t, err)
			return found
		}

		failing := jobs.Job{Name: "erase", Title: "删除", Every: time.Minute, Run: run}
		stop := start("worker", failing)
		require.Empty(t, findingsAfter(4*time.Minute))
		found := findingsAfter(3 * time.Minute)
		require.Len(t, found, 1)
		require.Contains(t, found[0].Sentence.Text, "后台任务「删除」持续失败")
		require.Equal(t, "bad file", found[0].Facts["error"])

		stop()
		stop = start("worker", failing)
		require.Len(t, findingsAfter(5*time.Minute+30*time.Second), 1, "a restart mends nothing")
		isMended.Store(true)
		require.Empty(t, findingsAfter(time.Minute))
		stop()

		hang := func(ctx context.Context) error { <-ctx.Done(); return nil }
		stop = start("removed", jobs.Job{Name: "feed", Title: "编号", Every: time.Second, Run: hang})
		found = findingsAfter(16 * time.Minute)
		require.Len(t, found, 1)
		require.Contains(t, found[0].Sentence.Text, "长时间未完成")
		stop()
		require.Empty(t, findingsAfter(5*time.Minute), "a process that reports no more")
	})
}

func TestOnlyLastingTroublesOfComponentsAreReported(t *testing.T) {
	t.Parallel()
	settings := storetest.OpenURL(t, storetest.SQLite(t))
	troubles := map[string]module.Condition{
		"files":    {Level: module.LevelDown, Text: "不通"},
		"database": {Level: module.LevelDegraded, Text: "慢"},
	}
	job := componentsJob(func(context.Context) map[string]module.Condition { return troubles }, settings, "first")
	detector := ops.ReportedDetector{Of: ops.Component, Settings: settings, Engine: time.Now}

	check := func() int {
		require.NoError(t, job.Run(t.Context()))
		found, err := detector.Detect(t.Context(), time.Now())
		require.NoError(t, err)
		return len(found)
	}
	for _, want := range []int{0, 1, 1, 1, 1, 2} {
		require.Equal(t, want, check())
	}
	clear(troubles)
	require.Zero(t, check())
}
