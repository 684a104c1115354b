package small

import (
	"context"
	"strings"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file links a small purchase that has a written contract to the contract ledger, the register in which its
// acceptances and payments are entered.

// SignedContract returns the purchase's written contract, or nil if none is signed.
func (i intake) SignedContract(ctx context.Context, number string) (*purchasing.SignedContract, error) {
	r, err := purchasing.RequireRecord[Form](ctx, i, number, Fold)
	if err != nil || !r.State.Signed {
		return nil, err
	}

	f := r.Form
	if len(f.Communities) == 0 {
		street, err := i.findBuyer(ctx, r.Filed.Unit)
		if err != nil {
			return nil, err
		}
		if f.Communities, err = i.CommunitiesOf(ctx, street); err != nil {
			return nil, err
		}
	}

	c := &purchasing.SignedContract{
		Number:      strings.TrimSpace(f.ContractNo),
		Title:       f.Title,
		Item:        f.Item,
		Communities: f.Communities,
		Channel:     rules.BelowLimit,
		Provider:    f.Supplier,
		Budget:      f.Amount,
		BudgetLine:  f.BudgetLine,
		Earliest:    f.SignedOn,
		Signed:      f.SignedOn,
		Term:        deliveryPeriodOf(f),
		Registers:   !differencesOf(f).Has(purchasing.LedgerByHand),
	}

	c.ProviderCode, _ = identity.CreditCode(f.ProviderCode)
	if f.Advance > 0 {
		c.Parts = append(c.Parts, purchase.AdvancePart(f.Advance, f.SignedOn, f.LastDay(), 0))
	}

	c.Parts = append(c.Parts, purchasing.ContractPart{
		Name:     "全部完成",
		Due:      f.LastDay(),
		Fen:      f.Amount - f.Advance,
		SetOff:   f.Advance,
		What:     f.Title,
		Standard: purchase.AcceptanceStandard(f.Need),
	})
	return c, nil
}

// Settles blocks the end of the case until nothing is left to do in the contract ledger, and then returns the ledger's
// summary. Until then it gives the answer Booked whenever the ledger has another day or step for a payment than the
// case. It returns nil for a stage that does not follow the ledger.
func (i intake) Settles(ctx context.Context, number, stage string) (*purchasing.Settlement, error) {
	if stage != Performance.Name {
		return nil, nil
	}

	book, err := i.ContractBook(ctx, number)
	switch {
	case err != nil:
		return nil, err
	case book == nil:
		return purchasing.BlockStage("", "purchase.unregistered",
			"合同尚未登记。验收、支付和解除在合同台账中登记，登记结果将自动填入本环节。"), nil
	}

	f, err := purchasing.ReadForm[Form](ctx, i, number, Kind)
	if err != nil {
		return nil, err
	}

	closes := f != nil && !differencesOf(*f).Has(purchasing.LedgerByHand)
	if len(book.Left) > 0 {
		left := strings.Join(book.Left, "；")
		s := purchasing.BlockStage("", "purchase.unsettled", "合同尚有未完成事项：%s。%s", left, book.AdviceOnDebt())
		if book.SettleStep == purchasing.StepReview {
			s = purchasing.BlockStage("前往台账复核合同", "purchase.unsettled",
				"合同尚未复核。请街道负责人在合同页面点击「复核合同」，同意后方可支付。")
		}

		if closes && (book.SettleBy != f.PayBy || book.SettleStep != f.PayStep) {
			s.Answer = Booked
			s.Closes = true
			s.Says = "根据合同台账，后续事项为：" + left + "。"
		}
		return s, nil
	}

	s := &purchasing.Settlement{Answer: procedure.Paid, Closes: closes}
	if book.Termination != "" {
		s.Answer = Ended
	}

	says := "合同编号：" + book.Number + "。" + book.Termination
	for _, m := range book.Milestones {
		for _, item := range m.Items {
			if item.Passed && item.Taken < item.Fen {
				says += "“" + item.Name + "”" + procedure.FullStop(item.Note)
			}
		}
		says += strings.Join(m.Payments, "")
	}

	s.Says = says + strings.Join(book.Returns, "")
	return s, nil
}

// RefusedAnswers returns an error for each answer that contradicts the contract ledger.
func (i intake) RefusedAnswers(
	ctx context.Context, number, stage string, _ time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Performance.Name {
		return nil, nil
	}

	book, err := i.ContractBook(ctx, number)
	if err != nil || book == nil {
		return nil, err
	}
	refused := map[procedure.Answer]*procedure.Error{
		Redo: procedure.Conflictf("small.registered",
			"合同已登记。登记有误的，请先在合同页面作废登记；不再履行的，请在合同页面解除。"),
	}

	if book.Termination == "" {
		refused[Ended] = procedure.Conflictf("purchase.unterminated",
			"合同未解除。不再履行的，请先在合同页面点击「解除合同」。")
	} else {
		refused[procedure.Paid] = procedure.Conflictf("purchase.terminated",
			"合同已解除，请在结清后选择「合同已解除并结清，办结」。")
	}

	return refused, nil
}
