package consent

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/voting"
)

// planVote returns the timetable of a vote filed at a time, if every stage uses its full period. isAdvised says that
// the filing stands for the Party's advice.
func planVote(
	ctx context.Context, t schedule.Timetable, f Form, at time.Time, isAdvised bool,
) ([]schedule.PlanStep, error) {
	t.Differences = versions.Of(f.Version)
	facts := Facts{Version: f.Version, LegalKind: f.LegalKind, Organiser: t.Who.Actor.Role, Platform: f.Platform}

	if !isAdvised {
		at = t.Stage(ctx, facts.Stage(Advice), at)
	}
	at = facts.planDisplays(&t, at)
	if f.Platform == "" {
		at = facts.planVoting(&t, at)
	}

	at = t.Stage(ctx, facts.Stage(Count), at)
	span, basis := facts.Opinions()
	at = t.Period("初步统计结果", "在小区公示，接受异议", span, basis, at)
	t.Stage(ctx, facts.Stage(Settle), at)
	return t.Plan, t.Err
}

// planDisplays adds the displays of the roll and the notice to t, and returns when both have ended.
func (f Facts) planDisplays(t *schedule.Timetable, from time.Time) time.Time {
	span, basis := f.RollDisplay()
	rollEnds := t.Period("清册公示", "在小区公示，接受异议", span, basis, from)

	span, basis = f.Display()
	if f.Has(polls.NoticeFollowsRoll) {
		return t.Period("表决公告", "在小区公示", span, basis, rollEnds)
	}

	noticeEnds := t.Period("表决公告", "与清册同时公示", span, basis, from)
	if rollEnds.After(noticeEnds) {
		return rollEnds
	}
	return noticeEnds
}

// planVoting adds the voting to t, after the day for the letters if the version has one, and returns its end. shown is
// when the displays have ended.
func (f Facts) planVoting(t *schedule.Timetable, shown time.Time) time.Time {
	voters := "全体业主"
	if f.IsResidentsVote() {
		voters = "居民（户）"
	}

	span := *procedure.Days(VotingPeriod)
	if f.Has(polls.NoticeFollowsRoll) || t.Err != nil {
		return t.Period("表决", voters, span, procedure.Basis{}, shown)
	}

	first := polls.OpeningAfter(t.Calendar, calendar.DateOf(voting.LastMoment(shown))).Usual
	t.Plan = append(t.Plan, schedule.PlanStep{
		Title:  "确定清册，打印通知信",
		Who:    []string{organiserTitle},
		From:   calendar.DateOf(shown).String(),
		DueDay: first.AddDays(-1).String(),
	})

	// The first day of voting counts, so the period is counted from the end of the day before.
	who := voters + "；发布公告时可另选日期，如 7 日"
	closes := t.Period("表决", who, span, procedure.Basis{}, voting.LastMoment(first.Start()))
	t.Plan[len(t.Plan)-1].From = first.String()
	return closes
}
