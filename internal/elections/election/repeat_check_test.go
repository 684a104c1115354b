package election

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

const voidNumber, rulingNumber = "XW-XJ-2026-000", "XW-WX-2026-001"

// annulment returns a ruling that has declared an election void today.
func (c *testCase) annulment(election string, scope elections.Scope, from elections.Step, unseated string) otherCase {
	form := map[string]any{
		"community": "0101",
		"election":  election,
		"scope":     scope,
		"from":      from,
		"winners":   list(unseated),
	}
	return otherCase{
		procedure.Filed{
			Number: rulingNumber,
			Kind:   elections.Annulment,
			State:  procedure.Completed,
			Form:   c.marshal(form),
		},
		[]procedure.Event{
			procedure.NewEvent(procedure.NoticePosted, c.now, procedure.SystemEngine, "",
				procedure.Posted{What: elections.NoticeAnnulled}),
		},
	}
}

// annul declares the whole election void on 24 November, and returns its repeat, which is not filed yet.
func (c *testCase) annul(from elections.Step) *testCase {
	c.on("2026-11-24")
	void := otherCase{procedure.Filed{Number: voidNumber, Kind: Kind, State: VoidState, Form: c.form}, c.events}
	return &testCase{
		t:       c.t,
		now:     c.now,
		figures: c.figures,
		others:  []otherCase{void, c.annulment(voidNumber, elections.Whole, from, "")},
	}
}

func (c *testCase) streetFiler() procedure.Filer {
	return procedure.Filer{Actor: procedure.Actor{Unit: "01"}, Rules: caseRules(c.figures)}
}

func (c *testCase) checkFiling(f Form) hook.Check {
	c.t.Helper()
	check, err := Intake(c).Check(c.t.Context(), c.marshal(f), c.streetFiler(), c.now)
	require.NoError(c.t, err)
	return check
}

func (c *testCase) repeatOn(date string) Form {
	return Form{Community: "0101", Repeats: rulingNumber, Day: day(c.t, date)}.InTodaysSteps()
}

// fileRepeat files the repeated election for a day, and returns its facts.
func (c *testCase) fileRepeat(date string) (facts Facts) {
	c.t.Helper()
	var err error
	c.form, err = Intake(c).Inherit(c.t.Context(), c.marshal(c.repeatOn(date)))
	require.NoError(c.t, err)
	filing, _, err := Intake(c).File(c.t.Context(), c.form, c.streetFiler(), c.now)
	require.NoError(c.t, err)
	c.add(procedure.CaseStarted, procedure.Started{Filing: filing}, c.form)
	require.NoError(c.t, json.Unmarshal(filing.Facts, &facts))
	return facts
}

func TestRepeat_ItsDayLeavesTheLegalPeriodsAndIsWithinThirtyDays(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(nil).annul(elections.FromVote)
	expect := func(date string, want ...string) {
		t.Helper()
		assertFindings(t, c.checkFiling(c.repeatOn(date)).Findings, want...)
	}
	const renewed = "warn election.roll_again day 超过 30 日"
	expect("2026-11-24", "block election.day day 须晚于今天")
	expect("2026-11-28", "warn election.short_notice day 正式候选人…不足 5 日",
		"warn election.short_notice day 投票时间…不足 5 日")
	expect("2026-11-29")
	expect("2026-12-22")
	expect("2026-12-24", renewed)
	expect("2026-12-25", "warn election.new_election day 认定后 30 日内重新选举，不得晚于2026年12月24日", renewed)
	c.on("2026-12-22")
	expect("2027-01-17", "warn election.new_election day 不得晚于2026年12月24日", renewed)
	c.on("2026-11-24").figures["new_election"] = 10
	expect("2026-12-04")
	expect("2026-12-05", "block election.new_election day 10 日内")
	c.figures["new_election"] = 31
	expect("2026-12-25", "warn election.new_election day 30 日内", renewed)
}

