package polls

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// kept is a store of one poll that has what a test gives it.
type kept struct {
	ballot.Store
	poll       *ballot.Poll
	objections []ballot.Objection
	ballots    rules.Totals
	sums       rules.Totals
	saved      *ballot.Result
	voided     bool
	finished   bool
}

func (k *kept) PaperCounts(context.Context, string) (ballot.PaperCounts, error) {
	return ballot.PaperCounts{}, nil
}

func (k *kept) LastCheckpoints(context.Context, string, int) ([]ballot.Checkpoint, error) {
	return nil, nil
}

func (k *kept) SaveResult(_ context.Context, _ string, r ballot.Result) error {
	k.saved = &r
	return nil
}

func (k *kept) CountBallots(context.Context, string) (rules.Totals, error) { return k.ballots, nil }
func (k *kept) Totals(context.Context, string) (rules.Totals, error)       { return k.sums, nil }
func (k *kept) VoidPoll(context.Context, string) error                     { k.voided = true; return nil }
func (k *kept) FinishPoll(context.Context, string) error                   { k.finished = true; return nil }

func (k *kept) Poll(context.Context, string) (ballot.Poll, error) {
	if k.poll == nil {
		return ballot.Poll{}, procedure.Errorf(procedure.NotFound, ballot.CodePoll, "没有")
	}
	return *k.poll, nil
}

func (k *kept) Objections(context.Context, string, string) ([]ballot.Objection, error) {
	return k.objections, nil
}

func (k *kept) RollVersions(context.Context, string) ([]ballot.RollVersion, error) { return nil, nil }

func conduct(k *kept) *Activities {
	return &Activities{Store: k, Now: func() time.Time { return time.Unix(0, 0).UTC() }}
}

func households(yes int64) rules.Totals {
	return rules.Totals{Counting: rules.ByHousehold, All: rules.Weight{Heads: 1640}, Yes: rules.Weight{Heads: yes}}
}

func closed(t *testing.T) *ballot.Poll {
	t.Helper()
	rule, err := rules.FindConsentRule("seed75.of_all")
	require.NoError(t, err)
	return &ballot.Poll{Terms: ballot.Terms{Number: "XW-BJ-2026-003", Rule: rule}, State: ballot.Closed}
}

// 1,230 of 1,640 households are exactly three quarters; one fewer is not.
func TestActivities_CountsExactly(t *testing.T) {
	t.Parallel()
	for yes, passed := range map[int64]bool{1230: true, 1229: false} {
		k := &kept{poll: closed(t), ballots: households(yes), sums: households(yes)}
		tally, err := conduct(k).CountPoll(t.Context(), "")
		require.NoError(t, err)
		require.Equal(t, passed, tally.Passed)
		require.Equal(t, passed, k.saved.Verdict.Outcome == rules.Passed)
	}
}

// When the running sums, which everybody looked at, are not what the ballots say, there is no result.
func TestActivities_SumsThatDifferAreAFault(t *testing.T) {
	t.Parallel()
	k := &kept{poll: closed(t), ballots: households(1230), sums: households(1229)}
	_, err := conduct(k).CountPoll(t.Context(), "")
	require.Error(t, err)
	require.Nil(t, k.saved)
}

// The result of an official platform counts when a second person has confirmed it.
func TestActivities_ACertifiedResultNeedsASecondPerson(t *testing.T) {
	t.Parallel()
	p := closed(t)
	p.State, p.Imported = ballot.Preparing, &ballot.Certified{Platform: "省级平台", Totals: households(1230), By: "甲"}
	k := &kept{poll: p}
	tally, err := conduct(k).CountPoll(t.Context(), "")
	require.NoError(t, err, "the engine would try again for ever")
	require.NotEmpty(t, tally.Why)
	p.Imported.Second = "乙"
	tally, err = conduct(k).CountPoll(t.Context(), "")
	require.NoError(t, err)
	require.Empty(t, tally.Why)
	require.True(t, tally.Passed)
}

func TestActivities_FinishWaitsForAnswers(t *testing.T) {
	t.Parallel()
	k := &kept{poll: closed(t), objections: []ballot.Objection{{ID: "1"}}}
	f, err := conduct(k).FinishPoll(t.Context(), "")
	require.NoError(t, err)
	require.NotEmpty(t, f.Why)
	require.False(t, k.finished)
	k.objections[0].Answered = &time.Time{}
	f, err = conduct(k).FinishPoll(t.Context(), "")
	require.NoError(t, err)
	require.Empty(t, f.Why)
	require.True(t, k.finished)
}

// A case may end before its poll was prepared, and after its result is final: neither keeps it from ending.
func TestActivities_VoidNeverHoldsUpTheEndOfACase(t *testing.T) {
	t.Parallel()
	require.NoError(t, conduct(&kept{}).VoidPoll(t.Context(), ""))
	final := closed(t)
	final.State = ballot.Final
	k := &kept{poll: final}
	require.NoError(t, conduct(k).VoidPoll(t.Context(), ""))
	require.False(t, k.voided)
	open := &kept{poll: closed(t)}
	require.NoError(t, conduct(open).VoidPoll(t.Context(), ""))
	require.True(t, open.voided)
}
