package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
)

// The invariants count days with the tables and functions of this file. From package calendar they take only
// the type of a date.

// publicHolidays are the first and the last day of each break, as the State Council has published them
// (国办发明电〔2025〕7号, 〔2026〕10号).
var publicHolidays = [][2]int{
	{20260101, 20260103}, {20260215, 20260223}, {20260404, 20260406}, {20260501, 20260505}, {20260619, 20260621},
	{20260925, 20260927}, {20261001, 20261007},
	{20270101, 20270103}, {20270205, 20270213}, {20270403, 20270405}, {20270501, 20270505}, {20270609, 20270609},
	{20270915, 20270915}, {20271001, 20271007},
}

// makeUpDays are the Saturdays and Sundays that the same notices declare working days (补班).
var makeUpDays = []int{
	20260104, 20260214, 20260228, 20260509, 20260920, 20261010, 20270131, 20270214, 20270508, 20270926, 20271009,
}

// holidaysKnown reports whether the tables cover a day and the working day after it.
func holidaysKnown(day calendar.Date) bool { return day.AddDays(1).Year <= 2027 }

// IsWorkingDay reports whether people work on a day, by the simulator's own table of holidays.
func IsWorkingDay(day calendar.Date) bool {
	n := day.Year*10000 + int(day.Month)*100 + day.Day
	if slices.ContainsFunc(publicHolidays, func(h [2]int) bool { return h[0] <= n && n <= h[1] }) {
		return false
	}
	return slices.Contains(makeUpDays, n) || (day.Weekday() != time.Saturday && day.Weekday() != time.Sunday)
}

// AddWorkingDays returns the nth working day after a day, or before it if n is negative. The day itself does not count.
func AddWorkingDays(day calendar.Date, n int) calendar.Date {
	step := 1
	if n < 0 {
		step = -1
	}
	for n != 0 {
		day = day.AddDays(step)
		if IsWorkingDay(day) {
			n -= step
		}
	}
	return day
}

// AddCivilMonths returns the matching day of a later month, or its last day if it has none (民法典 art. 202).
func AddCivilMonths(day calendar.Date, n int) calendar.Date {
	last := time.Date(day.Year, day.Month+time.Month(n)+1, 0, 0, 0, 0, 0, time.UTC)
	return calendar.Date{Year: last.Year(), Month: last.Month(), Day: min(day.Day, last.Day())}
}

// DayInterval is the days after one day, up to and including another.
type DayInterval struct{ After, Through calendar.Date }

// CountPeriod returns the last day of a period of days or working days. The first day does not count (民法典 art. 201),
// and neither do the days of pauses. A rule may move a last day that is a day off to the next working day (art. 203).
func CountPeriod(from calendar.Date, rule calendar.Rule, pauses []DayInterval) calendar.Date {
	day := from
	for left := rule.Period.N; ; {
		day = day.AddDays(1)
		if slices.ContainsFunc(pauses, func(p DayInterval) bool {
			return day.After(p.After) && !day.After(p.Through)
		}) {
			continue
		}
		if rule.Period.Unit == calendar.Day || IsWorkingDay(day) {
			left--
		}
		if left <= 0 && (rule.Roll != calendar.NextWorkday || IsWorkingDay(day)) {
			return day
		}
	}
}

// AtHour returns a full hour of a civil day.
func AtHour(day calendar.Date, hour int) time.Time {
	return time.Date(day.Year, day.Month, day.Day, hour, 0, 0, 0, calendar.Zone)
}

// LaterTime returns the later of two moments.
func LaterTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// SameMoment is the largest difference between the times of events that one cause has led to. A request takes a second.
const SameMoment = 100 * time.Millisecond

// Simultaneous reports whether two moments are less than SameMoment apart.
func Simultaneous(a, b time.Time) bool { return a.Sub(b).Abs() < SameMoment }

// FormatMoment writes a moment for a finding, in the zone of the district.
func FormatMoment(t time.Time) string { return t.In(calendar.Zone).Format(time.DateTime) }

// LaterDay returns the later of two days.
func LaterDay(a, b calendar.Date) calendar.Date {
	if a.Before(b) {
		return b
	}
	return a
}
