package purchases

import (
	"encoding/json"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/small"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// SmallPurchase is the workflow of a purchase below the purchase limit, from its approval to its payment.
func SmallPurchase(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts small.Facts
	describe := func() caserun.Facts { return caserun.Facts{Title: facts.Title, Communities: facts.Communities} }
	base, err := caserun.Open(ctx, small.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := smallCase{Case: base, facts: &facts, smallProgress: &smallProgress{}}
	c.OnCorrection(func(lane caserun.Case, made procedure.Correction) {
		smallCase{Case: lane, facts: c.facts, smallProgress: c.smallProgress}.followCorrection(made)
	})

	answer := c.runApplication()
	for answer == procedure.Supplement || answer == small.Revise {
		c.UndoApproval()
		facts = c.applied // an acceptance has replaced the tier and the sum, and a revision may change nothing
		if answer = c.Decide(small.Revision); answer == procedure.Submit {
			answer = c.runApplication()
		}
	}
	if (answer == procedure.Object || answer == procedure.Abandon) && c.EarlyEnd().Notice() != nil &&
		c.UsesNewPath(gate.SmallPurchaseEndsWithNotice) {
		c.Post(*c.EarlyEnd().Notice())
	}
	return c.Close(c.outcomeAfter(answer))
}

// outcomeAfter returns the final state and the result of a purchase whose last answer is given.
func (c smallCase) outcomeAfter(answer procedure.Answer) (procedure.CaseState, string) {
	sum := rules.Yuan(c.facts.Fen)
	switch {
	case answer == procedure.Object:
		return procedure.Rejected, "未批准购买"
	case answer == procedure.Abandon:
		return procedure.Withdrawn, "不再购买"
	case answer == small.Ended && c.overpaid:
		return procedure.Revoked, "合同提前解除，" + overpaymentSettled
	case answer == small.Ended:
		return procedure.Revoked, "合同提前解除，结算情况见合同台账"
	case c.overpaid:
		return procedure.Completed, "合同金额 " + sum + " 元，" + overpaymentSettled
	case !c.facts.AcceptedOn.IsZero():
		return procedure.Completed, "验收合格，已支付 " + sum + " 元"
	case c.facts.Has(purchases.LedgerByHand):
		return procedure.Completed, formerPaidInFull
	}

	// The head can still reverse a payment in the contract's book, so the result does not say that all is paid.
	return procedure.Completed, "合同金额 " + sum + " 元，验收和支付情况见合同台账"
}

const overpaymentSettled = "多付的款项已收回、核销或转追偿，见合同台账"

type smallCase struct {
	caserun.Case
	facts *small.Facts
	*smallProgress
}

// smallProgress is how far the current application has come.
type smallProgress struct {
	applied  small.Facts // as it was submitted, with the tier that approves it
	bought   bool        // a contract has been signed, or the delivery accepted
	overpaid bool        // the last task of the contract was to recover money
}

// runApplication runs approveAndBuy for the current application. It does so in a repeatable section, so that a
// correction which changes the tier can run it again.
func (c smallCase) runApplication() (answer procedure.Answer) {
	*c.smallProgress = smallProgress{applied: *c.facts}
	c.Repeatable(func() {
		c.UndoApproval()
		answer = c.approveAndBuy(c.applied.Tier)
	})
	return answer
}

// followCorrection updates the copy of the application, the notice of an early end, and the deadlines that count
// from a corrected day.
func (c smallCase) followCorrection(made procedure.Correction) {
	var before small.Facts
	c.Fail(json.Unmarshal(made.FactsBefore, &before))
	c.applied.Title, c.applied.Communities = c.facts.Title, c.facts.Communities
	decidesTier := func(field string) bool { return field == "amount" || field == "item" || field == "from" }

	tier := c.facts.Requested
	if tier.No > 0 && tier != before.Requested && slices.ContainsFunc(made.Fields, decidesTier) {
		if c.bought { // approvals can be made up for, but not the way of buying
			tier.Contract = c.applied.Tier.Contract
		}
		c.applied.Tier = tier
	}

	if c.EarlyEnd().Notice() != nil {
		c.EarlyEnd().SetNotice(new(c.facts.TerminationNotice()))
	}

	if c.facts.LastDay != before.LastDay {
		c.applied.LastDay = c.facts.LastDay
		c.Deadlines().MoveDueDay(small.Acceptance, func() []caserun.Option {
			return c.Deadlines().DueSoonAfter(c.facts.LastDay, small.Acceptance)
		})
	}

	if c.facts.AcceptedOn != before.AcceptedOn {
		c.Deadlines().MoveDueDay(small.Payment, c.paymentDue)
	}
}

// approveAndBuy collects the approvals that a tier requires, and then runs the contract or the acceptance and payment.
// It returns the last answer, which may ask for a revision of the application.
func (c smallCase) approveAndBuy(tier small.Tier) procedure.Answer {
	if answer := c.collectApprovals(tier.Approvals(), tier.Display, small.NoticeChoice); answer != procedure.Agree {
		return answer
	}
	if tier.Contract {
		return c.runContract()
	}
	return c.acceptAndPay()
}

// collectApprovals runs the approval stages in turn, and returns the first answer that is not Agree. If all agree, it
// marks the case as approved and returns Agree; with display, it first publishes the notice with the code notice and
// waits for its display period.
func (c smallCase) collectApprovals(stages []procedure.Stage, display bool, notice string) procedure.Answer {
	for _, s := range stages {
		if answer := c.decideApproval(s); answer != procedure.Agree {
			return answer
		}
	}
	c.Approve()
	if display && !c.IsOver() {
		c.EarlyEnd().SetNotice(new(c.facts.TerminationNotice()))
		c.Show(c.facts.DisplayNotice(notice, c.LastDay(small.DisplayTitle, small.DisplayPeriod)), small.DisplayPeriod,
			small.DisplayBasis)
		c.AwaitDisplay(notice, small.DisplayTitle, small.DisplayPeriod, small.DisplayBasis)
	}
	return procedure.Agree
}

// decideApproval runs one approval. A meeting is held outside the platform, and may have preceded its task.
func (c smallCase) decideApproval(s procedure.Stage) procedure.Answer {
	if s.Name == small.Meeting.Name || s.Name == small.OverrunMeeting.Name {
		return c.decideOnEarlierDay(s, calendar.Date{})
	}
	return c.Decide(s)
}

// runContract has the contract signed, which makes the case irrevocable, and then performed until its payments are
// settled. It returns the last answer.
func (c smallCase) runContract() procedure.Answer {
	for {
		answer := c.decideOnEarlierDay(small.Signing, calendar.Date{})
		c.MakeIrrevocable()
		c.bought = c.bought || answer == procedure.Submit
		if answer != procedure.Submit {
			return answer
		}
		if answer = c.performContract(); answer != small.Redo {
			return answer
		}
	}
}

// performContract repeats the performance stage of a signed contract after each entry in its book. While a payment is
// due, the task is due on that payment's day. It returns the answer that ends the contract, or Redo.
func (c smallCase) performContract() procedure.Answer {
	answer := c.Decide(small.Performance, c.formerEarlyCashier()...)
	for answer == small.Booked {
		c.overpaid = c.facts.PayStep == purchases.StepRecover
		beside := []caserun.Option{withCashier(c.facts)}
		// The head is asked in addition to the clerk and not instead, because the district may review in the head's
		// place.
		if c.facts.PayStep == purchases.StepReview {
			beside = []caserun.Option{caserun.Beside(procedure.StreetHead), caserun.TitledForSeat(small.AwaitingReview)}
		}
		if c.facts.PayBy.IsZero() {
			answer = c.Decide(small.Performance)
		} else {
			due := append(dueByContract(c.Case, c.facts.PayBy), caserun.Edited(c.facts.AdaptPayment))
			answer = c.Decide(small.Performance, append(due, beside...)...)
		}
	}

	return answer
}

// acceptAndPay has the delivery accepted, any overrun approved and the sum paid, and returns the last answer. The
// first answer makes the case irrevocable; a rework, a refused overrun or Redo repeats the acceptance. The payment
// then keeps its day.
func (c smallCase) acceptAndPay() procedure.Answer {
	due := c.Deadlines().DueSoonAfter(c.facts.LastDay, small.Acceptance)
	var payment *caserun.Round
	for {
		answer := c.decideAfterPurchase(small.Acceptance, c.facts.LastDay, due)
		c.MakeIrrevocable()
		c.bought = c.bought || answer == procedure.Submit
		due = nil // a repeated acceptance has the full period, unless the delivery is still to come
		if c.facts.LastDay.After(c.Today()) {
			due = c.Deadlines().DueSoonAfter(c.facts.LastDay, small.Acceptance)
		}

		switch tier := c.facts.Tier; {
		case answer == small.Rework:
			continue
		case answer != procedure.Submit:
			return answer
		case c.facts.Overrun &&
			c.collectApprovals(tier.OverrunApprovals(), tier.Display, small.NoticeOverrun) == procedure.Object:
			continue
		}

		paying := c.Deadlines().KeepingDay(payment, c.paymentDue())
		paying = append(paying, withCashier(c.facts), caserun.Tracking(&payment))
		if answer = c.decideAfterPurchase(small.Payment, c.facts.AcceptedOn, paying); answer != small.Redo {
			return answer
		}
	}
}

// paymentDue counts the payment's period from the acceptance. A last day that has passed stays the deadline.
func (c smallCase) paymentDue() []caserun.Option {
	if c.facts.Has(small.DatedFromTasks) {
		return c.formerPaymentDue()
	}
	return c.Deadlines().DueAfter(c.facts.AcceptedOn, small.Payment)
}

// decideAfterPurchase runs the acceptance or the payment, which normally follow the day usual.
func (c smallCase) decideAfterPurchase(s procedure.Stage, usual calendar.Date, opts []caserun.Option) procedure.Answer {
	if c.facts.Has(small.DatedFromTasks) {
		return c.decideFormerStep(s, opts)
	}
	return c.decideOnEarlierDay(s, usual, opts...)
}

// decideOnEarlierDay runs a stage whose answer may name a day before its task, since a purchase can be made before it
// is filed. The check of the form finds a wrong order of the steps. earliest is a day that the answer may name in any
// case, or zero. The next stage does not start before this one did, so an approval does not arrive overdue.
func (c smallCase) decideOnEarlierDay(
	s procedure.Stage, earliest calendar.Date, opts ...caserun.Option,
) procedure.Answer {
	floor := earliestPaperDay(c.Case)
	if c.UsesNewPath(gate.SmallStepsPrecedeTasks) && (earliest.IsZero() || floor.Before(earliest)) {
		earliest = floor
	}

	reached := c.Deadlines().ReachedDay()
	answer := c.Decide(s, append(opts, caserun.DatedFrom(earliest))...)
	if c.Deadlines().ReachedDay().Before(reached) {
		c.Deadlines().ReachedOn(reached)
	}
	return answer
}

// earliestPaperDay returns the first day that an answer may name for a step that was taken on paper, whatever its place
// among the case's other steps. It is a year ago, so that a mistyped year is still noticed.
func earliestPaperDay(c caserun.Case) calendar.Date { return c.Today().AddMonths(-12) }
