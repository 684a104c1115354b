package small

import (
	"context"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file turns the form of a small purchase into the terms of its written contract, for the contract ledger.
//
// The contract ledger is the register in which officials enter what a supplier has delivered under a contract, and what
// he was paid. It is kept apart from the purchase's case, which is the run of approvals and other steps that leads to
// the contract. The buyer is a street (a subdistrict office), which buys for the communities (neighbourhoods) in its
// area. Sums in the code are in fen, a hundredth of a yuan.
//
// contract_performance.go covers the other direction, in which the case follows what is entered in the ledger.

// SignedContract returns the terms of the contract of the purchase with this case number. It returns nil if no contract
// is signed, as while the purchase still waits for its approval.
func (i intake) SignedContract(ctx context.Context, number string) (*purchases.SignedContract, error) {
	// The record has the case's current form, and the state that Fold computes from the case's events.
	record, err := purchases.RequireRecord[Form](ctx, i, number, Fold)
	if err != nil || !record.State.Signed {
		return nil, err
	}
	form := record.Form

	communities, err := i.listServedCommunities(ctx, form, record.Filed.Unit)
	if err != nil {
		return nil, err
	}

	// The credit code is the supplier's registration number. This only normalises its spelling, as to capital letters.
	// Whether it is valid is a matter for the checks of the signing.
	creditCode, _ := identity.CreditCode(form.ProviderCode)

	// The ledger accepts a date of signing from Earliest to Signed, because some other purchases know only a range of
	// days in which their contract was signed. This form has the exact day, so both ends of the range are that day.
	return &purchases.SignedContract{
		Number:       strings.TrimSpace(form.ContractNo),
		Title:        form.Title,
		Item:         form.Item,
		Communities:  communities,
		Channel:      rules.BelowLimit, // a small purchase is below the limit from which procurement law applies
		Provider:     form.Supplier,
		ProviderCode: creditCode,
		Budget:       form.Amount,
		BudgetLine:   form.BudgetLine,
		Earliest:     form.SignedOn,
		Signed:       form.SignedOn,
		Term:         deliveryPeriodOf(form),
		Parts:        listContractParts(form),
		Registers:    isLinkedToLedger(form),
	}, nil
}

// listServedCommunities returns the codes of the communities that the purchase serves. A form that names none is for
// all communities of the buying street. For example, if one of a street's eight communities applies and leaves the
// field empty, the contract serves all eight.
func (i intake) listServedCommunities(ctx context.Context, form Form, applyingUnit string) ([]string, error) {
	if len(form.Communities) > 0 {
		return form.Communities, nil
	}

	street, err := i.findBuyer(ctx, applyingUnit)
	if err != nil {
		return nil, err
	}
	return i.CommunitiesOf(ctx, street)
}

// listContractParts divides the price into the parts that are paid separately. A contract for 80,000 yuan with an
// advance of 20,000 has two: the advance, and 60,000 yuan for 全部完成 (full completion), which are paid once the buyer
// has accepted the work. Without an advance, the completion is the only part, and has the whole price.
func listContractParts(form Form) []purchases.ContractPart {
	var parts []purchases.ContractPart
	if form.Advance > 0 {
		const noAgreedDays = 0 // the form states no period for paying the advance, so the usual one applies
		parts = append(parts, purchase.AdvancePart(form.Advance, form.SignedOn, form.LastDay(), noAgreedDays))
	}

	// Fen is what remains to be paid, 60,000 yuan in the example. SetOff is the advance that was deducted from it,
	// 20,000 yuan. The ledger adds the two to get the full price of the work that the buyer accepts.
	return append(parts, purchases.ContractPart{
		Name:     "全部完成",
		Due:      form.LastDay(),
		Fen:      form.Amount - form.Advance,
		SetOff:   form.Advance,
		What:     form.Title,
		Standard: purchase.AcceptanceStandard(form.Need),
	})
}

// isLinkedToLedger reports whether the case and the ledger update each other automatically: the signing registers the
// contract, and entering the last payment completes the case. In a case that was filed under version 1 of the
// procedure, the buyer does both by hand.
func isLinkedToLedger(form Form) bool {
	// differencesOf lists the ways in which the case's version of the procedure differs from the newest.
	return !differencesOf(form).Has(purchases.LedgerByHand)
}
