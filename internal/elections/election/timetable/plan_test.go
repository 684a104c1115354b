package timetable

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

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
	p, err := rules.District{Province: "四川"}.Load("local.xw.election")
	require.NoError(t, err)
	return p
}

func plan(t testing.TB, d Draft) Plan {
	t.Helper()
	p, err := MakePlan(calendar.Official(), d, pack(t))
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

func found(p Plan) []string {
	out := []string{}
	for _, f := range p.Findings {
		out = append(out, string(f.Level)+" "+f.Code+" "+f.Field)
	}
	return out
}

// TestCalendars holds two elections day by day: one across the National Day break, one across the Spring Festival.
func TestCalendars(t *testing.T) {
	t.Parallel()
	type line struct{ key, autumn, spring string }
	days := []line{
		{key: "programme", autumn: "2026-09-23", spring: "2027-01-20"},
		{key: "audit", autumn: "2026-10-08", spring: "2027-02-02"},
		{key: "meeting_notice", autumn: "2026-09-30", spring: "2027-01-22"},
		{key: "committee", autumn: "2026-10-13", spring: "2027-02-03"},
		{key: "method", autumn: "2026-10-16", spring: "2027-02-04"},
		{key: "registration_from", autumn: "2026-10-18", spring: "2027-02-14"},
		{key: "registration_to", autumn: "2026-10-27", spring: "2027-02-23"},
		{key: "roll", autumn: "2026-10-28", spring: "2027-02-24"},
		{key: "objection", autumn: "2026-11-02", spring: "2027-03-01"},
		{key: "decision", autumn: "2026-11-05", spring: "2027-03-04"},
		{key: "nomination_from", autumn: "2026-10-29", spring: "2027-02-25"},
		{key: "nomination_to", autumn: "2026-11-01", spring: "2027-02-28"},
		{key: "vetting", autumn: "2026-11-06", spring: "2027-03-05"},
		{key: "nominees", autumn: "2026-11-06", spring: "2027-03-05"},
		{key: "preselection", autumn: "2026-11-13", spring: "2027-03-12"},
		{key: "final", autumn: "2026-11-16", spring: "2027-03-15"},
		{key: "place", autumn: "2026-11-17", spring: "2027-03-16"},
		{key: "proxies", autumn: "2026-11-19", spring: "2027-03-18"},
		{key: "candidates_meeting", autumn: "2026-11-20", spring: "2027-03-19"},
		{key: "vote", autumn: "2026-11-22", spring: "2027-03-21"},
		{key: "second_ballot", autumn: "2026-12-02", spring: "2027-03-31"},
		{key: "handover", autumn: "2026-12-02", spring: "2027-03-31"},
		{key: "leaders", autumn: "2026-12-07", spring: "2027-04-06"},
	}
	limits := []line{
		{key: "meeting_notice", autumn: "2026-10-03", spring: "2027-01-24"},
		{key: "roll", autumn: "2026-11-02", spring: "2027-03-01"},
		{key: "nominees", autumn: "2026-11-07", spring: "2027-03-06"},
		{key: "final", autumn: "2026-11-17", spring: "2027-03-16"},
		{key: "place", autumn: "2026-11-17", spring: "2027-03-16"},
		{key: "proxies", autumn: "2026-11-21", spring: "2027-03-20"},
		{key: "second_ballot", autumn: "2026-12-02", spring: "2027-03-31"},
	}
	autumn, spring := plan(t, Draft{Day: day(t, "2026-11-22")}), plan(t, Draft{Day: day(t, "2027-03-21")})
	require.Len(t, autumn.Steps, len(days))
	for i, d := range days {
		require.Equal(t, [3]string{d.key, d.autumn, d.spring}, [3]string{
			autumn.Steps[i].Key,
			autumn.Steps[i].Day.String(),
			spring.Steps[i].Day.String(),
		})
		require.NotEmpty(t, autumn.Steps[i].Basis.Text, d.key)
		require.False(t, autumn.Steps[i].Provisional || spring.Steps[i].Provisional)
	}
	for _, d := range limits {
		one, _ := autumn.Step(d.key)
		two, _ := spring.Step(d.key)
		require.Equal(t, d, line{d.key, one.Latest.String(), two.Latest.String()})
	}
	require.Empty(t, found(autumn))
	require.Equal(t, []string{
		"warn election.crowded committee",
		"warn election.crowded audit",
	}, found(spring), "three acts before the break: begin earlier")

	leaders, _ := spring.Step("leaders")
	require.Equal(t, []string{"2027-04-05", "2027-04-02"}, []string{leaders.Counted.String(), leaders.Safe.String()})
	leaders, _ = autumn.Step("leaders")
	require.True(t, leaders.Safe.IsZero(), "its last day is a working day")
	vote, _ := autumn.Step(Vote)
	require.Equal(t, "周末", vote.Off, "people vote on a Sunday")
}

// TestRollOnTheLastDay: legal, but complaints are open when the nominees are published.
func TestRollOnTheLastDay(t *testing.T) {
	t.Parallel()
	for _, tc := range [][4]string{
		{"2026-11-22", "2026-11-02", "2026-11-09", "2026-11-12"},
		{"2027-03-21", "2027-03-01", "2027-03-08", "2027-03-11"},
	} {
		p := plan(t, Draft{
			Day:    day(t, tc[0]),
			Chosen: days(t, RollKey, tc[1], "nomination_from", tc[1], "nomination_to", tc[1]),
		})
		objection, _ := p.Step("objection")
		decision, _ := p.Step("decision")
		require.Equal(t, tc[2:], []string{objection.Day.String(), decision.Day.String()})
		require.Contains(t, found(p), "warn election.objections_open decision")
		require.NotContains(t, found(p), "block election.late roll")
	}
}

// TestFindings: on the last permitted day there is nothing to say, on the next the article is named.
func TestFindings(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		key, last, beyond string
		finding, says     string
	}{
		"roll": {
			key:     "roll",
			last:    "2026-11-02",
			beyond:  "2026-11-03",
			finding: "block election.late roll",
			says:    "城市居民委员会组织法（2025年修订）第十七条",
		},
		"nominees": {
			key:     "nominees",
			last:    "2026-11-07",
			beyond:  "2026-11-08",
			finding: "block election.late nominees",
			says:    "四川省城市居民委员会选举条例第二十一条",
		},
		"final": {
			key:     "final",
			last:    "2026-11-17",
			beyond:  "2026-11-18",
			finding: "block election.late final",
			says:    "四川省城市居民委员会选举条例第二十二条",
		},
		"place": {
			key:     "place",
			last:    "2026-11-17",
			beyond:  "2026-11-18",
			finding: "block election.late place",
			says:    "四川省城市居民委员会选举条例第二十五条",
		},
		"proxies": {
			key:     "proxies",
			last:    "2026-11-21",
			beyond:  "2026-11-22",
			finding: "block election.late proxies",
			says:    "四川省城市居民委员会选举条例第二十八条",
		},
		"meeting": {
			key:     "candidates_meeting",
			last:    "2026-11-21",
			beyond:  "2026-11-22",
			finding: "block election.order candidates_meeting",
			says:    "城市居民委员会组织法（2025年修订）第十八条",
		},
		"second ballot": {
			key:     "second_ballot",
			last:    "2026-12-02",
			beyond:  "2026-12-03",
			finding: "block election.late second_ballot",
			says:    "四川省城市居民委员会选举条例第三十五条",
		},
		"handover": {
			key:     "handover",
			last:    "2026-12-02",
			beyond:  "2026-12-03",
			finding: "block election.late handover",
			says:    "城市居民委员会组织法（2025年修订）第二十五条",
		},
		"leaders": {
			key:     "leaders",
			last:    "2026-12-07",
			beyond:  "2026-12-08",
			finding: "block election.late leaders",
			says:    "四川省城市居民委员会选举条例第三十八条",
		},
		"meeting notice": {
			key:     "meeting_notice",
			last:    "2026-10-03",
			beyond:  "2026-10-04",
			finding: "warn election.late meeting_notice",
			says:    "城市居民委员会组织法（2025年修订）第二十六条",
		},
		"audit": {
			key:     "audit",
			last:    "2026-10-12",
			beyond:  "2026-10-13",
			finding: "block election.order audit",
			says:    "四川省城市居民委员会选举条例第十一条",
		},
		"method": {
			key:     "method",
			last:    "2026-10-17",
			beyond:  "2026-10-18",
			finding: "block election.order method",
			says:    "四川省城市居民委员会选举条例第十三条",
		},
		"preselection": {
			key:     "preselection",
			last:    "2026-11-15",
			beyond:  "2026-11-16",
			finding: "block election.order preselection",
			says:    "四川省城市居民委员会选举条例第二十二条",
		},
		"vetting": {
			key:     "vetting",
			last:    "2026-11-06",
			beyond:  "2026-11-07",
			finding: "warn election.order vetting",
			says:    "公布被提名人名单",
		},
		"nomination": {
			key:     "nomination_to",
			last:    "2026-11-05",
			beyond:  "2026-11-06",
			finding: "warn election.order nomination_to",
			says:    "资格审查结束",
		},
		"after the vote": {
			key:     "vetting",
			last:    "2026-11-06",
			beyond:  "2026-11-22",
			finding: "block election.order vetting",
			says:    "选举日前",
		},
		"off a day off": {
			key:     "programme",
			last:    "2026-09-24",
			beyond:  "2026-09-25",
			finding: "warn election.day_off programme",
			says:    "中秋节放假",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			at := func(d string) Plan {
				return plan(t, Draft{Day: day(t, "2026-11-22"), Chosen: days(t, test.key, d)})
			}
			require.NotContains(t, found(at(test.last)), test.finding)
			p := at(test.beyond)
			require.Contains(t, found(p), test.finding)
			for _, f := range p.Findings {
				if string(f.Level)+" "+f.Code+" "+f.Field == test.finding {
					require.Contains(t, f.Message, test.says)
				}
			}
			s, _ := p.Step(test.key)
			require.True(t, s.Chosen)
		})
	}
}

