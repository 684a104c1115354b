package tenders

import (
	"context"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
)

// SuppliersPath is the root of the pages for suppliers (供应商). They are rendered on the server and need no script.
const SuppliersPath = "/gys"

// LoadAttachments returns the attachments with the given ids.
func (s *Service) LoadAttachments(ctx context.Context, ids []string) ([]record.Attachment, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	return s.Reader.Attachments(ctx, ids)
}

// PreciseTime formats a time in Chinese, to the second.
func PreciseTime(t time.Time) string {
	return calendar.DateOf(t).Long() + t.In(calendar.Zone).Format(" 15:04:05")
}

// LoadTender returns the tender of a case. ok is false if the case has never invited suppliers.
func (s *Service) LoadTender(ctx context.Context, c record.Case) (t purchases.Tender, ok bool, err error) {
	readTender := s.Hooks[c.Kind].Tender
	if readTender == nil {
		return t, false, nil
	}

	isCurrent := !procedure.IsPast(ctx) // c.Seq is the present one even when a correction reads the past
	if cached, found := s.tenders.GetCase(c); found && isCurrent {
		return cached, len(cached.Rounds) > 0, nil
	}
	current, err := s.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return t, false, err
	}

	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return t, false, err
	}
	if t, err = readTender(current, events); err != nil {
		return t, false, err
	}

	if isCurrent {
		s.tenders.PutCase(c, t)
	}
	return t, len(t.Rounds) > 0, nil
}

// RoundOf returns a round of a purchase as bidding.Safe identifies it.
func RoundOf(number string, t purchases.Tender, no int) bidding.Round {
	return bidding.Round{Case: number, No: no, Until: t.Rounds[no-1].Until, Least: t.Rounds[no-1].Least}
}

// PublicPath returns the path of the page on which suppliers see a purchase.
func PublicPath(number string) string { return SuppliersPath + "/cg/" + url.PathEscape(number) }

// ServesPurchase reports whether a procedure takes offers or leads to a contract.
func (s *Service) ServesPurchase(p procedure.Procedure) bool {
	hooks := s.Hooks[p.Kind]
	return hooks.Tender != nil || hooks.SignedContract != nil || hooks.Settles != nil
}

// RoundAt returns the number of the round of a purchase that was current at a time, from 1.
func RoundAt(t purchases.Tender, at time.Time) int {
	for i, r := range slices.Backward(t.Rounds) {
		if !at.Before(r.From) {
			return i + 1
		}
	}
	return 1
}
