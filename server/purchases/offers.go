package purchases

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/slicex"
	"gongzhi/server/purchases/suppliers"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// This file shows the buyer the suppliers' offers (bids), which stay encrypted until they are opened after the
// deadline. A purchase that starts again has a new round of offers. Amounts are in fen (0.01 yuan).

// CaseOffers lists the offers submitted for a purchase. Until they are opened, even their number is secret.
type CaseOffers struct {
	State  string                  `json:"state" enum:"none,sealed,open" doc:"the state of the offers; none: suppliers were not invited, or the session does not open offers"`
	Until  *time.Time              `json:"until,omitempty" doc:"the time from which offers can be opened"`
	Offers []OpenedOffer           `json:"offers" doc:"the opened offers, in the order in which they came"`
	Round  int                     `json:"round" doc:"the number of the round of offers, from 1; 0: suppliers were not invited"`
	Rounds int                     `json:"rounds" doc:"the number of times that suppliers were invited"`
	Former []FormerOffer           `json:"former,omitempty" doc:"the offers that were replaced or taken back before the opening"`
	Resets []suppliers.OpenedReset `json:"resets,omitempty" doc:"the resets of suppliers' passwords before the deadline"`

	Withheld []string `json:"withheld,omitempty" doc:"the online bidders of a tender that has too few offers to be opened; only with the state sealed"`

	Negotiated bool                      `json:"negotiated,omitempty" doc:"the buyer can call for final prices"`
	Finals     []tenders.FinalPriceRound `json:"finals,omitempty"`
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

type offersInput struct {
	rest.CasePath
	Round int `query:"round" minimum:"0" doc:"the number of the round of offers, from 1; 0: the offers that count now"`
}

// getCaseOffers returns the offers that the user may read, with the withdrawn offers, password resets and final
// prices of their rounds.
func (s *Service) getCaseOffers(ctx context.Context, in *offersInput) (*rest.Reply[CaseOffers], error) {
	opened, err := s.Tenders.LoadVisibleOffers(ctx, in.Number, in.Round)
	offers := CaseOffers{State: opened.State, Offers: []OpenedOffer{}, Round: opened.Last.No, Rounds: opened.Count}
	if err != nil || offers.State == "none" {
		return rest.Answer(offers), err
	}

	offers.Until, offers.Withheld = &opened.Last.Until, opened.Withheld
	offers.Negotiated = opened.Tender.Negotiated
	if offers.Finals, err = s.Tenders.BuyerFinals(ctx, opened.Tender, opened.Last); err != nil {
		return nil, err
	}

	var afterReset []string
	for _, round := range opened.Opened {
		resets, prints, err := s.Suppliers.RoundResets(ctx, opened.Case.Unit, opened.Tender, round)
		if err != nil {
			return nil, err
		}
		offers.Resets, afterReset = append(offers.Resets, resets...), append(afterReset, prints...)
	}

	bidders := slicex.Map(opened.Offers, func(o tenders.RoundOffer) string { return o.Supplier.ID })
	var known suppliers.Dealings
	if len(bidders) > 0 {
		cases.NoteReading(ctx, opened.Case, cases.ReadsPrivateFields)
		if known, err = s.Suppliers.UnitDealings(ctx, opened.Case.Unit, bidders...); err != nil {
			return nil, err
		}
	}

	for _, f := range opened.Withdrawn {
		offers.Former = append(offers.Former, FormerOffer{
			Fingerprint: f.Fingerprint,
			At:          f.At,
			Ended:       f.Ended,
			Replaced:    f.Replaced,
			AfterReset:  slices.Contains(afterReset, f.Fingerprint),
		})
	}

	for _, o := range opened.Offers {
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
			Trust:       known.VisibleMandate(mandates).Trust(),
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
