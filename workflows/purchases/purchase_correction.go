package purchases

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// followCorrection runs after a mistake in the purchase's form has been corrected, and updates what the workflow has
// derived from the form. That is the notice for an early end, the rank of the current candidate supplier, the reviews
// that must be repeated, who has the agency's tasks, and the deadlines that count from the result or
// the signing.
func (c purchaseCase) followCorrection(made procedure.Correction) {
	if c.EarlyEnd().Notice() != nil {
		c.EarlyEnd().SetNotice(new(c.facts.Notice(purchase.NoticeVoid)))
	}
	var before purchase.Facts
	c.Fail(json.Unmarshal(made.FactsBefore, &before))

	isCopyingSlip := c.isReported && made.Rework == nil
	for i, candidate := range c.facts.Order { // those who have dropped out stay out while their places stand
		if !isCopyingSlip && (i >= len(before.Order) || before.Order[i] != candidate) {
			c.place = min(c.place, i+1)
		}
	}

	if made.Rework != nil {
		if c.facts.Lapse != before.Lapse {
			c.lapsed = c.facts.Lapse.Stages()
		}
		// it follows the reviews anyway
		isInvitation := func(stage string) bool { return stage == purchase.Invitation.Name }
		c.lapsed = slices.DeleteFunc(slices.Concat(c.lapsed, made.Rework.Stages), isInvitation)
	}

	if slices.Contains(made.Fields, "signs") {
		c.reportCollusion()
	}
	if slices.Contains(made.Fields, "agency") {
		c.Seats().ReassignEntrusted(purchase.IsEntrusted)
	}
	for _, corrected := range made.Opinions {
		c.followCorrectedResultDay(corrected)
	}
	if c.facts.ResultOn != before.ResultOn {
		c.followCorrectedReport()
	}
	if slices.Contains(made.Fields, "signed_on") {
		for _, s := range []procedure.Stage{purchase.Contract, purchase.Copy, purchase.Winner} {
			c.Deadlines().MoveDueDay(s, func() []caserun.Option { return c.Deadlines().DueAfter(c.facts.SignedOn, s) })
		}
	}
}

// resumeTender restores the progress of a tender whose offers have been opened, when a correction has
// sent the case back.
func (c purchaseCase) resumeTender() {
	c.signing = false
	c.depositHeld = false
	c.depositsDue = c.takesDeposits()
	c.isReturningDeposits = false
	c.EarlyEnd().SetNotice(new(c.facts.Notice(purchase.NoticeVoid)))
}

// registerRestatementNotices registers the handler that posts a notice for each amendment that corrects an acceptance.
func (c purchaseCase) registerRestatementNotices() {
	published := c.facts.Corrected
	c.OnAmendment(purchase.Restatement, func(lane caserun.Case) {
		if c.facts.Corrected > published {
			published = c.facts.Corrected
			c.onLane(lane).postNotice(purchase.NoticeCorrected)
		}
	})
}

// rectify runs the stage in which items refused at an acceptance are reworked; part names the milestone. It waits while
// a remedy holds the purchase, and ends early if the contract is terminated or a correction leaves no item refused.
func (c purchaseCase) rectify(part caserun.Option) {
	moot := func() bool { return c.isTerminated() || c.facts.Refused == 0 }
	for !moot() && c.awaitRemedies() {
		if c.Decide(purchase.Rectify, part, caserun.Until(func() bool {
			return c.isInterrupted() || moot()
		})) != procedure.NoAnswer {
			return
		}
	}
}

// dueByContract returns the options that make a payment due on the contract's day, even if it has passed;
// nil without a day.
func dueByContract(c caserun.Case, day calendar.Date) []caserun.Option {
	if day.IsZero() {
		return nil
	}
	if day.Before(c.Today()) && !c.UsesNewPath(gate.PaymentIsLateAtOnce) {
		return formerDueToday(c)
	}
	return []caserun.Option{caserun.DueOn(day), caserun.Owed}
}
