package suppliers

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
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

// ownFinals returns the rounds of final prices after the offer round no to which a supplier was invited,
// the last one first.
func (s *Service) ownFinals(
	ctx context.Context, t tenderView, no int, who *bidding.Supplier,
) (own []finalView, err error) {
	finals, err := s.Tenders.FinalRounds(ctx, t.Number, t.Tender, no)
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
func (s *Service) loadFinalPage(
	ctx context.Context,
	v supplierVisit,
) (page supplierPage, f bidding.Final, err error) {
	if page, err = s.loadTenderPage(ctx, v); err != nil {
		return page, f, err
	}
	t := page.Tender
	finals, err := s.Tenders.FinalRounds(ctx, t.Number, t.Tender, len(t.Rounds))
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
