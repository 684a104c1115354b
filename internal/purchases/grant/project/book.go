package project

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// A project's payments, acceptances and final settlement are kept in the contract ledger (the book), a register
// outside the case. This file reads them from there for the case's stages. Completing the midterm review or the
// settlement makes the ledger entry too, unless the ledger has it already.

// milestonesOfStage returns the ledger's milestones (the separately paid parts of the work) that are paid at the
// stage First or Second. For any other stage it returns those paid at Rest.
func (f Form) milestonesOfStage(b *purchases.ContractBook, stage string) []purchases.BookedMilestone {
	return slices.DeleteFunc(slices.Clone(b.Milestones), func(m purchases.BookedMilestone) bool {
		if stage == First.Name || stage == Second.Name {
			return f.payingStage(m) != stage
		}
		return f.payingStage(m) != Rest.Name
	})
}

// payingStage returns the name of the stage that pays a milestone: First, Second or Rest.
func (f Form) payingStage(m purchases.BookedMilestone) string {
	switch {
	case m.Advance:
		return First.Name
	case f.Second > 0 && !m.Due.After(f.Mid):
		return Second.Name
	}
	return Rest.Name
}

// Settles returns the text that a stage copies from the contract ledger, or why the ledger blocks the stage. It returns
// nil for a stage that does not depend on the ledger.
func (i intake) Settles(ctx context.Context, number, stage string) (*purchases.Settlement, error) {
	if !slices.Contains([]string{
		First.Name, Second.Name, Acceptance.Name, Rework.Name, Settlement.Name, Rest.Name, Refund.Name,
		Restatement.Name, Closing.Name,
	}, stage) {
		return nil, nil
	}

	book, err := i.ContractBook(ctx, number)
	if err != nil {
		return nil, err
	}
	if book == nil && stage == Rework.Name {
		return nil, nil
	}
	if book == nil {
		return purchases.BlockStage("", "project.unregistered",
			"资助协议尚未登记。拨款、验收和结算在合同台账中登记，登记结果将自动填入本环节。"), nil
	}
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil {
		return nil, err
	}

	if blocked := r.Form.blockBySettlement(r.State, book, stage); blocked != nil {
		return blocked, nil
	}
	return r.Form.settleFromBook(r.State, book, stage), nil
}

// blockBySettlement returns why the settlement (结算) in the contract ledger blocks a stage, or nil if it does not. The
// agreement may have been settled before the stage's instalment, the stage may need a settlement that is still missing,
// or the case may first have to record restatements.
func (f Form) blockBySettlement(state State, book *purchases.ContractBook, stage string) *purchases.Settlement {
	isDropped := func(m purchases.BookedMilestone) bool {
		return m.Stopped || (m.Advance && book.Spent != nil && len(m.Payments) == 0)
	}
	hasMilestones := stage == First.Name || stage == Second.Name || stage == Acceptance.Name
	if hasMilestones && slices.ContainsFunc(f.milestonesOfStage(book, stage), isDropped) {
		return purchases.BlockStage("", "project.settled",
			"协议已在合同台账中结算，本期不再履行，请在本办件中办理「%s」。", Termination.Title)
	}

	followsSettlement := stage == Rest.Name || stage == Refund.Name || stage == Closing.Name
	needsSettlement := followsSettlement
	if f.Has(purchases.LedgerByHand) {
		needsSettlement = stage == Settlement.Name
	}
	if needsSettlement && book.Spent == nil {
		return blockUnsettled()
	}

	if followsSettlement || stage == Settlement.Name {
		return purchase.SettleRestatements(state.History, stage, book)
	}
	return nil
}

// settleFromBook returns what a stage copies from the ledger, or what it still awaits there.
func (f Form) settleFromBook(state State, book *purchases.ContractBook, stage string) *purchases.Settlement {
	closes := !f.Has(purchases.LedgerByHand)
	switch stage {
	case Restatement.Name:
		return f.settleRestatement(state, book)
	case Acceptance.Name:
		return f.settleAcceptance(state, book)
	case Rework.Name:
		return f.settleRework(state, book)
	case Settlement.Name: // its answer makes the entry
	case Refund.Name:
		if book.Back > 0 {
			return purchases.BlockStage("", "project.unreturned", "尚有结余 %s 元未退回，请在收到后于合同台账中登记。%s",
				rules.Yuan(book.Back), book.AdviceOnDebt())
		}
		s := &purchases.Settlement{Says: strings.Join(book.Returns, ""), Answer: procedure.Received, Closes: closes}
		if book.WrittenOff {
			s.Answer = WrittenOff
		}
		return s
	case Closing.Name:
		if len(book.Left) > 0 {
			return purchases.BlockStage("", "project.left", "合同尚有未完成事项，无法归档：%s。",
				strings.Join(book.Left, "；"))
		}
	default:
		return instalmentSettlement(f.milestonesOfStage(book, stage), closes)
	}
	return &purchases.Settlement{}
}