func TestRepeat_IsFiledOnceByTheStreetAfterItsRuling(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(nil).annul(elections.FromVote)
	f := c.repeatOn("2026-12-06")
	assertFindings(t, c.checkFiling(Form{Community: "0201", Repeats: rulingNumber}).Findings,
		"block election.community community 所在的街道")
	assertFindings(t, c.checkFiling(Form{Community: "0101", Repeats: "XW-WX-9"}).Findings,
		"block election.repeats repeats 未作出")

	const open procedure.CaseState = procedure.Running
	for _, tc := range []struct {
		other Form
		state procedure.CaseState
		want  []string
	}{
		{f, open, []string{"block election.repeated day XW-XJ-2"}},
		{f, procedure.Completed, []string{"block election.repeated day XW-XJ-2"}},
		{f, procedure.Withdrawn, nil},
		{Form{Community: "0101"}, open, []string{"block election.running day XW-XJ-2"}},
		{Form{Community: "0101"}, procedure.Completed, nil},
		{Form{Community: "0102"}, open, nil},
	} {
		c.others = append(c.others[:2], otherCase{
			Filed: procedure.Filed{Number: "XW-XJ-2", Kind: Kind, State: tc.state, Form: c.marshal(tc.other)},
		})
		assertFindings(t, c.checkFiling(f).Findings, tc.want...)
	}

	c.others[1] = c.annulment(voidNumber, elections.Winners, elections.FromCandidates, "主甲")
	assertFindings(t, c.checkFiling(f).Findings, "block election.repeats repeats 部分无效的应补选")
}

func TestRepeat_TakesOverWhatCameBeforeTheFaultyStep(t *testing.T) {
	t.Parallel()
	void := newCase(t).listedWithReserves().elect(nil).submit(LateLeave, dying("副乙"))

	c := void.annul(elections.FromVote)
	facts := c.fileRepeat("2026-12-22")
	assert.Equal(t, "潮声社区第 7 届居民委员会换届选举（重新选举）", facts.Title)
	assert.True(t, hasWords(facts.RepeatNotice().Text, "12月22日…重新选举主任 1 名、副主任 1 名、委员 3 名。候选人从原审查合格…名单继续有效。"))
	assert.Equal(t, facts.RepeatNotice(), facts.redraftNotice(procedure.Posted{What: NoticeDay}))
	assert.Equal(t, "2026-11-06", facts.Days[Nominees.Name].String())
	f := c.stored()
	assert.Equal(t, []int{7, 4, 2, 3, 1000}, []int{
		len(f.People),
		len(f.Ranking),
		len(f.Stations),
		len(f.Organisers),
		int(f.Voters),
	})
	assert.Equal(t, versions.Latest(), f.Version)
	assert.ElementsMatch(t, list(but("副乙")), c.choices("standing"))
	assert.ElementsMatch(t, list(but("副乙")+" 主丙 主丁"), c.choices("vetted"))
	assert.Equal(t, list("副乙"), c.choices("reinstatable"))
	assert.Equal(t, []int64{1000}, c.state().rollSizes)
	assert.NotContains(t, c.planned(), Roll.Name)

	c = void.annul(elections.FromCandidates)
	facts = c.fileRepeat("2026-12-23")
	assert.True(t, hasWords(facts.RepeatNotice().Text, "候选人重新提名，时间为2026年11月…选民名单重新核实后公布。"))
	assert.Empty(t, c.stored().Ranking)
	assert.Empty(t, c.choices("vetted"))
	assert.Contains(t, c.planned(), "objection")
	assert.NotContains(t, c.locked(Nomination), "reinstated")
	assert.Contains(t, fmt.Sprint(c.check(Nomination, listing(usual)).Findings), "副乙已登记去世，不得被提名。原选举中登记有误的")

	c = void.annul(elections.FromCommittee)
	facts = c.fileRepeat("2026-12-23")
	facts.Chairs = 1 // the schema's default, which the server adds to the application
	assert.True(t, strings.HasSuffix(facts.RepeatNotice().Text, "重新选举。居民选举委员会重新推选，选民重新登记。"))
	assert.Equal(t, Form{
		Community: "0101",
		Term:      7,
		Day:       facts.Day,
		Chooser:   Representatives,
		Version:   versions.Latest(),
		Repeats:   rulingNumber,
	}, c.stored())
}

