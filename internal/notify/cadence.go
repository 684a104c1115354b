package notify

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"time"

	"gongzhi/calendar"
)

// This file decides how often somebody is reminded of the same work, and drops deadline warnings that would only
// repeat an earlier message. Events and timers do not depend on it.

// dailyWorkdays is for how many working days a reminder is sent daily, counting from the day on which the work is
// due.
const dailyWorkdays = 5

// shortNoticeWorkdays is the longest time before a deadline in which a request also serves as the warning.
const shortNoticeWorkdays = 7

// isShortNotice reports whether a request arrives so shortly before its last day that a warning would only repeat it.
func isShortNotice(cal *calendar.Calendar, asked time.Time, lastDay calendar.Date) bool {
	limit, _ := cal.AddWorkdays(calendar.DateOf(asked), shortNoticeWorkdays)
	return !lastDay.After(limit)
}

// IsReminderDay reports whether work that was due on lastDay gets a reminder on the working day today. Reminders come
// every working day for a week, and then on the first working day of each week. Pressing work keeps its daily
// reminder.
func IsReminderDay(cal *calendar.Calendar, lastDay, today calendar.Date, pressing bool) bool {
	isInFirstWeek := cal.WorkdaysBetween(lastDay, today) < dailyWorkdays
	beginsWeek := cal.WorkdaysBetween(mondayOf(today).AddDays(-1), today) == 1
	return pressing || isInFirstWeek || beginsWeek
}

// IsWarning reports whether m announces the deadline of a task in advance.
func (m Message) IsWarning() bool { return m.Task != "" && (m.Kind == Early || m.Kind == Yellow) }

func (m Message) handsOverTask() bool {
	return m.Kind == Opened || m.Kind == Moved || m.Kind == Reopened
}

// servesAsWarning reports whether m hands somebody a task at short notice. An emergency keeps its separate warning, and
// so do a legal deadline and one with a time of day.
func (m Message) servesAsWarning(cal *calendar.Calendar) bool {
	if !m.handsOverTask() || m.Emergency || m.LegalDay {
		return false
	}
	lastDay, err := calendar.ParseDate(m.Day)
	return err == nil && isShortNotice(cal, m.At, lastDay)
}

// Warnings remembers who has been warned of which deadline. A new holder is warned too, and so is a holder whose
// deadline has moved.
type Warnings map[warning]Message

type warning struct{ task, day, user string }

// Add remembers d if it is a warning, or serves as one.
func (all Warnings) Add(d Delivery, cal *calendar.Calendar) {
	if d.Message.IsWarning() || d.Message.servesAsWarning(cal) {
		all[warning{task: d.Task, day: d.Message.Day, user: d.Person.User}] = d.Message
	}
}

// Repeats reports whether m would warn p of a deadline for the second time, or is the reminder of its last day and
// comes within a minute of the warning.
func (all Warnings) Repeats(m Message, p Person) bool {
	earlier, isWarned := all[warning{task: m.Task, day: m.Day, user: p.User}]
	followsAtOnce := m.Kind == Due && earlier.IsWarning() && m.At.Sub(earlier.At) <= time.Minute
	return isWarned && (m.IsWarning() || followsAtOnce)
}

// IsOvertaken reports whether m is a warning that would go out together with the reminder of its last day, as after an
// outage. That reminder says more, and takes more channels.
func (m Message) IsOvertaken(together []Message) bool {
	return m.IsWarning() && slices.ContainsFunc(together, func(o Message) bool {
		return o.Kind == Due && o.Task == m.Task && o.Day == m.Day && o.To == m.To
	})
}

// ReportsSince returns the moment from which earlier reports count. A delay that was last reported before
// it is reported again.
func (m DigestInput) ReportsSince() time.Time { return m.today().AddMonths(-1).End() }

func weeklySource(monday calendar.Date) string { return "weekly." + monday.String() }

// weeklySources returns the Message.Source of the digests for superiors in each week from ReportsSince until today.
func (m DigestInput) weeklySources() (sources []string) {
	first := mondayOf(calendar.DateOf(m.ReportsSince()))
	for monday := first; !monday.After(m.today()); monday = monday.AddDays(7) {
		sources = append(sources, weeklySource(monday))
	}
	return sources
}

// delayKey identifies what a report says of a delay: its awaited.Item.Cause, its holder and its day. A change
// gives another key.
func delayKey(cause, holder, day string) string {
	sum := sha256.Sum256([]byte(cause + "\x00" + holder + "\x00" + day))
	return base64.RawStdEncoding.EncodeToString(sum[:9])
}

// report is a delay, by its delayKey, of which a user has been told.
type report struct{ user, delay string }

// recentReports returns what escalations and weekly digests have reported from ReportsSince on.
func (m DigestInput) recentReports() map[report]bool {
	told := map[report]bool{}
	for _, sent := range m.Reports {
		readers := []Person{{User: sent.To.User}}
		if sent.Kind == Escalated { // it is addressed to a post
			readers = m.People(sent)
		}
		for _, p := range readers {
			for _, delay := range sent.Delays {
				told[report{p.User, delay}] = true
			}
		}
	}

	for _, d := range m.Reminders {
		if d.Kind != Escalated {
			continue
		}
		holders := d.Message.Late
		if len(holders) == 0 {
			holders = []LineHolder{{Name: d.Message.Who, Task: d.Task}}
		}
		for _, h := range holders {
			told[report{d.Person.User, delayKey(h.Task, h.Name, d.Message.Day)}] = true
		}
	}

	return told
}
