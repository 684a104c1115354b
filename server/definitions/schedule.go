package definitions

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/flow"
)

// shownStarts is how many dates of a schedule a page shows.
const shownStarts = 4

// nextStarts returns the next shownStarts dates on which d's schedule files cases, or nil if d is nil or
// has no valid schedule.
func (s *Service) nextStarts(ctx context.Context, d *flow.Definition) ([]flow.Occurrence, error) {
	if d == nil || !d.Schedule.Valid() {
		return nil, nil
	}
	cal, err := s.Cases.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	return d.Schedule.Next(cal, calendar.DateOf(s.Clock.Now()), shownStarts), nil
}
