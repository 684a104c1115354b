package consent

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

func TestARuleBelowThreeQuartersOfTheOwnersIsWarnedOf(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kind, rule string
		warnings   int
	}{
		{kind: UnitLift, rule: "lift.two_thirds_heads", warnings: 1},
		{kind: UnitLift, rule: "lift.jinan2019", warnings: 1},
		{kind: UnitLift, rule: "lift.cc278"},
		{kind: Owners278, rule: "cc278.ordinary", warnings: 1},
		{kind: Owners278, rule: "cc278.special"},
		{kind: Resident, rule: "seed75.of_all"},
	} {
		form := Form{LegalKind: c.kind, Rule: c.rule, Silent: rules.SilentAbsent}
		require.Len(t, form.warnOfLowerMajority(), c.warnings, c.rule)
	}
}

func TestThePermitAfterAResidentsVoteOffersTheOwnersVote(t *testing.T) {
	t.Parallel()
	briefOf := func(stage string, form any) hook.Brief {
		raw, err := json.Marshal(form)
		require.NoError(t, err)
		b, err := intake{community{}}.brief(t.Context(), hook.Briefing{Number: "BJ-2", Stage: stage, Form: raw})
		require.NoError(t, err)
		return b
	}
	residents := Form{
		LegalKind:  Resident,
		Estate:     "听雨花园",
		Title:      "增设车棚",
		Question:   "是否同意增设车棚？",
		Cost:       "2 万元",
		Rule:       "seed75.of_all",
		Counting:   rules.ByHousehold,
		Proposer:   ByGrid,
		AffectsAll: true,
	}
	require.Empty(t, briefOf(Advice.Name, residents).Findings)

	offered := briefOf(Permit.Name, residents).Findings[0].Instead.Form
	require.Empty(t, briefOf(Permit.Name, offered).Findings)

	raw, err := json.Marshal(offered)
	require.NoError(t, err)
	owners, err := Parse(raw)
	require.NoError(t, err)
	require.Equal(t, Owners278, owners.LegalKind)
	require.Equal(t, "2 万元", owners.Cost)
	require.True(t, owners.VoteOnly)
	require.Equal(t, "BJ-2", owners.ResidentsVote)
	for _, finding := range Check(owners, Context{}) {
		require.NotEqual(t, procedure.Block, finding.Level, finding.Message)
	}
}

// votingCommunity is a community with several votes, oldest first.
type votingCommunity struct {
	community
	votes []procedure.Filed
}

func (c votingCommunity) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return c.votes, nil
}

func TestThePermitNamesTheOwnersVoteOnceItIsFiled(t *testing.T) {
	t.Parallel()
	own := procedure.Filed{
		Number: "BJ-2",
		State:  procedure.Executing,
		Form:   encode(t, Form{LegalKind: Resident, Title: "车棚"}),
	}
	linked := Form{LegalKind: Owners278, Title: "车棚（业主表决）", Rule: "cc278.special", ResidentsVote: own.Number}
	ordinary := linked
	ordinary.Rule = ordinaryRule
	sameTitle := Form{LegalKind: Owners278, Title: "车棚", Rule: "cc278.special"}

	for _, c := range []struct {
		form      Form
		state     procedure.CaseState
		level     procedure.Weight
		says      string
		isOffered bool
	}{
		{form: linked, state: procedure.Running, level: procedure.Warn, says: "BJ-3 已发起，尚未办结"},
		{form: linked, state: procedure.Rejected, level: procedure.Warn, says: "BJ-3 已办结，未形成可以实施的决定"},
		{form: linked, state: procedure.Completed, level: procedure.Fine, says: "BJ-3 已通过"},
		{form: linked, state: procedure.Withdrawn, level: procedure.Warn, says: "组织业主表决", isOffered: true},
		{form: ordinary, state: procedure.Completed, level: procedure.Warn, says: "组织业主表决", isOffered: true},
		{form: sameTitle, state: procedure.Completed, level: procedure.Warn, says: "组织业主表决", isOffered: true},
	} {
		votes := []procedure.Filed{own, {Number: "BJ-3", State: c.state, Form: encode(t, c.form)}}
		reads := votingCommunity{community: community{filed: &own}, votes: votes}
		b, err := Intake(reads).Brief(t.Context(),
			hook.Briefing{Number: own.Number, Stage: Permit.Name, Form: own.Form})
		require.NoError(t, err)
		require.Len(t, b.Findings, 1)
		require.Contains(t, b.Findings[0].Message, c.says)
		require.Equal(t, c.level, b.Findings[0].Level, c.says)
		require.Equal(t, c.isOffered, b.Findings[0].Instead != nil, c.says)
	}
}
