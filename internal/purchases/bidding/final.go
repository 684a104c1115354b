package bidding

import (
	"context"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// Final is the state of a round of final prices (最后报价), in which the qualified bidders name a last price after
// their offers have been opened.
type Final struct {
	Round Round
	Call  purchases.FinalRound
	// Invited are the offers of the qualified bidders who bid online and have not left in an earlier round.
	Invited []Offer
	// Closed is true once the deadline has passed or every bidder has submitted. Until then Prices is empty.
	Closed bool
	// Prices are in order of arrival. A price of 0 says that the bidder has left.
	Prices []Offer
}

// Invitation returns a supplier's original offer, and whether the supplier may submit a price in this round.
func (f Final) Invitation(supplier string) (Offer, bool) {
	return slicex.Find(f.Invited, func(o Offer) bool { return o.Supplier.ID == supplier })
}

// Finals returns the state of each round of final prices (calls) that followed round r, with the prices of the closed
// ones decrypted. Unless calls is empty, it calls Open on r, and so refuses before r's deadline.
func (s Safe) Finals(ctx context.Context, r Round, calls []purchases.FinalRound) ([]Final, error) {
	if len(calls) == 0 {
		return nil, nil
	}

	offers, err := s.Open(ctx, r)
	if err != nil {
		return nil, err
	}
	firms := slicex.Map(offers, func(o Offer) identity.Firm {
		return identity.Firm{Name: o.Supplier.Name, Code: o.Supplier.Code}
	})

	all, left := make([]Final, len(calls)), map[string]bool{}
	for i, call := range calls {
		f := Final{Round: Round{Case: r.Case, No: r.No, Final: i + 1, Until: call.Until}, Call: call}
		paperDue := false
		for _, b := range call.Bidders {
			switch at := (identity.Firm{Name: b.Name, Code: b.Code}).Find(firms); {
			case len(at) != 1:
				paperDue = paperDue || b.PaperFen == 0
			case !left[offers[at[0]].Supplier.ID]:
				f.Invited = append(f.Invited, offers[at[0]])
			}
		}
		if f.Prices, f.Closed, err = s.openFinal(ctx, f, paperDue); err != nil {
			return nil, err
		}
		for _, o := range f.Prices {
			left[o.Supplier.ID] = o.Price == 0
		}
		all[i] = f
	}

	return all, nil
}

// openFinal decrypts the final prices once the deadline has passed, or earlier if every invited bidder has submitted
// and no paper price is awaited (paperDue), because a price cannot be replaced. Until then closed is false.
func (s Safe) openFinal(ctx context.Context, f Final, paperDue bool) (prices []Offer, closed bool, err error) {
	prices, err = s.Open(ctx, f.Round)
	if refusal := procedure.AsError(err); refusal == nil || refusal.Code != CodeSealed {
		return prices, err == nil, err
	}
	key, err := s.Key.Of(ctx, f.Round.Case)
	if err != nil {
		return nil, false, err
	}
	kept, err := s.Store.RoundOffers(ctx, key.pseudonym(f.Round, ""))
	if err != nil || paperDue || len(kept) < len(f.Invited) {
		return nil, false, err
	}
	prices, err = key.OffersOf(f.Round, func(string) ([]Sealed, error) { return kept, nil })
	return prices, err == nil, err
}

// ReadFinal parses a final price typed in yuan and returns it in fen. It refuses an invalid amount.
func ReadFinal(typed string) (int64, error) {
	fen, err := ReadYuan(typed)
	if err != nil {
		return 0, err
	}
	return fen, CheckPrice(fen)
}

// SubmitFinal seals and stores an invited supplier's final price. A repeat changes nothing; a different or late
// price is refused.
func (s Safe) SubmitFinal(ctx context.Context, f Final, who Supplier, fen int64) error {
	if err := CheckPrice(fen); err != nil {
		return err
	}
	return s.putFinal(ctx, f, Offer{Supplier: who, Price: fen})
}

// Leave records that an invited supplier leaves the negotiation, as a sealed final price of 0. It refuses if late or
// after a real price.
func (s Safe) Leave(ctx context.Context, f Final, who Supplier) error {
	return s.putFinal(ctx, f, Offer{Supplier: who})
}

// putFinal seals and stores an invited supplier's final price, where 0 means that it leaves. It accepts a repeat of the
// same price, and refuses a different or late one.
func (s Safe) putFinal(ctx context.Context, f Final, o Offer) error {
	if _, invited := f.Invitation(o.Supplier.ID); !invited {
		return procedure.Errorf(procedure.Forbidden, CodeNone,
			"仅已在网上递交响应文件、通过资格审查且未退出的供应商可在此提交最后报价。在系统外递交的，请以书面形式提交采购单位。")
	}

	own, err := s.Receipts(ctx, []Round{f.Round}, o.Supplier.ID)
	if r, has := own[0]; err != nil || (has && r.Offer.Price == o.Price) {
		return err
	}
	if f.Call.Ended {
		return procedure.Errorf(procedure.Conflict, CodeOver, "评审已结束或采购已终止，不再接收最后报价。")
	}

	key, err := s.Key.Of(ctx, f.Round.Case)
	if err != nil {
		return err
	}

	h := Handover{
		Round:  key.pseudonym(f.Round, ""),
		Bidder: key.pseudonym(f.Round, o.Supplier.ID),
		Until:  f.Round.Until,
		Once:   true,
	}

	_, err = s.Store.PutOffer(ctx, h, s.Clock, func(at time.Time) ([]byte, error) {
		o.At = at
		return key.encryptOffer(f.Round, h.Bidder, o)
	})
	if refusal := procedure.AsError(err); refusal != nil && refusal.Code == CodeLate {
		return procedure.Errorf(procedure.Conflict, CodeLate,
			"最后报价已截止，本次提交未被接收。请立即联系采购单位。")
	}

	return err
}
