package admin

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// listCalendarDuties returns the duty to load the holidays of this year and, in December, of the next.
func (s *Service) listCalendarDuties(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	today := ops.DayForHolidays(s.Clock.Now(), s.Clock.Engine())
	needed := []int{today.Year}
	if today.Month == time.December {
		needed = append(needed, today.Year+1)
	}
	missing := slicex.Filter(needed, func(year int) bool { return !cal.Loaded(year) })
	if len(missing) == 0 {
		return nil, nil
	}

	holders, err := s.findCalendarAdmins(ctx)
	if err != nil || len(holders) == 0 {
		return nil, err
	}

	return slicex.Map(missing, func(year int) awaited.Duty {
		return awaited.Duty{
			Key:         fmt.Sprintf("calendar/%d", year),
			Title:       "载入放假安排",
			Matter:      fmt.Sprintf("%d 年的工作日历", year),
			Note:        "粘贴国务院办公厅的通知即可。载入前，该年度的期限均为暂定",
			Page:        "/admin/calendars",
			Holders:     holders,
			Since:       calendar.Date{Year: year - 1, Month: time.December, Day: 1}.Start(),
			Day:         calendar.Date{Year: year - 1, Month: time.December, Day: 31},
			HasDeadline: true,
			Pressing:    true,
			Unreported:  true, // ops.CalendarDetector reports it
		}
	}), nil
}

// findCalendarAdmins returns the posts that may load a year: the city's administrators or, if it has none, those of
// the districts.
func (s *Service) findCalendarAdmins(ctx context.Context) (holders []procedure.Holder, _ error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	admins, err := s.Access.Reader.Officers(ctx, s.Clock.Today(), procedure.Admin)
	if err != nil {
		return nil, err
	}

	ofCity := slicex.Filter(admins, func(p record.Post) bool { return access.DistrictOf(p.Unit, units) == "" })
	if len(ofCity) > 0 {
		admins = ofCity
	}

	for _, p := range admins {
		holders = record.AppendOnce(holders, procedure.Holder{Unit: p.Unit, Role: p.Role})
	}
	return holders, nil
}
