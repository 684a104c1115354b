package purchases

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file tells those who pay a signed contract when a challenge or a complaint stops it and when it goes on, and
// adds the days between to the period for a payment.

// beginHold notes that a remedy holds a signed contract, and tells its payers. Of several lanes, the first does so.
func (c purchaseCase) beginHold(remedy procedure.Child) {
	if !c.hasContract || c.holds.Last() || !c.UsesNewPath(gate.HoldReachesPayer.At(remedy.Case)) {
		return
	}

	from := cmp.Or(remedy.HeldFrom, c.Today())
	c.holds = append(c.holds, purchases.Hold{From: from})
	c.tellPayers("因" + remedy.Title() + "，合同自" + from.Long() + "起暂停履行和支付，请勿付款，恢复时另行通知")
}

// endHold ends the hold that beginHold has noted, and tells the payers. until is its real last day, or zero for today.
func (c purchaseCase) endHold(until calendar.Date) {
	if !c.holds.Last() {
		return
	}

	until = cmp.Or(until, c.Today())
	c.holds[len(c.holds)-1].Until = until
	if c.pendingRuling() != nil {
		c.tellPayers("质疑或投诉成立，合同已撤销，请勿付款")
		return
	}
	c.tellPayers("合同的暂停已于" + until.Long() + "结束，暂停的日数不计入付款期限。请先打开合同核对，再付款")
}

// tellPayers sends a copy to the buyer's office, and to its cashier if it has one.
func (c purchaseCase) tellPayers(what string) {
	c.CopyTo(what, purchase.Payment.Seat, "")
	if c.Seats().IsManned(purchase.Cashier()) {
		c.CopyTo(what, purchase.Cashier(), "")
	}
}

// payPart has a part of the service paid by a day, if any, unless the contract is terminated. A hold closes the
// task, which then returns with as many days as it had left.
func (c purchaseCase) payPart(part caserun.Option, payBy calendar.Date) {
	acceptedOn := cmp.Or(c.facts.AcceptedOn, c.Deadlines().ReachedDay())
	due := dueByContract(c.Case, payBy)
	isMoot := caserun.Until(func() bool { return c.isInterrupted() || c.isTerminated() })
	for !c.isTerminated() && c.awaitRemedies() {
		if last := c.holds.Postpone(acceptedOn, payBy, c.Today()); last != payBy {
			due = append(dueByContract(c.Case, last), caserun.OnWorkday)
		}
		if c.Decide(purchase.Payment, append(due, part, withCashier(c.facts), isMoot)...) != procedure.NoAnswer {
			return
		}
	}
}

// settleFinalAccount has the money of a terminated contract settled. A hold closes the task as in payPart.
func (c purchaseCase) settleFinalAccount() {
	stage := purchase.FinalAccount
	if !c.UsesNewPath(gate.HoldStopsFinalAccount) {
		c.decideAfterTermination(stage, withCashier(c.facts))
		return
	}

	start := cmp.Or(c.facts.TerminatedOn, c.Today())
	settleBy := c.Deadlines().LastDayAfter(start, stage)
	for c.awaitRemedies() {
		due := c.dueCountedFrom(start, stage)
		if last := c.holds.Postpone(start, settleBy, c.Today()); last != settleBy {
			due = append(dueByContract(c.Case, last), caserun.OnWorkday, caserun.DatedFrom(start))
		}
		if c.Decide(stage, append(due, withCashier(c.facts), caserun.Until(c.isInterrupted))...) != procedure.NoAnswer {
			return
		}
	}
}
