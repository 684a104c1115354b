package election

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func moving(t *testing.T, date string) edit { return func(f *Form) { f.Day = day(t, date) } }

func TestMoveDay_ShortensNoLegalPeriod(t *testing.T) {
	t.Parallel()
	c := newCase(t).enrol().on("2026-10-28")
	c.expect(MoveDay, moving(t, "2026-10-28"), "block election.day day 晚于今天")
	c.expect(MoveDay, moving(t, "2026-11-16"), "block election.late day 公布选民名单为2026年10月28日…不足 20 日…可定为2026年11月17日")
	assert.Equal(t, "2026-11-17", c.check(MoveDay, moving(t, "2026-11-10")).Findings[0].Earliest)
	c.expect(MoveDay, moving(t, "2026-11-17"), "warn election.roll_age day 按2026年11月22日")
	c.expect(MoveDay, moving(t, "2026-12-22"))
	c.expect(MoveDay, moving(t, "2026-12-23"), "warn election.roll_again day 超过 30 日")
	assert.Equal(t, "2026-11-27", c.facts(MoveDay, moving(t, "2026-12-23")).Due(Roll.Name).String())
	c.submit(MoveDay, moving(t, "2027-11-29"))
	assert.NotContains(t, c.facts(MoveDay, moving(t, "2026-11-29")).Days, timetable.RollAgain,
		"a day that is moved back leaves no trace")

	c = newCase(t).listed().submit(Place, nil).on("2026-11-21")
	c.expect(MoveDay, moving(t, "2026-11-25"), "warn election.short_notice day 投票时间…不足 5 日（系统默认）",
		"warn election.place_again day 重新公布")
	c.expect(MoveDay, moving(t, "2026-11-26"), "warn election.place_again day 重新公布")
	c.inProvince("四川").expect(MoveDay, moving(t, "2026-11-25"),
		"block election.late day 最早为2026年11月21日…可定为2026年11月26日")
	c.elect(nil).expect(MoveDay, moving(t, "2026-12-06"), "block election.day day 居民已投票")
}

func TestNewDay_IsWithinTheLocalLimit(t *testing.T) {
	t.Parallel()
	failed := func(limit int64) *testCase {
		return caseUnder(t, map[string]int64{"new_election": limit}).listed().open().count(400, nil)
	}
	c := failed(20)
	c.expect(NewDay, moving(t, "2026-12-12"))
	c.expect(NewDay, moving(t, "2026-12-13"), "block election.new_election day 20 日内重新选举，不得晚于2026年12月12日")
	c.on("2026-12-12").expect(NewDay, moving(t, "2026-12-20"), "warn election.new_election day 不得晚于2026年12月12日")
	failed(0).expect(NewDay, moving(t, "2026-12-22"))

	chongqing, err := rules.District{Province: "重庆"}.Load(PackID)
	require.NoError(t, err)
	c = failed(0)
	c.events[0].Data = c.marshal(procedure.Started{
		Filing: procedure.Filing{Figures: chongqing.Values(), Sources: chongqing.Local},
	})
	c.expect(NewDay, moving(t, "2026-12-22"))
	c.expect(NewDay, moving(t, "2026-12-23"), "block election.new_election day 重庆市居民委员会选举办法",
		"warn election.roll_again day 重新核实")

	local := map[string]int64{"new_election": 3}
	caseUnder(t, local).listed().elect(shortOfAMember).expect(Arrange, votingAgain(t, "2026-11-28"))
	c = caseUnder(t, local).listed().elect(tie)
	c.expect(Arrange, votingAgain(t, "2026-11-25"))
	c.expect(Arrange, votingAgain(t, "2026-11-26"), "block election.new_election next 不得晚于2026年11月25日")
	c.on("2026-11-25").expect(Arrange, votingAgain(t, "2026-11-26"), "warn election.new_election next 不得晚于2026年11月25日")
}

func TestWindows_RunFromALateNotice(t *testing.T) {
	t.Parallel()
	dates := func(f Facts, keys string) []string {
		return slicex.Map(list(keys), func(key string) string { return f.Days[key].String()[5:] })
	}
	c := newCase(t).on("2026-11-02")
	late := c.facts(Roll, func(f *Form) { f.Voters = 1000 })
	assert.Equal(t, list("11-09 11-12 11-02 11-05"), dates(late, "objection decision nomination_from nomination_to"))
	assert.Equal(t, "2026-11-09", late.Notice(NoticeRoll).Objections)
	c.events = c.events[:len(c.events)-3] // the method is not adopted yet
	assert.Equal(t, list("10-21 10-30 10-31"),
		dates(c.on("2026-10-20").facts(Method, nil), "registration_from registration_to roll"))
}

func TestMeetingNotice_SaysWhenAndWhereFromVersion2On(t *testing.T) {
	t.Parallel()
	for version, want := range map[procedure.StepsVersion][2]string{
		1:                 {"见现场通知。", ""},
		versions.Latest(): {"时间和地点如下：", "已核实"},
	} {
		c := fileCase(t, version, nil)
		c.pass(MeetingNotice, procedure.Publish)
		assert.Contains(t, Facts{Version: version}.Notice(NoticeMeeting).Text, want[0])
		assert.Equal(t, want[1], c.notice(NoticeMeeting))
	}
}

