package catalog

import (
	"context"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// PurchasePack is the id of the rule pack of purchases.
const PurchasePack = purchase.PackID

// ListOwnPurchases returns the purchases and contracts of a buyer, without those of the units that were merged into it.
func ListOwnPurchases(ctx context.Context, r purchases.Reads, buyer procedure.Filer) ([]rules.Bought, error) {
	return purchase.ListOwn(ctx, r, buyer)
}

// ReadPurchaseLimit returns the purchase limit that a case was filed under, in yuan. It returns 0 for an open renewal,
// to which the limit does not apply yet.
func ReadPurchaseLimit(ctx context.Context, r purchases.Reads, filing procedure.Filing) (int64, error) {
	if filing.Kind == purchase.Kind {
		kase, err := purchase.Read(ctx, r, filing.Case)
		if err != nil || kase == nil || (kase.Form.IsRenewal() && kase.Filed.State.Open()) {
			return 0, err
		}
	}
	return filing.Figures[rules.PurchaseLimit], nil
}

// ReadChallengesEnd returns the end of the period for challenging the last result of a purchase, or the zero time if
// there is no result.
func ReadChallengesEnd(ctx context.Context, r purchases.Reads, number string) (time.Time, error) {
	kase, err := purchase.Read(ctx, r, number)
	if err != nil || kase == nil {
		return time.Time{}, err
	}
	pack, cal, err := procedure.LoadLaw(ctx, r, kase.State.Pinned, purchase.PackID)
	if err != nil {
		return time.Time{}, err
	}

	last := kase.Form.ChallengeDeadline(purchases.AboutOutcome, kase.State, cal, pack)
	if last.IsZero() {
		return time.Time{}, nil
	}
	return last.AddDays(1).Start(), nil
}

// TakesOffers reports whether suppliers submit encrypted offers in the cases of a kind.
func TakesOffers(kind procedure.Kind) bool { return PurchaseHooks(nil)[kind].Tender != nil }
