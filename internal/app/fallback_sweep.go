package app

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/panics"
	"gongzhi/server/opsapi"
)

// A sweep is one run of all the checks ("detectors") that look for stuck work and report it to operators as incidents.

// fallbackSweep runs the detectors in a server when no worker does. Workers run the scheduled sweeps, so otherwise the
// absence of all workers would go undetected. Several servers and a worker may sweep at once: the findings of one kind
// are stored one after the other, and those of a sweep that began before the stored one are dropped.
type fallbackSweep struct {
	engine workerSweeper
	run    func(ctx context.Context) error
	runs   func(ctx context.Context) ([]ops.Run, error)
	log    *slog.Logger
	ping   func(ctx context.Context) error // pings the engine; optional
	down   bool                            // the last ping failed

	ctx  context.Context // ends when the program closes
	stop context.CancelFunc
	wait sync.WaitGroup
	mu   sync.Mutex // one sweep at a time

	jumps atomic.Int64 // counts the jumps of the demo's clock
}

// A server sweeps after fallbackAfter without a sweep, and then every fallbackEvery until another process does.
// fallbackAfter exceeds the schedule's interval plus the longest sweep, so that a healthy system is left to its
// workers, and is less than the 90 seconds within which an incident must be listed.
const (
	fallbackAfter      = 75 * time.Second
	fallbackEvery      = time.Minute
	watchEvery         = 5 * time.Second
	workerSweepTimeout = 5 * time.Second // for a worker to begin a sweep on demand; then the server sweeps itself
	underWayTimeout    = 2 * time.Second // for the engine to say whether a worker has begun
)

// workerSweeper asks a worker to sweep.
type workerSweeper interface {
	opsapi.Sweeper
	IsUnderWay(ctx context.Context, id string) bool
}

// newFallbackSweep returns a fallbackSweep: engine asks a worker to sweep, run sweeps locally, runs loads the
// detectors' last runs.
func newFallbackSweep(
	engine workerSweeper,
	run func(context.Context) error,
	runs func(context.Context) ([]ops.Run, error),
	log *slog.Logger,
) *fallbackSweep {
	l := &fallbackSweep{engine: engine, run: run, runs: runs, log: log}
	l.ctx, l.stop = context.WithCancel(context.Background())
	return l
}

// job returns the periodic job that calls sweepIfNeeded.
func (l *fallbackSweep) job() jobs.Job {
	w := &sweepTimer{since: time.Now(), limit: fallbackAfter}
	run := func(ctx context.Context) error { return l.sweepIfNeeded(ctx, w) }
	return jobs.Job{Name: "fallback-sweep", Title: "备用检测", Every: watchEvery, Run: run}
}

// sweepIfNeeded runs the detectors if nobody has run them for too long, and when the engine goes down or comes back.
func (l *fallbackSweep) sweepIfNeeded(ctx context.Context, w *sweepTimer) error {
	at, err := l.loadLastSweepTime(ctx)
	if err != nil || (!l.pingEngineForChange(ctx) && !w.isDue(at, time.Now())) {
		return err
	}
	l.log.WarnContext(ctx, "no worker has looked for what stands still: this server does")
	failure := l.sweepLocally(ctx)
	if at, err = l.loadLastSweepTime(ctx); err == nil {
		w.noteOwnSweep(at, time.Now())
	}
	return errors.Join(failure, err)
}

// pingEngineForChange pings the engine, updates l.down and reports whether the engine went down or came back
// since the last ping.
func (l *fallbackSweep) pingEngineForChange(running context.Context) bool {
	ctx, cancel := context.WithTimeout(running, watchEvery/2)
	defer cancel()
	was := l.down
	l.down = l.ping != nil && l.ping(ctx) != nil && running.Err() == nil
	return l.down != was
}

// loadLastSweepTime returns when any process last ran a detector, in case time.
func (l *fallbackSweep) loadLastSweepTime(ctx context.Context) (last time.Time, err error) {
	runs, err := l.runs(ctx)
	for _, r := range runs {
		if r.At.After(last) {
			last = r.At
		}
	}
	return last, err
}

// Sweep implements opsapi.Sweeper. It asks a worker to sweep, and sweeps in this server if none begins in time.
func (l *fallbackSweep) Sweep(ctx context.Context, id string) error {
	waiting, stopWaiting := context.WithCancel(ctx)
	defer stopWaiting()
	check := time.AfterFunc(workerSweepTimeout, func() {
		asking, cancel := context.WithTimeout(waiting, underWayTimeout)
		defer cancel()
		if !l.engine.IsUnderWay(asking, id) {
			stopWaiting()
		}
	})
	defer check.Stop()

	err := l.engine.Sweep(waiting, id)
	if err == nil || ctx.Err() != nil {
		return err
	}
	return l.sweepLocally(ctx)
}

// afterJumpDelay lets the cases record what has become due in a jump of the clock. Until then they would look overdue.
const afterJumpDelay = 3 * time.Second

// sweepAfterJump runs the detectors in the background after afterJumpDelay, unless the clock has jumped again by then.
func (l *fallbackSweep) sweepAfterJump() {
	jump := l.jumps.Add(1)
	l.wait.Go(func() {
		select {
		case <-l.ctx.Done():
			return
		case <-time.After(afterJumpDelay):
		}
		if l.jumps.Load() != jump {
			return
		}
		if err := l.sweepLocally(l.ctx); err != nil && l.ctx.Err() == nil {
			l.log.Warn("no sweep after a jump of the clock", "error", err)
		}
	})
}

// sweepLocally runs the detectors in this process. If ctx ends, it returns and the sweep goes on.
func (l *fallbackSweep) sweepLocally(ctx context.Context) error {
	done := make(chan error, 1)
	l.wait.Go(func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		done <- errors.Join(l.ctx.Err(), panics.Catch(func() error { return l.run(l.ctx) }))
	})
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (l *fallbackSweep) cancelAndWait() {
	l.stop()
	l.wait.Wait()
}

// sweepTimer remembers the last recorded sweep and since when it has been the last, by this machine's clock: case time
// may jump, and the clocks of machines differ.
type sweepTimer struct {
	last  time.Time
	since time.Time
	limit time.Duration
}

// isDue reports whether last, the time of the latest sweep, has not changed for w.limit. If it has changed,
// isDue restarts w.
func (w *sweepTimer) isDue(last, now time.Time) bool {
	if !last.Equal(w.last) {
		w.last = last
		w.since = now
		w.limit = fallbackAfter
		return false
	}
	return now.Sub(w.since) >= w.limit
}

// noteOwnSweep records that this server has swept at the case time last, and restarts w at now with the shorter
// limit fallbackEvery.
func (w *sweepTimer) noteOwnSweep(last, now time.Time) {
	w.last = last
	w.since = now
	w.limit = fallbackEvery
}
