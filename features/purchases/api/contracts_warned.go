package api

import (
	"context"
	"slices"

	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/domain/money"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// examinePayment adds the doubts (warnings that stay on record) about a payment's approval. It also sets who is
// notified of any doubt about money that is paid out: the head of the subdistrict office or, if a head pays, the
// district government's office.
func (s *Service) examinePayment(ctx context.Context, h visibleContract, e *contracts.Entry) error {
	if e.Payment == nil && e.Refund == nil {
		return nil
	}
	if e.Payment != nil {
		if err := s.doubtApproval(ctx, h, e); err != nil {
			return err
		}
		if err := s.doubtMissingAccount(ctx, h, e); err != nil {
			return err
		}
	}

	reviewers, err := s.findReviewersOf(ctx, h.book, h.payer)
	e.Told = slices.DeleteFunc(reviewers, func(r procedure.Holder) bool { return r.Role == procedure.StreetOffice })
	return err
}

// doubtMissingAccount adds a doubt to a payment without the account that an earlier one has named. Programs written for
// earlier versions of the steps, or for contracts without a case, may send the account only once.
func (s *Service) doubtMissingAccount(ctx context.Context, h visibleContract, e *contracts.Entry) error {
	isExpected, err := s.isAsToday(ctx, h.kase, purchasing.UnreviewedDepartures)
	if err != nil || !isExpected {
		return err
	}
	e.Warnings = append(e.Warnings, h.book.MissingAccountDoubts(*e.Payment)...)
	return nil
}

// doubtApproval adds a doubt to a payment that goes beyond the approved terms, or that only its payer has approved.
func (s *Service) doubtApproval(ctx context.Context, h visibleContract, e *contracts.Entry) error {
	approved, err := s.loadApprovedTerms(ctx, h.kase, termsRegisteredByHand(h.book.Entries[0]))
	if err != nil {
		return err
	}
	e.Warnings = append(e.Warnings, h.book.DepartureDoubts(*e.Payment, approved)...)

	var approvers []procedure.Actor
	if h.kase.Number != "" {
		if approvers, err = s.Cases.MoneyApprovers(ctx, h.kase.Number); err != nil {
			return err
		}
	}
	approvers = append(approvers, h.book.ListReviewers(e.Payment.Milestone)...)
	if len(approvers) > 0 && !money.HasOtherThan(approvers, h.payer) {
		e.Warnings.Doubt(money.CodeOwnApproval, "", "批准的和付款的是同一个人")
	}
	return nil
}
