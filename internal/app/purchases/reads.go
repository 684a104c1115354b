package purchases

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/placement"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/rules"
)

// Reads gives the checks of application forms (intakes) read access to contracts, suppliers' offers and letters.
type Reads struct {
	*purchasestore.Reader
	core   *stores.Reader
	offers bidding.Safe
}

// Books returns read access to the contracts' books, the append-only records of what was agreed, accepted and paid.
// It is for callers that have only a store reader and have not built the module.
func Books(core *stores.Reader) purchases.Books {
	return Reads{Reader: purchasestore.NewReader(core.Reader), core: core}
}

// ContractBook returns the state of a case's contract in force, or nil if none is registered.
func (r Reads) ContractBook(ctx context.Context, number string) (*purchases.ContractBook, error) {
	all, err := r.Contracts(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(c contracts.Summary) bool { return c.IsInForceFor(number) })
	if i < 0 {
		return nil, nil
	}
	book, err := r.Contract(ctx, all[i].ID)
	if err != nil {
		return nil, err
	}
	return book.ForCase(), nil
}

// WithContracts returns the purchases in cases, plus the unit's purchases that are recorded only in
// the contract ledger.
func (r Reads) WithContracts(ctx context.Context, unit string, cases []rules.Bought) ([]rules.Bought, error) {
	return contracts.Purchases(ctx, r, unit, "", cases)
}

// ContractWithVoucher returns the number of the unit's contract that has a payment with the voucher in
// that year, or "".
func (r Reads) ContractWithVoucher(ctx context.Context, unit, voucher string, year int) (string, error) {
	return contracts.ContractWithVoucher(ctx, r, unit, voucher, year)
}

// OpenedOffers decrypts the offers of a tender's last round. It returns none before that round is opened.
func (r Reads) OpenedOffers(
	ctx context.Context, number string, t purchases.Tender,
) (list []purchases.OpenedOffer, err error) {
	last := t.Last()
	if last == nil || !last.Opened {
		return nil, nil
	}

	offers, err := r.offers.Open(ctx, bidding.Round{
		Case:  number,
		No:    len(t.Rounds),
		Until: last.Until,
		Least: last.Least,
	})

	for _, o := range offers {
		list = append(list, purchases.OpenedOffer{
			Name:     o.Supplier.Name,
			Code:     o.Supplier.Code,
			Contact:  o.Supplier.Contact,
			Fen:      o.Price,
			Members:  o.Members,
			Project:  o.Project,
			Withheld: o.Withheld,
		})
	}

	return list, err
}

// FinalPrices returns the prices of the closed rounds of final prices, and whether the last round is still sealed.
func (r Reads) FinalPrices(
	ctx context.Context, number string, t purchases.Tender,
) (list []purchases.FinalPrice, sealed bool, err error) {
	last := t.Last()
	if last == nil {
		return nil, false, nil
	}

	finals, err := r.offers.Finals(ctx, bidding.Round{Case: number, No: len(t.Rounds), Until: last.Until}, last.Finals)
	for _, f := range finals {
		sealed = !f.Closed
		for _, o := range f.Prices {
			list = append(list, purchases.FinalPrice{
				Name:        o.Supplier.Name,
				Code:        o.Supplier.Code,
				Round:       f.Round.Final,
				Fen:         o.Price,
				At:          o.At,
				Fingerprint: o.Fingerprint,
			})
		}
	}

	return list, sealed, err
}

// UnregisteredLetters returns those suppliers' letters about a purchase that have not yet been filed as
// cases of their own.
func (r Reads) UnregisteredLetters(ctx context.Context, number string) (list []purchases.Letter, err error) {
	letters, err := r.Letters(ctx, number)
	for _, l := range letters {
		filed, err := r.core.Command(ctx, l.Key())
		if err != nil && !procedure.IsNotFound(err) {
			return nil, err
		}
		if filed.State != record.CommandDone {
			list = append(list, l.Content())
		}
	}
	return list, err
}

// PlacedDays returns the days on which a case's notices appeared in the designated medium, by the notice's id.
func (r Reads) PlacedDays(ctx context.Context, number string) (map[string]calendar.Date, error) {
	all, err := r.Placements(ctx, number)
	return placement.Days(all), err
}
