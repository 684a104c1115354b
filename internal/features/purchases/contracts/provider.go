package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// ProviderDoubts warns where the buyer's contracts have a firm's credit code under another name, or its name under another code, and
// the terms give no reason. A pair that one of them has already raises no doubt again.
func (t Terms) ProviderDoubts(ctx context.Context, r Reader) (found procedure.Findings, err error) {
	if isReason(t.Renamed) {
		return nil, nil
	}
	summaries, err := r.Contracts(ctx)
	if err != nil {
		return nil, err
	}
	type known struct {
		purchasing.ConsortiumMember
		contract string
	}
	var all []known
	for _, s := range summaries {
		if s.Unit != t.Unit || s.Void {
			continue
		}
		b, err := r.Contract(ctx, s.ID)
		if refusal := procedure.AsError(err); refusal != nil && refusal.Code == CodeBroken {
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, firm := range b.Provider.firms() {
			all = append(all, known{firm, b.Number})
		}
	}
	for _, firm := range t.Provider.firms() {
		sameName := func(k known) bool { return identity.SameName(k.Name, firm.Name) }
		if code, valid := identity.CreditCode(firm.Code); !valid || code != firm.Code || // Check refuses it
			slices.ContainsFunc(all, func(k known) bool { return k.Code == firm.Code && sameName(k) }) {
			continue
		}
		if i := slices.IndexFunc(all, func(k known) bool { return k.Code == firm.Code || sameName(k) }); i >= 0 {
			found.Doubt(CodeProvider, "provider", "合同 %s 登记的是%s（%s），这次是%.120s（%s），没有写明名称或者代码不同的原因：请对照登记证书核对",
				all[i].contract, all[i].Name, all[i].Code, firm.Name, firm.Code)
		}
	}
	return found, nil
}

// renaming puts on record why the provider differs from that of an earlier contract.
func (t Terms) renaming() string {
	if blank(t.Renamed) {
		return ""
	}
	return "承接单位的名称或者代码与以前登记的不同：" + procedure.FullStop(t.Renamed)
}
