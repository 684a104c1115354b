package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/store/storetest"
)

func testPollCertified(t *testing.T, b bundle) {
	ctx := t.Context()
	outside := terms(poll)
	outside.Platform = "省业主决策平台"
	frozenPoll(t, b, outside, 4)
	c := ballot.Certified{
		Platform: "省业主决策平台",
		Document: "2026-1",
		File:     "f1",
		By:       "ye",
		Totals: rules.Totals{
			Counting: rules.ByOwner,
			All:      rules.Weight{Heads: 4, Area: 40_000},
			Yes:      rules.Weight{Heads: 4, Area: 40_000},
		},
	}
	storetest.Refused(t, b.SaveCertified(ctx, poll, c), record.CodeAttachment)
	uploads(t, b, ballot.Cast{By: reader1, Files: []string{"f1"}})
	alone := c
	alone.Second = c.By
	storetest.Refused(t, b.SaveCertified(ctx, poll, alone), ballot.CodeResult)
	typo := c
	typo.Totals.Yes.Heads = 3
	require.NoError(t, b.SaveCertified(ctx, poll, typo))
	file, err := b.Attachment(ctx, "f1")
	require.NoError(t, err)
	require.Equal(t, poll, file.Case, "whoever sees the case sees the certificate")
	require.False(t, file.Ballot)
	require.NoError(t, b.SaveCertified(ctx, poll, c), "until it is confirmed it may be entered anew")
	require.NoError(t, b.SaveCertified(ctx, poll, c))
	imported := func() ballot.Certified {
		p, err := b.Poll(ctx, poll)
		require.NoError(t, err)
		return *p.Imported
	}
	require.Equal(t, c, imported(), "the same person again confirms nothing")
	c.By = "he"
	require.NoError(t, b.SaveCertified(ctx, poll, c))
	require.Equal(t, "ye", imported().By)
	require.Equal(t, "he", imported().Second)
	storetest.Refused(t, b.SaveCertified(ctx, poll, typo), ballot.CodeResult)
	require.NoError(t, b.SaveResult(ctx, poll, ballot.Result{Totals: c.Totals, Roll: 1, At: closes}))
	storetest.Refused(t, b.SaveCertified(ctx, poll, typo), ballot.CodeResult)
	require.NoError(t, b.FinishPoll(ctx, poll))

	// The author of a wrong first entry is away: two others settle it.
	outside.Number = "XW-BJ-2026-776"
	frozenPoll(t, b, outside, 4)
	uploads(t, b, ballot.Cast{By: reader1, Files: []string{"f2"}})
	typo.File, c.File = "f2", "f2"
	require.NoError(t, b.SaveCertified(ctx, outside.Number, typo))
	for range 2 {
		storetest.Refused(t, b.SaveCertified(ctx, outside.Number, c), ballot.CodeResult)
	}
	c.By = "lu"
	require.NoError(t, b.SaveCertified(ctx, outside.Number, c))
	settled, err := b.Poll(ctx, outside.Number)
	require.NoError(t, err)
	c.By, c.Second = "he", "lu"
	require.Equal(t, c, *settled.Imported)

	// Where the ballots are cast here, nothing from outside takes their place.
	here := terms("XW-BJ-2026-777")
	frozenPoll(t, b, here, 4)
	storetest.Refused(t, b.SaveCertified(ctx, here.Number, c), ballot.CodeResult)
}