// TestPostponed: a roll holds for thirty days more. Beyond them it is verified and published again, and can be
// objected to again.
func TestPostponed(t *testing.T) {
	t.Parallel()
	first := day(t, "2026-11-22")
	draft := Draft{Day: first.AddDays(30), RollFor: first, Chosen: days(t, RollKey, "2026-10-28")}
	p := plan(t, draft)
	require.Equal(t, "2026-12-22", p.RollHolds.String())
	_, again := p.Step(RollAgain)
	require.False(t, again)
	objection, _ := p.Step("objection")
	require.Equal(t, "2026-11-02", objection.Day.String())

	draft.Day = first.AddDays(31)
	later := plan(t, draft)
	roll, again := later.Step(RollAgain)
	require.True(t, again)
	require.Equal(t, []string{"2026-11-27", "2026-12-03"}, []string{roll.Day.String(), roll.Latest.String()})
	objection, _ = later.Step("objection")
	require.Equal(t, "2026-12-02", objection.Day.String())
	old, _ := later.Step(RollKey)
	require.Equal(t, "2026-10-28", old.Day.String(), "what was published stays")
	require.Equal(t, []string{"warn election.roll_again roll_again"}, found(later))
	require.Contains(t, later.Findings[0].Message, "超过 30 日，选民名单须重新核实并公布（四川省城市居民委员会选举条例第十七条）")

	moves := p.Moves(later)
	require.Contains(t, moves, schedule.DayMove{Key: RollAgain, Title: "重新核实并公布选民名单", To: roll.Day})
	require.Contains(t, later.Moves(p), schedule.DayMove{Key: RollAgain, Title: "重新核实并公布选民名单", From: roll.Day})
	draft.Day, draft.Chosen[RollAgain] = first, day(t, "2026-12-01")
	_, again = plan(t, draft).Step(RollAgain)
	require.False(t, again, "trying an earlier day again forgets nothing and asks for nothing")
}

