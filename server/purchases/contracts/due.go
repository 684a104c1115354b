package contracts

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
)

// This file computes the deadlines under a contract: by when money must be paid or repaid, and whether there is still
// time to accept a milestone (a part of the work that is accepted and paid separately).

// setPayDay sets the last day to pay or repay what an acceptance, a settlement or a termination makes due.
func (s *Service) setPayDay(
	ctx context.Context, b *contracts.Book, kind procedure.Kind, e contracts.Entry,
) (err error) {
	switch {
	case e.Acceptance != nil:
		e.Acceptance.PayBy, err = s.paymentDeadline(ctx, b, kind, e.Acceptance.Day, purchases.AfterAcceptance)
	case e.Termination != nil:
		e.Termination.PayBy, err = s.periodEnd(ctx, e.Termination.Day, b.PayWithin, calendar.Day)
	case e.Settlement != nil && e.Settlement.Spent < b.Balances[contracts.Paid]:
		e.Settlement.PayBy, err = s.paymentDeadline(ctx, b, kind, e.Settlement.Day, purchases.SurplusBack)
	case e.Settlement != nil:
		e.Settlement.PayBy, err = s.paymentDeadline(ctx, b, kind, e.Settlement.Day, purchases.AfterSettlement)
	}
	return err
}

// paymentDeadline returns the last day for a payment that has become due on a day, by the contract's payment
// period. If the case has a payment stage, as a grant's project does, it uses the due day of that stage's open
// task, or else the stage's period.
func (s *Service) paymentDeadline(
	ctx context.Context, b *contracts.Book, kind procedure.Kind, day calendar.Date, due purchases.Payment,
) (calendar.Date, error) {
	paymentStage := s.Hooks[kind].PaymentStage
	if paymentStage == nil {
		return s.periodEnd(ctx, day, b.PayWithin, calendar.Day)
	}

	stage := paymentStage(due)
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, b.Case)
	if err != nil {
		return day, err
	}

	for _, t := range desk.Tasks {
		due, err := calendar.ParseDate(t.Day)
		if err == nil && t.Stage == stage.Name && t.State == record.TaskOpen && !due.Before(day) {
			return due, nil
		}
	}

	filed, err := s.Cases.Filed(ctx, b.Case)
	if err != nil {
		return day, err
	}
	return s.periodEnd(ctx, day, int(filed.Figures[stage.Within.Figure]), stage.Within.Unit)
}

// findAcceptanceInTime returns the open task in which a contract's case still has time to accept a milestone, or nil.
func (s *Service) findAcceptanceInTime(ctx context.Context, number string) (*record.Task, error) {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, number)
	if procedure.IsNotFound(err) {
		return nil, nil
	}
	for _, t := range desk.Tasks {
		if t.Unfinished() && t.Day >= s.Clock.Today() && slices.Contains(s.Hooks[t.Kind].AcceptanceStages, t.Stage) {
			return &t, nil
		}
	}
	return nil, err
}

// isBeingSettled reports whether a case is an open project whose settlement has begun. Nothing more is accepted then.
func (s *Service) isBeingSettled(ctx context.Context, number string) (bool, error) {
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if procedure.IsNotFound(err) {
		return false, nil
	}
	check := s.Hooks[kase.Kind].CheckSettlement
	if err != nil || check == nil || !kase.State.Open() {
		return false, err
	}

	// No project has ended by the zero day, so the check passes only if the settlement has begun.
	err = check(ctx, number, calendar.Date{})
	if procedure.AsError(err) != nil {
		return false, nil
	}
	return err == nil, err
}

// excuseAcceptances marks the ended milestones among dues as not late while the contract's case has
// time to accept them.
func (s *Service) excuseAcceptances(ctx context.Context, number string, dues []contracts.Due) error {
	t, err := s.findAcceptanceInTime(ctx, number)
	for i, d := range dues {
		if t != nil && d.Work && d.Late {
			dues[i].Late, dues[i].Note = false, "服务已期满，办件正在办理「"+t.Title+"」，尚未超过期限"
		}
	}
	return err
}

// findKeptDays returns the payment deadlines that a contract had in its voided books, which still apply when it is
// registered again. It reads the buyer's void books with the same case or the same contract number.
func (s *Service) findKeptDays(
	ctx context.Context,
	terms contracts.Terms,
) (days []contracts.KeptDay, err error) {
	all, err := s.Contracts.VoidContracts(ctx, terms.Unit)
	if err != nil {
		return nil, err
	}

	for _, c := range all {
		isSame := c.Number == terms.Number || (c.Case != "" && c.Case == terms.Case)
		if !isSame {
			continue
		}
		void, err := s.Contracts.Contract(ctx, c.ID)
		if err != nil {
			return nil, err
		}
		days = record.AppendOnce(days, void.KeptDaysFor(terms)...)
	}

	return days, nil
}
