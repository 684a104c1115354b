package app

import (
	"context"
	"errors"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/telemetry"
	"gongzhi/store/stores"
)

// startJobs runs periodic jobs in the background until the program closes.
func (a *App) startJobs(list ...jobs.Job) {
	stop := a.jobs.Start(list...)
	a.onClose("jobs", func(context.Context) error { stop(); return nil })
}

func jobMetrics(r *jobs.Runner) telemetry.Source {
	return telemetry.Source{
		Name: "jobs",
		Gauges: []telemetry.Gauge{
			{
				Name:  "gongzhi_job_failures",
				Help:  "How many of the latest runs of a background job have failed in a row.",
				Label: "name",
			},
			{
				Name:  "gongzhi_job_unhealthy",
				Help:  "1 if a background job keeps failing, or a run does not end.",
				Label: "name",
			},
		},
		Read: func(_ context.Context, say setGauge) error {
			for _, s := range r.Statuses() {
				say("gongzhi_job_failures", s.Name, float64(s.Failures))
				say("gongzhi_job_unhealthy", s.Name, boolGauge(s.Failing || s.Stalled))
			}
			return nil
		},
	}
}

const eraseExpiredEvery = 10 * time.Minute

// updateFeedEvery limits the changes that wait for a position while nobody reads the feed. The next reader would
// otherwise have to number them all within the time limit of its request, and begin again after each timeout.
const updateFeedEvery = time.Minute

// eraseExpired erases the personal data whose retention period is over. It runs in a server, which has the files.
func (c *services) eraseExpired(ctx context.Context) error {
	return errors.Join(c.store.EraseExpired(ctx, c.periods, c.clock.Now()),
		c.store.RemoveErasedFiles(ctx, c.blobs.Delete))
}

// latenessJob derives the lateness that the start leaves out: that of closed cases, and of those that an earlier
// release writes later.
func (a *App) latenessJob(s *stores.Store) jobs.Job {
	derive := func(ctx context.Context) error { return s.DeriveLateness(ctx, a.log) }
	return jobs.Job{
		Name:         "lateness",
		Title:        "认定历史办件超期情况",
		Every:        time.Hour,
		AtStart:      true,
		StalledAfter: 6 * time.Hour,
		Run:          derive,
	}
}
