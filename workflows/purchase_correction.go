package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// publishCorrections posts a notice for each amendment that corrects an acceptance.
func (c purchaseCase) publishCorrections() {
	published := c.matter.Corrected
	c.OnAmendment(purchase.Correction, func(k Case) {
		if c.matter.Corrected > published {
			published = c.matter.Corrected
			c.on(k).post(purchase.PaperCorrected)
		}
	})
}

// rectify has the refused items reworked. It ends early on a termination, or a correction that leaves none refused.
func (c purchaseCase) rectify(part Option) {
	moot := func() bool { return c.terminated() || c.matter.Refused == 0 }
	for !moot() && c.released() {
		if c.Decide(purchase.Rectify, part, Until(func() bool { return c.troubled() || moot() })) != procedure.NoAnswer {
			return
		}
	}
}

// dueByContract makes a payment due on the day that the contract's book has for it.
func (c purchaseCase) dueByContract() []Option {
	if c.matter.PayBy.IsZero() {
		return nil
	}
	return []Option{DueOn(c.latest(c.matter.PayBy))}
}
