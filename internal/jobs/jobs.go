// Package jobs runs the periodic work of a process. A Runner starts and stops jobs, recovers from their panics, logs
// their failures, and reports their status to the metrics and the operators. It needs neither Temporal nor the
// database. Work that must happen once in a cluster is a Temporal schedule instead: see package worker.
package jobs

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"gongzhi/internal/platform/panics"
)

// Job is work that a process repeats. The runs of one job never overlap.
type Job struct {
	Name  string // in logs and metrics; unique in the process
	Title string // in its incident, in Chinese
	Every time.Duration
	// Run does the work once. Its context ends when the job is stopped. After an error the next run is the retry.
	Run func(context.Context) error
	// AtStart makes the first run begin at once instead of after the first interval.
	AtStart bool
	// StalledAfter is how long a run may take before the job is reported as stalled. The default is 15 minutes.
	StalledAfter time.Duration
}

const (
	// A job is failing when at least failingRuns runs in a row have failed, over at least failingFor.
	failingRuns = 3
	failingFor  = 5 * time.Minute

	defaultStalledAfter = 15 * time.Minute
	// logEvery is the least time between two log lines about one series of failures.
	logEvery = time.Minute
)

// Status is the state of a job at one moment.
type Status struct {
	Name, Title string
	Failures    int  // how many runs in a row have failed
	Failing     bool // the failures have lasted long enough to tell an operator
	Stalled     bool // the current run should have ended long ago, and keeps the next from starting

	HasSucceeded bool      // any run has succeeded since the start
	Since        time.Time // when the stalled run or the failures began
	Error        string    // the error of the last run, if it has failed and the job is not stalled
}

// Runner runs jobs. It is safe for concurrent use.
type Runner struct {
	Log *slog.Logger
	Now func() time.Time // real time

	mu      sync.Mutex
	started []*state
}

// state is a started job with its recent history. Runner.mu guards the history.
type state struct {
	Job
	runningSince time.Time // zero between runs
	hasSucceeded bool
	failures     int
	lastError    error
	firstFailure time.Time
	lastFailure  time.Time
	lastLogged   time.Time
}

// isFailing reports whether at least failingRuns runs in a row have failed, over at least failingFor.
func (s *state) isFailing() bool {
	return s.failures >= failingRuns && s.lastFailure.Sub(s.firstFailure) >= failingFor
}

// Start runs each job in a goroutine of its own. stop cancels the jobs, waits for the runs in progress, and
// forgets their status.
func (r *Runner) Start(list ...Job) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	r.mu.Lock()
	defer r.mu.Unlock()

	for _, job := range list {
		s := &state{Job: job}
		r.started = append(r.started, s)
		running.Go(func() {
			defer r.removeStatus(s)
			if job.AtStart {
				r.runOnce(ctx, s)
			}
			Repeat(ctx, job.Every, func() { r.runOnce(ctx, s) })
		})
	}

	return func() {
		cancel()
		running.Wait()
	}
}

func (r *Runner) removeStatus(s *state) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.started = slices.DeleteFunc(r.started, func(other *state) bool { return other == s })
}

// runOnce runs a job, and counts and logs a failure or panic. A success, or a run cut short by stopping,
// resets the count.
func (r *Runner) runOnce(ctx context.Context, s *state) {
	r.mu.Lock()
	s.runningSince = r.Now()
	r.mu.Unlock()

	err := panics.Catch(func() error { return s.Run(ctx) })

	r.mu.Lock()
	defer r.mu.Unlock()
	s.runningSince = time.Time{}
	if err == nil || ctx.Err() != nil {
		s.hasSucceeded = s.hasSucceeded || err == nil
		s.failures = 0
		return
	}
	now := r.Now()
	s.failures++
	s.lastError = err
	s.lastFailure = now
	if s.failures == 1 {
		s.firstFailure = now
	} else if now.Sub(s.lastLogged) < logEvery {
		return
	}
	s.lastLogged = now
	level := slog.LevelWarn
	if s.isFailing() {
		level = slog.LevelError
	}
	r.Log.Log(ctx, level, "job failed", "job", s.Name, "attempt", s.failures, "error", err)
}

// Statuses returns the status of every started job, in the order of their start.
func (r *Runner) Statuses() []Status {
	r.mu.Lock()
	defer r.mu.Unlock()
	list := make([]Status, len(r.started))
	for i, s := range r.started {
		list[i] = s.status(r.Now())
	}
	return list
}

func (s *state) status(now time.Time) Status {
	status := Status{
		Name:         s.Name,
		Title:        s.Title,
		Failures:     s.failures,
		Failing:      s.isFailing(),
		Stalled:      !s.runningSince.IsZero() && now.Sub(s.runningSince) > cmp.Or(s.StalledAfter, defaultStalledAfter),
		HasSucceeded: s.hasSucceeded,
	}

	switch {
	case status.Stalled:
		status.Since = s.runningSince
	case s.failures > 0:
		status.Since = s.firstFailure
		status.Error = s.lastError.Error()
	}
	return status
}

// Repeat calls work after each interval until ctx ends. Use it directly only for work that cannot fail and has no
// status to report.
func Repeat(ctx context.Context, interval time.Duration, work func()) {
	for tick := time.Tick(interval); waitForTick(ctx, tick); {
		work()
	}
}

// Poll calls done at once and after each interval, until it returns true or ctx ends.
func Poll(ctx context.Context, interval time.Duration, done func() bool) {
	tick := time.Tick(interval)
	for !done() && waitForTick(ctx, tick) {
	}
}

// waitForTick waits for the next tick, and reports whether ctx is still live.
func waitForTick(ctx context.Context, tick <-chan time.Time) bool {
	select {
	case <-ctx.Done():
	case <-tick:
	}
	return ctx.Err() == nil
}
