package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
)

// findSuperiorsToTell returns who is notified if an author's entry is listed as doubtful: the head of the subdistrict
// office or, if the author is a head, the district government's office.
func (s *Service) findSuperiorsToTell(
	ctx context.Context, b *contracts.Book, author procedure.Actor,
) ([]procedure.Holder, error) {
	reviewers, err := s.findReviewersOf(ctx, b, author)
	return slices.DeleteFunc(reviewers, func(r procedure.Holder) bool { return r.Role == procedure.StreetOffice }), err
}

// doubtApproval adds a doubt to a payment that goes beyond the approved terms, or that only its payer has approved.
func (s *Service) doubtApproval(ctx context.Context, h VisibleContract, e *contracts.Entry) error {
	approved, err := s.loadApprovedTerms(ctx, h.kase, h.Book.Entries[0])
	if err != nil {
		return err
	}
	e.Warnings = append(e.Warnings, h.Book.DepartureDoubts(*e.Payment, approved)...)

	var approvers []procedure.Actor
	if h.kase.Number != "" {
		if approvers, err = s.Cases.MoneyApprovers(ctx, h.kase.Number); err != nil {
			return err
		}
	}
	approvers = append(approvers, h.Book.ListReviewers(e.Payment.Milestone)...)
	if len(approvers) > 0 && !money.HasOtherThan(approvers, h.payer) {
		e.Warnings.Doubt(money.CodeOwnApproval, "", "批准人与付款人为同一人")
	}
	return nil
}
