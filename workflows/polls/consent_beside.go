package polls

import (
	"fmt"
	"time"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
)

// The roll and the notice of a vote are displayed side by side, each on its own lane. The lanes share rollState. Only
// the notice's lane is a section, so a correction that has the notice published again leaves the roll's display alone.

// displayRollAndScheme displays the roll, has the scheme submitted and announces the vote. It returns when the roll is
// frozen and voting can begin, with the dates of the voting, or nil for a vote on an official platform.
func (c consentCase) displayRollAndScheme() (dates *announcedDates) {
	if c.facts.Has(polls.NoticeFollowsRoll) {
		return c.announceAfterRoll()
	}

	display := c.startRollDisplay()
	announce := func(lane caserun.Case) {
		c := c.onLane(lane)
		c.Repeatable(func() {
			c.askOrganiser(consent.Scheme, requirePollReady(nil))
			c.MakeIrrevocable() // the initiator can no longer withdraw the case, and it does not end with its parent
			dates = c.announceUntilVoting()
		})
	}

	c.Together(announce, func(lane caserun.Case) { c.onLane(lane).displayRollUntilFrozen(display) })
	return dates
}

// rollDisplay is one display of the roll.
type rollDisplay struct {
	clock       *caserun.Clock
	since       time.Time
	isCorrected func() bool // reports that a newer version needs a display of its own
}

// startRollDisplay publishes the notice of the newest roll.
func (c consentCase) startRollDisplay() rollDisplay {
	version := c.roll.versions
	display := rollDisplay{since: c.Now(), isCorrected: func() bool { return c.roll.versions != version }}
	display.clock = c.publishRoll()
	if display.clock != nil {
		c.roll.lastDay = display.clock.Deadline().Day
	}
	return display
}

// displayRollUntilFrozen waits for the end of a display, has the objections answered and freezes the roll. A new
// version restarts the display, unless it is a small change, of which the case gets no signal.
func (c consentCase) displayRollUntilFrozen(display rollDisplay) {
	for !c.IsOver() {
		c.AwaitClock(display.clock, display.isCorrected)
		if !display.isCorrected() && c.askToFreezeRoll(display.since) {
			return
		}
		display = c.startRollDisplay()
	}
}

// askToFreezeRoll has the objections to the roll answered, and reports whether the roll is then frozen. It is not if
// the organiser has it displayed again. The task is due before the announced voting, and opens anew if that moves.
func (c consentCase) askToFreezeRoll(shown time.Time) bool {
	for why := ""; !c.IsOver(); {
		due := c.roll.freezeBy
		options := []caserun.Option{
			caserun.About(why),
			requirePollReady(&shown),
			caserun.Until(func() bool { return c.roll.freezeBy != due }),
			caserun.WithCloseReason("表决时间已公告，按表决时间重新安排"),
		}
		if !due.IsZero() {
			options = append(options, c.Deadlines().DueBy(due))
		}

		switch c.askOrganiser(consent.RollObjections, options...) {
		case consent.Renew:
			return false
		case procedure.Submit, consent.FreezeUncorrected:
			if why = c.freezeRoll(); why == "" {
				return true
			}
		}
	}
	return false
}

func (c consentCase) isRollFrozen() bool { return !c.roll.frozenOn.IsZero() }

// announceUntilVoting publishes the notice of the vote, and waits until voting can begin. If the roll is displayed
// again and leaves no day before the voting, a new notice names later days.
func (c consentCase) announceUntilVoting() *announcedDates {
	if c.IsOver() {
		return nil
	}

	// After a correction of the cost, a new notice replaces the first one and is displayed for the full period.
	c.Corrections().StopCatchingUp()
	c.StopClock(c.RunningClock("notice"))

	var promised voting.VotingDays
	for {
		rollEnds := c.roll.lastDay
		dates := c.publishVote(promised)
		if c.IsOver() {
			return nil
		}
		if dates.Voting == nil { // the platform sets the days, and its result is taken only on a frozen roll
			c.awaitNoticePeriod(dates, caserun.Never)
			c.WaitUntil(nil, "确定清册", c.isRollFrozen)
			return nil
		}

		// The activity always leaves a day after the roll's display. If it ever did not, this loop would never end.
		if !rollEnds.Before(dates.Notice.Day) {
			c.Fail(fmt.Errorf("the notice ends on %s, and the roll is displayed until %s", dates.Notice.Day, rollEnds))
		}

		promised = polls.VotingDaysOf(dates)
		if opening := c.awaitOpening(dates); opening != nil || c.IsOver() {
			return opening
		}
	}
}

