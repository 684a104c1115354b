package election

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/slicex"
)

func TestFiling_NamesCommunityTermChooserAndDay(t *testing.T) {
	t.Parallel()
	c := (&testCase{t: t, figures: newCase(t).figures}).on("2026-09-23")
	filing := func(change edit) procedure.Check {
		f := Form{Community: "0101", Term: 1, Day: day(t, "2026-11-22"), Chooser: Assembly}
		change(&f)
		return c.checkFiling(f)
	}
	assertFindings(t, filing(func(f *Form) { f.Term = 99 }).Findings)
	assertFindings(t, filing(func(f *Form) { f.Term = 100 }).Findings, "block form.required term 第几届")
	assertFindings(t, c.checkFiling(Form{}).Findings, "block form.required community 社区", "block form.required term 第几届",
		"block form.required chooser 由谁推选", "block form.required day 选举日")
	actors := func(chooser Chooser) map[string]string {
		all := map[string]string{}
		for _, step := range filing(func(f *Form) { f.Chooser = chooser }).Plan {
			all[step.Stage] = step.Who[0]
		}
		return all
	}
	byAssembly := actors(Assembly)
	assert.Equal(t, list("街道 居民委员会 选举委员会"), []string{byAssembly[Audit.Name], byAssembly[MeetingNotice.Name], byAssembly[Roll.Name]})
	assert.NotContains(t, actors(Representatives), MeetingNotice.Name)
	assert.Contains(t, fmt.Sprint(filing(moving(t, "2026-10-10")).Findings), "已经过去：选举日须推后")
	c.others = []otherCase{{Filed: procedure.Filed{Number: "XW-XJ-1", Kind: Kind, Form: c.marshal(Form{Community: "0101"})}}}
	assertFindings(t, filing(func(*Form) {}).Findings, "block election.running community XW-XJ-1")
}

func TestOffice_OfTheLastElectionIsProposed(t *testing.T) {
	t.Parallel()
	c := newCase(t)
	for i, f := range []Form{
		{Community: "0101", Office: Office{"旧址", "1"}}, {Community: "0101", Office: Office{"新址", "2"}},
		{Community: "0101"}, {Community: "0102", Office: Office{"别处", "3"}},
	} {
		c.others = append(c.others, otherCase{Filed: procedure.Filed{Number: fmt.Sprint(i), Kind: Kind, Form: c.marshal(f)}})
	}
	for _, stage := range []procedure.Stage{Committee, {Name: SchemeStage}} {
		assert.Equal(t, map[string]any{"office_address": "新址", "office_phone": "2"}, c.check(stage, nil).Proposed, stage.Name)
	}
}

func TestAnswers_PublishTheNoticesOfTheirStage(t *testing.T) {
	t.Parallel()
	plain := facts(t, func(f *Form) { f.Version = 2 })
	with := func(change func(*Facts)) Facts {
		f := plain
		change(&f)
		return f
	}
	lacking := with(func(f *Facts) { f.Lacking = true })
	for _, tc := range []struct {
		facts  Facts
		stage  procedure.Stage
		answer procedure.Answer
		want   string
	}{
		{plain, Roll, procedure.Submit, "roll nomination"},
		{with(func(f *Facts) { f.Nominated = 1 }), Roll, procedure.Submit, "roll"},
		{plain, Vetting, procedure.Agree, "nominees"},
		{plain, Vetting, Replace, ""},
		{lacking, Vetting, procedure.Agree, ""},
		{lacking, Revetting, procedure.Agree, ""},
		{lacking, Arrange, procedure.Submit, ""},
		{lacking, StandDown, procedure.Submit, "stood_down"},
		{plain, Revetting, procedure.Agree, "renominated"},
		{with(func(f *Facts) { f.ReplacesMore = true }), Revetting, procedure.Agree, "replaced renominated"},
		{with(func(f *Facts) { f.ReplacesMore = true }), Revetting, Replace, ""},
		{plain, Final, procedure.Submit, "final place void"},
		{with(func(f *Facts) { f.Proxies = 1 }), Final, procedure.Submit, "final place void proxies"},
		{plain, Final, Nominate, ""},
		{plain, MoveDay, procedure.Submit, "new_day"},
		{plain, MoveDay, procedure.Abandon, ""},
		{plain, MoveNext, procedure.Submit, "again"},
		{plain, WriteInVetting, procedure.Agree, ""},
		{plain, CorrectRoll, procedure.Submit, "roll_changed"},
		{plain, ChangeOrganisers, procedure.Submit, "organisers_changed"},
		{plain, Disqualify, procedure.Submit, "disqualified"},
		{with(func(f *Facts) { f.Revises = true }), Disqualify, procedure.Submit, "disqualified_late"},
		{plain, Disqualify, procedure.Abandon, ""},
		{plain, VoidBox, procedure.Submit, ""},
		{with(func(f *Facts) { f.Decided = &Decided{Notice: procedure.Posted{What: "box"}} }), VoidBox, procedure.Submit, "box"},
		{with(func(f *Facts) { f.Decided = &Decided{Notice: procedure.Posted{What: "box"}} }), VoidBox, procedure.Abandon, ""},
	} {
		posted := tc.facts.announce(tc.stage.Name, tc.answer, procedure.NoticeInputs{})
		got := slicex.Map(posted, func(n procedure.Posted) string { return n.What })
		assert.Equal(t, tc.want, strings.Join(got, " "), "%s %s", tc.stage.Name, tc.answer)
	}
	assert.Contains(t, whats(with(func(f *Facts) { f.Voided = true }), WriteInVetting.Name, procedure.Agree), NoticeBarred)
	assert.Equal(t, "本公告不再适用。", plain.redraftNotice(procedure.Posted{What: NoticeMeeting}).Text, "representatives need no assembly")
}

func TestSeries_NamesTheStageThatPublishesEachNotice(t *testing.T) {
	t.Parallel()
	for version, want := range map[procedure.StepsVersion]string{1: "roll nominees place decision", 2: "roll vetting final final"} {
		raw, err := json.Marshal(Facts{Version: version})
		require.NoError(t, err)
		series, err := listNoticeSeries(raw)
		require.NoError(t, err)
		stages := slicex.Map(list("nomination nominees place corrected"), func(what string) string {
			return series[slices.IndexFunc(series, func(i electing.Issue) bool { return i.What == what })].Stage
		})
		assert.Equal(t, list(want), stages)
	}
}

func TestForecast_AssumesOneNomineeAndNoChosenDay(t *testing.T) {
	t.Parallel()
	supposed := func(stage, today string, nominated int) procedure.Supposed {
		raw, err := json.Marshal(Facts{Nominated: nominated, Days: days(t, "nomination_to", "2026-11-01")})
		require.NoError(t, err)
		s, err := suppose(procedure.Supposing{Stage: stage, Day: day(t, today), Facts: raw})
		require.NoError(t, err)
		return s
	}
	assert.Equal(t, map[string]any{"nominated": 1}, supposed(Nomination.Name, "2026-11-01", 0).Facts)
	assert.True(t, supposed(Nomination.Name, "2026-11-01", 1).Unused)
	assert.Zero(t, supposed(Nomination.Name, "2026-11-02", 1))
	assert.True(t, supposed(Arrange.Name, "2026-11-22", 1).Unknown)
	assert.Zero(t, supposed(Final.Name, "2026-11-16", 1))
}
