package api

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure/purchase/purchasing"
)

// paymentDeadline returns the last day to pay or repay what the acceptance or settlement e makes due, by the contract's payment period.
// If the case has a payment stage, as a grant's project does, it uses the due day of that stage's open task, or else the stage's period.
func (s *Service) paymentDeadline(ctx context.Context, b *contracts.Book, e contracts.Entry) (calendar.Date, error) {
	var day calendar.Date
	due := purchasing.AfterAcceptance
	switch {
	case e.Acceptance != nil:
		day = e.Acceptance.Day
	case e.Settlement.Spent < b.Balances[contracts.Paid]:
		day, due = e.Settlement.Day, purchasing.SurplusBack
	default:
		day, due = e.Settlement.Day, purchasing.AfterSettlement
	}
	kase, err := s.loadContractCase(ctx, b)
	if err != nil {
		return day, err
	}
	paymentStage := s.Hooks[kase.Kind].PaymentStage
	if paymentStage == nil {
		return s.periodEnd(ctx, day, b.PayWithin, calendar.Day)
	}
	stage := paymentStage(due)
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, b.Case)
	if err != nil {
		return day, err
	}
	for _, t := range desk.Tasks {
		if due, err := calendar.ParseDate(t.Day); err == nil && t.Stage == stage.Name && t.State == record.TaskOpen && !due.Before(day) {
			return due, nil
		}
	}
	filed, err := s.Cases.Filed(ctx, b.Case)
	if err != nil {
		return day, err
	}
	return s.periodEnd(ctx, day, int(filed.Figures[stage.Within.Figure]), stage.Within.Unit)
}
