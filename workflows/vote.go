package workflows

import (
	"fmt"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/workflows/gate"
)

// pollActivities names the activities of a vote by method; its value is never used.
var pollActivities *ballot.Activities

// voteTimeout is how long closing and counting may take: a million ballots are counted one by one.
const voteTimeout = 5 * time.Minute

// AwaitDisplay starts a clock for a notice's display period (公示), and waits until its last day has ended. No pause moves that day.
func (c Case) AwaitDisplay(clock, title string, span procedure.Span, basis procedure.Basis) {
	c.awaitDisplay(c.Start(clock, title, span, basis), never)
}

// awaitDisplay waits until the display clock k runs out or changed is true, and then stops the clock. It does nothing if k is nil.
func (c Case) awaitDisplay(k *clock, changed func() bool) {
	if k == nil {
		return
	}
	k.fixed = true // the last day was announced: no pause moves it
	c.Await(procedure.Waiting{What: k.name, For: k.title + "届满", Court: procedure.Time, Outside: true, Until: &k.deadline.Due, Basis: k.basis}, changed)
	c.Stop(k)
}

func never() bool { return false }

// lastDay returns the last day of a span that begins now as YYYY-MM-DD, or "" if the case is over. title labels the activity.
func (c Case) lastDay(title string, span procedure.Span) string {
	if c.isOver() {
		return ""
	}
	period, err := span.Period(c.filing.Figures)
	if err != nil {
		c.fail(err)
		return ""
	}
	return c.deadlineFrom(c.now(c.ctx), title, period).Day.String()
}

// deadlineFrom computes the end of a period that begins at anchor, by the current working calendar. title labels the activity. An
// error fails the case, and the result is then zero.
func (c Case) deadlineFrom(anchor time.Time, title string, period calendar.Period) calendar.Deadline {
	p, ok := c.resolvePlan(activities.PlanRequest{Reckon: &activities.DeadlineInput{Anchor: anchor, Rule: calendar.Within(period)}}, title)
	if !ok {
		return calendar.Deadline{}
	}
	return *p.Deadline
}

type voteOptions struct {
	span      procedure.Span // of the window, where no notice has fixed its dates
	basis     procedure.Basis
	segment   string           // of the stage bar, while people vote
	extension int              // days by which it is extended once when too few take part; 0: it is not
	dates     *procedure.Dates // as the notice names them
	signed    string           // who publishes an extension; empty: the district
	entryDays int              // for how long after the close paper ballots can be entered
	lateEntry bool             // the entry goes on after the close even if no ballot waits for its second entry
}

// Vote opens the voting window, waits for its end, extends it once if turnout is too low and v allows that, and closes it. It reports
// whether paper ballots can still be entered. Ballots never pass through the workflow, so their number does not lengthen its history.
func (c Case) Vote(v voteOptions) (entering bool) {
	k, opens := c.startVotingClock(v)
	if k == nil {
		return false
	}
	k.fixed = true
	number := c.filing.Case
	c.writeActivity("开始表决", pollActivities.OpenPoll, nil, ballot.Window{Number: number, Opens: opens, Closes: k.deadline.Due})
	closes := k.deadline.Due
	wait := procedure.Waiting{What: k.name, For: "投票", Court: "业主、居民", Outside: true, Until: &closes, Basis: v.basis, Segment: v.segment}
	c.Await(wait, never)
	if v.extension > 0 && !c.hasTurnoutQuorum() {
		closes = c.extendVote(k, closes, v)
		wait.For = "在延长的表决期内投票"
		c.Await(wait, never)
	}
	c.Stop(k)
	if !c.usesNewPath(gate.EntryAfterClose) {
		c.writeActivity("截止表决", pollActivities.ClosePoll, nil, number)
		return false
	}
	c.writeActivity("截止表决", pollActivities.EndVoting, &entering, ballot.Ending{Number: number, Days: v.entryDays, LateEntry: v.lateEntry})
	return entering
}

// startVotingClock starts the clock of a vote, and returns it (nil if the case is over) with the opening time. It uses the notice's
// dates; without dates the window counts from now. If the dates have passed, it also counts from now, and a correction is posted.
func (c Case) startVotingClock(v voteOptions) (*clock, time.Time) {
	if c.isOver() {
		return nil, time.Time{}
	}
	now := c.now(c.ctx)
	if v.dates != nil && v.dates.Voting.Due.After(now) {
		return c.addClock(procedure.VotingClock, "表决期", v.basis.Under(c.filing.Sources, nil), *v.dates.Voting, nil), v.dates.Notice.Due
	}
	k := c.Start(procedure.VotingClock, "表决期", v.span, v.basis)
	if k != nil && v.dates != nil {
		c.Post(procedure.Posted{What: "corrected", Title: "表决时间更正公告", Signed: v.signed, Until: k.deadline.Day.String(),
			Text: "公告的表决时间内未能开始表决，现改为即日开始，至 " + k.deadline.Day.Long() + " 24:00 止。"})
	}
	return k, c.now(c.ctx)
}

// extendVote extends a vote that ends at closes by v.extension days, redates its clock k, posts a notice and returns the new end.
func (c Case) extendVote(k *clock, closes time.Time, v voteOptions) time.Time {
	redated := c.usesNewPath(gate.ExtensionOnItsClock)
	d := c.deadlineFrom(procedure.LastMoment(closes), "延长表决期", calendar.Period{N: v.extension, Unit: calendar.Day})
	c.writeActivity("延长表决期", pollActivities.ExtendPoll, nil, ballot.Window{Number: c.filing.Case, N: 1, Closes: d.Due})
	last := calendar.DateOf(procedure.LastMoment(d.Due))
	if redated && !c.isOver() {
		was := k.deadline.Day.String()
		k.deadline = d
		k.version++
		k.basis = procedure.Basis{Text: fmt.Sprintf("参与不足规定比例，按照表决公告延长一次 %d 日", v.extension), Tag: "D"}
		c.emit(c.ctx, procedure.ClockRedated, procedure.SystemEngine, "", procedure.Clocked{
			Clock: k.name, Title: k.title, Basis: k.basis, Deadline: d, Was: was})
	}
	c.Post(procedure.Posted{What: "extended", Title: "延长表决期公告", Signed: v.signed, Until: last.String(),
		Text: fmt.Sprintf("参与表决的人数或面积未达规定比例，按照表决公告，表决期延长 %d 日，至 %s 止。已投的票继续有效。", v.extension, last.Long())})
	return d.Due
}

func (c Case) hasTurnoutQuorum() (enough bool) {
	c.writeActivity("核对参与比例", pollActivities.QuoratePoll, &enough, c.filing.Case)
	return enough
}

// countPoll runs the activity that counts the poll's ballots. The result's Why is set if they cannot be counted yet.
func (c Case) countPoll() (t ballot.Tally) {
	c.writeActivity("计票", pollActivities.CountPoll, &t, c.filing.Case)
	return t
}

// writeActivity runs an activity with side effects unless the case is over. An error fails the case.
func (c Case) writeActivity(summary string, activity, result any, args ...any) {
	if !c.isOver() {
		c.fail(writeActivity(c.ctx, voteTimeout, summary, activity, result, args...))
	}
}

// checkReady runs an activity that returns a procedure.BlockReason, and converts a reason into a refusal.
func (c Case) checkReady(summary string, activity any, args ...any) error {
	var reason procedure.BlockReason
	if err := readActivity(c.ctx, summary, activity, &reason, args...); err != nil || reason.Why == "" {
		return err
	}
	return procedure.Conflictf(reason.Code, "%s", reason.Why)
}