// settleAcceptance blocks the stage Acceptance until the ledger has an acceptance that the case has not
// recorded as failed.
func (f Form) settleAcceptance(state State, book *purchases.ContractBook) *purchases.Settlement {
	milestones := f.milestonesOfStage(book, Acceptance.Name)
	for _, m := range milestones {
		bad := slices.ContainsFunc(m.Items, func(item purchases.AcceptedItem) bool { return !item.Passed })
		if m.Unjudged || (bad && !m.Judged.After(state.Accepted)) {
			return purchases.BlockStage("", "project.unjudged", "请先在合同台账中逐项验收“%s”，结论将自动填入本环节。", m.Name)
		}
	}
	closes := !f.Has(purchases.LedgerByHand) && !purchases.NeedsSecondLook(f, state.opinions(), milestones)
	return &purchases.Settlement{
		Answer:  procedure.Submit,
		Says:    purchases.DescribeAcceptances(f, milestones),
		Closes:  closes,
		Accepts: true,
		DoneOn:  purchases.LastAcceptanceDay(milestones),
	}
}

// settleRework returns a Settlement that closes the stage Rework once the ledger has a new acceptance,
// and otherwise nil.
func (f Form) settleRework(state State, book *purchases.ContractBook) *purchases.Settlement {
	s := f.settleAcceptance(state, book)
	isSettled := book.Spent != nil // a settlement may have deducted the failed items instead
	if !s.Closes || isSettled || f.Has(purchases.EarlyEntriesByHand) {
		return nil
	}
	s.Says = "整改后已再次验收。"
	return s
}

func blockUnsettled() *purchases.Settlement {
	return purchases.BlockStage("", "project.unsettled", "请先在合同台账中登记结算，认定的支出将自动填入本环节。")
}

// CaseEntries returns the ledger entries that the project's case makes itself. A passed midterm review accepts the
// milestones of the second instalment, and the stage Settlement enters the settlement.
func (i intake) CaseEntries(
	ctx context.Context, number string, book *purchases.ContractBook,
) ([]purchases.CaseEntry, error) {
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil {
		return nil, err
	}

	var entries []purchases.CaseEntry
	passed := r.State.standingAnswer(Midterm, procedure.Agree)
	if passed != nil || r.State.Stopped == nil {
		for _, m := range r.Form.milestonesOfStage(book, Second.Name) {
			entries = append(entries, purchases.CaseEntry{Milestone: m.Name, Answer: passed})
		}
	}

	settlement := purchases.CaseEntry{Answer: r.State.standingAnswer(Settlement, procedure.Submit)}
	if r.Form.Spent != nil {
		settlement.Spent = *r.Form.Spent
	}
	return append(entries, settlement), nil
}

// Heard returns the communities' opinions on the project, which belong to the milestones of its last instalment.
func (i intake) Heard(ctx context.Context, number string, m purchases.BookedMilestone) ([]purchases.Opinion, error) {
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil || r.Form.payingStage(m) != Rest.Name {
		return nil, err
	}
	return r.State.opinions(), nil
}

// CheckSettlement refuses to settle an open project's expenses, unless its last day has passed or its stage
// Settlement has begun.
func (i intake) CheckSettlement(ctx context.Context, number string, today calendar.Date) error {
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil || !r.Filed.State.Open() || today.After(r.Form.Until) || r.State.Settling {
		return err
	}
	return procedure.Errorf(procedure.Conflict, "project.running",
		"项目于%s期满，暂无法结算。提前结束的，请先在办件 %s 中办理「%s」。",
		r.Form.Until.Long(), number, Termination.Title)
}

// instalmentSettlement returns the text of the milestones' payments, or a blocking error if one of them is
// unassessed or unpaid.
func instalmentSettlement(milestones []purchases.BookedMilestone, closes bool) *purchases.Settlement {
	s := &purchases.Settlement{Answer: procedure.Paid, Closes: closes, DoneOn: purchases.LastPaymentDay(milestones)}
	for _, m := range milestones {
		switch {
		case m.Unjudged:
			return purchases.BlockStage("", "project.unjudged", "请先在合同台账中逐项验收“%s”，验收后方可拨付。", m.Name)
		case m.Owed > 0:
			return purchases.BlockStage("", "project.unpaid", "“%s”的 %s 元尚未拨付，请先在合同台账中登记支付。",
				m.Name, rules.Yuan(m.Owed))
		}
		s.Says += strings.Join(m.Payments, "")
	}
	return s
}

// PaymentStage returns the stage that records p: Second after an acceptance, Rest after the settlement, Refund for a
// returned surplus.
func (intake) PaymentStage(p purchases.Payment) procedure.Stage {
	return [...]procedure.Stage{
		purchases.AfterAcceptance: Second,
		purchases.AfterSettlement: Rest,
		purchases.SurplusBack:     Refund,
	}[p]
}
