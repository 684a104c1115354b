package retry_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/retry"
)

var errRefused = errors.New("refused")

func TestJudge(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 21, 12, 0, 0, 0, time.UTC)
	policy := retry.Policy{Waits: retry.Doubling(time.Minute, 5*time.Minute), MaxAttempts: 8, TryFor: time.Hour}
	for name, test := range map[string]struct {
		before   retry.History
		err      error
		failures int
		wait     time.Duration // 0: no further attempt
	}{
		"delivered":     {before: retry.History{Failures: 3}, err: nil, failures: 0, wait: 0},
		"first failure": {before: retry.History{}, err: errRefused, failures: 1, wait: time.Minute},
		"third failure": {
			before:   retry.History{Failures: 2},
			err:      errRefused,
			failures: 3,
			wait:     4 * time.Minute,
		},
		"the last wait repeats": {
			before:   retry.History{Failures: 6},
			err:      errRefused,
			failures: 7,
			wait:     5 * time.Minute,
		},
		"last attempt": {before: retry.History{Failures: 7}, err: errRefused, failures: 8, wait: 0},
		"just in time": {
			before:   retry.History{Began: now.Add(-59 * time.Minute)},
			err:      errRefused,
			failures: 1,
			wait:     time.Minute,
		},
		"too late": {
			before:   retry.History{Began: now.Add(-time.Hour)},
			err:      errRefused,
			failures: 1,
			wait:     0,
		},
		"permanent": {
			before:   retry.History{},
			err:      fmt.Errorf("mail: %w", &retry.PermanentError{}),
			failures: 1,
			wait:     0,
		},
		"postponed": {before: retry.History{}, err: &retry.Postponed{}, failures: 0, wait: time.Minute},
		"postponed until": {
			before:   retry.History{Failures: 2},
			err:      &retry.Postponed{Until: now.Add(time.Second)},
			failures: 2,
			wait:     time.Second,
		},
	} {
		want := retry.Outcome{Err: test.err, At: now, Failures: test.failures}
		if test.wait > 0 {
			want.Next = now.Add(test.wait)
		}
		require.Equal(t, want, policy.Judge(test.before, test.err, now), name)
	}
}

// queue has one delivery for each destination. It keeps the last outcome of each, and its lease.
type queue struct {
	mu      sync.Mutex
	due     map[string]time.Time
	settled map[string]retry.Outcome
}

func newLoop(send func(context.Context, *string) error, destinations ...string) (retry.Loop[string], *queue) {
	q := &queue{due: map[string]time.Time{}, settled: map[string]retry.Outcome{}}
	for _, to := range destinations {
		q.due[to] = time.Now()
	}
	return retry.Loop[string]{
		Policy:      retry.Policy{Waits: []time.Duration{time.Minute, time.Hour}, MaxAttempts: 3},
		Now:         time.Now,
		Timeout:     10 * time.Second,
		Claim:       q.claim,
		History:     q.history,
		Destination: func(to string) string { return to },
		Send:        retry.SendEach(send),
		Settle:      retry.SettleEach(q.settle),
	}, q
}

func (q *queue) claim(_ context.Context, now, until time.Time) (list []string, _ error) {
	for to, due := range q.due {
		if !due.IsZero() && !due.After(now) {
			list = append(list, to)
			q.due[to] = until
		}
	}
	return list, nil
}

func (q *queue) history(to string) retry.History {
	q.mu.Lock()
	defer q.mu.Unlock()
	return retry.History{Failures: q.settled[to].Failures}
}

func (q *queue) settle(ctx context.Context, to string, o retry.Outcome) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if ctx.Err() == nil {
		q.due[to], q.settled[to] = o.Next, o
	}
	return ctx.Err()
}

func TestLoopRetriesByThePolicyAndGivesUp(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		var attempts []time.Duration
		loop, _ := newLoop(func(context.Context, *string) error {
			attempts = append(attempts, time.Since(began))
			return errRefused
		}, "a")
		for range 300 {
			_, err := loop.Run(t.Context())
			require.NoError(t, err)
			time.Sleep(time.Minute)
		}
		require.Equal(t, []time.Duration{0, time.Minute, 61 * time.Minute}, attempts)
	})
}

func TestTroubleOfOneDestinationDelaysNoOther(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		loop, q := newLoop(func(ctx context.Context, to *string) error {
			switch *to {
			case "silent":
				<-ctx.Done()
			case "broken":
				panic("broken sender")
			}
			return ctx.Err()
		}, "silent", "broken", "good")
		outcomes, err := loop.Run(t.Context())
		require.ErrorContains(t, err, "broken sender")
		require.Len(t, outcomes, 2)
		require.Equal(t, retry.Outcome{At: began}, q.settled["good"])
		require.ErrorIs(t, q.settled["silent"].Err, context.DeadlineExceeded)
		require.Equal(t, began.Add(70*time.Second), q.due["silent"])
		require.Equal(t, began.Add(20*time.Second), q.due["broken"], "it is due when its lease ends")
	})
}

func TestStopStoresWhatWasSentAndCountsNoFailure(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	loop, q := newLoop(func(ctx context.Context, to *string) error {
		stop()
		if *to == "sent" {
			return nil
		}
		return ctx.Err()
	}, "sent", "cut off")
	_, err := loop.Run(ctx)
	require.NoError(t, err)
	require.Contains(t, q.settled, "sent")
	require.NotContains(t, q.settled, "cut off")
}
