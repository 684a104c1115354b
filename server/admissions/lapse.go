package admissions

import (
	"context"
	"errors"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
)

// listLapseDuties returns a duty of the admission office for each emergency that lapses soon.
func (s *Service) listLapseDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	lapsing, unread := ops.ListLapsing(ctx, s.Reader, s.Clock.Now())

	name := func(e ops.Emergency) string { return awaited.NameCase(e.Case) }
	duties, err := each.Collect(ctx, lapsing, name, func(e ops.Emergency) ([]awaited.Duty, error) {
		if !f.Includes(e.Case.Unit) {
			return nil, nil
		}
		return s.Cases.ListLapseDuties(ctx, e.Case, e.Period.Deadline.Day)
	})
	return duties, errors.Join(unread, err)
}
