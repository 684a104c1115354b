package cases

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// A case that is withdrawn or terminated has no tasks any more, but may still owe money. This file shows such a debt
// as a duty (a to-do item that no workflow has created) until its settlement is recorded.

// DebtSource derives the debts of all procedures.
func (s *Service) DebtSource() awaited.DutySource {
	return awaited.DutySource{List: s.listDebts, OfCase: s.listUnsettledDebt}
}

// listDebts returns the unsettled debts of any age. Unless it reads for a user's desk, it marks the cases that owe
// nothing, so that they are not read again.
func (s *Service) listDebts(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	var kinds []procedure.Kind
	for kind, intake := range s.Intakes {
		if intake.FindDebt != nil {
			kinds = append(kinds, kind)
		}
	}

	unsettled, unread := s.Lists.UnsettledCases(ctx, kinds, f.Units)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	var debtless []record.Case
	debts, failure := each.Collect(ctx, unsettled, awaited.NameCase, func(c record.Case) ([]awaited.Duty, error) {
		hasDebt, err := s.HasLeftDebt(ctx, c)
		if err != nil {
			return nil, err
		}
		if !hasDebt {
			debtless = append(debtless, c)
			return nil, nil
		}
		return s.deriveDebt(ctx, c) // its day follows the calendar, which can change without an event
	})
	failure = errors.Join(unread, failure)

	if f.User != "" || len(debtless) == 0 {
		return debts, failure
	}
	return debts, errors.Join(failure, s.Commands.MarkDebtless(ctx, debtless))
}

// HasLeftDebt reports whether the end of a case has left a debt, whether or not it has been settled since.
func (s *Service) HasLeftDebt(ctx context.Context, c record.Case) (bool, error) {
	return s.hasDebt.LoadCase(ctx, s.Clock.Now(), c, func() (bool, error) {
		owed, err := s.deriveDebt(ctx, c)
		return len(owed) > 0, err
	})
}

// listUnsettledDebt returns what listDebts has for one case.
func (s *Service) listUnsettledDebt(ctx context.Context, c record.Case) ([]awaited.Duty, error) {
	if settled, err := s.loadSettlement(ctx, c); err != nil || settled != nil {
		return nil, err
	}
	return s.deriveDebt(ctx, c)
}

func (s *Service) canLeaveDebt(c record.Case) bool {
	return c.WasInterrupted() && s.Intakes[c.Kind].FindDebt != nil
}

func (s *Service) loadSettlement(ctx context.Context, c record.Case) (*record.Settlement, error) {
	if !s.canLeaveDebt(c) {
		return nil, nil
	}
	return s.Reader.CaseSettlement(ctx, c.Number)
}

func debtKey(number string) string { return "debt/" + number }

// deriveDebt returns the duty that the end of a case has left, if any, whether or not it has been settled since.
func (s *Service) deriveDebt(ctx context.Context, c record.Case) ([]awaited.Duty, error) {
	if !s.canLeaveDebt(c) {
		return nil, nil
	}

	desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
	if err != nil {
		return nil, err
	}
	dropped := slicex.Filter(desk.Tasks, func(t record.Task) bool { return t.ClosedFor() == procedure.DropCaseEnded })

	end := procedure.Interruption{
		Case:    c.Number,
		Day:     calendar.DateOf(*c.ClosedAt),
		Dropped: slicex.Map(dropped, func(t record.Task) string { return t.Stage }),
		Cause:   c.EndCause,
	}

	debt, err := s.Intakes[c.Kind].FindDebt(ctx, end)
	if err != nil || debt == nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	day, _ := cal.AddWorkdays(end.Day, debt.Workdays)
	for _, t := range dropped {
		due := t.FirstDue()
		if t.Overdue != nil {
			due = &t.Overdue.Due
		}
		if slices.Contains(debt.Stages, t.Stage) && due != nil && due.Before(day.End()) {
			day = calendar.DateOf(due.Add(-1))
		}
	}

	return []awaited.Duty{{
		Key:         debtKey(c.Number),
		Title:       debt.Title,
		Note:        debt.Note,
		Case:        c,
		Page:        "/cases/" + url.PathEscape(c.Number),
		Holders:     []procedure.Holder{{Unit: c.Unit, Role: debt.Role}},
		Since:       *c.ClosedAt,
		Day:         day,
		HasDeadline: true,
		Pressing:    debt.IsLegal,
		Announced:   debt.IsAnnounced,
	}}, nil
}

// SettleDebt records that what a case owed at its end is settled. Only the holder of that duty may, or his deputy.
func (s *Service) SettleDebt(ctx context.Context, number, note string) (settled record.Settlement, _ error) {
	c, err := s.Access.VisibleCase(ctx, number)
	if err != nil {
		return settled, err
	}

	owed, err := s.deriveDebt(ctx, c)
	if err != nil {
		return settled, err
	}
	if len(owed) == 0 {
		return settled, procedure.Conflictf("settlement.nothing_owed", "本办件不存在须另行结清的款项。")
	}

	who := access.From(ctx)
	holder := owed[0].Holders[0]
	holder.Unit = record.Tree(who.Units()).Successor(holder.Unit)

	by, holds := who.ActorFor(holder, c.Kind)
	if !holds {
		return settled, procedure.Errorf(procedure.Forbidden, "settlement.forbidden", "请由%s的%s登记。",
			c.UnitName, holder.Role.Title())
	}

	note = strings.TrimSpace(note)
	if note == "" {
		return settled, procedure.Invalidf("settlement.note", "请写明付款的日期和凭证号；无需付款的，写明原因。")
	}
	settled = record.Settlement{Title: owed[0].Title, Note: note, By: by, At: s.Clock.Now()}
	return settled, s.Commands.AddSettlement(record.ActingAs(ctx, by), c.Number, settled)
}
