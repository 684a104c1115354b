package polls

import (
	"time"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the steps up to the voting as earlier versions and releases take them: the vote waits for every advice,
// and its notice follows the frozen roll. Running cases replay these steps, so their commands must not change.

// awaitEveryAdvice is askPartyAdvice in a version that waits for the residents' committee too. The Party's refusal
// closes that task.
func (c consentCase) awaitEveryAdvice() (answer procedure.Answer) {
	askParty := func(lane caserun.Case) { answer = c.onLane(lane).askOrganiser(consent.Advice) }
	refused := func() bool { return answer == procedure.Object }
	askCommittee := func(lane caserun.Case) { lane.Decide(consent.CommitteeAdvice, caserun.Until(refused)) }

	if c.facts.ConsultsCommittee() {
		c.Together(askParty, askCommittee)
	} else {
		c.Together(askParty)
	}
	return answer
}

// displayAndFreezeRoll has the roll compiled and displayed and its objections answered, and freezes it, in a version
// whose notice follows the roll. A new version restarts the display, unless it is a small change, of which the case
// gets no signal.
func (c consentCase) displayAndFreezeRoll() {
	show := c.showRoll
	if !c.UsesNewPath(gate.RollIsChecked) {
		show = c.showBareRoll
	}

	var shown time.Time
	c.askOrganiser(consent.Roll, c.requirePollReadyIfNew(gate.RollIsChecked, &shown))
	for !c.IsOver() {
		version := c.roll.versions
		corrected := func() bool { return c.roll.versions != version }
		shown = c.Now()
		show(corrected)
		if corrected() {
			continue
		}
		if c.settleRollObjections(&shown) != consent.Renew {
			return
		}
	}
}

// settleRollObjections has the objections to the roll answered, and returns the organiser's answer. Unless that is
// Renew, the roll is frozen; the organiser is asked again while it cannot be. shown points to the start of its display.
func (c consentCase) settleRollObjections(shown *time.Time) procedure.Answer {
	why := ""
	for {
		about := caserun.About(why)
		answer := c.askOrganiser(consent.RollObjections, about, c.requirePollReadyIfNew(gate.RollIsChecked, shown))
		if answer != procedure.Submit && answer != consent.FreezeUncorrected {
			return answer
		}

		why = c.freezeRoll()
		if why == "" {
			return answer
		}
	}
}

// showRoll publishes the notice of the roll, and waits until its display period is over or corrected
// reports a new version.
func (c consentCase) showRoll(corrected func() bool) {
	c.AwaitClock(c.publishRoll(), corrected)
}

// showBareRoll is showRoll before gate.RollIsChecked: the notice has no figures.
func (c consentCase) showBareRoll(corrected func() bool) {
	span, basis := c.facts.RollDisplay()
	c.Show(c.facts.BareRollNotice(c.LastDay("清册公示", span), c.LastDay("清册异议", span)), span, basis)
	c.AwaitClock(c.StartClock("roll", "清册公示", span, basis), corrected)
}

// announceAfterRoll has the scheme submitted and announces the vote, in a version whose notice follows the roll.
func (c consentCase) announceAfterRoll() (dates *announcedDates) {
	c.Repeatable(func() {
		c.askOrganiser(consent.Scheme)
		c.MakeIrrevocable() // the initiator can no longer withdraw the case, and it does not end with its parent
		dates = c.announceVote()
	})
	return dates
}

// announceVote publishes the notice of the vote, sends the required copies, and waits for the legal notice period. It
// returns the voting dates, or nil if the notice names none.
func (c consentCase) announceVote() *announcedDates {
	if c.IsOver() {
		return nil
	}

	// After a correction of the cost, a new notice replaces the first one and is displayed for the full period.
	c.Corrections().StopCatchingUp()
	c.StopClock(c.RunningClock("notice"))

	if !c.UsesNewPath(gate.VoteNoticeIsDated) {
		c.announceUndatedVote()
		return nil
	}

	span, basis := c.facts.Display()
	d := c.fixVoteDates(voting.VotingDays{})
	notice, err := c.facts.VoteNotice(d.Dates, c.roll.frozenOn, d.Disclosure)
	c.Fail(err)
	c.Show(notice, span, basis)
	if c.IsOver() {
		return nil
	}

	period := c.Deadlines().AddClock("notice", "表决公告", basis, d.Notice, nil)
	c.informOfVote()
	c.AwaitClock(period, caserun.Never)
	if d.Voting == nil {
		return nil
	}

	return &announcedDates{Dates: d.Dates, isOpeningHeld: c.Corrections().IsHeld()}
}

// announceUndatedVote is announceVote before gate.VoteNoticeIsDated: the notice names no days.
func (c consentCase) announceUndatedVote() {
	span, basis := c.facts.Display()
	notice, err := c.facts.UndatedVoteNotice(c.LastDay("表决公告", span))
	c.Fail(err)
	c.Show(notice, span, basis)
	c.informOfVote()
	c.AwaitDisplay("notice", "表决公告", span, basis)
}

// requirePollReadyIfNew returns requirePollReady(shown) if UsesNewPath(change) is true, and otherwise an option
// that refuses nothing.
func (c consentCase) requirePollReadyIfNew(change gate.ID, shown *time.Time) caserun.Option {
	if !c.UsesNewPath(change) {
		return caserun.Provided(nil)
	}
	return requirePollReady(shown)
}
