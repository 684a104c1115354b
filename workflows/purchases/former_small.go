package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/small"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the steps that only small purchases of earlier versions or releases take.

// formerPaidInFull is the result of a contract whose clerk has confirmed its last payment (purchases.LedgerByHand).
const formerPaidInFull = "已按合同的验收结果付清款项，实付金额见合同台账"

// formerEarlyCashier returns the option with which an earlier release asked the cashier before a payment was due. It
// returns nil for every other case.
func (c smallCase) formerEarlyCashier() []caserun.Option {
	if c.facts.Has(purchases.NoCashier) || c.UsesNewPath(gate.CashierIsAskedToPayOnly) {
		return nil
	}
	return []caserun.Option{withCashier(c.facts)}
}

// formerPaymentDue counts the payment's period from the acceptance, and moves a last day that has passed, since the
// payment could not name it (small.DatedFromTasks).
func (c smallCase) formerPaymentDue() []caserun.Option {
	return c.Deadlines().DueSoonAfter(c.facts.AcceptedOn, small.Payment)
}

// decideFormerStep runs the acceptance or the payment, on no day before its task (small.DatedFromTasks).
func (c smallCase) decideFormerStep(s procedure.Stage, opts []caserun.Option) procedure.Answer {
	return c.Decide(s, opts...)
}
