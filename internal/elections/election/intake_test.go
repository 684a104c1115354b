package election

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
)

func TestFiling_NamesCommunityTermChooserAndDay(t *testing.T) {
	t.Parallel()
	c := (&testCase{t: t, figures: newCase(t).figures}).on("2026-09-23")
	filing := func(change edit) hook.Check {
		f := Form{Community: "0101", Term: 1, Day: day(t, "2026-11-22"), Chooser: Assembly}.InTodaysSteps()
		change(&f)
		return c.checkFiling(f)
	}

	assertFindings(t, filing(func(f *Form) { f.Term = 99 }).Findings)
	assertFindings(t, filing(func(f *Form) { f.Term = 100 }).Findings, "block form.required term 届次")
	assertFindings(t, c.checkFiling(Form{}).Findings, "block form.required community 社区",
		"block form.required term 届次", "block form.required chooser 推选方式", "block form.required day 选举日")

	actors := func(chooser Chooser) map[string]string {
		all := map[string]string{}
		for _, step := range filing(func(f *Form) { f.Chooser = chooser }).Plan {
			all[step.Stage] = step.Who[0]
		}
		return all
	}

	byAssembly := actors(Assembly)
	assert.Equal(t, list("街道 居民委员会 选举委员会"), []string{
		byAssembly[Audit.Name],
		byAssembly[MeetingNotice.Name],
		byAssembly[Roll.Name],
	})
	assert.NotContains(t, actors(Representatives), MeetingNotice.Name)
	assert.Contains(t, fmt.Sprint(filing(moving(t, "2026-10-10")).Findings), "已过，须推迟选举日")

	c.others = []otherCase{
		{Filed: procedure.Filed{Number: "XW-XJ-1", Kind: Kind, Form: c.marshal(Form{Community: "0101"})}},
	}
	assertFindings(t, filing(func(*Form) {}).Findings, "block election.running community XW-XJ-1")
}

func TestOffice_OfTheLastElectionIsProposed(t *testing.T) {
	t.Parallel()
	c := newCase(t)
	for i, f := range []Form{
		{Community: "0101", Office: Office{"旧址", "1"}}, {Community: "0101", Office: Office{"新址", "2"}},
		{Community: "0101"}, {Community: "0102", Office: Office{"别处", "3"}},
	} {
		c.others = append(c.others, otherCase{
			Filed: procedure.Filed{Number: fmt.Sprint(i), Kind: Kind, Form: c.marshal(f)},
		})
	}

	for _, stage := range []procedure.Stage{Committee, {Name: SchemeStage}} {
		assert.Equal(t, map[string]any{
			"office_address": "新址",
			"office_phone":   "2",
		}, c.check(stage, nil).Proposed, stage.Name)
	}
}

