package definitions

import (
	"cmp"
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// When the rates of a benefit (its "standard") change, the arrears of a case are listed only once it has been migrated
// to them. This file shows an official the arrears and cases that are still to come.

func amountOf(a procedure.Arrear) ArrearAmount {
	return ArrearAmount{Fen: a.Is - a.Was, Periodic: a.Payment == 0}
}

// forecastArrears adds to order the arrears that a case would have if it moved now, and counts it if it has ended.
func (s *Service) forecastArrears(ctx context.Context, m record.Migration, number string, order *StandardOrder) error {
	t, err := s.refitCase(ctx, number, m.Version)
	if procedure.IsNotFound(err) { // the other cases can still be confirmed
		return nil
	}
	if err != nil {
		return err
	}

	var arrears []procedure.Arrear
	switch {
	case t.kase.ClosedAt != nil:
		order.Ended++
		arrears, err = s.findEndedArrears(ctx, m, &t, procedure.Holder{})
	case t.Refusal == "" && t.standard != nil:
		var events []procedure.Event
		if events, err = s.Cases.RestatedEvents(ctx, t.kase); err != nil {
			return err
		}
		arrears, err = s.findArrears(ctx, &t, events, m.From, procedure.Holder{})
	}

	if procedure.AsError(err) != nil { // the order reports it when the case is to move
		return nil
	}
	order.Arrears = append(order.Arrears, slicex.Map(arrears, amountOf)...)
	return err
}

// listOverdueCases returns the cases that the caller sees and that have still to move to a confirmed standard.
func (s *Service) listOverdueCases(ctx context.Context, m record.Migration) (rows []StandardCase, _ error) {
	for _, c := range m.Cases {
		if !m.IsOverdue(c, s.today()) {
			continue
		}
		row, err := s.describeVisibleCase(ctx, access.From(ctx).Scope, c.Case, cmp.Or(c.Refusal, "正在调整"))
		if err != nil {
			return nil, err
		}
		if row.Title != "" {
			rows = append(rows, row)
		}
	}
	return rows, nil
}