func TestRepeat_OfSomeSeatsHasARollUnlessRepresentativesVote(t *testing.T) {
	t.Parallel()
	for mode, want := range map[rules.ElectionMode][]string{
		rules.AllVoters:    {"warn election.roll_again day 超过 30 日"},
		rules.ResidentReps: nil,
	} {
		void := newCase(t).listed().elect(nil)
		void.form = void.edited(func(f *Form) { f.Mode = mode })
		c := void.annul(elections.FromVote)
		c.others[1] = c.annulment(voidNumber, elections.Winners, elections.FromVote, "主甲")
		f := Form{Community: "0101", Repeats: rulingNumber, Day: day(t, "2026-12-24"), Partial: true}

		found, err := f.InTodaysSteps().CheckRepeat(t.Context(), c, c.streetFiler(), c.now)

		require.NoError(t, err)
		assertFindings(t, found, want...)
	}
}

func TestRulings_AVoidSeatIsFilledOnlyByTheRepeatedElection(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(nil).submit(LateLeave, withdrawing("副乙"))
	c.others = []otherCase{c.annulment(caseNumber, elections.Winners, elections.FromCandidates, "主甲")}
	c.expect(LateLeave, dying("主甲"), "warn election.retired withdrawn 主甲",
		"block election.annulled withdrawn 缺额由重新选举补足")
	c.expect(LateLeave, dying("主乙"), "warn election.retired withdrawn 主乙")
	c.expect(LateLeave, reinstating("副乙"), "warn election.reinstated reinstated 副乙",
		"block election.annulled reinstated "+rulingNumber)
	c.expect(Bar, barring("主甲"), "block election.annulled barred 缺额由重新选举补足")
	assert.Contains(t, c.reviewText(), "warn "+rulingNumber+"：主甲的当选已于")
	assert.NotContains(t, c.reviewText(), "无选举结果申诉")
	for stage, want := range map[string]bool{Review.Name: true, Bar.Name: false} {
		subject, err := Intake(c).NameSubject(t.Context(), caseNumber, stage, "")
		require.NoError(t, err)
		assert.Equal(t, want, strings.HasSuffix(subject, "其他人的当选有效（"+rulingNumber+"）"), stage)
	}
}

func TestRulings_AnOrderedRecountComesBeforeTheFiling(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(nil)
	refused := func() map[procedure.Answer]string {
		all, err := Intake(c).RefusedAnswers(t.Context(), caseNumber, Review.Name, c.now)
		require.NoError(t, err)
		codes := map[procedure.Answer]string{}
		for answer, why := range all {
			codes[answer] = why.Code
		}
		return codes
	}

	withoutOrder := map[procedure.Answer]string{Recount: "election.no_recount"}
	assert.Equal(t, withoutOrder, refused())
	complaint := otherCase{
		Filed: procedure.Filed{
			Number: "XW-SS-1",
			Kind:   elections.Complaint,
			State:  procedure.Running,
			Form:   c.marshal(map[string]any{"community": "0101", "election": caseNumber, "ballot": 1}),
		},
	}

	c.others = []otherCase{complaint}
	assert.Equal(t, withoutOrder, refused())
	c.on("2026-11-23")
	complaint.events = []procedure.Event{
		procedure.NewEvent(procedure.StageEntered, c.now, procedure.SystemEngine, "",
			procedure.Entered{Stage: elections.RecountStage}),
	}
	c.others = []otherCase{complaint}
	assert.Equal(t, map[procedure.Answer]string{procedure.Agree: "election.recount_ordered"}, refused())

	c.others = append(c.others, c.annulment(caseNumber, elections.Winners, elections.FromCandidates, "主甲"))
	assert.Equal(t, map[procedure.Answer]string{
		procedure.Agree: "election.recount_ordered",
		Recount:         "election.annulled",
	}, refused())

	all, err := Intake(c).RefusedAnswers(t.Context(), caseNumber, Review.Name, c.now)
	require.NoError(t, err)
	assert.ErrorContains(t, all[Recount], "登记在申诉 XW-SS-1 中")
	c.others = c.others[:1]
	c.count(850, nil)
	assert.Equal(t, withoutOrder, refused())
}
