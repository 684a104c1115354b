package api

import (
	"context"
	"slices"

	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/domain/money"
	"gongzhi/procedure"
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
	}

	reviewers, err := s.findReviewersOf(ctx, h.book, h.payer)
	e.Told = slices.DeleteFunc(reviewers, func(r procedure.Holder) bool { return r.Role == procedure.StreetOffice })
	return err
}

// doubtApproval adds a doubt to a payment that goes beyond the approved terms, or that only its payer has approved.
func (s *Service) doubtApproval(ctx context.Context, h visibleContract, e *contracts.Entry) error {
	approved, err := s.loadApprovedTerms(ctx, h.kase, h.book.Entries[0])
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
		e.Warnings.Doubt(money.CodeOwnApproval, "", "批准人与付款人为同一人")
	}
	return nil
}