func TestAnotherDay(t *testing.T) {
	t.Parallel()
	draft := Draft{Day: day(t, "2026-11-22"), Chosen: days(t, RollKey, "2026-10-28")}
	p := plan(t, draft)
	require.Empty(t, p.Moves(p))
	draft.Day = day(t, "2026-11-15")

	sooner := plan(t, draft)
	keys := []string{}
	for _, m := range p.Moves(sooner) {
		keys = append(keys, m.Key)
	}

	require.Contains(t, keys, "final")
	require.NotContains(t, keys, RollKey, "a published roll does not move")
	require.Contains(t, found(sooner), "block election.late roll", "and is now too late")
	require.Equal(t, "公布正式候选人名单：2026年11月16日（周一） → 2026年11月9日（周一）", move(t, p.Moves(sooner), "final").String())
	require.Equal(t, "甲：新增，2026年11月9日（周一）", schedule.DayMove{Title: "甲", To: day(t, "2026-11-09")}.String())
	require.Equal(t, "甲：不再需要", schedule.DayMove{Title: "甲", From: day(t, "2026-11-09")}.String())
}

func move(t *testing.T, moves []schedule.DayMove, key string) schedule.DayMove {
	t.Helper()
	for _, m := range moves {
		if m.Key == key {
			return m
		}
	}
	require.Fail(t, "nothing moves", key)
	return schedule.DayMove{}
}

