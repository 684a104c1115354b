package admissions

import (
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// An applicant can withdraw an emergency that the communities have begun. The work then stops, but the case stays open
// until they have confirmed their money, as it does after a refusal.

// deferWithdrawal reports whether the case stays open after a withdrawal with the outcome end. If so, it makes the
// main lane leave the approval or the execution. An earlier end, such as a refusal, remains the case's outcome.
func (c admissionCase) deferWithdrawal(end procedure.Outcome) bool {
	if c.run.continuing { // the next run would not know of the withdrawal
		return false
	}

	mayOwe := c.facts.Fen > 0 && c.hasBegunEarly()
	if !mayOwe || !c.UsesNewPath(gate.WithdrawnEmergencyIsPaid) || !c.isInDebt() {
		return false
	}

	c.run.isEndRecorded = true
	hasRunToEnd := c.run.ended || (c.run.funded && c.isPastLastDay())
	if c.run.unadmitted != nil || c.run.revoked || hasRunToEnd {
		return true
	}

	c.run.unadmitted = &end
	if !c.Deadlines().LapseSection(reasonOf(end)) {
		c.run.withdrawn = true
		c.Units().WakeAwaiting(&c.run.lanes)
	}
	return true
}

// stopWithdrawnWork takes an emergency that was withdrawn after its payment off the list, and tells everybody. A second
// call does nothing.
func (c admissionCase) stopWithdrawnWork() {
	if c.run.withdrawalAnnounced {
		return
	}

	c.run.withdrawalAnnounced = true
	c.EarlyEnd().CleanUp(removeFromList, c.run.unadmitted.RemovalReason())
	c.announceUnadmitted()
}
