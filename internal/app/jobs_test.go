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
)

func TestMetricsShowTroubledJobs(t *testing.T) {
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
