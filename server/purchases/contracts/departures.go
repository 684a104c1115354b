package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
)

// This file compares the entries of a contract's book with the terms that its case has approved. The head reviews an
// entry that departs from them. In earlier versions of the steps, and without a case, the payer is warned instead.

// loadApprovedTerms returns what a case has approved, or nil for the zero case. If e registers the contract by hand,
// the result also has the times of the case's signing.
func (s *Service) loadApprovedTerms(
	ctx context.Context, kase record.Case, e contracts.Entry,
) (*purchases.ApprovedTerms, error) {
	read := s.Hooks[kase.Kind].ApprovedTerms
	if read == nil {
		return nil, nil
	}
	events, err := s.Cases.RestatedEvents(ctx, kase)
	if err != nil {
		return nil, err
	}
	approved, err := read(ctx, kase.Number, events)
	if err == nil && e.Agreed != nil && !e.FromSigning {
		approved.Signed, err = s.loadSignedTimes(ctx, kase, *e.Agreed)
	}
	return &approved, err
}

// loadSignedTimes returns the times that a case has signed, or none if it has cancelled the contract with these terms.
func (s *Service) loadSignedTimes(
	ctx context.Context, kase record.Case, terms contracts.Terms,
) (purchases.SignedTimes, error) {
	signed, err := s.Hooks[kase.Kind].SignedContract(ctx, kase.Number)
	if err != nil || signed == nil || terms.Signed.Before(signed.Earliest) {
		return purchases.SignedTimes{}, err
	}
	limits, err := s.loadLimits(ctx, kase.Unit, kase.Number)
	return contracts.TimesOfSigning(*signed, limits), err
}

// requestReviewOfDepartures marks an entry for the head's review if it departs from what its case has approved, and
// that case has such reviews. An entry that is marked already gets the departures as its reason.
func (s *Service) requestReviewOfDepartures(
	ctx context.Context, kase record.Case, b *contracts.Book, e *contracts.Entry,
) error {
	isReviewed, err := s.isAsToday(ctx, kase, purchases.UnreviewedDepartures)
	if err != nil || (!isReviewed && !e.Pending) {
		return err
	}

	approved, err := s.loadApprovedTerms(ctx, kase, *e)
	if err != nil || approved == nil {
		return err
	}
	if departures := b.DescribeDepartures(*e, approved); departures != "" {
		e.Pending, e.Demands = true, departures
	}
	return nil
}

// warnOfDepartures adds to the lines of an unfinished contract the departures that nobody reviews, so that the payer
// reads them before he pays.
func (s *Service) warnOfDepartures(ctx context.Context, h VisibleContract, v *ContractView) error {
	if v.Finished {
		return nil
	}
	approved, err := s.loadApprovedTerms(ctx, h.kase, h.Book.Entries[0])
	if err != nil {
		return err
	}

	for i, line := range v.Lines {
		v.Lines[i].Warnings = slices.Concat(line.Warnings, h.Book.FindUnreviewedDepartures(line.Seq, approved))
	}
	return nil
}
