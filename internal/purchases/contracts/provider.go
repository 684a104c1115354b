package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules/identity"
)

// This file warns of a probable mistake in the name or the credit code (the national identifier) of a contract's
// provider, by comparing them with the buyer's other contracts.

// ProviderDoubts warns if the buyer's contracts have a firm's credit code under another name, or its name under
// another code, and the terms give no reason. A pair of name and code that one of these contracts already has
// raises no warning.
func (t Terms) ProviderDoubts(ctx context.Context, r Reader) (found procedure.Findings, err error) {
	if isReason(t.Renamed) {
		return nil, nil
	}

	books, err := readBooks(ctx, r, func(s Summary) bool { return s.Unit == t.Unit && !s.Void })
	if err != nil {
		return nil, err
	}
	type known struct {
		purchases.ConsortiumMember
		contract string
	}

	var all []known
	for _, b := range books {
		for _, firm := range b.Provider.firms() {
			if firm.Code != "" { // the signing may have left it out
				all = append(all, known{firm, b.Number})
			}
		}
	}

	for _, firm := range t.Provider.firms() {
		sameName := func(k known) bool { return identity.SameName(k.Name, firm.Name) }
		code, valid := identity.CreditCode(firm.Code)
		if !valid || code != firm.Code || // Check refuses it
			slices.ContainsFunc(all, func(k known) bool { return k.Code == firm.Code && sameName(k) }) {
			continue
		}
		if i := slices.IndexFunc(all, func(k known) bool { return k.Code == firm.Code || sameName(k) }); i >= 0 {
			found.Doubt(CodeProvider, "provider",
				"合同 %s 登记为%s（%s），本次为%.120s（%s），未写明名称或代码不同的原因，请对照登记证书核对",
				all[i].contract, all[i].Name, all[i].Code, firm.Name, firm.Code)
		}
	}

	return found, nil
}
