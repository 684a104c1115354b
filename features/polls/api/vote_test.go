package api

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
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

// TestOpenedBallotsAreBounded: somebody who changes the ballot very often sees the newest versions, and that they are not the first.
func TestOpenedBallotsAreBounded(t *testing.T) {
	t.Parallel()
	h := New(Deps{Store: restless{}, PublicURL: "https://vote.example"})
	shown, err := h.loadReceipts(t.Context(), "XW-BJ-2026-001", "0003")
	require.NoError(t, err)
	require.Len(t, shown, shownBallots)
	require.Equal(t, []int{shownBallots + 2, 3}, []int{shown[0].N, shown[shownBallots-1].N})
}