func TestTheFinalListIsDueWithThePlacesIfItPublishesThem(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		version            procedure.StepsVersion
		stage, place, want string
	}{
		{versions.Latest(), Final.Name, "2026-11-17", "2026-11-17"},
		{versions.Latest(), Final.Name, "2026-11-20", "2026-11-19"},
		{versions.Latest(), Proxies.Name, "2026-11-17", "2026-11-19"},
		{1, Final.Name, "2026-11-17", "2026-11-19"},
	} {
		f := Facts{
			Version: tc.version,
			Days:    days(t, tc.stage, "2026-11-19", Place.Name, tc.place, timetable.RollAgain, "2026-11-02"),
		}
		assert.Equal(t, tc.want, f.Due(tc.stage).String(), "%+v", tc)
	}
}

func TestOnlyAStepThatIsNeededHasAMilestone(t *testing.T) {
	t.Parallel()
	figures := pack(t).Values()
	for name, tc := range map[string]struct {
		stage  procedure.Stage
		change edit
		want   bool
	}{
		"few nominees":         {Preselection, listing(usual), false},
		"too many nominees":    {Preselection, listing(usual + " 主丙"), true},
		"proxies":              {Proxies, withAProxy, true},
		"no proxies":           {Proxies, func(f *Form) { f.Proxies = nil }, false},
		"representatives vote": {Proxies, func(f *Form) { f.Mode = rules.ResidentReps }, false},
	} {
		f := whole(t)
		tc.change(&f)
		assert.Equal(t, tc.want, f.hasMilestone(tc.stage.Name, figures), name)
	}
}

func TestMoveNext_KeepsTheLocalLimitOfATieBreak(t *testing.T) {
	t.Parallel()
	c := caseUnder(t, map[string]int64{"new_election": 3}).listed()
	c.expect(MoveDay, moving(t, "2026-11-29")) // the limit runs only from a count
	c.elect(tie).submit(Arrange, votingAgain(t, "2026-11-24"))
	c.expect(MoveNext, votingAgain(t, "2026-11-25"))
	c.expect(MoveNext, votingAgain(t, "2026-11-26"), "block election.new_election next 不得晚于2026年11月25日")
}

func TestMoveDay_WarnsOfAWaivedPeriodOnlyIfItGetsShorter(t *testing.T) {
	t.Parallel()
	c := newCase(t).nominate(listing(usual)).on("2026-11-14")
	c.pass(LateVetting, procedure.Submit)
	c.expect(MoveDay, moving(t, "2026-11-23"))
	c.expect(MoveDay, moving(t, "2026-11-21"), "warn election.short_notice day 被提名人",
		"warn election.roll_age day 按2026年11月22日")
}

func TestMoveDay_AByElectionComesAfterItsAnnouncedNominations(t *testing.T) {
	t.Parallel()
	h := &history{progress: newProgress(calendar.Official(), pack(t), true, false), figures: pack(t).Values()}
	ch := checker{form: Form{Partial: true}, stage: MoveDay.Name, today: day(t, "2026-10-28")}
	scheme := reachedMilestone{stage: SchemeStage, on: ch.today, electionDay: day(t, "2026-11-22")}
	require.NoError(t, h.progress.recordStage(scheme))

	last := h.progress.draft.Chosen[timetable.NominationWindow.To]
	for moved, isRefused := range map[calendar.Date]bool{last: true, last.AddDays(1): false} {
		_, tooSoon, err := ch.listShortenedPeriods(h, moved)
		require.NoError(t, err)
		assert.Equal(t, isRefused, strings.Contains(strings.Join(tooSoon, ""), "提名截止之后"), moved)
	}
}

func TestLateVetting_IsOfferedWhileNominationsRun(t *testing.T) {
	t.Parallel()
	assert.Contains(t, declaredIn(Procedure(), LateVetting).Amends.During, WaitNominations)
}

// endedTerm is a case in a community whose committee's term ends two days before election day.
type endedTerm struct{ *testCase }

func (c endedTerm) TermEnds(context.Context, string) (calendar.Date, error) {
	return day(c.t, "2026-11-20"), nil
}

func TestMoveDay_TheTermLimitsOnlyThePostponementOfARegularElection(t *testing.T) {
	t.Parallel()
	c, later := endedTerm{newCase(t)}, day(t, "2026-11-23")
	for name, tc := range map[string]struct {
		form     Form
		findings int
	}{
		"a later day":         {Form{Day: later}, 1},
		"an earlier day":      {Form{Day: day(t, "2026-11-21")}, 0},
		"a by-election":       {Form{Day: later, Partial: true}, 0},
		"a repeated election": {Form{Day: later, Repeats: "RD-1"}, 0},
	} {
		ch := checker{form: tc.form}
		require.NoError(t, ch.checkWithinTerm(t.Context(), c, nil))
		assert.Len(t, ch.Findings, tc.findings, name)
	}
}

