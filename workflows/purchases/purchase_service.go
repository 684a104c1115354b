package purchases

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file runs a purchase after its contract is signed. The contract is published, and the service is delivered,
// accepted and paid. A "remedy" is a supplier's challenge or complaint, which may still cancel the contract.

// performContract has a signed contract published and filed, and the winner's deposit returned, and in parallel runs
// the service from its first day. It returns when all are done, with false if the case is over or an upheld remedy
// cancels the contract before that day.
func (c purchaseCase) performContract() bool {
	duties := c.listDuties()
	if c.facts.Advance && c.Seats().IsManned(purchase.Cashier()) {
		c.CopyTo("合同已签订，有预付款待支付。请先打开合同核对，再付款并登记", purchase.Cashier(), "")
	}
	if !c.UsesNewPath(gate.RulingEndsDuties) {
		return c.serveBesideFormerDuties(duties)
	}

	untilOverruled := caserun.Until(func() bool { return c.pendingRuling() != nil })
	return c.serveBeside(duties, func(lane purchaseCase, duty procedure.Stage) {
		if lane.runDuty(duty, untilOverruled) == procedure.NoAnswer && duty.Name == purchase.Winner.Name {
			c.depositHeld = true
		}
	})
}

// listDuties returns the stages that follow from the signing.
func (c purchaseCase) listDuties() []procedure.Stage {
	duties := []procedure.Stage{purchase.Contract}
	if c.facts.Has(purchase.FilingByTask) {
		duties = c.withFormerFiling(duties)
	}
	if c.facts.Deposit {
		duties = append(duties, purchase.Winner)
	}
	return duties
}

// serveBeside runs the service from its first day, and meanwhile calls run for each duty on a lane of its own. It
// reports whether the contract still stands when all are done.
func (c purchaseCase) serveBeside(duties []procedure.Stage, run func(lane purchaseCase, duty procedure.Stage)) bool {
	stands := func() bool { return !c.IsOver() && (c.isTerminated() || c.pendingRuling() == nil) }
	serve := func(lane caserun.Case) {
		begin := func() time.Time { return c.facts.From.Start() }
		c.onLane(lane).awaitContractDay(purchase.WaitBegin, "服务开始", begin, purchase.Signature.Basis)
		if stands() && lane.UsesNewPath(gate.ServiceBeginsBesideDuties) {
			c.onLane(lane).runService()
		}
	}

	lanes := []func(caserun.Case){serve}
	for _, duty := range duties {
		lanes = append(lanes, func(lane caserun.Case) { run(c.onLane(lane), duty) })
	}
	c.Together(lanes...)
	return stands()
}

// runDuty runs a stage that follows from the signing, and returns its answer. A contract that it publishes is filed.
func (c purchaseCase) runDuty(duty procedure.Stage, opts ...caserun.Option) procedure.Answer {
	answer := c.Decide(duty, append(c.dueFromSigning(duty), opts...)...)
	if answer != procedure.Publish {
		return answer
	}

	c.postNotice(purchase.NoticeContract)
	if purchase.UnderProcurementLaw(c.facts.Channel) && !c.facts.Has(purchase.FilingByTask) {
		c.fileContract()
	}
	return answer
}

// fileContract sends the finance department its copy of a published contract. If nobody holds that post, it tells the
// buyer and the head by when they must file the contract themselves.
func (c purchaseCase) fileContract() {
	if c.Seats().IsManned(purchase.FiledWith()) {
		c.CopyTo("合同备案：合同已签订、公告，文本在本办件的「文件」中", purchase.FiledWith(), "")
		return
	}
	due := c.Deadlines().LastDayAfter(cmp.Or(c.facts.SignedOn, c.Today()), purchase.Copy)
	for _, seat := range []procedure.Seat{purchase.Copy.Seat, purchase.Copy.EscalateTo} {
		c.CopyTo("区财政局在本系统中暂无人员接收合同备案：请在"+due.Long()+"以前另行报送合同副本", seat, "")
	}
}

