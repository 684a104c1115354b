package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

// testReissueAndSpotCheck: a ballot is changed with a new code and its receipt, and the witness then gets its voter.
func testReissueAndSpotCheck(t *testing.T, b bundle) {
	ctx := t.Context()
	latest := terms(poll)
	latest.Revisable = true
	openPoll(t, b, latest, 3)
	first := casts(t, b, web(poll, 1, ballot.No, "first"))
	casts(t, b, web(poll, 2, ballot.No, "other"))
	papers(t, b, sheet(poll, 2, ballot.Yes, reader1, "paper"))

	reissue := ballot.Reissue{Voter: "0001", By: reader1.User, Name: reader1.Name, At: opens}
	require.Error(t, b.ReissueCode(ctx, poll, ballot.Secret{8}, reissue), "another secret")
	require.NoError(t, b.ReissueCode(ctx, poll, secret, reissue))
	isEnded, err := b.IsCodeEnded(ctx, ballot.CodeHash(secret.Code(poll, "0001")))
	require.NoError(t, err)
	require.True(t, isEnded)

	reissues, err := b.Reissues(ctx, poll)
	require.NoError(t, err)
	_, no, err := b.VoterByCode(ctx, ballot.CodeHash(secret.CurrentCode(poll, "0001", reissues[0].Nonce)))
	require.NoError(t, err)
	require.Equal(t, "0001", no)

	change := web(poll, 1, ballot.Yes, "change")
	refuses(t, b, change, ballot.CodeNeedsReceipt)
	change.Receipt = first.Tracker
	casts(t, b, change)

	closed, err := b.ClosePoll(ctx, poll, at(closes))
	require.NoError(t, err)
	want := ballot.WebFigures{Web: 1, Changed: 1, NewCode: 1, Replaced: []string{"0002"}}
	require.Equal(t, want, closed.SpotCheck.WebFigures)
	require.Equal(t, "0001", closed.SpotCheck.Calls[0].Voter)
}
