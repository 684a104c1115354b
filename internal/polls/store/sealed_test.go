package store_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

// testPollSealed: whatever way a ballot came, the one that counts is on the lists, and the close has signed them.
func testPollSealed(t *testing.T, b bundle) {
	sealed := terms(poll)
	sealed.Sealed, sealed.Revisable = true, true
	openPoll(t, b, sealed, 6)
	first := casts(t, b, web(poll, 1, ballot.No, "r1"))
	last := casts(t, b, changing(first, web(poll, 1, ballot.Yes, "r2")))
	casts(t, b, door(poll, 2, ballot.No, "r3"))
	papers(t, b, sheet(poll, 4, ballot.Abstain, reader1, "r4"))
	require.Equal(t, last, casts(t, b, web(poll, 1, ballot.Yes, "r2")), "the same again has the same salt")
	leaf, err := b.LeafByTracker(t.Context(), poll, last.Tracker)
	require.NoError(t, err)
	require.Equal(t, last.Leaf, leaf.Text)
	choice, _, ok := ballot.ReadLeaf(leaf.Text)
	require.True(t, ok)
	require.Equal(t, ballot.Yes, choice)

	_, err = b.ClosePoll(t.Context(), poll, at(closes))
	require.NoError(t, err)
	var voters []ballot.ListedVoter
	lists, err := ballot.BuildLists(func(after string, _ int) ([]ballot.CountedVoter, error) {
		return b.CountedVoters(t.Context(), poll, after, 0)
	},
		false, func(v ballot.ListedVoter) { voters = append(voters, v) })
	require.NoError(t, err)
	require.EqualValues(t, 6, lists.Voters)
	chosen := map[ballot.Choice]int{}
	for _, l := range lists.Ballots {
		chosen[l.Choice]++
	}
	require.Equal(t, map[ballot.Choice]int{ballot.Yes: 1, ballot.No: 1, ballot.Abstain: 1}, chosen)
	for i, v := range voters {
		require.Equal(t, i == 0 || i == 1 || i == 3, v.Sealed != "", "voter %d", i+1)
	}
	leaves, err := b.Leaves(t.Context(), poll, 4, 1)
	require.NoError(t, err)
	require.True(t, strings.HasSuffix(leaves[0].Text, "\nlists "+lists.Fingerprint+"\n"), leaves[0].Text)
}
