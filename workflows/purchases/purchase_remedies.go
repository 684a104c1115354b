package purchases

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// A supplier can send an inquiry (询问), a challenge (质疑) or a complaint (投诉) about a purchase. Each such "remedy"
// is a case of its own, and can put the purchase on hold.

// remedyCase is a supplier's inquiry, challenge or complaint about a purchase.
type remedyCase struct {
	caserun.Case
	facts *remedy.Facts
}

// openRemedy opens the case of a supplier's inquiry, challenge or complaint.
func openRemedy(ctx workflow.Context, def procedure.Procedure, filing procedure.Filing) (remedyCase, error) {
	var facts remedy.Facts
	c, err := caserun.Open(ctx, def, filing, &facts, func() caserun.Facts {
		return caserun.Facts{Title: facts.Title}
	})
	if err != nil {
		return remedyCase{}, err
	}
	c.OnCorrection(func(c caserun.Case, made procedure.Correction) { remedyCase{c, &facts}.followCorrection(made) })
	return remedyCase{c, &facts}, nil
}

// followCorrection moves the deadlines that count from the receipt of the supplier's letter.
func (c remedyCase) followCorrection(made procedure.Correction) {
	c.followFormerHold(made)
	if !slices.Contains(made.Fields, "received") {
		return
	}

	if clock := c.RunningClock(remedy.DecisionClock); clock != nil {
		c.Deadlines().RedateFrom(clock, "更正", c.facts.Received.Start(), clock.Deadline().Rule)
	}

	for _, s := range []procedure.Stage{
		remedy.Reply, remedy.Dismissal, remedy.Answer, remedy.Admission, remedy.Copies,
	} {
		if c.Rounds(s) == 1 { // a review after the supplier has added papers counts from its own day
			c.Deadlines().MoveDueDay(s, func() []caserun.Option { return []caserun.Option{c.dueFromReceipt(s)} })
		}
	}
}

// dueFromReceipt returns the option that counts a stage's period from the day on which the supplier's
// letter was received.
func (c remedyCase) dueFromReceipt(s procedure.Stage) caserun.Option {
	if c.IsOver() {
		return caserun.DueOn(calendar.Date{})
	}
	period, err := s.Within.Period(c.Filing().Figures)
	c.Fail(err)
	return caserun.DueOn(c.DeadlineFrom(c.facts.Received.Start(), s.Title, period).Day)
}

// decideFirst runs a stage that is due, and whose answer may be dated, from the receipt of the supplier's letter.
func (c remedyCase) decideFirst(s procedure.Stage, opts ...caserun.Option) procedure.Answer {
	return c.Decide(s, append(opts, c.dueFromReceipt(s), caserun.DatedFrom(c.facts.Received))...)
}

// PurchaseInquiry is the workflow that answers a supplier's question (询问) about a purchase.
func PurchaseInquiry(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openRemedy(ctx, remedy.Inquiries(), filing)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c.Links().Join(false)
	c.decideFirst(remedy.Reply)
	return c.Close(procedure.Completed, "已答复询问")
}

// PurchaseChallenge is the workflow that answers a supplier's challenge (质疑). It can put the purchase on hold until
// the answer is given. A challenge that cannot be admitted is dismissed, and holds nothing.
func PurchaseChallenge(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openRemedy(ctx, remedy.Challenges(), filing)
	if err != nil {
		return procedure.Outcome{}, err
	}

	if c.facts.Inadmissible {
		c.decideFirst(remedy.Dismissal)
		return c.Close(procedure.Refused, c.facts.DescribeDismissal())
	}

	c.Links().HoldFrom(c.facts.Received)
	c.Links().Join(c.facts.Holds)
	if c.facts.Online {
		c.Decide(remedy.Receipt)
	}

	var answeredOn calendar.Date
	answer := c.decideFirst(remedy.Answer, caserun.NotingDay(&answeredOn))
	c.Links().ReportDecisionDay(answeredOn)
	changesResult := answer == purchase.Next || answer == purchase.Anew
	if changesResult && !c.facts.BelowLimit && c.UsesNewPath(gate.FinanceIsToldOfChangedResult) {
		reportToFinance(c.Case, "质疑成立，采购结果改变", "答复在本办件的「文件」中") // 财政部令第94号 art. 16
	}

	return c.closeWithRuling("质疑", answer)
}

// closeWithRuling closes the case with decision a, and passes Next or Anew on to the purchase. what names the remedy in
// the result's text, and is 质疑 (challenge) or 投诉 (complaint).
func (c remedyCase) closeWithRuling(what string, a procedure.Answer) (procedure.Outcome, error) {
	switch a {
	case procedure.Abandon:
		return c.Close(procedure.Withdrawn, "供应商撤回"+what)
	case procedure.Keep:
		return c.Close(procedure.Completed, what+"成立，不影响采购结果")
	case remedy.Compensate:
		if c.UsesNewPath(gate.BuyerIsToldOfUpholding) {
			c.CopyTo(what+"成立，影响采购结果。"+purchase.AdviceAfterUpholding, remedy.Buyer(), c.facts.Buyer)
		}
		return c.Close(procedure.Completed, what+"成立，合同已履行或解除，造成损失的由责任人赔偿")
	case purchase.Next:
		c.Links().DemandAtEnd(a)
		return c.Close(procedure.Completed, what+"成立，由下一名候选供应商成交")
	case purchase.Anew:
		c.Links().DemandAtEnd(a)
		return c.Close(procedure.Completed, what+"成立，重新采购")
	}
	return c.Close(procedure.Rejected, what+"不成立")
}

