package preparations

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file leads the convenor and the secretariat from their desks to the agenda of a meeting. The tasks keep their
// own
// deadlines, so these duties are reported to nobody.

// agendaKey returns what the results of one meeting for one signer have in common.
func agendaKey(p record.Preparation) string {
	return fmt.Sprintf("%s/%s/%s", p.Unit, p.Role, p.Content.HappenedOn)
}

// listAgendaDuties returns one duty for each meeting that has results among the waiting preparations.
func (s Service) listAgendaDuties(ctx context.Context, waiting []record.Preparation) ([]awaited.Duty, error) {
	return s.collectByAgenda(ctx, waiting, func(entries []record.Preparation, tasks []record.Task) awaited.Duty {
		first := entries[0]
		duty := newAgendaDuty("sheet/", entries)
		duty.Title = "确认审定结果"
		duty.Note = fmt.Sprintf("%s登记，共 %d 项", first.ByName, len(entries))
		duty.Holders = []procedure.Holder{{Unit: first.Unit, Role: first.Role}}

		for _, t := range tasks {
			duty.Tasks = append(duty.Tasks, t.ID)
			day, err := calendar.ParseDate(t.Day)
			if err == nil && (duty.Day.IsZero() || day.Before(duty.Day)) {
				duty.Day, duty.HasDeadline = day, true
			}
		}
		return duty
	})
}

// ListReturnedEntries returns a duty of the secretariat for each meeting with results that have come back.
func (s Service) ListReturnedEntries(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	codes := ListUnitsAboveStreets(units, func(u record.Unit) bool { return f.Includes(u.Code) })
	all, err := s.Reader.Preparations(ctx, codes, s.Clock.Now())
	if err != nil {
		return nil, err
	}

	returned := slicex.Filter(all, func(p record.Preparation) bool { return p.State == record.PreparationReturned })
	return s.collectByAgenda(ctx, returned, func(entries []record.Preparation, _ []record.Task) awaited.Duty {
		duty := newAgendaDuty("sheet-returned/", entries)
		duty.Title = "修改退回的结果"
		duty.Note = fmt.Sprintf("%s退回，共 %d 项", entries[0].Signer, len(entries))
		duty.Holders = []procedure.Holder{entries[0].Sheet.Office}
		return duty
	})
}

// newAgendaDuty returns what all duties about some results of one meeting have in common.
func newAgendaDuty(prefix string, entries []record.Preparation) awaited.Duty {
	first := slices.MinFunc(entries, func(a, b record.Preparation) int { return a.At.Compare(b.At) })
	return awaited.Duty{
		Key:        prefix + agendaKey(first),
		Matter:     first.Sheet.Title,
		Page:       first.Sheet.Page,
		Kind:       first.Kind,
		Since:      first.At,
		Announced:  true,
		Unreported: true,
	}
}

// collectByAgenda returns the duty that derive makes of each meeting's results among some preparations. It leaves out
// the results whose tasks have ended or moved.
func (s Service) collectByAgenda(
	ctx context.Context, all []record.Preparation, derive func([]record.Preparation, []record.Task) awaited.Duty,
) ([]awaited.Duty, error) {
	agendas := record.GroupBy(slicex.Filter(all, func(p record.Preparation) bool { return p.Sheet != nil }), agendaKey)
	name := func(agenda []record.Preparation) string { return agenda[0].Sheet.Title }

	return each.Collect(ctx, agendas, name, func(agenda []record.Preparation) ([]awaited.Duty, error) {
		var entries []record.Preparation
		var tasks []record.Task
		for _, p := range agenda {
			t, err := s.Reader.Task(ctx, access.Everything, p.Task)
			if err != nil && !procedure.IsNotFound(err) {
				return nil, err
			}
			if IsStillFor(p, t) {
				entries, tasks = append(entries, p), append(tasks, t)
			}
		}

		if len(entries) == 0 {
			return nil, nil
		}
		return []awaited.Duty{derive(entries, tasks)}, nil
	})
}
