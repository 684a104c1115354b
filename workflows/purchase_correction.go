package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// registerCorrectionNotices registers the handler that posts a notice for each amendment that corrects an acceptance.
func (c purchaseCase) registerCorrectionNotices() {
	published := c.matter.Corrected
	c.OnAmendment(purchase.Correction, func(k Case) {
		if c.matter.Corrected > published {
			published = c.matter.Corrected
			c.onLane(k).postNotice(purchase.NoticeCorrected)
		}
	})
}

// rectify runs the stage in which items refused at an acceptance are reworked; part names the milestone. It waits while a remedy holds
// the purchase, and ends early if the contract is terminated or a correction leaves no item refused.
func (c purchaseCase) rectify(part Option) {
	moot := func() bool { return c.isTerminated() || c.matter.Refused == 0 }
	for !moot() && c.awaitRemedies() {
		if c.Decide(purchase.Rectify, part, Until(func() bool { return c.isInterrupted() || moot() })) != procedure.NoAnswer {
			return
		}
	}
}

// dueByContract returns the option that makes a payment due on the day that the contract sets, today at the earliest; nil if it
// sets none.
func (c purchaseCase) dueByContract() []Option {
	if c.matter.PayBy.IsZero() {
		return nil
	}
	return []Option{DueOn(c.laterOfTodayAnd(c.matter.PayBy))}
}
