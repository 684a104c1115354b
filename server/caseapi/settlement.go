package caseapi

import (
	"context"

	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// SettlementInput settles what a withdrawn or terminated case still owes.
type SettlementInput struct {
	Note string `json:"note" minLength:"1" maxLength:"500" text:"lines" doc:"a note on how it was paid, or why nothing is to be paid"`
}

func (s *Service) settleDebt(
	ctx context.Context, in *rest.CaseBody[SettlementInput],
) (*rest.Reply[record.Settlement], error) {
	return rest.ReplyOf(s.Cases.Debts().Settle(ctx, in.Number, in.Body.Note))
}

// DisputeInput disputes the settlement of a case.
type DisputeInput struct {
	Note string `json:"note" minLength:"1" maxLength:"500" text:"lines" doc:"a note on what has not been received"`
}

func (s *Service) disputeSettlement(
	ctx context.Context, in *rest.CaseBody[DisputeInput],
) (*rest.Reply[record.Settlement], error) {
	return rest.ReplyOf(s.Cases.Debts().Dispute(ctx, in.Number, in.Body.Note))
}
