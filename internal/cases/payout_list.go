package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file reads the payments that cases record, for many cases at once.

// ListPayments returns the payments that f chooses, in the cases that the session sees. Those in a contract's book are
// not among them.
func (s *Service) ListPayments(ctx context.Context, f payments.Filter) ([]payments.Row, error) {
	list, err := s.Lists.PayingCases(ctx, access.From(ctx).Scope, f)
	if err := damage.Skip(ctx, err); err != nil {
		return nil, err
	}
	return s.ListPaymentsOf(ctx, list, f)
}

// ListPaymentsOf is ListPayments for some cases, which the session must see.
func (s *Service) ListPaymentsOf(ctx context.Context, list []record.Case, f payments.Filter) ([]payments.Row, error) {
	if len(list) == 0 {
		return nil, nil
	}

	var rows []payments.Row
	reader := s.newFormReader(list, payouts.RecordsPayments)
	for part := range slices.Chunk(list, formBatchSize) {
		found, err := withoutUnreadable(ctx, part, func(list []record.Case) ([]payments.Row, error) {
			return reader.readPayments(ctx, list, f)
		})
		if err != nil {
			return nil, err
		}
		rows = append(rows, found...)
	}
	return rows, nil
}

// readPayments returns the payments that f chooses in one batch of cases.
func (r *formReader) readPayments(ctx context.Context, list []record.Case, f payments.Filter) ([]payments.Row, error) {
	batch, err := r.readBatch(ctx, list)
	if err != nil {
		return nil, err
	}

	var all []payouts.Payout
	for _, loaded := range batch.cases {
		number := loaded.Case.Number
		events := batch.paidEvents[number]
		if len(events) == 0 {
			continue
		}

		var hidden []string
		var noted Reading
		if batch.restricted[number] {
			if loaded, err = r.addReadersRights(ctx, batch, loaded); err != nil {
				return nil, err
			}
			if hidden, err = loaded.HiddenFields(); err != nil {
				return nil, err
			}
			noted = newReading(ctx, loaded.Case, batch.private[number])
		} else {
			loaded.Who = access.From(ctx)
		}

		reader := r.service.NewPayoutReader(ctx, loaded, events, hidden, noted)
		reader.Filter = f
		found, err := reader.ReadRows(ctx)
		if err != nil {
			return nil, err
		}
		all = append(all, slicex.Filter(found, payouts.Payout.HasSum)...)
	}
	return r.service.WithVouchers(ctx, all)
}

// readPaidEvents returns what payouts.Ledger needs of those cases that have a paying task, by case number.
func (r *formReader) readPaidEvents(ctx context.Context, list []Loaded) (map[string][]procedure.Event, error) {
	paying := slicex.Filter(
		list,
		func(l Loaded) bool { return r.wantsPayments(l.Proc) && len(l.Ledger().PayingTasks()) > 0 },
	)
	if len(paying) == 0 {
		return nil, nil
	}

	// The opening of a task matters to a sum only where the form has a row for each unit, or periods are paid.
	needsOpenings := slices.ContainsFunc(paying, func(l Loaded) bool {
		return len(l.Proc.Tables) > 0 || money.PaysPeriodically(l.Proc)
	})
	types := slicex.Filter(money.EventTypes(), func(t procedure.EventType) bool {
		return t != procedure.TaskOpened || needsOpenings
	})
	numbers := slicex.Map(paying, func(l Loaded) string { return l.Case.Number })
	return r.service.Lists.EventsOfCases(ctx, numbers, types)
}

// DescribeArrears returns a text for each of some arrears of a procedure's cases. It checks no scope.
func (s *Service) DescribeArrears(ctx context.Context, kind procedure.Kind, all []record.OpenArrear) ([]string, error) {
	p, _ := s.Procedure(kind)
	var texts []string
	for part := range slices.Chunk(all, formBatchSize) {
		numbers := slicex.Map(part, func(a record.OpenArrear) string { return a.Case })
		slices.Sort(numbers)
		events, err := s.Lists.EventsOfCases(ctx, slices.Compact(numbers), money.EventTypes())
		if err != nil {
			return nil, err
		}

		for _, a := range part {
			texts = append(texts, money.Read(p, events[a.Case]).DescribeArrear(a.Arrear))
		}
	}
	return texts, nil
}
