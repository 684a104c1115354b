package purchase

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
)

// ApprovedTerms returns the term, the advance and the bond that the procurement documents have announced. The term of a
// renewal is the one whose budget the finance department has checked.
func (i intake) ApprovedTerms(
	ctx context.Context, number string, events []procedure.Event,
) (purchases.ApprovedTerms, error) {
	f, err := purchases.ReadForm[Form](ctx, i, number, Kind)
	if err != nil || f == nil {
		return purchases.ApprovedTerms{}, err
	}

	approved, err := purchases.ReadApprovedTerm(events, Signed, Invitation.Name, RenewalTerms.Name)
	price := slicex.Sum(f.Parts, func(p Part) int64 { return p.Price })
	approved.Advance = price * f.AdvanceRate / 100
	approved.Bond = price * f.BondRate / 100
	return approved, err
}