// awaitOpening waits until voting can begin, and returns its dates, which a late freeze has postponed. It returns nil
// if the case is over, or if a new display of the roll leaves no day before the voting.
func (c consentCase) awaitOpening(dates voting.Dates) *announcedDates {
	c.roll.freezeBy = dates.Notice.Day
	isOutdated := func() bool { return !c.roll.lastDay.Before(dates.Notice.Day) }

	c.awaitNoticePeriod(dates, isOutdated)
	if !c.isRollFrozen() && !isOutdated() {
		dates = c.postponeUntilFrozen(dates, isOutdated)
	}
	if c.IsOver() || !c.isRollFrozen() || isOutdated() {
		return nil
	}
	return &announcedDates{Dates: dates, isOpeningHeld: c.Corrections().IsHeld()}
}

// publishVote publishes the notice of the vote, and returns its dates. promised are the days of a notice that a changed
// roll has outdated, or zero.
func (c consentCase) publishVote(promised voting.VotingDays) voting.Dates {
	d := c.fixVoteDates(promised)
	if c.IsOver() {
		return d.Dates
	}

	notice, err := c.facts.VoteNotice(d.Dates, c.roll.frozenOn, d.Disclosure)
	c.Fail(err)
	if promised != (voting.VotingDays{}) {
		notice = consent.AfterChangedRoll(notice)
	}

	span, basis := c.facts.Display()
	c.Show(notice, span, basis)
	c.informOfVote()
	return d.Dates
}

// awaitNoticePeriod waits until the notice's last day has ended, or until isOutdated is true.
func (c consentCase) awaitNoticePeriod(dates voting.Dates, isOutdated func() bool) {
	if !c.IsOver() {
		_, basis := c.facts.Display()
		c.AwaitClock(c.Deadlines().AddClock("notice", "表决公告", basis, dates.Notice, nil), isOutdated)
	}
}

// postponeUntilFrozen tells the voters and the organiser that voting cannot begin, and waits until the roll is frozen.
// It then publishes new days, waits for the first of them and returns them. If isOutdated becomes true first, it
// returns dates unchanged.
func (c consentCase) postponeUntilFrozen(dates voting.Dates, isOutdated func() bool) voting.Dates {
	promised := polls.VotingDaysOf(dates)
	c.Post(c.facts.PostponementNotice(promised.First))
	c.Order("清册尚未确定，原定"+promised.First.Long()+"开始的表决已推迟。请办理「"+consent.RollObjections.Title+"」，确定清册",
		c.facts.Stage(consent.RollObjections).Seat, "")

	c.WaitUntil(nil, "确定清册", func() bool { return c.isRollFrozen() || isOutdated() })
	if c.IsOver() || isOutdated() {
		return dates
	}

	postponing := ballot.Postponing{Number: c.Filing().Case, Frozen: c.Now(), Promised: promised}
	var later voting.Dates
	c.Write("推迟表决", pollActivities.PostponePoll, &later, postponing)
	if c.IsOver() {
		return dates
	}

	c.Post(c.facts.NewDaysNotice(polls.VotingDaysOf(later)))
	basis := procedure.Basis{Text: "系统默认：清册确定后留出一个工作日，用于打印、送达通知信", Tag: rules.Default}
	c.AwaitClock(c.Deadlines().AddClock("notice", "表决公告", basis, later.Notice, nil), caserun.Never)
	return later
}
