package app

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/jobs"
	"gongzhi/server/module"
)

func TestHealthAndMetricsShowTroubledJobs(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		a := &App{jobs: jobs.Runner{Log: slog.New(slog.DiscardHandler), Now: time.Now}}
		defer func() { require.NoError(t, a.Close()) }()
		fail := func(context.Context) error { return errors.New("no database") }

		a.startJobs(
			jobs.Job{Name: "once", Title: "甲", Every: time.Hour, AtStart: true, Run: fail},
			jobs.Job{Name: "failing", Title: "乙", Every: 5 * time.Minute, Run: fail},
			jobs.Job{
				Name:  "stalled",
				Title: "丙",
				Every: time.Second,
				Run:   func(ctx context.Context) error { <-ctx.Done(); return nil },
			},
		)

		time.Sleep(16 * time.Minute)
		conditions, err := (&services{jobs: &a.jobs}).checkJobs(t.Context())
		require.NoError(t, err)
		require.Equal(t, []module.Condition{
			{Level: module.LevelDegraded, Text: "后台任务「乙」连续 3 次没有成功，还在重试，原因已写入日志"},
			{Level: module.LevelDegraded, Text: "后台任务「丙」很久没有做完，不再运行，请运维人员重启程序"},
		}, conditions)

		gauges := map[string][]float64{}
		require.NoError(t, jobMetrics(&a.jobs).Read(t.Context(), func(name, _ string, v float64) {
			gauges[name] = append(gauges[name], v)
		}))
		require.Equal(t, map[string][]float64{
			"gongzhi_job_failures":  {1, 3, 0},
			"gongzhi_job_unhealthy": {0, 1, 1},
		}, gauges)
	})
}
