package catalog

import (
	"context"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// PurchasePack is the id of the rule pack of purchases.
const PurchasePack = purchase.PackID

// ListOwnPurchases returns the purchases and contracts of a buyer, without those of the units that were merged into it.
func ListOwnPurchases(ctx context.Context, r purchasing.Reads, buyer procedure.Filer) ([]rules.Bought, error) {
	return purchase.ListOwn(ctx, r, buyer)
}

// ReadPurchaseLimit returns the purchase limit that a case was filed under, in yuan. It returns 0 for an open renewal,
// to which the limit does not apply yet.
func ReadPurchaseLimit(ctx context.Context, r purchasing.Reads, filing procedure.Filing) (int64, error) {
	if filing.Kind == purchase.Kind {
		kase, err := purchase.Read(ctx, r, filing.Case)
		if err != nil || kase == nil || (kase.Form.IsRenewal() && kase.Filed.State.Open()) {
			return 0, err
		}
	}
	return filing.Figures[rules.PurchaseLimit], nil
}

// TakesOffers reports whether suppliers submit encrypted offers in the cases of a kind.
func TakesOffers(kind procedure.Kind) bool { return PurchaseHooks(nil)[kind].Tender != nil }
