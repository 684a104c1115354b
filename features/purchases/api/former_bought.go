package api

import "gongzhi/rules/identity"

// isFormerCopyOf reports whether r is a contract that only repeats the one of a small purchase, and has paid nothing.
// Earlier releases let it be registered with the same number.
func (r boughtRow) isFormerCopyOf(small boughtRow) bool {
	isOfSamePurchase := small.form != nil && small.buyerCode == r.buyerCode && r.terms.Case == "" &&
		small.form.OwnContract != "" && identity.SameReference(small.form.OwnContract, r.terms.Number)
	return isOfSamePurchase && len(r.moves) == 0
}
