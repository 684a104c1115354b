package app

import (
	"context"
	"errors"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/telemetry"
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
// After each start it also encrypts the stored files. A job of its own could write a file back that this one has just
// removed.
func (c *services) eraseExpired(ctx context.Context) error {
	c.erasing.Lock()
	defer c.erasing.Unlock()

	failed := c.store.EraseExpired(ctx, c.periods, c.clock.Now())
	if !c.filesEncrypted {
		err := c.blobs.EncryptAll(ctx)
		c.filesEncrypted = err == nil
		failed = errors.Join(failed, err)
	}
	return errors.Join(failed, c.store.RemoveErasedFiles(ctx, c.blobs.Delete))
}

// hasAlwaysHadOneFileKey reports whether the database has stored every file under the current key. Any
// clear files in its store then belong to another database, whose key would not open them once they were encrypted.
func (c *services) hasAlwaysHadOneFileKey(ctx context.Context) (bool, error) {
	_, beganClear, err := c.store.Setting(ctx, "files.began_clear") // a migration writes it
	return !beganClear && len(c.cfg.Secrets.Keys) == 1, err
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
