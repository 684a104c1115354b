package purchase

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file covers the time after the signing, when the service is delivered. The contract is divided into parts that
// are accepted and paid one by one. The contract ledger, a register outside the case, records that by milestone, and
// this file matches its milestones to the parts.

// Purchases returns the buyer's other open and completed purchases, for the yearly total of an item. It calls
// purchases.ClaimBuyer.
func (i intake) Purchases(ctx context.Context, who procedure.Filer) ([]rules.Bought, error) {
	all, _, err := i.claimAndListPurchases(ctx, who)
	return all, err
}

// Heard returns the communities' opinions on the part of the contract to which m belongs.
func (i intake) Heard(ctx context.Context, number string, m purchases.BookedMilestone) ([]purchases.Opinion, error) {
	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return nil, err
	}
	return r.State.Opinions[r.Form.partOf(m)], nil
}

// milestonesOfPart returns the ledger's milestones that are due within a part of the contract, from 1.
func (f Form) milestonesOfPart(b *purchases.ContractBook, part int) []purchases.BookedMilestone {
	if b == nil || part < 1 || part > len(f.Parts) {
		return nil
	}
	return slicex.Filter(b.Milestones, func(m purchases.BookedMilestone) bool { return f.partOf(m) == part })
}

// listCancelledParts returns the parts of a case's contract, from 1, of which an agreement has left nothing.
func (i intake) listCancelledParts(ctx context.Context, f Form, number string) (parts []int, err error) {
	if number == "" || len(f.Parts) == 0 {
		return nil, nil
	}
	book, err := i.ContractBook(ctx, number)
	if procedure.AsError(err) != nil { // the stages that read a damaged book report it
		return nil, nil
	}
	for part := 1; part <= len(f.Parts); part++ {
		if f.isPartCancelled(book, part) {
			parts = append(parts, part)
		}
	}
	return parts, err
}

// isPartCancelled reports whether both parties have cancelled every item of a part, from 1.
func (f Form) isPartCancelled(book *purchases.ContractBook, part int) bool {
	milestones := f.milestonesOfPart(book, part)
	stands := func(m purchases.BookedMilestone) bool {
		return m.Unjudged ||
			slices.ContainsFunc(m.Items, func(item purchases.AcceptedItem) bool { return !item.Dropped })
	}
	return len(CollectVerdicts(milestones)) > 0 && !slices.ContainsFunc(milestones, stands)
}

// partOf returns the number, from 1, of the first contract part that ends on or after m's due day, or else
// of the last part.
func (f Form) partOf(m purchases.BookedMilestone) int {
	if i := slices.IndexFunc(f.Parts, func(p Part) bool { return !m.Due.After(p.Day) }); i >= 0 {
		return i + 1
	}
	return max(len(f.Parts), 1)
}

// CollectVerdicts returns the verdicts on all items. With several milestones, each item's name is prefixed
// by its milestone's.
func CollectVerdicts(milestones []purchases.BookedMilestone) (all []Checked) {
	for _, m := range milestones {
		for _, item := range m.Items {
			name := item.Name
			if len(milestones) > 1 {
				name = m.Name + "：" + name
			}
			all = append(all, Checked{Item: name, Passed: item.Passed, Note: item.Note})
		}
	}
	return all
}

