package awaited

import (
	"hash/fnv"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file says when the reminders of a deadline go out. Workflows set their timers by it, and pages name the next
// one.

// Reminders come at 09:00, when working days begin. Where one day has room for two, the second comes at 14:00.
const (
	morning   = 9 * time.Hour
	afternoon = 14 * time.Hour
)

// Ladder returns a deadline's alarms: an early reminder remindDays working days ahead, the yellow card, the due day,
// the red card and, if superior is set, the escalation. It returns nil for a paused deadline. Past alarms are dropped,
// except the latest card and the escalation, which are moved to now. number is the case's number, from which Spread
// derives a small delay.
func Ladder(
	cal *calendar.Calendar, d calendar.Deadline, remindDays int, superior bool, number string, now time.Time,
) []procedure.Alarm {
	if d.Open {
		return nil
	}

	all := append(alarmsBeforeDue(cal, d, remindDays), procedure.Alarm{At: d.Due, Rung: procedure.RungRed})
	if superior {
		if next, _ := cal.AddWorkdays(d.Day, 1); next.Year <= 9999 { // a later moment cannot be encoded
			all = append(all, procedure.Alarm{At: next.Start().Add(morning), Rung: procedure.RungEscalate})
		}
	}

	all = Spread(all, number) // first: the jitter may move an alarm that has just passed into the future
	return alarmsFrom(now, all)
}

// alarmsFrom returns the alarms that are still to fire at now. Past alarms do not fire late, except that the card that
// applies now is shown at once, and a red one is escalated at once.
func alarmsFrom(now time.Time, all []procedure.Alarm) []procedure.Alarm {
	currentCard := -1
	for i, alarm := range all {
		isCard := alarm.Rung == procedure.RungYellow || alarm.Rung == procedure.RungRed
		if isCard && !alarm.At.After(now) {
			currentCard = i
		}
	}

	var remaining []procedure.Alarm
	for i, alarm := range all {
		switch {
		case alarm.At.After(now):
			remaining = append(remaining, alarm)
		case i == currentCard || alarm.Rung == procedure.RungEscalate:
			alarm.At = now
			remaining = append(remaining, alarm)
		}
	}
	return remaining
}

// alarmsBeforeDue returns the early reminder (if remindDays > 1), the yellow card and the due-day alarm, except any
// before d.Anchor. The last two come at 9:00 and 14:00 of the last day if isShortPeriod. A period in hours has no early
// reminder, and the other two at the times of remindersOfHours.
func alarmsBeforeDue(cal *calendar.Calendar, d calendar.Deadline, remindDays int) []procedure.Alarm {
	morningBefore := func(workdays int) time.Time { return WorkdayBefore(cal, d.Day, workdays).Start().Add(morning) }
	isInHours := d.Rule.Period.Unit == calendar.Hour

	var yellow, due time.Time
	switch {
	case isInHours:
		yellow, due = remindersOfHours(d)
	case isShortPeriod(cal, d):
		yellow, due = d.Day.Start().Add(morning), d.Day.Start().Add(afternoon)
	default:
		yellow, due = morningBefore(1), d.Day.Start().Add(morning)
	}

	alarms := []procedure.Alarm{{At: yellow, Rung: procedure.RungYellow}, {At: due, Rung: procedure.RungDue}}
	if remindDays > 1 && !isInHours {
		alarms = slices.Insert(alarms, 0, procedure.Alarm{At: morningBefore(remindDays), Rung: procedure.RungEarly})
	}
	return slices.DeleteFunc(alarms, func(alarm procedure.Alarm) bool { return !alarm.At.After(d.Anchor) })
}

// remindersOfHours returns the times of the yellow card and the due-day alarm for a period in hours. It runs through
// nights and days off, so they come when half, and when three quarters of it are over.
func remindersOfHours(d calendar.Deadline) (yellow, due time.Time) {
	half := time.Duration(d.Rule.Period.N) * time.Hour / 2
	yellow = d.Due.Add(-half)
	due = d.Due.Add(-half / 2)

	lastDayBegins := calendar.DateOf(d.Due.Add(-time.Nanosecond)).Start()
	if due.Before(lastDayBegins) { // the text of the due reminder says "today"
		due = lastDayBegins
	}
	return yellow, due
}

// isShortPeriod reports whether a period has no working day between its first day and its last, and so no earlier day
// for a reminder. Pauses are ignored.
func isShortPeriod(cal *calendar.Calendar, d calendar.Deadline) bool {
	last := d.Day
	if len(d.Pauses) > 0 {
		if whole, err := cal.Deadline(d.Anchor, d.Rule, nil); err == nil {
			last = whole.Day
		}
	}
	return !WorkdayBefore(cal, last, 1).After(calendar.DateOf(d.Anchor))
}

// WorkdayBefore counts n working days back from a day, which is itself not counted.
func WorkdayBefore(cal *calendar.Calendar, d calendar.Date, n int) calendar.Date {
	for n > 0 {
		d = d.AddDays(-1)
		if cal.IsWorkday(d) {
			n--
		}
	}
	return d
}

const maxJitter = time.Minute

// isReminderHour reports whether t is exactly 9:00 or 14:00 in Chinese time.
func isReminderHour(t time.Time) bool {
	since := t.Sub(calendar.DateOf(t).Start())
	return since == morning || since == afternoon
}

// Spread delays the reminders at 9:00 and 14:00 by up to a minute, derived from the case's number, so that users do not
// wait behind thousands of cases that are due at once. It changes ladder in place and returns it. It keeps the order
// and moves no red card.
func Spread(ladder []procedure.Alarm, number string) []procedure.Alarm {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(number)) // it cannot fail
	delay := time.Duration(hash.Sum32()%uint32(maxJitter/time.Second)) * time.Second

	for i, alarm := range ladder {
		delayed := alarm.At.Add(delay)
		passesNext := i+1 < len(ladder) && delayed.After(ladder[i+1].At)
		if alarm.Rung != procedure.RungRed && isReminderHour(alarm.At) && !passesNext {
			ladder[i].At = delayed
		}
	}
	return ladder
}
