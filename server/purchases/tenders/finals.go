package tenders

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/rules/identity"
)

// FinalRounds returns the rounds of final prices that followed a round of offers, with the closed ones decrypted.
// no counts from 1.
func (s *Service) FinalRounds(
	ctx context.Context, number string, t purchases.Tender, no int,
) ([]bidding.Final, error) {
	return s.Bidding.Finals(ctx, RoundOf(number, t, no), t.Rounds[no-1].Finals)
}

// FinalPriceRound is a round of final prices (最后报价) as the buyer sees it.
type FinalPriceRound struct {
	Round  int               `json:"round" doc:"the round's number, from 1"`
	From   time.Time         `json:"from"`
	Until  time.Time         `json:"until"`
	State  string            `json:"state" enum:"sealed,open" doc:"the round's state; open: its time is over, or every bidder has submitted"`
	Prices []FinalPriceEntry `json:"prices" doc:"the final prices, one for each qualified bidder; none while the round is sealed"`
}

// FinalPriceEntry is what one bidder has done in a round of final prices.
type FinalPriceEntry struct {
	Supplier    string     `json:"supplier"`
	Code        string     `json:"code,omitempty" doc:"统一社会信用代码"`
	How         string     `json:"how" enum:"online,left,paper,none" doc:"the way in which the price came; paper: the buyer entered it before the round closed"`
	Fen         int64      `json:"fen,omitempty"`
	At          *time.Time `json:"at,omitempty"`
	Fingerprint string     `json:"print,omitempty" doc:"the fingerprint on the supplier's receipt"`

	AfterReset bool `json:"after_reset,omitempty" doc:"whether officials reset the supplier's password between its offer and this price"`
}

// BuyerFinals returns the buyer's view of the rounds of final prices that followed the offer round r. Only closed
// rounds have prices.
func (s *Service) BuyerFinals(
	ctx context.Context, t purchases.Tender, r bidding.Round,
) (list []FinalPriceRound, err error) {
	finals, err := s.FinalRounds(ctx, r.Case, t, r.No)
	for _, f := range finals {
		v := FinalPriceRound{
			Round:  f.Round.Final,
			From:   f.Call.From,
			Until:  f.Call.Until,
			State:  "sealed",
			Prices: []FinalPriceEntry{},
		}
		if f.Closed {
			v.State = "open"
			if v.Prices, err = s.finalEntries(ctx, f); err != nil {
				return nil, err
			}
		}
		list = append(list, v)
	}
	return list, err
}

// finalEntries returns what each qualified bidder did in a closed round of final prices.
func (s *Service) finalEntries(ctx context.Context, f bidding.Final) ([]FinalPriceEntry, error) {
	entries, firms := make([]FinalPriceEntry, len(f.Call.Bidders)), make([]identity.Firm, len(f.Call.Bidders))
	for i, b := range f.Call.Bidders {
		entries[i], firms[i] = FinalPriceEntry{
			Supplier: b.Name,
			Code:     b.Code,
			How:      "none",
			Fen:      b.PaperFen,
		}, identity.Firm{Name: b.Name, Code: b.Code}
		if b.PaperFen > 0 {
			entries[i].How = "paper"
		}
	}

	for _, o := range f.Prices {
		resets, err := s.Bidding.Store.Recoveries(ctx, o.Supplier.Code)
		if err != nil {
			return nil, err
		}

		first, _ := f.Invitation(o.Supplier.ID)
		e := FinalPriceEntry{
			Supplier:    o.Supplier.Name,
			Code:        o.Supplier.Code,
			How:         "online",
			Fen:         o.Price,
			At:          &o.At,
			Fingerprint: o.Fingerprint,
		}

		e.AfterReset = slices.ContainsFunc(resets, func(r bidding.Recovery) bool {
			return r.Confirmed && !r.Decided.Before(first.At) && !r.Decided.After(o.At)
		})
		if o.Price == 0 {
			e.How = "left"
		}
		if at := (identity.Firm{Name: e.Supplier, Code: e.Code}).Find(firms); len(at) == 1 {
			entries[at[0]] = e
		}
	}

	return entries, nil
}
