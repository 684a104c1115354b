package polls

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// closeAsNotPassed closes the case as rejected. Its result names the day after which the same scheme
// may be voted on again.
func (c consentCase) closeAsNotPassed(t ballot.Tally) (procedure.Outcome, error) {
	period, err := procedure.Span{Figure: consent.CoolOff, Unit: calendar.Day}.Period(c.Filing().Figures)
	c.Fail(err)
	last := ""
	if !c.IsOver() {
		last = c.DeadlineFrom(t.At, "再次表决的间隔", period).Day.Long()
	}
	back := ""
	if c.facts.IsResidentsVote() {
		back = "退回协商；"
	}
	return c.Close(procedure.Rejected, fmt.Sprintf("%s。%s同一方案在%s之后方可再次表决", t.Short, back, last))
}