// PurchaseComplaint is the workflow of a supplier's complaint (投诉), from the letter to the decision of the finance
// department.
func PurchaseComplaint(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openRemedy(ctx, remedy.Complaints(), filing)
	if err != nil {
		return procedure.Outcome{}, err
	}

	c.Links().Join(false)
	period := c.Deadlines().StartClockFrom(c.facts.Received.Start(), remedy.DecisionClock, "投诉处理时限",
		*remedy.Decision.Within, remedy.Decision.Basis, false)

	var reviewedOn, completedOn calendar.Date
	answer := c.decideFirst(remedy.Admission, caserun.NotingDay(&reviewedOn))
	for answer == procedure.Supplement {
		c.Deadlines().Pause(remedy.DecisionClock, "supplement", "投诉人")
		if c.Decide(remedy.Correction, caserun.NotingDay(&completedOn)) == procedure.Abandon {
			return c.closeAsRefused("投诉人逾期未补正")
		}
		c.Deadlines().Resume(remedy.DecisionClock)
		c.Deadlines().DateLastPause(remedy.DecisionClock, reviewedOn, completedOn)
		answer = c.Decide(remedy.Admission, caserun.NotingDay(&reviewedOn))
	}

	switch answer {
	case procedure.Refuse:
		return c.closeAsRefused("投诉不予受理")
	case remedy.Elsewhere:
		return c.closeAsRefused("投诉不属于本机关管辖")
	}

	if answer == remedy.Suspend {
		c.suspendPurchase(reviewedOn)
	}
	c.Decide(remedy.Copies, c.dueFromReceipt(remedy.Copies))
	decision, decidedOn := c.hearAndDecide()
	c.Links().ReportDecisionDay(decidedOn)
	c.StopClock(period)
	if decision != procedure.Abandon {
		c.Post(c.facts.Notice(decision))
	}

	return c.closeWithRuling("投诉", decision)
}

// hearAndDecide gives the buyer its period for a defence, from the day on which the copies were sent, and then has the
// complaint decided. If that period is over when the copies are entered, the buyer may still enter its defence until
// the decision, which does not wait for it. decidedOn is the real day of the decision, if that was entered later.
func (c remedyCase) hearAndDecide() (decision procedure.Answer, decidedOn calendar.Date) {
	sentOn, buyer := c.Deadlines().ReachedDay(), caserun.For(c.facts.Buyer)
	decide := func(lane caserun.Case) {
		decision = lane.Decide(remedy.Decision, caserun.DatedFrom(sentOn), caserun.NotingDay(&decidedOn))
	}
	isDecided := func() bool { return decision != procedure.NoAnswer }
	hearMeanwhile := func(lane caserun.Case) {
		lane.Decide(remedy.Defence, buyer, caserun.FromLastStep, caserun.Until(isDecided))
	}

	switch {
	case c.IsOver() || !sentOn.Before(c.Today()) || !c.UsesNewPath(gate.DefenceRunsFromCopies):
		c.Decide(remedy.Defence, buyer)
		decide(c.Case)
	case c.isDefenceOver(sentOn):
		c.Together(hearMeanwhile, decide)
	default:
		c.Decide(remedy.Defence, buyer, caserun.FromLastStep)
		decide(c.Case)
	}
	return decision, decidedOn
}

// isDefenceOver reports whether the period for a defence against copies that were sent on a day has passed.
func (c remedyCase) isDefenceOver(sentOn calendar.Date) bool {
	period, err := remedy.Defence.Within.Period(c.Filing().Figures)
	c.Fail(err)
	return !c.DeadlineFrom(sentOn.Start(), remedy.Defence.Title, period).Due.After(c.Now())
}

// closeAsRefused has the supplier notified in writing that the complaint (投诉) is not accepted, and closes the case.
func (c remedyCase) closeAsRefused(result string) (procedure.Outcome, error) {
	if c.UsesNewPath(gate.RefusedComplaintIsTold) {
		c.Decide(remedy.Refusal)
	}
	return c.Close(procedure.Refused, result)
}

// suspendPurchase puts the purchase on hold until this complaint ends, at most for the figure "suspension" (thirty
// days). orderedOn is the real day of the order, if it was entered later. It does not wait.
func (c remedyCase) suspendPurchase(orderedOn calendar.Date) {
	c.Links().HoldFrom(orderedOn)
	c.Links().Join(true)

	span := procedure.Span{Figure: "suspension", Unit: calendar.Day}
	from := c.Deadlines().MomentOf(orderedOn)
	clock := c.Deadlines().StartClockFrom(from, remedy.SuspensionClock, "暂停采购活动", span, remedy.Suspension, true)
	c.Deadlines().Watch(clock, func(c caserun.Case) { c.Links().Join(false) })
}
