package notify

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file sums up the messages about one open task: how often its holders were reminded, on which channels they
// were reached, and when the next reminder goes out.

// TaskNews is what the people who have a task now have been told of it.
type TaskNews struct {
	People     []Person   // the holders, and then their deputies
	Deliveries []Delivery // oldest first
}

// ToHolderOf returns an empty message addressed to the holder of a task.
func ToHolderOf(t record.Task) Message {
	return Message{To: t.Holder, Case: t.Case, Procedure: t.Kind, Task: t.ID}
}

var reminderKinds = []Kind{Early, Yellow, Due, Red, Urged, Daily}

// With returns the news with one more delivery, if that asks one of its people to do the task.
func (n TaskNews) With(d Delivery) TaskNews {
	isTheirs := slices.ContainsFunc(n.People, func(p Person) bool { return p.User == d.Person.User })
	if isTheirs && (slices.Contains(reminderKinds, d.Kind) || d.Message.handsOverTask()) {
		n.Deliveries = append(n.Deliveries, d)
	}
	return n
}

// CountReminders returns how often the people were reminded, by the system or by a person. A reminder counts once,
// however many people and channels it went to.
func (n TaskNews) CountReminders() int {
	sources := map[string]bool{}
	for _, d := range n.Deliveries {
		if d.Channel == InApp && slices.Contains(reminderKinds, d.Kind) {
			sources[d.Message.Source] = true
		}
	}
	return len(sources)
}

// Arrivals lists the external channels by what became of the last message on them. A channel is in several lists if it
// has reached only some of the people.
type Arrivals struct {
	Arrived  []Channel
	Waiting  []Channel // nothing has arrived yet, and the first attempt has not ended
	Retrying []Channel
	Failed   []Channel
}

// Arrivals returns on which external channels the people were reached.
func (n TaskNews) Arrivals() (r Arrivals) {
	type way struct {
		user    string
		channel Channel
	}
	isUntried := func(d Delivery) bool { return (d.State == Queued || d.State == Sending) && d.Reason == "" }

	last := map[way]Delivery{}
	for _, d := range n.Deliveries {
		w := way{user: d.Person.User, channel: d.Channel}
		_, isKnown := last[w]
		if d.State != Dropped && d.Reason != Standby && !(isKnown && isUntried(d)) {
			last[w] = d
		}
	}

	for _, channel := range ExternalChannels() {
		for _, p := range n.People {
			d, isUsed := last[way{user: p.User, channel: channel}]
			switch {
			case !isUsed:
			case d.State == Sent || d.State == Read:
				r.Arrived = record.AppendOnce(r.Arrived, channel)
			case d.State == Failed:
				r.Failed = record.AppendOnce(r.Failed, channel)
			case isUntried(d):
				r.Waiting = record.AppendOnce(r.Waiting, channel)
			default:
				r.Retrying = record.AppendOnce(r.Retrying, channel)
			}
		}
	}
	return r
}

// RemindedTask is an open task with what decides when its holder is reminded.
type RemindedTask struct {
	record.Task
	Case     record.Case
	Stage    procedure.Stage
	Deadline calendar.Deadline // of its clock; zero without one
}

// NextReminder returns when the system reminds the people next, at the latest. It is zero if no reminder is planned.
func (n TaskNews) NextReminder(t RemindedTask, cal *calendar.Calendar, now time.Time) time.Time {
	if len(n.People) == 0 || t.Paused || t.Suspended != nil || t.State != record.TaskOpen {
		return time.Time{}
	}
	return cmp.Or(n.nextAlarm(t, cal, now), nextDigest(t, cal, now))
}

// nextAlarm returns the time of the next alarm of a task's deadline that gives a reminder, or zero.
func (n TaskNews) nextAlarm(t RemindedTask, cal *calendar.Calendar, now time.Time) time.Time {
	if t.Due == nil || !t.Stage.HasReminders() {
		return time.Time{}
	}

	alarms := []procedure.Alarm{{At: *t.Due, Rung: procedure.RungRed}} // a holder's own deadline has no other
	if t.Deadline.Due.Equal(*t.Due) {
		alarms = awaited.Ladder(cal, t.Deadline, t.Stage.RemindDays, false, t.Case.Number, now)
	}

	warned := Warnings{}
	for _, d := range n.Deliveries {
		if d.Channel == InApp { // as in the fan-out
			warned.Add(d, cal)
		}
	}

	for _, alarm := range alarms {
		m := Message{Kind: rungKinds[alarm.Rung], At: alarm.At, Task: t.ID, Day: formatDeadline(t.Task)}
		isSent := slices.ContainsFunc(n.People, func(p Person) bool { return !warned.Repeats(m, p) })
		endsTask := alarm.Rung == procedure.RungRed && t.Stage.Silence != procedure.Duty
		if alarm.At.After(now) && isSent && !endsTask {
			return alarm.At
		}
	}
	return time.Time{}
}

// digestHorizon is how many days ahead nextDigest looks. Digests come weekly at least, and no holiday lasts two weeks.
const digestHorizon = 21

// nextDigest returns the time of the next daily digest that a task causes if it stays open, or zero.
func nextDigest(t RemindedTask, cal *calendar.Calendar, now time.Time) time.Time {
	var item awaited.Item
	expected, err := calendar.ParseDate(t.Expected)
	switch {
	case t.Optional:
		return time.Time{}
	case t.Due != nil && t.Stage.Silence == procedure.Duty:
		item = awaited.DeadlineItem(t.Task)
	case err == nil:
		item = awaited.ExpectedItem(t.Task, expected)
	default:
		return time.Time{}
	}
	item.Pressing = item.IsPressingIn(t.Stage)

	first := calendar.DateOf(now)
	if item.Day.After(first) {
		first = item.Day
	}

	input := DigestInput{Calendar: cal, Cases: map[string]record.Case{item.Case: t.Case}}
	for days := range digestHorizon {
		day := first.AddDays(days)
		input.Now = DigestTime(day)
		if input.Now.After(now) && cal.IsWorkday(day) && input.needsDigest(item) {
			return input.Now
		}
	}
	return time.Time{}
}