func TestTheRollIsDueOnItsPlannedDayUnlessItIsRenewed(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "2026-10-28", newCase(t).on("2026-10-16").facts(Method, nil).Due(Roll.Name).String())
}

func TestMoveDay_NeedsNoTimeForProxiesIfRepresentativesVote(t *testing.T) {
	t.Parallel()
	c := caseUnder(t, map[string]int64{"proxies_notice": 6}).listed().on("2026-11-18")
	c.form = c.edited(withAProxy)
	c.expect(MoveDay, moving(t, "2026-11-23"), "warn election.short_notice day 委托投票名单")
	c.form = c.edited(func(f *Form) { f.Mode = rules.ResidentReps })
	c.expect(MoveDay, moving(t, "2026-11-23"))
}

func TestRoll_IsIrregularWhileVotersStillRegister(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("")
	counted := func(f *Form) { f.Voters = int64(len(c.roll)) }

	c.on("2026-10-28").expect(Roll, counted)
	c.on("2026-10-27").expect(Roll, counted, "doubt election.early_roll - 10月27日…公布…10月27日…截止")
	require.True(t, slices.ContainsFunc(c.check(Roll, counted).Findings, procedure.Finding.IsIrregular))
}

func day(t testing.TB, s string) calendar.Date {
	t.Helper()
	if s == "" {
		return calendar.Date{}
	}
	d, err := calendar.ParseDate(s)
	require.NoError(t, err)
	return d
}

func pack(t testing.TB) rules.Pack {
	t.Helper()
	p, err := rules.District{Province: "四川"}.Load(PackID)
	require.NoError(t, err)
	return p
}

func days(t testing.TB, pairs ...string) map[string]calendar.Date {
	t.Helper()
	m := map[string]calendar.Date{}
	for i := 0; i < len(pairs); i += 2 {
		m[pairs[i]] = day(t, pairs[i+1])
	}
	return m
}

func plan(t testing.TB, d timetable.Draft) timetable.Plan {
	t.Helper()
	p, err := timetable.MakePlan(calendar.Official(), d, pack(t))
	require.NoError(t, err)
	return p
}

// found lists level, code and step of the findings.
func found(p timetable.Plan) []string {
	out := []string{}
	for _, f := range p.Findings {
		out = append(out, string(f.Level)+" "+f.Code+" "+f.Field)
	}
	return out
}

// TestYears: in autumn a day of the next year is named with it.
func TestYears(t *testing.T) {
	t.Parallel()
	p := plan(
		t,
		timetable.Draft{Day: day(t, "2027-03-21"), Today: day(t, "2026-10-28"), Chosen: days(t, "final", "2027-03-17")},
	)
	i := slices.IndexFunc(p.Findings, func(f procedure.Finding) bool { return f.Code == "election.late" })
	require.Contains(t, p.Findings[i].Message, "最迟日期为2027年3月16日（周二）")
	last := Check(Form{
		Day:  day(t, "2026-12-28"),
		Next: day(t, "2027-01-20"),
	}, Arrange.Name, map[string]int64{"second_ballot": 10}, day(t, "2026-12-29"))
	require.Contains(t, last[0].Message, "最迟日期为2027年1月7日（周四）")
}

func TestWhatAPlanSaysOfALateOrPastDay(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		today, key, chosen string
		isRunning          bool
		want               []string
	}{
		"a draft chooses today, too late": {
			today:  "2026-11-03",
			key:    timetable.RollKey,
			chosen: "2026-11-03",
			want:   []string{"block election.late roll 最迟日期为11月2日"},
		},
		"a case acts today, too late": {
			today:     "2026-11-03",
			key:       timetable.RollKey,
			chosen:    "2026-11-03",
			isRunning: true,
			want:      []string{"block election.passed roll 最迟日期11月2日"},
		},
		"a case has acted too late": {
			today:     "2026-11-04",
			key:       timetable.RollKey,
			chosen:    "2026-11-03",
			isRunning: true,
			want:      []string{"block election.late roll 最迟日期为11月2日"},
		},
		"a day without a limit has passed": {
			today: "2026-11-04",
			key:   Method.Name,
			want:  []string{"warn election.passed method 尽快办理"},
		},
		"a period has ended": {today: "2026-11-04", key: "objection"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := timetable.Draft{Day: day(t, "2026-11-22"), Today: day(t, tc.today), Running: tc.isRunning}
			if tc.chosen != "" {
				d.Chosen = days(t, tc.key, tc.chosen)
			}
			about := slices.DeleteFunc(plan(t, d).Findings, func(f procedure.Finding) bool { return f.Field != tc.key })
			assertFindings(t, about, tc.want...)
		})
	}
}

func TestAStepFollowsOnTheSameDayOnlyWhereThatIsAllowed(t *testing.T) {
	t.Parallel()
	p := plan(t, timetable.Draft{
		Day:    day(t, "2026-11-22"),
		Chosen: days(t, Committee.Name, "2026-10-13", Vetting.Name, "2026-11-06"),
	})
	for key, want := range map[string]string{Method.Name: "2026-10-14", Nominees.Name: "2026-11-06"} {
		s, _ := p.Step(key)
		require.Equal(t, want, s.Earliest.String(), key)
	}
}
