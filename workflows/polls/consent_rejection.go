package polls

import (
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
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
