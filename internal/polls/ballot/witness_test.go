package ballot_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

// memorySendings is an in-memory store of the witnesses' delivery state.
type memorySendings struct {
	*memoryPoll
	sent map[string]ballot.Sent
}

func (d memorySendings) WitnessedPolls(context.Context) ([]string, error) {
	return []string{number}, nil
}

func (d memorySendings) Sendings(context.Context, string) (list []ballot.Sent, _ error) {
	for _, s := range d.sent {
		list = append(list, s)
	}
	return list, nil
}

func (d memorySendings) ClaimSending(_ context.Context, _ string, before ballot.Sent, until time.Time) (bool, error) {
	before.Next = until
	d.sent[before.Witness] = before
	return true, nil
}

func (d memorySendings) SaveSending(_ context.Context, _ string, s ballot.Sent) error {
	d.sent[s.Witness] = s
	return nil
}

// TestWitnessesGetCheckpoints by themselves: one an hour while people vote, the last one at once, and again
// until they have it.
func TestWitnessesGetCheckpoints(t *testing.T) {
	t.Parallel()
	poll := vote(t, 9)
	thisCheckpointer, d := checkpointer(poll), memorySendings{poll, map[string]ballot.Sent{}}
	now := opens
	var got []int64
	var refuses error
	c := ballot.Courier{
		Store: d,
		Now:   func() time.Time { return now },
		Witnesses: []ballot.Witness{{
			Name:  "街道",
			Every: time.Hour,
			Send: func(_ context.Context, _ string, c ballot.Checkpoint) error {
				if refuses == nil {
					got = append(got, c.Size)
				}
				return refuses
			},
		}},
	}
	round := func(passed time.Duration, want ...int64) {
		t.Helper()
		now = now.Add(passed)
		require.NoError(t, c.SendDue(t.Context()))
		require.Equal(t, want, got)
	}
	grow := func(i int) {
		poll.cast(i, ballot.Yes)
		_, err := thisCheckpointer.Checkpoint(t.Context(), number)
		require.NoError(t, err)
	}
	round(0)
	grow(0)
	round(0, 1)
	grow(1)
	round(59*time.Minute, 1)
	round(time.Minute, 1, 2)
	round(3*time.Hour, 1, 2) // nothing new

	refuses = errors.New("没有回答")
	grow(2)
	round(time.Hour, 1, 2)
	require.Equal(t, 1, d.sent["街道"].Failures)
	require.Equal(t, "没有回答", d.sent["街道"].Reason)
	round(30*time.Second, 1, 2)
	require.Equal(t, 1, d.sent["街道"].Failures, "not asked again at once")
	round(30*time.Second, 1, 2)
	require.Equal(t, 2, d.sent["街道"].Failures)
	refuses = nil
	round(2*time.Minute, 1, 2, 3)
	require.Zero(t, d.sent["街道"].Failures)

	grow(3)
	poll.count(t, thisCheckpointer)
	round(0, 1, 2, 3, 5)
}
