package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// calendarJob tells the cases of each new calendar: of the one that it finds at the start, because a release may bring
// a new year, and of one that is loaded later. It repeats that until no case fails.
func calendarJob(s *stores.Store, tell signalFunc) jobs.Job {
	var told string // the version that all cases know
	run := func(ctx context.Context) error {
		cal, err := s.Calendar(ctx, "")
		if err != nil || cal.Version() == told {
			return err
		}
		if err := signalCalendarChange(ctx, s, tell); err != nil {
			return err
		}

		told = cal.Version()
		return nil
	}
	return jobs.Job{Name: "calendar", Title: "按新的工作日历重算期限", Every: time.Minute, AtStart: true, Run: run}
}

// signalCalendarChange signals each case with a provisional deadline that the current calendar moves, so that it
// recomputes it. It is safe to repeat. Its error names the cases whose deadlines cannot be read or computed.
func signalCalendarChange(ctx context.Context, s *stores.Store, tell signalFunc) error {
	cal, err := s.Calendar(ctx, "")
	if err != nil {
		return err
	}

	running, unread := s.RunningDeadlines(ctx, record.Scope{{Everything: true}})
	name := func(d record.RunningDeadline) string { return fmt.Sprintf("办件 %s 的时限 %s", d.Case, d.Clock) }
	numbers, uncomputed := each.Collect(ctx, running, name, func(d record.RunningDeadline) ([]string, error) {
		if !d.Deadline.Deadline.Provisional {
			return nil, nil
		}
		if _, moves, err := d.Recompute(cal); err != nil || !moves {
			return nil, err
		}
		return []string{d.Case}, nil
	})

	numbers = slices.Compact(numbers) // the deadlines are grouped by case
	untold := tell(ctx, numbers, procedure.CalendarSignal, procedure.CalendarNews{Version: cal.Version()})
	return errors.Join(unread, uncomputed, untold)
}
