package polls

import (
	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the steps from the count on as earlier versions and releases take them.

// mayCountAgain reports whether the witness and the organiser can have the count checked again. It asks the gate first,
// because the histories of all versions hold its answer.
func (c consentCase) mayCountAgain() bool {
	return !c.UsesNewPath(gate.ResultIsChecked) || c.facts.Has(polls.WitnessSendsCountBack)
}

// settleWithRecounts is settleResult for such a vote. counted, unless nil, replaces the first count.
func (c consentCase) settleWithRecounts(counted *ballot.Tally) (t ballot.Tally, isVoid bool) {
	ready := c.requirePollReadyIfNew(gate.ResultIsChecked, nil)
	var ruled string
	for ; !c.IsOver(); counted = nil {
		if counted != nil {
			t = *counted
		} else {
			t = c.countAndCheckOnce()
		}

		if t.Why != "" { // the certified result is not complete
			c.askOrganiser(consent.Certify, caserun.About(t.Why), ready)
			continue
		}
		witnessed := c.askWitness(t)
		if witnessed != procedure.Agree {
			continue
		}

		var answer procedure.Answer
		answer, ruled = c.hearObjections(&t, witnessed, ready)
		if answer == consent.Annul {
			return t, true
		}
		if answer == procedure.Submit || answer == procedure.Keep {
			break
		}
	}

	c.publishResult(&t, ruled)
	return t, false
}

// countAndCheckOnce counts the ballots and, if that succeeds, has the organiser check the count.
func (c consentCase) countAndCheckOnce() ballot.Tally {
	t := c.countPoll()
	if t.Why == "" {
		c.askOrganiser(consent.Count)
	}
	return t
}

// closeOnUpheldObjection ends closeAsVoid in a version in which only an upheld objection reaches the street.
func (c consentCase) closeOnUpheldObjection() (procedure.Outcome, error) {
	return c.Close(consent.VoidState, "对结果的异议成立，经认定表决无效。同一方案可以重新表决")
}

// reckonCoolOff computes the end of a cooling-off period. Nothing reads that day, but the histories of the earlier
// versions hold this step.
func (c consentCase) reckonCoolOff(t ballot.Tally) {
	period, err := procedure.Span{Figure: consent.CoolOff, Unit: calendar.Day}.Period(c.Filing().Figures)
	c.Fail(err)
	if !c.IsOver() {
		c.DeadlineFrom(t.At, "再次表决的间隔", period)
	}
}

// displayResidentsDecision waits while the result of a residents' vote is on display (居务公开), in a version whose
// permit waits for that. An owners' vote does not wait.
func (c consentCase) displayResidentsDecision() {
	if c.facts.IsResidentsVote() {
		span, basis := c.facts.ResultDisplay()
		c.AwaitDisplay("display", "居务公开", span, basis)
	}
}
