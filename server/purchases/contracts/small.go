package contracts

import (
	"context"
	"encoding/json"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
)

// checkAgainstSmallPurchases compares the contract entry e with small purchases (小额采购), which may be paid without
// a contract. It refuses a payment if such a purchase has used its accounting voucher, or has the contract as its own.
// It also refuses a supplement that adds to the contract of a small purchase, because nobody would have approved it.
func (s *Service) checkAgainstSmallPurchases(ctx context.Context, h VisibleContract, e *contracts.Entry) error {
	if e.Supplement != nil && h.kase.Kind == purchases.Small {
		return procedure.Errorf(procedure.Conflict, contracts.CodePurchase,
			"小额采购的合同金额不得超过批准的金额。追加的部分请另行办理「小额采购」，同一品目合并计算。")
	}

	caseWithVoucher := s.Hooks[purchases.Small].CaseWithVoucher
	if caseWithVoucher == nil || e.Payment == nil {
		return nil
	}
	buyer := procedure.Filer{Actor: h.payer, District: access.DistrictOf(h.payer.Unit, h.Units)}
	if h.Book.Case == "" && !e.AlreadyPaid {
		if err := s.refusePaidElsewhere(ctx, h.Book, buyer); err != nil {
			return err
		}
	}

	number, err := caseWithVoucher(ctx, buyer, e.Payment.Voucher, e.Payment.Day.Year)
	if err != nil || number == "" {
		return err
	}

	return procedure.Errorf(procedure.Conflict, contracts.CodeTwice,
		"凭证 %.60s 已登记在办件 %s 中，不得重复登记。同一凭证确含多笔款项的，请在凭证号后注明笔次。",
		e.Payment.Voucher, number)
}

// ownContractHint says where a contract is recorded that the tier of its small purchase does not require.
const ownContractHint = "请在办件的「验收」中填写「书面合同编号」，已验收的通过「更正」补填"

// warnOfRepeatedPurchase adds a warning to e, the registration of a contract without a case, for each small purchase
// of the buyer that may be the same purchase.
func (s *Service) warnOfRepeatedPurchase(ctx context.Context, e *contracts.Entry, buyer procedure.Filer) error {
	all, err := s.listSmallCases(ctx, buyer)
	if err != nil {
		return err
	}

	for _, c := range all {
		if e.Agreed.MayRepeat(c.SmallForm) {
			e.Warnings.Doubt(contracts.CodeTwice, "case",
				"本合同与小额采购 %s 可能是同一笔采购，金额将重复计算。确属同一笔的，应「作废登记」；合同编号%s",
				c.Number, ownContractHint)
		}
	}
	return nil
}

// refuseOwnContract refuses a contract without a case that has the number of a small purchase's contract. That purchase
// is accepted and paid in its case, and would be counted twice.
func (s *Service) refuseOwnContract(ctx context.Context, number string, buyer procedure.Filer) error {
	c, err := s.findSmallByContract(ctx, number, buyer)
	if c == nil {
		return err
	}
	return ownContractError(*c)
}

// refusePaidElsewhere refuses the payment of a contract that an earlier release has stored beside its small purchase.
// Only a book that has begun to pay may go on, unless the case has paid too.
func (s *Service) refusePaidElsewhere(ctx context.Context, book *contracts.Book, buyer procedure.Filer) error {
	c, err := s.findSmallByContract(ctx, book.Number, buyer)
	if c == nil || (book.Balances[contracts.Paid] > 0 && c.PaidOn.IsZero()) {
		return err
	}
	return ownContractError(*c)
}

func ownContractError(c purchases.SmallCase) error {
	return procedure.Conflictf(contracts.CodeNumber,
		"编号为 %.60s 的合同已登记在小额采购 %s 中，验收和支付在该办件中办理，无需另行登记。", c.OwnContract, c.Number)
}

// findSmallByContract returns the buyer's small purchase whose own contract has a number, or nil.
func (s *Service) findSmallByContract(
	ctx context.Context, number string, buyer procedure.Filer,
) (*purchases.SmallCase, error) {
	all, err := s.listSmallCases(ctx, buyer)
	for _, c := range all {
		if c.OwnContract != "" && identity.SameReference(c.OwnContract, number) {
			return &c, nil
		}
	}
	return nil, err
}

// checkOwnContract is the other direction: it blocks the form of a small purchase that names a contract with a book. It
// takes an optimistic lock on the buyer's purchases.
func (s *Service) checkOwnContract(
	ctx context.Context, c record.Case, form json.RawMessage,
) (found procedure.Findings, _ error) {
	if err := purchases.ClaimPurchases(ctx, buyerOf(ctx, c)); err != nil {
		return nil, err
	}

	var typed purchases.SmallForm
	_ = json.Unmarshal(form, &typed) // the intake reports a malformed form
	other, err := s.findContractByNumber(ctx, c, typed.OwnContract)
	if other != nil {
		found.Block("purchase.contract_no", "own_contract",
			"合同台账中已有编号为 %s 的合同，同一笔采购不得登记两次。请核对编号；确属同一笔的，请先在该合同页面「作废登记」；已按台账付款的，余款在台账中支付，本办件不再办理",
			other.Number)
	}
	return found, err
}

// listSmallCases returns the small purchases of a buyer, and takes an optimistic lock on them.
func (s *Service) listSmallCases(ctx context.Context, buyer procedure.Filer) (purchases.SmallCases, error) {
	if list := s.Hooks[purchases.Small].SmallCases; list != nil {
		return list(ctx, buyer)
	}
	return nil, nil
}
