package tenders

import (
	"bytes"
	"context"
	"io"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// RoundOffer is an offer with the round in which it was handed in.
type RoundOffer struct {
	bidding.Offer
	round bidding.Round
}

// OpenedRounds is what the session sees of the offers of a case.
type OpenedRounds struct {
	Offers    []RoundOffer
	Withheld  []string            // see CaseOffers.Withheld
	Withdrawn []bidding.Withdrawn // replaced or withdrawn before the opening
	Last      bidding.Round
	Opened    []bidding.Round
	Case      record.Case
	Tender    purchases.Tender
	Count     int    // the number of rounds
	State     string // see CaseOffers.State
}

// LoadVisibleOffers decrypts the opened offers of the round numbered no, from 1. If no is 0, it takes all rounds of a
// call for projects, or the last round of a purchase. A user who neither conducts the tender nor examines the case gets
// the state "none" and no error.
func (s *Service) LoadVisibleOffers(ctx context.Context, number string, no int) (v OpenedRounds, err error) {
	v.State = "none"
	c, err := s.Access.VisibleCase(ctx, number)
	if err != nil {
		return v, err
	}
	if _, may, err := s.tenderActor(ctx, c); err != nil || (!may && !cases.IsExaminer(ctx)) {
		return v, err
	}

	t, invites, err := s.LoadTender(ctx, c)
	v.Count = len(t.Rounds)
	if err != nil || !invites || no > v.Count {
		return v, err
	}

	v.Case, v.Tender = c, t
	first, until := 0, v.Count
	switch {
	case no > 0:
		first, until = no-1, no
	case t.Call == nil:
		first = v.Count - 1
	}

	for i := first; i < until; i++ {
		v.Last = RoundOf(number, t, i+1)
		if !t.Rounds[i].Opened {
			continue
		}

		offers, err := s.Bidding.Open(ctx, v.Last)
		if err != nil {
			return v, err
		}

		for _, o := range offers {
			if o.Withheld {
				v.Withheld = append(v.Withheld, o.Supplier.Name)
			} else {
				v.Offers = append(v.Offers, RoundOffer{o, v.Last})
			}
		}

		withdrawn, err := s.Bidding.Replaced(ctx, v.Last)
		if err != nil {
			return v, err
		}
		v.Withdrawn, v.Opened = append(v.Withdrawn, withdrawn...), append(v.Opened, v.Last)
	}

	switch r := t.Rounds[until-1]; {
	case r.Taking, len(v.Withheld) > 0:
		v.State = "sealed"
	case r.Opened:
		v.State = "open"
	} // otherwise the round ended before its opening, and its offers stay sealed

	return v, nil
}

// OfferFileInput names a file of an opened offer.
type OfferFileInput struct {
	rest.CasePath
	Round int `query:"round" minimum:"0" doc:"the number of the round of offers, as in the list"`
	Offer int `path:"offer" minimum:"1" doc:"the offer's position among those of the purchase, which is settled once they are opened"`
	File  int `path:"file" minimum:"1" doc:"the file's position in the offer"`
}

func (s *Service) downloadOfferFile(ctx context.Context, in *OfferFileInput) (*rest.Stream, error) {
	f, content, err := s.OpenOfferFile(ctx, in)
	if err != nil {
		return nil, err
	}

	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	cases.NoteReading(ctx, kase, cases.ReadsOfferFiles)
	return rest.StoredFile(s.Logger, f.Name, f.Type, int64(len(content)), io.NopCloser(bytes.NewReader(content))), nil
}

// OpenOfferFile decrypts a file of an opened offer. For a user who may not read the offers, the file is not found.
func (s *Service) OpenOfferFile(ctx context.Context, in *OfferFileInput) (f bidding.File, _ []byte, _ error) {
	missing := procedure.Errorf(procedure.NotFound, bidding.CodeNone, "未找到该响应文件，或文件尚未开启。")
	opened, err := s.LoadVisibleOffers(ctx, in.Number, in.Round)
	if err != nil {
		return f, nil, err
	}

	if opened.State == "sealed" && in.Offer > len(opened.Offers) {
		if _, err := s.Bidding.Open(ctx, opened.Last); err != nil { // its error says that the offers are still sealed
			return f, nil, err
		}
	}

	if opened.State == "none" || in.Offer > len(opened.Offers) || in.File > len(opened.Offers[in.Offer-1].Files) {
		return f, nil, missing
	}
	o := opened.Offers[in.Offer-1]
	f = o.Files[in.File-1]
	content, err := s.Bidding.File(ctx, o.round, o.Offer, f)
	return f, content, err
}
