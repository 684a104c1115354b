package polls

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

// restless is a voter who has changed the ballot very often.
type restless struct{ Store }

func (restless) Ballots(context.Context, string, string) ([]ballot.Receipt, error) {
	receipts := make([]ballot.Receipt, shownBallots+2)
	for i := range receipts {
		receipts[i].N = i + 1
	}
	return receipts, nil
}

// TestOpenedBallotsAreBounded: somebody who changes the ballot very often sees the newest versions, and that they
// are not the first.
func TestOpenedBallotsAreBounded(t *testing.T) {
	t.Parallel()
	h := New(Deps{Store: restless{}, PublicURL: "https://vote.example"})
	var opened OpenedVote
	require.NoError(t, h.addBallots(t.Context(), &opened, ballot.Poll{}, ""))
	shown := opened.Ballots
	require.Len(t, shown, shownBallots)
	require.Equal(t, []int{shownBallots + 2, 3}, []int{shown[0].N, shown[shownBallots-1].N})
}

func TestTheFormIsOfferedOnlyForABallotThatTheWebReplaces(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 11, 2, 0, 0, 0, 0, time.UTC)
	poll := ballot.Poll{Terms: ballot.Terms{Revisable: true}, State: ballot.Open, Closes: new(now.Add(time.Hour))}
	for cast, want := range map[ballot.Receipt]bool{
		{Channel: ballot.Web}:                      true,
		{Channel: ballot.Door}:                     true,
		{Channel: ballot.Door, OnSignedList: true}: false,
		{Channel: ballot.Paper}:                    false,
	} {
		require.Equal(t, want, mayVote(poll, now, []ballot.Receipt{cast}), "%+v", cast)
	}
}