// TestToday: a step whose last day is over needs another election day; one that is merely late is to be hurried.
func TestToday(t *testing.T) {
	t.Parallel()
	at := func(today string) []string {
		return found(plan(t, Draft{
			Day:   day(t, "2026-11-22"),
			Today: day(t, today),
			Chosen: days(t, "programme", "2026-09-23", "audit", "2026-10-08", "meeting_notice", "2026-09-30",
				"committee", "2026-10-13", "method", "2026-10-16", "registration_from", "2026-10-18", "registration_to",
				"2026-10-27"),
		}))
	}
	require.Empty(t, at("2026-10-28"))
	require.Equal(t, []string{"warn election.passed roll"}, at("2026-10-29"))
	require.Contains(t, at("2026-11-02"), "warn election.passed roll")
	require.Contains(t, at("2026-11-03"), "block election.passed roll")
	require.NotContains(t, at("2026-11-22"), "block election.passed vote")
	require.Contains(t, at("2026-11-23"), "block election.passed vote")
}

// TestUnknownYear: nobody knows yet which days of 2028 are off.
func TestUnknownYear(t *testing.T) {
	t.Parallel()
	p := plan(t, Draft{Day: day(t, "2027-12-26")})
	for _, s := range p.Steps {
		require.Equal(t, s.Day.Year == 2028, s.Provisional, s.Key)
	}
	handover, _ := p.Step("handover")
	require.True(t, handover.Provisional)
}

func TestRefusals(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		draft Draft
		code  string
	}{
		"no day":            {Draft{}, "election.day"},
		"no such day":       {Draft{Day: calendar.Date{Year: 2026, Month: 2, Day: 30}}, "election.day"},
		"an absurd year":    {Draft{Day: calendar.Date{Year: 9999, Month: 2, Day: 1}}, "election.day"},
		"a roll for no day": {Draft{Day: day(t, "2026-11-22"), RollFor: calendar.Date{Year: 1}}, "election.day"},
		"a step long ago": {
			Draft{Day: day(t, "2026-11-22"), Chosen: days(t, RollKey, "1026-11-01")},
			"election.step",
		},
		"an unknown step": {
			Draft{Day: day(t, "2026-11-22"), Chosen: days(t, "party", "2026-11-01")},
			"election.step",
		},
		"the end of a right": {
			Draft{Day: day(t, "2026-11-22"), Chosen: days(t, "objection", "2026-11-01")},
			"election.step",
		},
		"the election day twice": {
			Draft{Day: day(t, "2026-11-22"), Chosen: days(t, Vote, "2026-11-01")},
			"election.step",
		},
		"a step without its day": {Draft{Day: day(t, "2026-11-22"), Chosen: days(t, RollKey, "")}, "election.step"},
	} {
		_, err := MakePlan(calendar.Official(), tc.draft, pack(t))
		var refusal *procedure.Error
		require.ErrorAs(t, err, &refusal, name)
		require.Equal(t, tc.code, refusal.Code, name)
	}

	other, err := rules.Load("cn.rcl2025.election")
	require.NoError(t, err)
	_, err = MakePlan(calendar.Official(), Draft{Day: day(t, "2026-11-22")}, other)
	require.ErrorIs(t, err, &rules.Error{Code: rules.CodeFigureUnknown})
	require.False(t, errors.As(err, new(*procedure.Error)), "not the user's mistake")
}

func TestADelayedWindowMovesNoDayThatIsOnRecord(t *testing.T) {
	t.Parallel()
	p := plan(t, Draft{
		Day:     day(t, "2026-11-22"),
		Today:   day(t, "2026-10-26"),
		Running: true,
		Chosen:  days(t, RollKey, "2026-10-26"),
	})
	roll, _ := p.Step(RollKey)
	require.Equal(t, "2026-10-26", roll.Day.String())
}
