package api

import (
	"context"

	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/access"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// checkAgainstSmallPurchases compares the contract entry e with small purchases (小额采购), which may be paid without
// a contract. It refuses a payment whose accounting voucher such a purchase has already used. It also refuses a
// supplement that adds to the contract of a small purchase, because nobody would have approved it.
func (s *Service) checkAgainstSmallPurchases(ctx context.Context, h visibleContract, e *contracts.Entry) error {
	if e.Supplement != nil && h.kase.Kind == purchasing.Small {
		return procedure.Errorf(procedure.Conflict, contracts.CodePurchase,
			"小额采购的合同金额不得超过批准的金额。追加的部分请另行办理「小额采购」，同一品目合并计算。")
	}

	caseWithVoucher := s.Hooks[purchasing.Small].CaseWithVoucher
	if caseWithVoucher == nil || e.Payment == nil {
		return nil
	}
	buyer := procedure.Filer{Actor: h.payer, District: access.DistrictOf(h.payer.Unit, h.units)}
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
	listCases := s.Hooks[purchasing.Small].SmallCases
	if listCases == nil {
		return nil
	}
	all, err := listCases(ctx, buyer)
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
