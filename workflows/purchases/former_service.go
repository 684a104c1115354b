package purchases

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
)

// This file has the steps after the signing that only purchases of earlier versions or releases take. The differences
// that the comments name are those of the files versions.go below internal/purchases/purchase.

// withFormerFiling adds to the duties of the signing the task that files the contract, if the law requires that
// (FilingByTask).
func (c purchaseCase) withFormerFiling(duties []procedure.Stage) []procedure.Stage {
	if !purchase.UnderProcurementLaw(c.facts.Channel) {
		return duties
	}
	return append(duties, purchase.Copy)
}

// serveBesideFormerDuties is serveBeside with duties that stay open after a ruling has cancelled the contract.
func (c purchaseCase) serveBesideFormerDuties(duties []procedure.Stage) bool {
	return c.serveBeside(duties, func(lane purchaseCase, duty procedure.Stage) { lane.runDuty(duty) })
}

// runFormerLateService runs the service of a case in which it has waited for all duties of the signing.
func (c purchaseCase) runFormerLateService() {
	if !c.serving {
		c.runService()
	}
}

// askForFormerEmptyPayment has the clerk confirm that nothing is owed for a cancelled part (CancelledPartIsPaid).
func (c purchaseCase) askForFormerEmptyPayment(part caserun.Option) { c.payPart(part, calendar.Date{}) }

// askForFormerTerminationNotice has a termination published in a task on a lane (TerminationNoticeApart).
func (c purchaseCase) askForFormerTerminationNotice(lane caserun.Case) {
	if c.onLane(lane).decideAfterTermination(purchase.TerminationNotice) == procedure.Publish {
		c.onLane(lane).postNotice(purchase.NoticeTerminated)
	}
}

// askForFormerEvaluation has the service evaluated before the archive (PerformanceApart).
func (c purchaseCase) askForFormerEvaluation() { c.Decide(purchase.Performance) }

// formerClerkAlone returns the option that asks nobody to pay but the clerk (NoCashier).
func formerClerkAlone() caserun.Option { return caserun.Beside("") }

// formerDueToday returns the options of a payment whose day has passed, and which is not late before tomorrow.
func formerDueToday(c caserun.Case) []caserun.Option {
	return []caserun.Option{caserun.DueOn(c.Today()), caserun.Owed}
}
