package duties

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Own returns the duties that the user may do, the earliest first.
func (s Service) Own(ctx context.Context) ([]awaited.DutyView, error) {
	duties := s.listOwnDuties(ctx, access.From(ctx))
	duties, err := s.planDutiesForPage(ctx, duties)
	if err != nil {
		return nil, err
	}
	return s.viewDuties(ctx, duties)
}

// Late returns the late duties that the user holds, or that are reported to him.
func (s Service) Late(ctx context.Context) ([]awaited.DutyView, error) {
	who := access.From(ctx)
	around := awaited.DutyFilter{Units: listUnitsAround(who.AllPosts(), who.Units()), User: who.User.ID}
	duties := s.collectReadableDuties(ctx, func(source awaited.DutySource) ([]awaited.Duty, error) {
		return source.List(ctx, around)
	})
	duties, err := s.planDutiesForPage(ctx, duties)
	if err != nil {
		return nil, err
	}
	return s.viewDuties(ctx, slicex.Filter(duties, func(d awaited.Duty) bool {
		d.Holders = slices.Concat(d.Holders, d.FirstTold)
		if d.Superior.Unit != "" {
			d.Holders = append(d.Holders, d.Superior)
		}
		return d.IsLate(s.Clock.Now()) && findOwnHolder(who, d) >= 0
	}))
}

// OfCase returns the duties for the page of a case, whoever holds them.
func (s Service) OfCase(ctx context.Context, c record.Case) ([]awaited.DutyView, error) {
	duties := s.collectReadableDuties(ctx, func(source awaited.DutySource) ([]awaited.Duty, error) {
		if source.OfCase == nil {
			return nil, nil
		}
		return source.OfCase(ctx, c)
	})
	if len(duties) == 0 {
		return nil, nil
	}
	duties, err := s.planDutiesForPage(ctx, duties)
	if err != nil {
		return nil, err
	}
	return s.viewDuties(ctx, duties)
}

// AddToCounts returns the counts of a user's desk with the number of his duties.
func (s Service) AddToCounts(ctx context.Context, who *access.Principal, counts record.Counts) record.Counts {
	var replaced []string
	for _, d := range s.listOwnDuties(ctx, who) {
		switch {
		case d.Optional:
		case len(d.Tasks) > 0: // Todo has counted each, and the desk has one row for all
			counts.Duties -= len(d.Tasks) - 1
		case d.Task != "" && !slices.Contains(replaced, d.Task): // Todo has counted it
			replaced = append(replaced, d.Task)
		default:
			counts.Duties++
		}
	}

	return counts
}

// viewDuties returns planned duties as the user may read them.
func (s Service) viewDuties(ctx context.Context, duties []awaited.Duty) ([]awaited.DutyView, error) {
	cal, err := s.Calendars.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	views := []awaited.DutyView{}
	for _, d := range duties {
		v := awaited.DutyView{
			ID:       d.Key,
			Title:    d.Title,
			Matter:   d.Matter,
			Case:     d.Case.Number,
			Kind:     d.Case.Kind,
			Holder:   d.Holders[0],
			Vacant:   d.Vacant,
			Task:     d.Task,
			Tasks:    d.Tasks,
			Since:    d.Since,
			Optional: d.Optional,
		}

		v.Debt = strings.HasPrefix(d.Key, awaited.DebtKeyPrefix)
		if own := findOwnHolder(access.From(ctx), d); own >= 0 {
			v.My = true
			v.Holder = d.Holders[own]
			v.Page = d.Page
			v.Note = d.Note
			v.Payment = d.Payment
		}

		if d.HasDeadline {
			v.Day = d.Day.String()
			v.Card = d.Card(cal, s.Clock.Now())
			v.Left = s.formatTimeLeft(v.Day, v.Card, cal)
		} else {
			v.Expected = d.Day.String()
		}

		views = append(views, v)
	}

	return views, nil
}

// formatTimeLeft returns the calendar days until the end of a day, or nil if there is no such day.
func (s Service) formatTimeLeft(day, card string, cal *calendar.Calendar) *wording.TimeLeft {
	last, err := calendar.ParseDate(day)
	if err != nil {
		return nil
	}

	rule := calendar.Rule{Period: calendar.Period{Unit: calendar.Day}}
	deadline := calendar.Deadline{Day: last, Due: last.End(), Rule: rule}
	return new(wording.FormatTimeLeft(deadline.Left(cal, s.Clock.Now()), card))
}
