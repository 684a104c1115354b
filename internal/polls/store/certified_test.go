package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

func testPollCertified(t *testing.T, bundle bundle) {
	ctx := t.Context()
	outside := terms(poll)
	outside.Platform = "省业主决策平台"
	frozenPoll(t, bundle, outside, 4)
	certified := ballot.Certified{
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
	storetest.Refused(t, bundle.SaveCertified(ctx, poll, certified), record.CodeAttachment)
	uploads(t, bundle, ballot.Cast{By: reader1, Files: []string{"f1"}})
	alone := certified
	alone.Second = certified.By
	storetest.Refused(t, bundle.SaveCertified(ctx, poll, alone), ballot.CodeResult)
	typo := certified
	typo.Totals.Yes.Heads = 3
	require.NoError(t, bundle.SaveCertified(ctx, poll, typo))
	file, err := bundle.Attachment(ctx, "f1")
	require.NoError(t, err)
	require.Equal(t, poll, file.Case, "whoever sees the case sees the certificate")
	require.False(t, file.Ballot)
	require.NoError(t, bundle.SaveCertified(ctx, poll, certified), "until it is confirmed it may be entered anew")
	require.NoError(t, bundle.SaveCertified(ctx, poll, certified))
	imported := func() ballot.Certified {
		p, err := bundle.Poll(ctx, poll)
		require.NoError(t, err)
		return *p.Imported
	}
	require.Equal(t, certified, imported(), "the same person again confirms nothing")
	certified.By = "he"
	require.NoError(t, bundle.SaveCertified(ctx, poll, certified))
	require.Equal(t, "ye", imported().By)
	require.Equal(t, "he", imported().Second)
	storetest.Refused(t, bundle.SaveCertified(ctx, poll, typo), ballot.CodeResult)
	require.NoError(t, bundle.SaveResult(ctx, poll, ballot.Result{Totals: certified.Totals, Roll: 1, At: closes}))
	storetest.Refused(t, bundle.SaveCertified(ctx, poll, typo), ballot.CodeResult)
	require.NoError(t, bundle.FinishPoll(ctx, poll))

	// The author of a wrong first entry is away: two others settle it.
	outside.Number = "XW-BJ-2026-776"
	frozenPoll(t, bundle, outside, 4)
	uploads(t, bundle, ballot.Cast{By: reader1, Files: []string{"f2"}})
	typo.File, certified.File = "f2", "f2"
	require.NoError(t, bundle.SaveCertified(ctx, outside.Number, typo))
	for range 2 {
		storetest.Refused(t, bundle.SaveCertified(ctx, outside.Number, certified), ballot.CodeResult)
	}
	certified.By = "lu"
	require.NoError(t, bundle.SaveCertified(ctx, outside.Number, certified))
	settled, err := bundle.Poll(ctx, outside.Number)
	require.NoError(t, err)
	certified.By, certified.Second = "he", "lu"
	require.Equal(t, certified, *settled.Imported)

	// Where the ballots are cast here, nothing from outside takes their place.
	here := terms("XW-BJ-2026-777")
	frozenPoll(t, bundle, here, 4)
	storetest.Refused(t, bundle.SaveCertified(ctx, here.Number, certified), ballot.CodeResult)
}
