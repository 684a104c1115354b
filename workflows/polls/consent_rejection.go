package polls

import (
	"gongzhi/calendar"
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// closeAsNotPassed closes the case as rejected. If too few took part, the vote has decided nothing, and the cause of
// the end says so.
func (c consentCase) closeAsNotPassed(t ballot.Tally) (procedure.Outcome, error) {
	if c.facts.Has(consent.CoolOffIsReckoned) {
		c.reckonCoolOff(t)
	}

	outcome := procedure.Outcome{State: procedure.Rejected, Result: t.Short}
	if t.LacksQuorum {
		outcome.Cause = procedure.NoQuorum
		outcome.Result += "，表决不成立"
	}
	return c.CloseWith(outcome)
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
