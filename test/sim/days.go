package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
)

// The invariants count days with the tables and functions of this file. From package calendar they take only the type of a date.

// publicHolidays are the first and the last day of each break, as the State Council has published them (国办发明电〔2025〕7号, 〔2026〕10号).
var publicHolidays = [][2]int{
	{20260101, 20260103}, {20260215, 20260223}, {20260404, 20260406}, {20260501, 20260505}, {20260619, 20260621},
	{20260925, 20260927}, {20261001, 20261007},
	{20270101, 20270103}, {20270205, 20270213}, {20270403, 20270405}, {20270501, 20270505}, {20270609, 20270609},
	{20270915, 20270915}, {20271001, 20271007},
}

// makeUpDays are the Saturdays and Sundays that the same notices declare working days (补班).
var makeUpDays = []int{20260104, 20260214, 20260228, 20260509, 20260920, 20261010, 20270131, 20270214, 20270508, 20270926, 20271009}

// holidaysKnown reports whether the tables cover a day and the working day after it.
func holidaysKnown(day calendar.Date) bool { return day.AddDays(1).Year <= 2027 }

func isWorkingDay(day calendar.Date) bool {
	n := day.Year*10000 + int(day.Month)*100 + day.Day
	if slices.ContainsFunc(publicHolidays, func(h [2]int) bool { return h[0] <= n && n <= h[1] }) {
		return false
	}
	return slices.Contains(makeUpDays, n) || day.Weekday() != time.Saturday && day.Weekday() != time.Sunday
}

// addWorkingDays returns the nth working day after a day, or before it if n is negative. The day itself does not count.
func addWorkingDays(day calendar.Date, n int) calendar.Date {
	step := 1
	if n < 0 {
		step = -1
	}
	for n != 0 {
		day = day.AddDays(step)
		if isWorkingDay(day) {
			n -= step
		}
	}
	return day
}

// addCivilMonths returns the matching day of a later month, or its last day if it has none (民法典 art. 202).
func addCivilMonths(day calendar.Date, n int) calendar.Date {
	last := time.Date(day.Year, day.Month+time.Month(n)+1, 0, 0, 0, 0, 0, time.UTC)
	return calendar.Date{Year: last.Year(), Month: last.Month(), Day: min(day.Day, last.Day())}
}

// dayInterval is the days after one day, up to and including another.
type dayInterval struct{ after, through calendar.Date }

// countPeriod returns the last day of a period of days or working days. The first day does not count (民法典 art. 201), and neither do
// the days of pauses. A rule may move a last day that is a day off to the next working day (art. 203).
func countPeriod(from calendar.Date, rule calendar.Rule, pauses []dayInterval) calendar.Date {
	day := from
	for left := rule.Period.N; ; {
		day = day.AddDays(1)
		if slices.ContainsFunc(pauses, func(p dayInterval) bool { return day.After(p.after) && !day.After(p.through) }) {
			continue
		}
		if rule.Period.Unit == calendar.Day || isWorkingDay(day) {
			left--
		}
		if left <= 0 && (rule.Roll != calendar.NextWorkday || isWorkingDay(day)) {
			return day
		}
	}
}

// atHour returns a full hour of a civil day.
func atHour(day calendar.Date, hour int) time.Time {
	return time.Date(day.Year, day.Month, day.Day, hour, 0, 0, 0, calendar.Zone)
}

func laterTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// sameMoment is the largest difference between the times of events that one cause has led to. A request takes a second.
const sameMoment = 100 * time.Millisecond

func simultaneous(a, b time.Time) bool { return a.Sub(b).Abs() < sameMoment }

func formatMoment(t time.Time) string { return t.In(calendar.Zone).Format(time.DateTime) }

func laterDay(a, b calendar.Date) calendar.Date {
	if a.Before(b) {
		return b
	}
	return a
}
