package polls

import (
	"fmt"
	"time"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// announcedDates are the dates that the notice of a vote names.
type announcedDates struct {
	voting.Dates
	isOpeningHeld bool // a correction was pending when voting should have begun
}

// informOfVote sends a copy to those whom the law wants informed of the vote.
func (c consentCase) informOfVote() {
	why := "表决公告已发布"
	if c.facts.LegalKind == consent.Owners278 {
		why = "会议通知和议题已公示，依照物业管理条例第十四条告知"
	}
	for _, seat := range c.facts.SeatsToInform() {
		c.CopyTo(why, seat, "")
	}
}

// collectBallots holds the vote, or has the result of another platform certified. It returns the count if the entry of
// paper ballots has ended with one, and otherwise nil.
func (c consentCase) collectBallots(dates *announcedDates) *ballot.Tally {
	defer c.second.end()
	if c.facts.Platform != "" {
		c.askOrganiser(consent.Certify, c.requirePollReadyIfNew(gate.ResultIsChecked, nil))
	} else if entering := c.holdVote(c.voteSettings(dates)); entering {
		return c.countAfterEntry()
	}
	return nil
}

// fixVoteDates computes the dates of a vote whose notice is published now, stores them with the poll, and returns them.
// Unless promised is zero, the vote keeps that number of days.
func (c consentCase) fixVoteDates(promised voting.VotingDays) (d ballot.Dated) {
	schedule, err := c.facts.Schedule(c.Filing().Figures)
	c.Fail(err)
	schedule.Days = promised
	c.Write("确定表决时间", pollActivities.DatePoll, &d, ballot.Dating{
		Number:    c.Filing().Case,
		Published: c.Now(),
		Schedule:  schedule,
		RollEnds:  c.roll.lastDay,
	})
	return d
}

// voteSettings returns the settings of the vote. dates are those of its notice.
func (c consentCase) voteSettings(dates *announcedDates) voteOptions {
	basis := procedure.Basis{
		Text:   "系统默认：表决期 30 日，本地另有规定的从其规定",
		Tag:    rules.Default,
		Figure: consent.VotingPeriod,
	}
	if dates != nil && dates.Voting.Rule.Period.N == 0 {
		basis = procedure.Basis{Text: "表决公告载明的起止日期，由组织者选定", Tag: rules.Default}
	}
	return voteOptions{
		span:      procedure.Span{Figure: consent.VotingPeriod, Unit: calendar.Day},
		basis:     basis,
		segment:   consent.Count.Segment,
		extension: c.facts.Extension,
		dates:     dates,
		signed:    c.facts.Host,
		entryDays: int(c.Filing().Figures[consent.CountingPeriod]),
		lateEntry: c.facts.EntryDays > 0,
	}
}

type voteOptions struct {
	span      procedure.Span // the length of the window, if the notice's dates cannot be used
	basis     procedure.Basis
	segment   string          // the part of the stage bar, while people vote
	extension int             // days by which it is extended once when too few take part; 0: it is not
	dates     *announcedDates // as the notice names them
	signed    string          // who publishes an extension; empty: the district
	entryDays int             // for how long after the close paper ballots can be entered
	lateEntry bool            // the entry goes on after the close even if no ballot waits for its second entry
}

// holdVote opens the voting window, waits for its end, extends it once if turnout is too low and v allows that, and
// closes it. It reports whether paper ballots can still be entered. Ballots never pass through the workflow, so their
// number does not lengthen its history.
func (c consentCase) holdVote(v voteOptions) (entering bool) {
	clock, opens := c.startVotingClock(v)
	if clock == nil {
		return false
	}

	clock.Fix()
	number := c.Filing().Case
	c.Write("开始表决", pollActivities.OpenPoll, nil, pollactivities.Window{
		Number: number,
		Opens:  opens,
		Closes: clock.Deadline().Due,
	})

	closes := clock.Deadline().Due
	wait := procedure.Waiting{
		What:         voting.VotingClock,
		For:          "投票",
		AwaitedParty: "表决人",
		Outside:      true,
		Until:        &closes,
		Basis:        v.basis,
		Segment:      v.segment,
	}

	c.Await(wait, caserun.Never)
	if v.extension > 0 && !c.hasEnoughTurnout() {
		closes = c.extendVote(clock, closes, v)
		wait.For = "在延长的表决期内投票"
		c.Await(wait, caserun.Never)
	}

	c.StopClock(clock)
	if !c.UsesNewPath(gate.EntryAfterClose) {
		return c.closeWithoutEntry()
	}

	c.Write("截止表决", pollActivities.EndVoting, &entering, pollactivities.Ending{
		Number:    number,
		Days:      v.entryDays,
		LateEntry: v.lateEntry,
	})
	return entering
}

// startVotingClock starts the clock of a vote, and returns it (nil if the case is over) with the opening time. It uses
// the notice's dates. If they have passed, the window counts from now, and a correction is posted.
func (c consentCase) startVotingClock(v voteOptions) (*caserun.Clock, time.Time) {
	if c.IsOver() {
		return nil, time.Time{}
	}

	if v.dates == nil {
		return c.startUndatedClock(v)
	}
	if v.dates.isOpeningHeld {
		return c.startPostponedClock(v)
	}

	if v.dates.Voting.Due.After(c.Now()) {
		return c.Deadlines().AddClock(voting.VotingClock, "表决期", v.basis.Under(c.Filing().Sources, nil),
			*v.dates.Voting, nil), v.dates.Notice.Due
	}

	clock := c.StartClock(voting.VotingClock, "表决期", v.span, v.basis)
	if clock != nil {
		c.postNewVotingDays("公告的表决时间内未能开始表决", clock.Deadline().Day, v)
	}

	return clock, c.Now()
}

// startPostponedClock is startVotingClock for a vote whose opening was delayed by a correction that did not take
// effect. Voters get at least as many days as the notice promised them.
func (c consentCase) startPostponedClock(v voteOptions) (*caserun.Clock, time.Time) {
	days := calendar.DateOf(v.dates.Notice.Due).DaysUntil(v.dates.Voting.Day) + 1
	end := c.DeadlineFrom(c.Now(), "表决期", calendar.Period{N: days, Unit: calendar.Day})
	if c.IsOver() {
		return nil, time.Time{}
	}

	basis := procedure.Basis{Text: "系统默认：表决推迟开始的，表决期不短于表决公告载明的天数", Tag: rules.Default}
	clock := c.Deadlines().AddClock(voting.VotingClock, "表决期", basis, end, nil)
	c.postNewVotingDays("表决未能按公告的时间开始", end.Day, v)
	return clock, c.Now()
}

// postNewVotingDays publishes why voting begins only now, and its new last day.
func (c consentCase) postNewVotingDays(why string, last calendar.Date, v voteOptions) {
	c.Post(procedure.Posted{
		What:   consent.NoticeLateStart,
		Title:  "表决时间更正公告",
		Signed: v.signed,
		Until:  last.String(),
		Text:   why + "，现改为即日开始，至 " + last.Long() + " 24:00 止。",
	})
}

// extendVote extends a vote that ends at closes by v.extension days, redates its clock, posts a notice and
// returns the new end.
func (c consentCase) extendVote(clock *caserun.Clock, closes time.Time, v voteOptions) time.Time {
	if !c.UsesNewPath(gate.ExtensionOnItsClock) {
		return c.extendWithoutClock(closes, v)
	}

	end := c.extendPoll(closes, v)
	if !c.IsOver() {
		text := fmt.Sprintf("参与不足规定比例，按照表决公告延长一次 %d 日", v.extension)
		c.Deadlines().SetDeadline(clock, end, procedure.Basis{Text: text, Tag: rules.Default})
	}

	c.postExtension(end.Due, v)
	return end.Due
}

// extendPoll has a poll that closes at the given moment take ballots for v.extension more days, and returns their end.
func (c consentCase) extendPoll(closes time.Time, v voteOptions) calendar.Deadline {
	end := c.DeadlineFrom(voting.LastMoment(closes), "延长表决期", calendar.Period{N: v.extension, Unit: calendar.Day})
	c.Write(
		"延长表决期",
		pollActivities.ExtendPoll,
		nil,
		pollactivities.Window{Number: c.Filing().Case, N: 1, Closes: end.Due},
	)
	return end
}

// postExtension publishes that the vote goes on until closes.
func (c consentCase) postExtension(closes time.Time, v voteOptions) {
	last := calendar.DateOf(voting.LastMoment(closes))
	c.Post(procedure.Posted{
		What:   consent.NoticeExtended,
		Title:  c.facts.NoticeTitle(consent.NoticeExtended),
		Signed: v.signed,
		Until:  last.String(),
		Text: fmt.Sprintf(
			"%s，按照表决公告，表决期延长 %d 日，至 %s 止。已投的票继续有效。",
			c.facts.ExtensionGround(), v.extension, last.Long(),
		),
	})
}

func (c consentCase) hasEnoughTurnout() (enough bool) {
	c.Write("核对参与比例", pollActivities.QuoratePoll, &enough, c.Filing().Case)
	return enough
}