// Settles returns the text that a stage copies from the contract ledger, or why the ledger blocks the stage. It changes
// nothing, and returns nil for a stage that does not depend on the ledger.
func (i intake) Settles(ctx context.Context, number, stage string) (*purchases.Settlement, error) {
	ending := slices.Contains([]string{Termination.Name, TerminationNotice.Name, FinalAccount.Name}, stage)
	if !ending &&
		!slices.Contains([]string{
			Acceptance.Name, Rectify.Name, Payment.Name, Restatement.Name, ContractChange.Name, Archive.Name,
		}, stage) {
		return nil, nil
	}

	book, err := i.ContractBook(ctx, number)
	if err != nil {
		return nil, err
	}
	record, err := Read(ctx, i, number)
	if err != nil || record == nil {
		return nil, err
	}
	if stage == ContractChange.Name {
		return settleChange(book, record.State.History), nil
	}
	if stage == Rectify.Name {
		return record.Form.settleRework(record.State, book), nil
	}
	if book == nil {
		return purchases.BlockStage("", "purchase.unregistered",
			"合同尚未登记。验收、支付和解除在合同台账中登记，登记结果将自动填入本环节。"), nil
	}

	if stage == Restatement.Name || stage == Payment.Name || stage == Archive.Name {
		if s := SettleRestatements(record.State.History, stage, book); s != nil {
			return s, nil
		}
	}

	signed, err := i.SignedContract(ctx, number)
	if err != nil {
		return nil, err
	}

	switch {
	case signed != nil && book.Signed.Before(signed.Earliest):
		return purchases.BlockStage("", "purchase.cancelled",
			"台账登记的合同已被撤销，请先将其作废（已付款的，登记解除），再登记与%s签订的合同。",
			signed.Provider), nil
	case ending && book.Termination == "":
		return purchases.BlockStage("前往台账登记解除", "purchase.unterminated",
			"请先在合同页面点击「解除合同」，登记事由、日期和结算，结果将自动填入本环节。"), nil
	case stage == FinalAccount.Name && (book.Owed > 0 || book.Back > 0):
		return purchases.BlockStage("前往台账结清款项", "purchase.unpaid", "款项尚未结清：%s。%s",
			strings.Join(book.Left, "；"), book.AdviceOnDebt()), nil
	case stage == FinalAccount.Name:
		says := "合同台账中无应付款项。"
		if *book.Spent > 0 && !book.WrittenOff {
			says = "结算的 " + rules.Yuan(*book.Spent) + " 元已结清。"
		}
		return &purchases.Settlement{
			Says:   says + strings.Join(book.Returns, ""),
			Answer: procedure.Submit,
			Closes: !record.Form.Has(purchases.LedgerByHand),
		}, nil
	case stage == stageAnnouncingTermination(record.Form).Name && len(CollectVerdicts(book.Milestones)) > 0:
		// The termination has ended the tasks that would publish the verdicts of acceptances, so its
		// notice includes them.
		return &purchases.Settlement{
			Says: oneLine(book.Termination + "验收结果：" + verdictText(CollectVerdicts(book.Milestones)) + "。"),
		}, nil
	case ending:
		return &purchases.Settlement{Says: book.Termination}, nil
	case stage == Archive.Name && len(book.Left) > 0:
		return purchases.BlockStage("", "purchase.unsettled", "合同尚有未完成事项，无法归档：%s。%s",
			strings.Join(book.Left, "；"), book.AdviceOnDebt()), nil
	case stage == Archive.Name:
		return &purchases.Settlement{}, nil
	}

	return record.Form.settlePart(record.State, stage, book), nil
}

// settlePart returns a refusal until the ledger has the acceptance or payment that stage records for the contract's
// current part. Otherwise it returns the text of the payments or the acceptances.
func (f Form) settlePart(state State, stage string, book *purchases.ContractBook) *purchases.Settlement {
	owed, s := int64(0), &purchases.Settlement{Answer: procedure.Submit, Closes: !f.Has(purchases.LedgerByHand)}
	for _, m := range f.milestonesOfPart(book, state.Paid+1) {
		bad := slices.ContainsFunc(m.Items, func(item purchases.AcceptedItem) bool { return !item.Passed })
		switch {
		case m.Stopped:
			ending, _ := Procedure().InVersion(f.Version).Stage(Termination.Name)
			return purchases.BlockStage("", "purchase.terminated",
				"合同已解除，“%s”不再履行，请在本办件中办理「%s」。", m.Name, ending.Title)
		case stage == Payment.Name && (m.Unjudged || bad): // its acceptance was reversed
			return purchases.BlockStage("前往台账逐项验收", "purchase.unjudged",
				"“%s”在合同台账中尚未通过验收，请先逐项验收，再登记支付。", m.Name)
		case stage == Payment.Name:
			owed += m.Owed
			s.Says += strings.Join(m.Payments, "")
		case m.Unjudged || (bad && !m.Judged.After(state.Checked)):
			return purchases.BlockStage("前往台账逐项验收", "purchase.unjudged",
				"请先在合同台账中逐项验收“%s”，结论将自动填入本环节。", m.Name)
		}
	}

	if owed > 0 {
		return purchases.BlockStage("前往台账登记支付", "purchase.unpaid",
			"第 %d 期已验收的 %s 元尚未支付，请先在合同台账中登记支付。", state.Paid+1, rules.Yuan(owed))
	}
	if stage == Payment.Name && f.isPartCancelled(book, state.Paid+1) {
		s.Says += "本期经双方协议取消，无应付款项。"
	}

	milestones := f.milestonesOfPart(book, state.Paid+1)
	if stage == Payment.Name {
		s.Answer, s.Says = procedure.Paid, cmp.Or(s.Says, "按验收结果，本期无应付款项。")
		s.DoneOn = purchases.LastPaymentDay(milestones)
		return s
	}
	s.Accepts = true
	s.DoneOn = purchases.LastAcceptanceDay(milestones)
	s.Says = purchases.DescribeAcceptances(f, milestones)
	s.Closes = s.Closes && !purchases.NeedsSecondLook(f, state.Opinions[state.Paid+1], milestones)
	return s
}

// settleRework returns a Settlement that closes the stage Rectify once the ledger has a new acceptance,
// and otherwise nil.
func (f Form) settleRework(state State, book *purchases.ContractBook) *purchases.Settlement {
	if book == nil {
		return nil
	}
	s := f.settlePart(state, Acceptance.Name, book)
	if !s.Closes {
		return nil
	}
	s.Says = "整改后已再次验收。"
	return s
}
