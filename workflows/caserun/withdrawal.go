package caserun

import "gongzhi/internal/procedure"

// DeferWithdrawal lets a case stay open after a withdrawal, to settle what it owes. defers gets the outcome of the
// withdrawal, and must not block. If it returns true, the withdrawal is only recorded, a second one is refused, and the
// workflow has to close the case itself.
func (c EarlyEnd) DeferWithdrawal(defers func(c Case, o procedure.Outcome) bool) {
	c.defersWithdrawal = defers
}

// withdraw ends the case with the outcome o of the withdrawal cmd, unless the procedure defers that.
func (c Case) withdraw(o procedure.Outcome, cmd procedure.Command) {
	if c.defersWithdrawal == nil || !c.defersWithdrawal(c, o) {
		c.setOutcome(o, cmd.Actor, cmd.ID)
		return
	}

	c.isWithdrawn = true
	c.everOpened = true // the reply waits for the lanes that the procedure has woken
	c.emit(c.ctx, procedure.CaseWithdrawn, cmd.Actor, cmd.ID, procedure.Closed{Outcome: o})
}
