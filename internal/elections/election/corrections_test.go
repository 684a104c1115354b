package election

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

func (c *testCase) progress(change edit) procedure.Progress {
	return procedure.Progress{
		History:   c.state().History,
		Form:      c.form,
		Corrected: c.edited(change),
		Today:     calendar.DateOf(c.now),
		Events:    c.events,
	}
}

func (c *testCase) state() State {
	s, err := Fold(c.events)
	require.NoError(c.t, err)
	return s
}

// expectFinal asserts the remedy of the first point of no return that forbids the correction of a field. With an empty
// remedy it asserts that there is none.
func (c *testCase) expectFinal(field string, change edit, remedy string) {
	c.t.Helper()
	corrections := Intake(c).Corrections
	p := c.progress(change)
	got := ""
	at := slices.IndexFunc(corrections.Finals, func(f procedure.Final) bool {
		return slices.Contains(f.Fields, field) && (f.Once == nil || f.Once(p))
	})
	if at >= 0 {
		got = corrections.Finals[at].Refusal().Error()
	} else if err := corrections.Refuse(c.t.Context(), caseNumber, p); err != nil {
		var refusal *procedure.Error
		require.ErrorAs(c.t, err, &refusal)
		require.Equal(c.t, "correction.final", refusal.Code)
		got = err.Error()
	}

	if remedy == "" {
		assert.Empty(c.t, got)
	}
	assert.Contains(c.t, got, remedy)
}

func renaming(row int, name string) edit { return func(f *Form) { f.People[row].Name = name } }

func TestCorrection_CandidatesAndVotersLeaveOnlyByTheOrdinaryGrounds(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	c.expectFinal("people", listing(but("委戊")), "登记退出")
	c.expectFinal("people", renaming(3, "路人丙丁"), "补充提名")
	c.expectFinal("people", renaming(3, "副已"), "")
	size := func(n int64) edit { return func(f *Form) { f.Voters = n } }
	c.add(procedure.WaitOpened, procedure.Waiting{What: WaitObjections}, nil)
	c.expectFinal("voters", size(999), "")
	c.add(procedure.WaitClosed, procedure.Waiting{What: WaitObjections}, nil)
	c.add(procedure.WaitOpened, procedure.Waiting{What: WaitPolling}, nil)
	c.expectFinal("voters", size(999), "更正选民名单")
	c.expectFinal("voters", size(1000), "")
	c.expectFinal("voters", size(1100), "")
	c.open().expectFinal("voters", size(999), "")
	c.enter(Witnessing)
	c.expectFinal("voters", size(999), "更正计票单")
	c.count(850, nil).expectFinal("voters", size(1001), "更正计票单")
}

func TestCorrection_OnceTheBallotHasOpenedANameIsOnlyRespelt(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("主丙").listed().open()
	c.expectFinal("people", renaming(0, "主嘉"), "")
	c.expectFinal("people", renaming(0, "主丙"), "更换人员")
	c.roll = nil
	c.expectFinal("people", renaming(0, "主丙"), "")
	c.expectFinal("people", renaming(0, "马小六"), "更换人员")
	c.expectFinal("people", both(renaming(0, "主乙"), renaming(1, "主甲")), "认定选举无效")
	c.expectFinal("members", func(f *Form) { f.Members = 4 }, "认定选举无效")

	for names, want := range map[[2]string]bool{
		{"王芳", "王方"}: true, {"王芳", "李明"}: false, {"王小芳", "王芳"}: true, {"王小芳", "王大明"}: false, {"王", "李"}: false,
		{"阿依古丽买提", "阿衣古力买提"}: true, {"阿依古丽买", "阿衣古力买"}: false, {"王芳芳", "王芳明明"}: false,
	} {
		assert.Equal(t, want, isRespelling(names[0], names[1]), names)
	}
}

