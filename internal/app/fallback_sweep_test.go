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
)

// sweeps is an engine that has a worker, or none: then a sweep is never taken.
type sweeps struct {
	worker bool
	takes  time.Duration
	fails  error
}

func (s sweeps) Sweep(ctx context.Context, _ string) error {
	var done <-chan time.Time
	if s.worker || s.fails != nil {
		done = time.After(s.takes)
	}
	select {
	case <-done:
		return s.fails
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s sweeps) IsUnderWay(context.Context, string) bool { return s.worker }

// looks is a list whose detectors run in the server.
type looks struct {
	last  atomic.Pointer[time.Time] // of anybody
	own   atomic.Int64
	begun time.Time
}

func (k *looks) note(t time.Time) { k.last.Store(&t) }

func (k *looks) fallbackSweep(engine sweeps) *fallbackSweep {
	k.note(k.begun)
	run := func(context.Context) error { k.own.Add(1); k.note(time.Now()); return nil }
	runs := func(context.Context) ([]ops.Run, error) {
		return []ops.Run{{At: k.begun.Add(-time.Hour)}, {At: *k.last.Load()}}, nil
	}
	return newFallbackSweep(engine, run, runs, slog.New(slog.DiscardHandler))
}

// As long as workers look once a minute, however late, the server never does; 90 seconds after the last look it has
// looked, then it looks each minute, and stops when a worker is back.
func TestLookout(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		k := &looks{begun: time.Now()}
		l := k.fallbackSweep(sweeps{})
		defer l.cancelAndWait()
		stop := (&jobs.Runner{Log: l.log, Now: time.Now}).Start(l.job())
		defer stop()
		for range 20 { // the worker
			time.Sleep(70 * time.Second)
			k.note(time.Now())
		}
		require.Zero(t, k.own.Load(), "a healthy system is left to its workers")

		time.Sleep(90 * time.Second)
		require.EqualValues(t, 1, k.own.Load(), "nobody else has looked for 90 seconds")
		time.Sleep(10 * time.Minute)
		require.InDelta(t, 11, k.own.Load(), 1, "the only one that looks does so each minute")

		n := k.own.Load()
		for range 10 {
			k.note(time.Now())
			time.Sleep(time.Minute)
		}
		require.Equal(t, n, k.own.Load(), "a worker is back")
	})
}

// A jump of case time is no reason to look, nor is a clock that differs: only that the last look stays the last one.
func TestLookout_OtherClocks(t *testing.T) {
	t.Parallel()
	began := time.Date(2026, 9, 7, 9, 0, 0, 0, time.UTC)
	w := sweepTimer{since: began, limit: fallbackAfter}
	for i, last := range []time.Time{began.AddDate(0, 0, 40), began.AddDate(-1, 0, 0), began} {
		require.False(t, w.isDue(last, began.Add(time.Duration(i)*time.Hour)))
	}
	require.False(t, w.isDue(began, began.Add(2*time.Hour+fallbackAfter-time.Second)))
	require.True(t, w.isDue(began, began.Add(2*time.Hour+fallbackAfter)))
}

// On demand a worker looks; the server does where none takes it, or where the engine does not answer.
func TestLookout_OnDemand(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		engine sweeps
		own    int64
	}{
		"a worker":     {sweeps{worker: true}, 0},
		"a long sweep": {sweeps{worker: true, takes: 9 * time.Second}, 0},
		"no worker":    {sweeps{}, 1},
		"no engine":    {sweeps{fails: errors.New("gone")}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				k := &looks{begun: time.Now()}
				l := k.fallbackSweep(c.engine)
				defer l.cancelAndWait()
				ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
				defer cancel()
				require.NoError(t, l.Sweep(ctx, "a"))
				require.Equal(t, c.own, k.own.Load())
			})
		})
	}
}

// Whoever does not wait any longer stops nothing, and closing waits for the end.
func TestLookout_GoesOn(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		k := &looks{begun: time.Now()}
		l := k.fallbackSweep(sweeps{fails: errors.New("gone")})
		var ended atomic.Bool
		l.run = func(context.Context) error { time.Sleep(20 * time.Second); ended.Store(true); return nil }
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		require.ErrorIs(t, l.Sweep(ctx, "a"), context.DeadlineExceeded)
		require.False(t, ended.Load())
		l.cancelAndWait()
		require.True(t, ended.Load())
	})
}

func TestSweepFollowsTheLastOfSeveralJumps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k := &looks{begun: time.Now()}
		l := k.fallbackSweep(sweeps{worker: true})
		defer l.cancelAndWait()
		l.sweepAfterJump()
		time.Sleep(afterJumpDelay / 2)
		l.sweepAfterJump()
		time.Sleep(afterJumpDelay - time.Millisecond)
		require.Zero(t, k.own.Load())
		time.Sleep(time.Second)
		require.EqualValues(t, 1, k.own.Load())
	})
}
