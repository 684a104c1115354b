package purchases

import (
	"bytes"
	"context"
	"io"
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file shows the buyer the suppliers' offers (bids), which stay encrypted until they are opened after the
// deadline. A purchase that starts again has a new round of offers. Amounts are in fen (0.01 yuan).

// CaseOffers lists the offers submitted for a purchase. Until they are opened, even their number is secret.
type CaseOffers struct {
	State  string        `json:"state" enum:"none,sealed,open" doc:"the state of the offers; none: suppliers were not invited, or the session does not open offers"`
	Until  *time.Time    `json:"until,omitempty" doc:"the time from which offers can be opened"`
	Offers []OpenedOffer `json:"offers" doc:"the opened offers, in the order in which they came"`
	Round  int           `json:"round" doc:"the number of the round of offers, from 1; 0: suppliers were not invited"`
	Rounds int           `json:"rounds" doc:"the number of times that suppliers were invited"`
	Former []FormerOffer `json:"former,omitempty" doc:"the offers that were replaced or taken back before the opening"`
	Resets []OpenedReset `json:"resets,omitempty" doc:"the resets of suppliers' passwords before the deadline"`

	Withheld []string `json:"withheld,omitempty" doc:"the online bidders of a tender that has too few offers to be opened; only with the state sealed"`

	Negotiated bool              `json:"negotiated,omitempty" doc:"the buyer can call for final prices"`
	Finals     []FinalPriceRound `json:"finals,omitempty"`
}

// FormerOffer is an offer that was replaced or withdrawn before the opening. Its content is never disclosed.
type FormerOffer struct {
	Fingerprint string    `json:"print" doc:"the fingerprint on the supplier's receipt"`
	At          time.Time `json:"at"`
	Ended       time.Time `json:"ended"`
	Replaced    bool      `json:"replaced" doc:"whether another offer replaced this one; otherwise it was taken back"`

	AfterReset bool `json:"after_reset,omitempty" doc:"whether the offer was submitted or withdrawn after a reset of the password"`
}

// OpenedOffer is an offer that was opened. The price is in fen.
type OpenedOffer struct {
	Fingerprint string                       `json:"print" doc:"the fingerprint on the supplier's receipt"`
	Supplier    string                       `json:"supplier"`
	Code        string                       `json:"code" doc:"统一社会信用代码"`
	Contact     string                       `json:"contact"`
	Phone       string                       `json:"phone"`
	Fen         int64                        `json:"fen"`
	Project     string                       `json:"project,omitempty" doc:"the project that is proposed in answer to a call"`
	Lines       []BudgetLine                 `json:"lines,omitempty" doc:"the lines of the project's budget"`
	Members     []purchases.ConsortiumMember `json:"members,omitempty" doc:"the members of a consortium, the supplier first"`
	Statement   string                       `json:"statement"`
	Files       []OpenedFile                 `json:"files"`
	At          time.Time                    `json:"at"`

	Trust      bidding.Trust `json:"trust" doc:"whether the supplier is known to act for his organisation"`
	AfterReset bool          `json:"after_reset,omitempty" doc:"whether the offer was submitted after a reset of the password"`
}

// BudgetLine is a line of the budget of a project.
type BudgetLine struct {
	Name string `json:"name"`
	Fen  int64  `json:"fen"`
}

// OpenedFile is a file of an offer.
type OpenedFile struct {
	Name string `json:"name"`
	Size int    `json:"size"`

	Agreement bool `json:"agreement,omitempty" doc:"whether the file is the agreement of a consortium"`
}

// openedOffer is an offer with the round in which it was handed in.
type openedOffer struct {
	bidding.Offer
	round bidding.Round
}

// openedRounds is what the session sees of the offers of a case.
type openedRounds struct {
	offers    []openedOffer
	withheld  []string            // see CaseOffers.Withheld
	withdrawn []bidding.Withdrawn // replaced or withdrawn before the opening
	last      bidding.Round
	opened    []bidding.Round
	kase      record.Case
	tender    purchases.Tender
	count     int    // the number of rounds
	state     string // see CaseOffers.State
}

// loadVisibleOffers decrypts the opened offers of the round numbered no, from 1. If no is 0, it takes all rounds of a
// call for projects, or the last round of a purchase. A user who neither conducts the tender nor examines the case gets
// the state "none" and no error.
func (s *Service) loadVisibleOffers(ctx context.Context, number string, no int) (v openedRounds, err error) {
	v.state = "none"
	c, err := s.Access.VisibleCase(ctx, number)
	if err != nil {
		return v, err
	}
	if _, may, err := s.tenderActor(ctx, c); err != nil || (!may && !cases.IsExaminer(ctx)) {
		return v, err
	}

	t, invites, err := s.loadTender(ctx, c)
	v.count = len(t.Rounds)
	if err != nil || !invites || no > v.count {
		return v, err
	}

	v.kase, v.tender = c, t
	first, until := 0, v.count
	switch {
	case no > 0:
		first, until = no-1, no
	case t.Call == nil:
		first = v.count - 1
	}

	for i := first; i < until; i++ {
		v.last = roundOf(number, t, i+1)
		if !t.Rounds[i].Opened {
			continue
		}

		offers, err := s.Bidding.Open(ctx, v.last)
		if err != nil {
			return v, err
		}

		for _, o := range offers {
			if o.Withheld {
				v.withheld = append(v.withheld, o.Supplier.Name)
			} else {
				v.offers = append(v.offers, openedOffer{o, v.last})
			}
		}

		withdrawn, err := s.Bidding.Replaced(ctx, v.last)
		if err != nil {
			return v, err
		}
		v.withdrawn, v.opened = append(v.withdrawn, withdrawn...), append(v.opened, v.last)
	}

	switch r := t.Rounds[until-1]; {
	case r.Taking, len(v.withheld) > 0:
		v.state = "sealed"
	case r.Opened:
		v.state = "open"
	} // otherwise the round ended before its opening, and its offers stay sealed

	return v, nil
}

type offersInput struct {
	rest.CasePath
	Round int `query:"round" minimum:"0" doc:"the number of the round of offers, from 1; 0: the offers that count now"`
}

// getCaseOffers returns the offers that the user may read, with the withdrawn offers, password resets and final
// prices of their rounds.
func (s *Service) getCaseOffers(ctx context.Context, in *offersInput) (*rest.Reply[CaseOffers], error) {
	opened, err := s.loadVisibleOffers(ctx, in.Number, in.Round)
	offers := CaseOffers{State: opened.state, Offers: []OpenedOffer{}, Round: opened.last.No, Rounds: opened.count}
	if err != nil || offers.State == "none" {
		return rest.Answer(offers), err
	}

	offers.Until, offers.Withheld = &opened.last.Until, opened.withheld
	offers.Negotiated = opened.tender.Negotiated
	if offers.Finals, err = s.buyerFinals(ctx, opened.tender, opened.last); err != nil {
		return nil, err
	}

	var afterReset []string
	for _, round := range opened.opened {
		resets, prints, err := s.roundResets(ctx, opened.kase.Unit, opened.tender, round)
		if err != nil {
			return nil, err
		}
		offers.Resets, afterReset = append(offers.Resets, resets...), append(afterReset, prints...)
	}

	bidders := slicex.Map(opened.offers, func(o openedOffer) string { return o.Supplier.ID })
	var known dealings
	if len(bidders) > 0 {
		cases.NoteReading(ctx, opened.kase, cases.ReadsPrivateFields)
		if known, err = s.unitDealings(ctx, opened.kase.Unit, bidders...); err != nil {
			return nil, err
		}
	}

	for _, f := range opened.withdrawn {
		offers.Former = append(offers.Former, FormerOffer{
			Fingerprint: f.Fingerprint,
			At:          f.At,
			Ended:       f.Ended,
			Replaced:    f.Replaced,
			AfterReset:  slices.Contains(afterReset, f.Fingerprint),
		})
	}

	for _, o := range opened.offers {
		mandates, err := s.Bidding.Store.Mandates(ctx, o.Supplier.ID)
		if err != nil {
			return nil, err
		}

		line := OpenedOffer{
			Fingerprint: o.Fingerprint,
			Supplier:    o.Supplier.Name,
			Code:        o.Supplier.Code,
			Contact:     o.Supplier.Contact,
			Phone:       o.Supplier.Phone,
			Fen:         o.Price,
			Members:     o.Members,
			Project:     o.Project,
			Statement:   o.Statement,
			At:          o.At,
			Files:       []OpenedFile{},
			Trust:       known.visibleMandate(mandates).Trust(),
			AfterReset:  slices.Contains(afterReset, o.Fingerprint),
		}

		line.Lines = slicex.Map(o.Lines, func(l bidding.Line) BudgetLine { return BudgetLine(l) })
		for _, f := range o.Files {
			line.Files = append(line.Files, OpenedFile{Name: f.Name, Agreement: f.Agreement, Size: f.Size})
		}
		offers.Offers = append(offers.Offers, line)
	}

	return rest.Answer(offers), nil
}

type offerFileInput struct {
	rest.CasePath
	Round int `query:"round" minimum:"0" doc:"the number of the round of offers, as in the list"`
	Offer int `path:"offer" minimum:"1" doc:"the offer's position among those of the purchase, which is settled once they are opened"`
	File  int `path:"file" minimum:"1" doc:"the file's position in the offer"`
}

func (s *Service) downloadOfferFile(ctx context.Context, in *offerFileInput) (*rest.Stream, error) {
	f, content, err := s.openOfferFile(ctx, in)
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

// openOfferFile decrypts a file of an opened offer. For a user who may not read the offers, the file is not found.
func (s *Service) openOfferFile(ctx context.Context, in *offerFileInput) (f bidding.File, _ []byte, _ error) {
	missing := procedure.Errorf(procedure.NotFound, bidding.CodeNone, "未找到该响应文件，或文件尚未开启。")
	opened, err := s.loadVisibleOffers(ctx, in.Number, in.Round)
	if err != nil {
		return f, nil, err
	}

	if opened.state == "sealed" && in.Offer > len(opened.offers) {
		if _, err := s.Bidding.Open(ctx, opened.last); err != nil { // its error says that the offers are still sealed
			return f, nil, err
		}
	}

	if opened.state == "none" || in.Offer > len(opened.offers) || in.File > len(opened.offers[in.Offer-1].Files) {
		return f, nil, missing
	}
	o := opened.offers[in.Offer-1]
	f = o.Files[in.File-1]
	content, err := s.Bidding.File(ctx, o.round, o.Offer, f)
	return f, content, err
}
