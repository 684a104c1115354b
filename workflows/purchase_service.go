package workflows

import (
	"fmt"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
)

// performContract has a signed contract published and filed, and the winner's deposit returned, and in parallel runs the service from
// its first day. It returns when all are done, with false if the case is over or an upheld remedy cancels the contract before that day.
func (c purchaseCase) performContract() bool {
	duties := []procedure.Stage{purchase.Contract}
	mustFile := purchase.UnderProcurementLaw(c.matter.Channel)
	if mustFile && !c.entersOnce() {
		duties = append(duties, purchase.Copy)
	}
	if c.matter.Deposit {
		duties = append(duties, purchase.Winner)
	}
	stands := func() bool { return !c.isOver() && (c.isTerminated() || c.pendingRuling() == nil) }
	lanes := []func(Case){func(k Case) {
		begin := func() time.Time { return c.matter.From.Start() }
		c.onLane(k).awaitContractDay(purchase.WaitBegin, "服务开始", begin, purchase.Signature.Basis)
		if stands() && k.usesNewPath("the service begins beside the duties of the signing") {
			c.onLane(k).runService()
		}
	}}
	var until []Option
	if c.usesNewPath("a ruling ends the duties of the signing") {
		until = append(until, Until(func() bool { return c.pendingRuling() != nil }))
	}
	for _, s := range duties {
		lanes = append(lanes, func(k Case) {
			switch answer := k.Decide(s, append(c.onLane(k).dueFromSigning(s), until...)...); {
			case answer == procedure.Publish:
				c.onLane(k).postNotice(purchase.NoticeContract)
				if mustFile && c.entersOnce() {
					k.CopyTo("合同备案：合同已经签订、公告，文本在本办件的「文件」里", purchase.FiledWith(), "")
				}
			case answer == procedure.NoAnswer && s.Name == purchase.Winner.Name && until != nil:
				c.depositHeld = true
			}
		})
	}
	c.Together(lanes...)
	return stands()
}

// entersOnce reports whether the case has the steps of version 2 from its signing on.
func (c purchaseCase) entersOnce() bool { return purchasing.EntersOnce(c.matter.Version) }

// withCashier returns the option that asks the street's cashier beside the clerk, in a case of a version that has it.
func withCashier(version int) Option {
	if purchasing.EntersOnce(version) {
		return Beside(procedure.StreetCashier)
	}
	return func(*askOptions) {}
}

// isTerminated reports whether an amendment has ended the contract early (解除). The case itself goes on to settle the money.
func (c purchaseCase) isTerminated() bool { return c.Amendments(purchase.Termination) > 0 }

// runService takes a purchase from the first day of service to the evaluation of its performance.
func (c purchaseCase) runService() {
	c.serveAndOfferRenewal()
	c.settleTermination()
	if !c.entersOnce() {
		c.Decide(purchase.Performance)
	}
}

// archiveAndClose runs the service if that has not begun, has the purchase archived, and closes its case.
func (c purchaseCase) archiveAndClose() (procedure.Outcome, error) {
	if !c.serving { // in histories whose service waited for the duties of the signing
		c.runService()
	}
	if c.entersOnce() {
		c.Decide(purchase.ReportAndArchive())
	} else {
		c.Decide(purchase.Archive)
	}
	if c.isTerminated() {
		return c.Close(procedure.Revoked, "合同提前解除，没有履行的部分不再履行，款项已结清，档案已归档")
	}
	return c.Close(procedure.Completed, fmt.Sprintf("服务已完成，分 %d 期验收并支付，档案已归档", len(c.matter.Parts)))
}

// acceptAndPayParts has each part of the service appraised by its users, accepted and paid, unless the contract is terminated.
func (c purchaseCase) acceptAndPayParts() {
	c.serving = true
	if c.isTerminated() {
		return
	}
	c.Phase(procedure.Executing, "合同已签订，开始服务")
	for i := 0; i < len(c.matter.Parts) && !c.isTerminated(); i++ { // a correction may change the parts
		part := About(fmt.Sprintf("第 %d 期", i+1))
		end := func() time.Time { return c.matter.Parts[min(i, len(c.matter.Parts)-1)].End() }
		c.awaitContractDay(purchase.WaitService, fmt.Sprintf("第 %d 期服务期满", i+1), end, purchase.Acceptance.Basis)
		c.decideUnless(c.isTerminated, purchase.Opinion, part)
		for c.decideUnless(c.isTerminated, purchase.Acceptance, part) != procedure.NoAnswer {
			c.postNotice(purchase.NoticeAccepted)
			if c.matter.Refused == 0 {
				break
			}
			c.rectify(part)
		}
		c.decideUnless(c.isTerminated, purchase.Payment, append(c.dueByContract(), part, withCashier(c.matter.Version))...)
	}
}

// settleTermination has a termination, if any, published, reported and its money settled, in periods that count from its day.
func (c purchaseCase) settleTermination() {
	if !c.isTerminated() {
		return
	}
	c.Phase(procedure.Executing, "合同已解除，办理公告和结算")
	decide := func(k Case, s procedure.Stage, opts ...Option) procedure.Answer {
		return k.Decide(s, append(c.onLane(k).dueCountedFrom(c.matter.TerminatedOn, s), opts...)...)
	}
	lanes := []func(Case){
		func(k Case) {
			if decide(k, purchase.TerminationNotice) == procedure.Publish {
				c.onLane(k).postNotice(purchase.NoticeTerminated)
			}
		},
		func(k Case) { decide(k, purchase.FinalAccount, withCashier(c.matter.Version)) },
	}
	if purchase.UnderProcurementLaw(c.matter.Channel) {
		lanes = append(lanes, func(k Case) { decide(k, purchase.TerminationFiling) })
	}
	c.Together(lanes...)
}