// withCashier returns the option that asks the street's cashier in addition to the clerk.
func withCashier(v purchases.Versioned) caserun.Option {
	if v.Has(purchases.NoCashier) {
		return formerClerkAlone()
	}
	return caserun.Beside(procedure.StreetCashier)
}

// isTerminated reports whether an amendment has ended the contract early (解除). The case itself goes on to
// settle the money.
func (c purchaseCase) isTerminated() bool { return c.Amendments(purchase.Termination) > 0 }

// runService takes a purchase from the first day of service to its last payment.
func (c purchaseCase) runService() {
	c.serveAndOfferRenewal()
	c.settleTermination()
	if c.facts.Has(purchase.PerformanceApart) {
		c.askForFormerEvaluation()
	}
}

// archiveAndClose has the purchase archived, and closes its case.
func (c purchaseCase) archiveAndClose() (procedure.Outcome, error) {
	c.runFormerLateService()
	c.Decide(purchase.Archive)
	if c.isTerminated() {
		return c.Close(procedure.Revoked, "合同提前解除，未履行的部分不再履行，款项已结清，档案已归档")
	}
	return c.Close(procedure.Completed, fmt.Sprintf("服务已完成，分 %d 期验收并支付，档案已归档", len(c.facts.Parts)))
}

// acceptAndPayParts has each part of the service appraised by its users, accepted and paid, unless the contract is
// terminated. A cancelled part has no task.
func (c purchaseCase) acceptAndPayParts() {
	c.serving = true
	if c.isTerminated() {
		return
	}

	c.SetPhase(procedure.Executing, "合同已签订，开始服务")
	for i := 0; i < len(c.facts.Parts) && !c.isTerminated(); i++ { // a correction may change the parts
		part := caserun.AboutNth("第 %d 期", i+1)
		end := func() time.Time { return c.facts.Parts[min(i, len(c.facts.Parts)-1)].End() }
		c.awaitContractDay(purchase.WaitService, fmt.Sprintf("第 %d 期服务期满", i+1), end, purchase.Acceptance.Basis)
		moot := func() bool { return c.isTerminated() || slices.Contains(c.facts.Cancelled, i+1) }
		c.decideUnless(moot, purchase.Opinion, part)

		for c.decideUnless(moot, purchase.Acceptance, part) != procedure.NoAnswer {
			c.postNotice(purchase.NoticeAccepted)
			if c.facts.Refused == 0 {
				break
			}
			c.rectify(part)
		}

		if !moot() {
			c.payPart(part, c.facts.PayBy)
		} else if c.facts.Has(purchase.CancelledPartIsPaid) {
			c.askForFormerEmptyPayment(part)
		}
	}
}

// settleTermination has a termination, if any, reported and its money settled. Its amendment has published it.
func (c purchaseCase) settleTermination() {
	if !c.isTerminated() {
		return
	}

	c.SetPhase(procedure.Executing, "合同已解除，办理公告和结算")
	var lanes []func(caserun.Case)
	if c.facts.Has(purchase.TerminationNoticeApart) {
		lanes = append(lanes, c.askForFormerTerminationNotice)
	}

	lanes = append(lanes, func(lane caserun.Case) { c.onLane(lane).settleFinalAccount() })
	if purchase.UnderProcurementLaw(c.facts.Channel) {
		lanes = append(lanes, func(lane caserun.Case) {
			c.onLane(lane).decideAfterTermination(purchase.TerminationFiling)
		})
	}
	c.Together(lanes...)
}

// decideAfterTermination runs a stage whose period counts from the day on which the contract was terminated.
func (c purchaseCase) decideAfterTermination(s procedure.Stage, opts ...caserun.Option) procedure.Answer {
	return c.Decide(s, append(c.dueCountedFrom(c.facts.TerminatedOn, s), opts...)...)
}
