package jobs_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/jobs"
)

// advance moves the virtual clock of a synctest bubble, and lets the jobs do what has become due.
func advance(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// sharedLog is a buffer that a test reads while jobs write to it.
type sharedLog struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *sharedLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *sharedLog) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

func newRunner() (*jobs.Runner, *sharedLog) {
	var log sharedLog
	return &jobs.Runner{Log: slog.New(slog.NewTextHandler(&log, nil)), Now: time.Now}, &log
}

func TestJobsRunAtTheirIntervalUntilStopped(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, _ := newRunner()
		var early, late atomic.Int64
		stop := r.Start(
			jobs.Job{Every: time.Minute, AtStart: true, Run: func(context.Context) error { early.Add(1); return nil }},
			jobs.Job{Every: time.Minute, Run: func(context.Context) error { late.Add(1); return nil }},
		)
		advance(3 * time.Minute)
		require.Len(t, r.Statuses(), 2)
		stop()
		advance(time.Hour)
		require.Equal(t, []int64{4, 3}, []int64{early.Load(), late.Load()})
		require.Empty(t, r.Statuses())
	})
}

func TestStopWaitsForTheRunAndLogsNoFailure(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, log := newRunner()
		runs := 0
		stop := r.Start(jobs.Job{
			Every: time.Second,
			Run: func(ctx context.Context) error {
				<-ctx.Done()
				time.Sleep(time.Minute)
				runs++
				return ctx.Err()
			},
		})
		advance(time.Minute)
		stop()
		require.Equal(t, 1, runs)
		require.Empty(t, log.String())
	})
}

func TestOnlyLastingFailuresAreReported(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, log := newRunner()
		var repaired atomic.Bool
		run := func(context.Context) error {
			if repaired.Load() {
				return nil
			}
			return errors.New("no database")
		}

		defer r.Start(
			jobs.Job{Name: "often", Every: time.Second, AtStart: true, Run: run},
			jobs.Job{Name: "seldom", Every: 10 * time.Minute, AtStart: true, Run: run},
		)()
		failing := func() []bool { return []bool{r.Statuses()[0].Failing, r.Statuses()[1].Failing} }

		advance(5*time.Minute - time.Second)
		require.Equal(t, []bool{false, false}, failing())
		require.Equal(t, 300, r.Statuses()[0].Failures)
		require.Equal(t, 5, strings.Count(log.String(), "job=often"), "one line a minute")
		require.NotContains(t, log.String(), "level=ERROR")

		advance(15 * time.Minute)
		require.Contains(t, log.String(), "level=ERROR")
		require.Equal(t, []bool{true, false}, failing(), "two failures are not enough")
		advance(time.Second)
		require.Equal(t, []bool{true, true}, failing())

		repaired.Store(true)
		advance(10 * time.Minute)
		want := []jobs.Status{{Name: "often", HasSucceeded: true}, {Name: "seldom", HasSucceeded: true}}
		require.Equal(t, want, r.Statuses())
	})
}

func TestPanicIsAFailureAndTheJobGoesOn(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, log := newRunner()
		defer r.Start(jobs.Job{Every: time.Second, Run: func(context.Context) error { panic("broken") }})()
		advance(2 * time.Second)
		require.Equal(t, 2, r.Statuses()[0].Failures)
		require.Contains(t, log.String(), "panic: broken")
		require.Contains(t, log.String(), "jobs_test.go")
	})
}

func TestRunThatDoesNotEndIsStalled(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, _ := newRunner()
		hang := func(ctx context.Context) error { <-ctx.Done(); return nil }
		defer r.Start(
			jobs.Job{Every: time.Second, AtStart: true, Run: hang},
			jobs.Job{Every: time.Second, AtStart: true, Run: hang, StalledAfter: time.Hour},
			jobs.Job{Every: time.Hour, AtStart: true, Run: func(context.Context) error { return nil }},
		)()
		began := time.Now()
		advance(15 * time.Minute)
		require.Equal(t, []jobs.Status{{}, {}, {HasSucceeded: true}}, r.Statuses())
		advance(time.Second)
		require.Equal(t, []jobs.Status{{Stalled: true, Since: began}, {}, {HasSucceeded: true}}, r.Statuses())
	})
}

func TestPollEndsWhenDoneOrCancelled(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		began, calls := time.Now(), 0
		jobs.Poll(t.Context(), time.Second, func() bool { calls++; return calls == 3 })
		require.Equal(t, 2*time.Second, time.Since(began))
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		jobs.Poll(ctx, time.Hour, func() bool { calls++; return false })
		require.Equal(t, 4, calls)
	})
}
