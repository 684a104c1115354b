package app

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/stores"
)

// signalCalendarChange signals each case with a provisional deadline that the current calendar moves, so that it
// recomputes it. It is safe to repeat: it runs after a year was loaded, and at each start, because a release may
// bring a new year.
func signalCalendarChange(ctx context.Context, s *stores.Store, tell signalFunc) error {
	cal, err := s.Calendar(ctx, "")
	if err != nil {
		return err
	}

	running, err := s.RunningDeadlines(ctx, record.Scope{{Everything: true}})
	if err != nil {
		return err
	}

	var numbers []string
	for _, d := range running {
		// the list is grouped by case
		if !d.Deadline.Deadline.Provisional || slices.Contains(numbers[max(0, len(numbers)-1):], d.Case) {
			continue
		}
		if _, moves, err := d.Recompute(cal); err != nil {
			return fmt.Errorf("%s %s: %w", d.Case, d.Clock, err)
		} else if moves {
			numbers = append(numbers, d.Case)
		}
	}

	return tell(ctx, numbers, procedure.CalendarSignal, procedure.CalendarNews{Version: cal.Version()})
}
