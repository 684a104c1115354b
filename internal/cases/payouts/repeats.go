package payouts

import (
	"context"
	"net/url"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file derives the payer's duty between the return of a payment (退票) and its second transfer.

// workdaysToRepeat is the payer's time for the second transfer. No law sets it.
const workdaysToRepeat = 5

// Repeats finds the returned payments that have to be made again.
type Repeats struct {
	Store Store
	Lists Lists
}

// Store reads what the deadline of a second transfer depends on.
type Store interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	EventsOfTypes(
		ctx context.Context, number string, upTo int64, types []procedure.EventType,
	) ([]procedure.Event, error)
	Task(ctx context.Context, scope record.Scope, id string) (record.Task, error)
}

// Lists finds the cases with a returned payment that has not been made again.
type Lists interface {
	UnpaidCases(ctx context.Context) ([]record.Case, error)
}

// Source derives the duties to make returned payments again.
func (s Repeats) Source() awaited.DutySource {
	return awaited.DutySource{List: s.listRepeats, OfCase: s.listRepeatsOf}
}

func (s Repeats) listRepeats(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	unpaid, err := s.Lists.UnpaidCases(ctx)
	if err := each.IgnoreBadItems(err); err != nil {
		return nil, err
	}
	return each.Collect(ctx, unpaid, awaited.NameCase, func(c record.Case) ([]awaited.Duty, error) {
		return s.listRepeatsOf(ctx, c)
	})
}

func (s Repeats) listRepeatsOf(ctx context.Context, c record.Case) (duties []awaited.Duty, _ error) {
	if c.Suspended != nil {
		return nil, nil
	}

	for _, id := range c.Unpaid {
		t, err := s.Store.Task(ctx, access.Everything, id)
		if err != nil {
			return nil, err
		}
		if t.ReturnedAt == nil { // it has been paid since the case was read
			continue
		}
		day, err := s.lastDayToRepeat(ctx, c, t)
		if err != nil {
			return nil, err
		}

		duties = append(duties, awaited.Duty{
			Key:         "repeat/" + id + "/" + t.ReturnedAt.UTC().Format("20060102150405"),
			Title:       "退票后重新付款",
			Note:        "账号有误的，先由填写人更正",
			Case:        c,
			Page:        "/cases/" + url.PathEscape(c.Number) + "#payments",
			Holders:     record.AppendOnce([]procedure.Holder{t.Holder}, t.Post()),
			Since:       *t.ReturnedAt,
			Day:         day,
			HasDeadline: true,
		})
	}
	return duties, nil
}

// lastDayToRepeat returns the deadline for the second transfer of a task whose payment has been returned. It begins
// anew when a suspension of the case ends.
func (s Repeats) lastDayToRepeat(ctx context.Context, c record.Case, t record.Task) (calendar.Date, error) {
	cal, err := s.Store.Calendar(ctx, "")
	if err != nil {
		return calendar.Date{}, err
	}
	continued, err := s.Store.EventsOfTypes(ctx, c.Number, c.Seq, []procedure.EventType{procedure.CaseContinued})
	if err != nil {
		return calendar.Date{}, err
	}

	first := calendar.DateOf(*t.ReturnedAt)
	for _, e := range continued {
		first = calendar.Later(first, calendar.DateOf(e.At))
	}
	day, _ := cal.AddWorkdays(first, workdaysToRepeat)
	return day, nil
}

// DoubtsOfRepeat returns the doubts about the payee of a second transfer. Its amount was checked with the first.
func DoubtsOfRepeat(payment money.Payment) procedure.Findings {
	return slices.DeleteFunc(payment.Doubts(), func(f procedure.Finding) bool { return f.Code != money.CodeNewPayee })
}