func TestCorrection_DaysHoursAndProxiesHaveTheirLastMoments(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	hours := func(text string) edit { return func(f *Form) { f.Hours = text } }
	proxy := func(f *Form) { f.Proxies = []Proxy{{Voter: "赵一", Agent: "李明"}} }
	c.expectFinal("day", moving(t, "2026-11-23"), "变更选举日")
	c.expectFinal("hours", hours("8:00 至 12:00"), "")
	c.on("2026-11-21").expectFinal("proxies", proxy, "")
	c.open().expectFinal("proxies", proxy, "本人投票")
	c.expectFinal("proxies", nil, "")
	c.expectFinal("day", moving(t, "2026-11-23"), "中止投票")
	c.expectFinal("hours", hours("8:00 至 17:59"), "登记投票结束")
	c.expectFinal("hours", hours("9:00 至 18:00"), "")
	c.count(850, nil).submit(Bar, barring("主甲")).count(850, nil).submit(Arrange, votingAgain(t, "2026-11-28"))
	c.expectFinal("next", votingAgain(t, "2026-11-29"), "再次投票改期")
	c.enter(Count)
	c.expectFinal("next", votingAgain(t, "2026-11-29"), "中止投票")
	c.expectFinal("barred", barring("副甲"), "更正计票单")
	c.pass(Review, procedure.Agree)
	c.expectFinal("barred", barring("副甲"), "已备案")
}

func TestCorrection_DecisionsAboutPeopleAreFinal(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual+" 委己")).publish().submit(StandDown, withdrawing("委己"))
	c.expectFinal("checks", nil, "")
	c.expectFinal("checks", failing("主甲", ""), "取消候选人资格")
	c.expectFinal("withdrawn", nil, "")
	c.expectFinal("withdrawn", func(f *Form) { f.Withdrawn = nil }, "撤销误登记")
	c.expectFinal("deceased", dying("委己"), "撤销误登记")
	c.expectFinal("barred", barring("主甲"), "")
	c.elect(nil).submit(Bar, barring("主甲")).count(850, nil)
	c.expectFinal("barred", barring("副甲"), "")
}

func TestCorrection_AnEarlierAnswerIsCheckedWithTheNumbersOfItsDay(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("主丙 副丙").vet(listing(usual + " 主丙"))
	past := func(stage procedure.Stage, change edit) hook.Check {
		check, err := Intake(c).Check(procedure.Past{Case: caseNumber}.Context(t.Context()), c.edited(change),
			c.filer(stage), c.now)
		require.NoError(t, err)
		return check
	}
	assert.Zero(t, past(Vetting, failing("外人", "")), "a vetting is not repeated")

	votes := both(preselecting(11, 11, rounds{6}, rounds{4}, rounds{1}), func(f *Form) { f.PreVoters = 11 })
	c.expect(Preselection, votes, "block "+rules.CodeSheetIssued+" pre_issued 仅有 10 人")
	assertFindings(t, past(Preselection, votes).Findings)

	// Another office has too many nominees by now, and nobody has voted on it. The workflow asks for that.
	more := both(votes, func(f *Form) { f.People = append(f.People, people("副丙")...) })
	c.submit(Nomination, more).answer(Vetting, procedure.Agree, nil)
	assertFindings(t, past(Preselection, votes).Findings, "warn rules.invalid_election people 副主任候选人比应选名额多 2 人…过多的须预选")
}

func TestCorrection_ThatDeletesANomineeIsShownToTheStreet(t *testing.T) {
	t.Parallel()
	c := newCase(t).nominate(listing(usual + " 委己"))
	corrected := procedure.Event{Type: procedure.CaseCorrected, Seq: int64(len(c.events) + 1), At: c.now}
	for names, want := range map[string]int{usual: 1, usual + " 委已": 0} {
		corrected.Fields = c.edited(listing(names))
		assert.Len(t, listCorrectedAway(append(slices.Clone(c.events), corrected)), want, names)
	}
}
