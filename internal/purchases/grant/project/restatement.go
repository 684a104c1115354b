package project

import (
	"context"
	"maps"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
)

// Acceptances and payments are entered in the contract ledger, a register outside the case. If an entry there is
// reversed or replaced after the case has recorded it, the case must be updated too. That is a restatement.

// Restatement is the optional step that records such a change in a funded project.
var Restatement = purchase.NewRestatementStage(
	"实施",
	[]string{"checked", "heard", "satisfied"},
	"改动记入办理记录，项目结果按更正后的内容公布",
	Midterm.Name,
	Mending.Name,
	Second.Name,
	WaitEnd,
	Opinion.Name,
	Acceptance.Name,
	Rework.Name,
	Settlement.Name,
	Rest.Name,
	Refund.Name,
	Closing.Name,
)

// TakenOver returns a flag for each ledger entry that the case has already recorded: milestone m's acceptance
// and payments, and the grant's settlement and refund. Only the milestones of the last instalment can count as
// assessed or accepted.
func (i intake) TakenOver(
	ctx context.Context, number string, m purchases.BookedMilestone,
) (t purchases.Taken, err error) {
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil {
		return t, err
	}
	paidIn, s := r.Form.payingStage(m), r.State
	t.Assessed = paidIn == Rest.Name && s.HasPassed(Acceptance.Name)
	t.Accepted, t.Paid = t.Assessed && s.HasEntered(Settlement.Name), s.HasPassed(paidIn)
	t.Settled, t.Returned = s.HasPassed(Settlement.Name), s.HasPassed(Refund.Name)
	t.FinalSum = t.Returned || s.HasPassed(Rest.Name)
	return t, nil
}

// restatementDefaults returns the ledger's current verdicts and participant counts by form field, or nil
// before an acceptance.
func (ch *checker) restatementDefaults() map[string]any {
	if !ch.Assessed || len(ch.Accepted) == 0 {
		return nil
	}
	return map[string]any{"checked": ch.Accepted, "heard": ch.Heard, "satisfied": ch.Satisfied}
}

// deriveRestatement copies the ledger's acceptance and, after the settlement, its expenses into the form.
func (ch *checker) deriveRestatement() {
	ch.derived = map[string]any{"checked": nil, "heard": nil, "satisfied": nil}
	maps.Copy(ch.derived, ch.restatementDefaults())
	if ch.form.Spent != nil && ch.Spent != nil {
		ch.derived["spent"] = *ch.Spent
	}
}

// settleRestatement returns the ledger's restatements that the stage Restatement is to record, or a blocking error
// while a reversed final acceptance or settlement has not been repeated.
func (f Form) settleRestatement(s State, book *purchases.ContractBook) *purchases.Settlement {
	if book.Spent == nil && s.HasPassed(Settlement.Name) {
		return blockUnsettled()
	}
	for _, m := range f.milestonesOfStage(book, Acceptance.Name) {
		if m.Unjudged && slices.ContainsFunc(book.Restatements, func(c purchases.BookRestatement) bool {
			return c.Acceptance && c.Milestone == m.Name
		}) {
			return purchases.BlockStage("", "project.unjudged",
				"“%s”的验收已冲销，请先在合同台账中重新逐项验收，结论将自动填入本环节。", m.Name)
		}
	}
	return purchase.SettleRestatements(s.History, Restatement.Name, book)
}
