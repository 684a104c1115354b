package definitions

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file computes the arrears of ended cases when the rates of a benefit (its "standard") change. An ended case is
// not migrated, and its event log stays as it is. But for any payment since the first day of the new rates, the
// difference is still owed.

// addEndedCases adds to m the ended cases that have arrears, and asks their approvers.
func (s *Service) addEndedCases(ctx context.Context, m *record.Migration) error {
	ended, err := s.Definitions.CasesEndedSince(ctx, m.Kind, m.From.AddDays(-1).End())
	if err != nil {
		return err
	}

	for _, c := range ended {
		t := migrationTrial{kase: c}
		arrears, err := s.findEndedArrears(ctx, *m, &t, procedure.Holder{})
		entry := record.MigrationCase{Case: c.Number}
		switch {
		case procedure.AsError(err) != nil:
			entry.Refusal = "本办件已结束，无法计算差额，请发放岗位自行核对"
		case err != nil:
			return err
		case len(arrears) == 0:
			continue
		default:
			err := s.askApprover(ctx, m, t, strings.Join(slicex.Map(arrears, procedure.Arrear.Describe), "；"))
			if err != nil {
				return err
			}
		}

		m.Cases = slices.DeleteFunc(m.Cases, func(o record.MigrationCase) bool { return o.Case == c.Number })
		m.Cases = append(m.Cases, entry)
	}

	return nil
}

// findEndedArrears returns the arrears of the ended case of t, less those that earlier orders have
// listed. It completes t.
func (s *Service) findEndedArrears(
	ctx context.Context, m record.Migration, t *migrationTrial, approver procedure.Holder,
) ([]procedure.Arrear, error) {
	if t.kase.Version >= m.Version {
		return nil, nil
	}

	events, err := s.Cases.RestatedEvents(ctx, t.kase)
	if err != nil {
		return nil, err
	}
	if err := s.loadVersions(ctx, t, m.Version); err != nil {
		return nil, err
	}

	var due []procedure.Arrear
	if t.standard == nil {
		t.rerated.Approval = t.next.Definition.UsualApproval()
	} else {
		t.rerated, err = t.standard.Apply(ctx, s.Cases.FormReads, findLastPaidForm(events), t.filer(), *t.kase.ClosedAt)
		if err != nil {
			return nil, err
		}
		if due, err = s.findArrears(ctx, t, events, m.From, approver); err != nil {
			return nil, err
		}
	}

	var net record.Arrears
	paid := money.ListPaid(t.old.Procedure, events, m.From)
	for _, listed := range m.EndedArrears {
		until := cmp.Or(listed.Until, calendar.DateOf(*t.kase.ClosedAt))
		if listed.Payment == 0 && m.From.Before(until) { // it also covers the periods of this order
			listed.Day = calendar.Later(listed.Day, m.From)
		}
		isCovered := slices.ContainsFunc(paid, func(p money.Paid) bool { return p.Seq == listed.Payment }) ||
			(listed.Payment == 0 && !listed.Day.Before(m.From))
		if listed.Case == t.kase.Number && isCovered {
			listed.Was, listed.Is = listed.Is, listed.Was
			net.Add(listed)
		}
	}

	for _, a := range due {
		net.Add(record.OpenArrear{Arrear: a, Case: t.kase.Number})
	}
	return slicex.Map(net, func(a record.OpenArrear) procedure.Arrear { return a.Arrear }), nil
}

// findLastPaidForm returns the form of an ended case before its last answer, which may have changed it in order to
// stop the benefit.
func findLastPaidForm(events []procedure.Event) []byte {
	for _, e := range slices.Backward(events) {
		if e.AsStandard() != nil {
			break
		}
		if e.Type == procedure.TaskAnswered {
			return procedure.FormBefore(events, e.Seq)
		}
	}
	return procedure.FormBefore(events, events[len(events)-1].Seq+1)
}

// describeEnd returns the mark of a case that has ended, or "".
func describeEnd(c record.Case) string {
	if c.ClosedAt == nil {
		return ""
	}
	return "。本办件已于" + procedure.WithoutWeekdays(calendar.DateOf(*c.ClosedAt).Long()) + "结束，请核实领取人"
}
