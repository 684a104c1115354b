package purchases

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

// In some procurement methods, the qualified bidders are asked for a final price (最后报价) after their offers have
// been opened, possibly in several rounds. This file serves the supplier's side of those rounds.

// finalView is a round of final prices as an invited supplier sees it.
type finalView struct {
	No      int
	Until   string
	Note    string
	Taking  bool
	Receipt *receiptView
}

// finalRounds returns the rounds of final prices that followed a round of offers, with the closed ones decrypted.
// no counts from 1.
func (s *Service) finalRounds(
	ctx context.Context, number string, t purchases.Tender, no int,
) ([]bidding.Final, error) {
	return s.Bidding.Finals(ctx, roundOf(number, t, no), t.Rounds[no-1].Finals)
}

// ownFinals returns the rounds of final prices after the offer round no to which a supplier was invited,
// the last one first.
func (s *Service) ownFinals(
	ctx context.Context, t tenderView, no int, who *bidding.Supplier,
) (own []finalView, err error) {
	finals, err := s.finalRounds(ctx, t.Number, t.Tender, no)
	if err != nil || len(finals) == 0 {
		return nil, err
	}

	reset, err := s.lastOfficialReset(ctx, who)
	if err != nil {
		return nil, err
	}

	for _, f := range slices.Backward(finals) {
		if _, invited := f.Invitation(who.ID); !invited {
			continue
		}
		v := finalView{
			No:     f.Round.Final,
			Until:  rest.EndTime(f.Call.Until),
			Note:   f.Call.Note,
			Taking: !f.Closed && !f.Call.Ended,
		}
		receipts, err := s.Bidding.Receipts(ctx, []bidding.Round{f.Round}, who.ID)
		if err != nil {
			return nil, err
		}
		if r, has := receipts[0]; has {
			v.Receipt, v.Taking = t.viewReceipt(r, f.Closed, reset), false
		}
		own = append(own, v)
	}

	return own, nil
}

// finalDue returns, as text, the deadline of the running round of final prices if the supplier is invited and has
// not answered, or "".
func (s *Service) finalDue(ctx context.Context, t tenderView, who *bidding.Supplier) (string, error) {
	calls := t.last.Finals
	if len(calls) == 0 || calls[len(calls)-1].Ended {
		return "", nil
	}
	own, err := s.ownFinals(ctx, t, len(t.Rounds), who)
	if len(own) == 0 || !own[0].Taking {
		return "", err
	}
	return own[0].Until, err
}

// loadFinalPage returns the page of a purchase and its last round of final prices. It refuses if none has been called.
func (s *Service) loadFinalPage(ctx context.Context, v supplierVisit) (page supplierPage, f bidding.Final, err error) {
	if page, err = s.loadTenderPage(ctx, v); err != nil {
		return page, f, err
	}
	t := page.Tender
	finals, err := s.finalRounds(ctx, t.Number, t.Tender, len(t.Rounds))
	if err != nil {
		return page, f, err
	}
	if len(finals) == 0 {
		return page, f, procedure.Errorf(procedure.Conflict, bidding.CodeOver,
			"采购单位尚未征集最后报价。征集开始后，可在本页填写。")
	}
	return page, finals[len(finals)-1], nil
}

// previewFinalPrice shows a final price for confirmation. It stores nothing.
func (s *Service) previewFinalPrice(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, f, err := s.loadFinalPage(ctx, v)
	if err != nil {
		return page, err
	}

	first, invited := f.Invitation(v.who.ID)
	if !invited || !page.Finals[0].Taking {
		return page, procedure.Errorf(procedure.Conflict, bidding.CodeOver,
			"当前无法提交最后报价：报价已截止、已提交，或贵单位未受邀请。如有疑问，请立即联系采购单位。")
	}

	c := newConfirmation(v.form.Values)
	if c.Readings == nil {
		fen, err := bidding.ReadFinal(v.form.Get("price"))
		if err != nil {
			return page, err
		}
		before := viewSum(first.Price)
		c.Price = page.Tender.viewPrice(fen)
		c.Before = &before
		c.Higher = fen > first.Price
	}

	page.Show = "confirm-final"
	page.Title = "尚未提交：请核对最后报价"
	page.Confirm = c
	return page, nil
}

func (s *Service) submitFinalPrice(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, f, err := s.loadFinalPage(ctx, v)
	if err != nil {
		return page, err
	}
	fen, err := bidding.ReadFinal(v.form.Get("price"))
	if err != nil {
		return page, err
	}
	page.next = page.Tender.Path + "?done=final"
	return page, s.Bidding.SubmitFinal(ctx, f, *v.who, fen)
}

// leaveNegotiation stores, sealed, a supplier's statement that it leaves the negotiation instead of
// naming a final price.
func (s *Service) leaveNegotiation(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, f, err := s.loadFinalPage(ctx, v)
	if err != nil {
		return page, err
	}
	page.next = page.Tender.Path + "?done=final"
	return page, s.Bidding.Leave(ctx, f, *v.who)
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

// buyerFinals returns the buyer's view of the rounds of final prices that followed the offer round r. Only closed
// rounds have prices.
func (s *Service) buyerFinals(
	ctx context.Context, t purchases.Tender, r bidding.Round,
) (list []FinalPriceRound, err error) {
	finals, err := s.finalRounds(ctx, r.Case, t, r.No)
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