func TestAnswers_PublishTheNoticesOfTheirStage(t *testing.T) {
	t.Parallel()
	plain := facts(t, func(*Form) {})
	with := func(change func(*Facts)) Facts {
		f := plain
		change(&f)
		return f
	}

	lacking := with(func(f *Facts) { f.Lacking = true })
	for _, test := range []struct {
		facts  Facts
		stage  procedure.Stage
		answer procedure.Answer
		want   string
	}{
		{facts: plain, stage: Roll, answer: procedure.Submit, want: "roll nomination"},
		{facts: with(func(f *Facts) { f.Nominated = 1 }), stage: Roll, answer: procedure.Submit, want: "roll"},
		{facts: plain, stage: Vetting, answer: procedure.Agree, want: "nominees"},
		{facts: plain, stage: Vetting, answer: Replace, want: ""},
		{facts: lacking, stage: Vetting, answer: procedure.Agree, want: ""},
		{facts: lacking, stage: Revetting, answer: procedure.Agree, want: ""},
		{facts: lacking, stage: Arrange, answer: procedure.Submit, want: ""},
		{facts: lacking, stage: StandDown, answer: procedure.Submit, want: "stood_down"},
		{facts: plain, stage: Revetting, answer: procedure.Agree, want: "renominated"},
		{
			facts:  with(func(f *Facts) { f.ReplacesMore = true }),
			stage:  Revetting,
			answer: procedure.Agree,
			want:   "replaced renominated",
		},
		{facts: with(func(f *Facts) { f.ReplacesMore = true }), stage: Revetting, answer: Replace, want: ""},
		{facts: plain, stage: Final, answer: procedure.Submit, want: "final place void"},
		{
			facts:  with(func(f *Facts) { f.Proxies = 1 }),
			stage:  Final,
			answer: procedure.Submit,
			want:   "final place void proxies",
		},
		{facts: plain, stage: Final, answer: Nominate, want: ""},
		{facts: plain, stage: MoveDay, answer: procedure.Submit, want: "new_day"},
		{facts: plain, stage: MoveDay, answer: procedure.Abandon, want: ""},
		{facts: plain, stage: MoveNext, answer: procedure.Submit, want: "again"},
		{facts: plain, stage: WriteInVetting, answer: procedure.Agree, want: ""},
		{facts: plain, stage: CorrectRoll, answer: procedure.Submit, want: "roll_changed"},
		{facts: plain, stage: ChangeOrganisers, answer: procedure.Submit, want: "organisers_changed"},
		{facts: plain, stage: Disqualify, answer: procedure.Submit, want: "disqualified"},
		{
			facts:  with(func(f *Facts) { f.Revises = true }),
			stage:  Disqualify,
			answer: procedure.Submit,
			want:   "disqualified_late",
		},
		{facts: plain, stage: Disqualify, answer: procedure.Abandon, want: ""},
		{facts: plain, stage: VoidBox, answer: procedure.Submit, want: ""},
		{
			facts:  with(func(f *Facts) { f.Decided = &Decided{Notice: procedure.Posted{What: "box"}} }),
			stage:  VoidBox,
			answer: procedure.Submit,
			want:   "box",
		},
		{
			facts:  with(func(f *Facts) { f.Decided = &Decided{Notice: procedure.Posted{What: "box"}} }),
			stage:  VoidBox,
			answer: procedure.Abandon,
			want:   "",
		},
	} {
		posted := test.facts.announce(test.stage.Name, test.answer, hook.NoticeInputs{})
		got := slicex.Map(posted, func(notice procedure.Posted) string { return notice.What })
		assert.Equal(t, test.want, strings.Join(got, " "), "%s %s", test.stage.Name, test.answer)
	}

	assert.Contains(t, whats(with(func(f *Facts) { f.Voided = true }), WriteInVetting.Name, procedure.Agree),
		NoticeBarred)
	assert.Equal(t, "本公告不再适用。", plain.redraftNotice(procedure.Posted{What: NoticeMeeting}).Text,
		"representatives need no assembly")
}

func TestSeries_NamesTheStageThatPublishesEachNotice(t *testing.T) {
	t.Parallel()
	for version, want := range map[procedure.StepsVersion]string{
		1: "roll nominees place decision",
		2: "roll vetting final final",
	} {
		raw, err := json.Marshal(Facts{Version: version})
		require.NoError(t, err)
		series, err := listNoticeSeries(raw)
		require.NoError(t, err)
		stages := slicex.Map(list("nomination nominees place corrected"), func(what string) string {
			return series[slices.IndexFunc(series, func(i elections.Issue) bool { return i.What == what })].Stage
		})
		assert.Equal(t, list(want), stages)
	}
}

func TestForecast_AssumesOneNomineeAndNoChosenDay(t *testing.T) {
	t.Parallel()
	supposed := func(stage, today string, nominated int) schedule.Supposed {
		raw, err := json.Marshal(Facts{Nominated: nominated, Days: days(t, "nomination_to", "2026-11-01")})
		require.NoError(t, err)
		s, err := suppose(schedule.Supposing{Stage: stage, Day: day(t, today), Facts: raw})
		require.NoError(t, err)
		return s
	}
	assert.Equal(t, map[string]any{"nominated": 1}, supposed(Nomination.Name, "2026-11-01", 0).Facts)
	assert.True(t, supposed(Nomination.Name, "2026-11-01", 1).Unused)
	assert.Zero(t, supposed(Nomination.Name, "2026-11-02", 1))
	assert.True(t, supposed(Arrange.Name, "2026-11-22", 1).Unknown)
	assert.Zero(t, supposed(Final.Name, "2026-11-16", 1))
}
