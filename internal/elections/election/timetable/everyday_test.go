package timetable

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// broken names the sentences that a plan breaks. They are written out here as people say them, and know nothing of
// how a plan is made.
func broken(p Plan, cal *calendar.Calendar) []string {
	at := func(key string) calendar.Date {
		s, _ := p.Step(key)
		return s.Day
	}
	vote := at("vote")
	var out []string

	must := func(ok bool, sentence string) {
		if !ok {
			out = append(out, sentence)
		}
	}

	must(at("roll").DaysUntil(vote) >= 20, "选民名单在选举日的20日前公布")
	must(at("nominees").DaysUntil(vote) >= 15, "被提名人名单在选举日的15日前公布")
	must(at("final").DaysUntil(vote) >= 5 && at("place").DaysUntil(vote) >= 5, "正式候选人和投票地点在选举日的5日前公布")
	must(at("proxies").Before(vote), "委托名单在选举日以前公布")
	must(at("meeting_notice").DaysUntil(at("committee")) >= 10, "居民会议提前10日通知")
	must(vote.DaysUntil(at("second_ballot")) == 10, "另行选举的最后一天是选举日后第10日，休息日也是")

	for _, then := range [][2]string{
		{"programme", "meeting_notice"},
		{"audit", "committee"},
		{"committee", "method"},
		{"method", "registration_from"},
		{"registration_to", "roll"},
		{"roll", "nomination_from"},
		{"nomination_to", "vetting"},
		{"nominees", "preselection"},
		{"preselection", "final"},
		{"final", "candidates_meeting"},
		{"candidates_meeting", "vote"},
	} {
		must(at(then[0]).Before(at(then[1])), then[0]+"先于"+then[1])
	}

	must(!at("vetting").After(at("nominees")), "先审查，后公布")
	must(
		at("registration_from").DaysUntil(at("registration_to")) == 9 &&
			at("nomination_from").DaysUntil(at("nomination_to")) == 3,
		"登记10日，提名4日",
	)

	for _, key := range []string{
		"programme", "audit", "committee", "method", "roll", "nominees", "final", "place", "proxies", "handover",
		"leaders",
	} {
		must(cal.IsWorkday(at(key)), key+"在工作日")
	}

	for _, f := range p.Findings {
		must(f.Level != procedure.Block, f.Message)
	}
	return out
}

// TestEveryElectionDay plans an election for every day of three years.
func TestEveryElectionDay(t *testing.T) {
	t.Parallel()
	cal, figures := calendar.Official(), pack(t)
	for d := day(t, "2025-03-01"); d.Year < 2028; d = d.AddDays(1) {
		p, err := MakePlan(cal, Draft{Day: d}, figures)
		require.NoError(t, err)
		require.Empty(t, broken(p, cal), "%s", d)
		for _, s := range p.Steps {
			require.False(t, (!s.Latest.IsZero() && s.Day.After(s.Latest)) || s.Day.Before(s.Earliest),
				"%s %s: %s is not in %s…%s", d, s.Key, s.Day, s.Earliest, s.Latest)
		}
	}
}

// TestEveryElectionDayNotices is the control: days that are counted without the order of the steps, and
// without the calendar.
func TestEveryElectionDayNotices(t *testing.T) {
	t.Parallel()
	cal := calendar.Official()
	p := plan(t, Draft{Day: day(t, "2027-03-21")})
	simple := Draft{Day: day(t, "2027-03-21"), Chosen: map[string]calendar.Date{}}
	for _, s := range p.Steps {
		if s.Counted.IsZero() || s.Key == "objection" || s.Key == "decision" {
			continue
		}
		simple.Chosen[s.Key] = s.Counted
	}

	require.Subset(t, broken(plan(t, simple), cal), []string{"committee在工作日", "method在工作日", "leaders在工作日"})
	for key, c := range simple.Chosen { // each moved to the working day before, for itself
		for !cal.IsWorkday(c) {
			c = c.AddDays(-1)
		}
		simple.Chosen[key] = c
	}

	require.Subset(t, broken(plan(t, simple), cal), []string{"audit先于committee", "committee先于method"})
}

// TestLawBeforeProposal: a place that proposes later days than the law leaves gets those of the law.
func TestLawBeforeProposal(t *testing.T) {
	t.Parallel()
	p := pack(t)
	for key, days := range map[string]int64{
		"plan_roll":            15,
		"plan_nomination_from": 14,
		"plan_nomination_to":   13,
		"plan_vetting":         11,
		"plan_nominees":        10,
		"plan_final":           1,
	} {
		var err error
		p, err = p.Override(rules.Change{Key: key, Value: days, By: "示例-孙一", Reason: "来不及"})
		require.NoError(t, err)
	}

	got, err := MakePlan(calendar.Official(), Draft{Day: day(t, "2026-11-22")}, p)
	require.NoError(t, err)
	for key, latest := range map[string]string{"nominees": "2026-11-06", "final": "2026-11-17"} {
		s, _ := got.Step(key)
		require.Equal(t, latest, s.Day.String(), key)
	}
}
