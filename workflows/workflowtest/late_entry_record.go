package workflowtest

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file reads the deadlines and answers of two records of one story, and compares them for CheckLateEntry.

// recordedDeadline is the last day of a clock, or the day on which a wait ends.
type recordedDeadline struct {
	name   string // tells it from the others of the case
	code   string // the name without its round
	isWait bool
	day    calendar.Date
}

// recordedAnswer is an answer with its task.
type recordedAnswer struct {
	procedure.Answered
	task     procedure.Opened
	earliest calendar.Date // the first day that the server would take for it
}

// eventsBetween returns the events from one minute to another, both included.
func eventsBetween(events []procedure.Event, from, until time.Time) []procedure.Event {
	return slicex.Filter(events, func(e procedure.Event) bool {
		return !e.At.Before(from) && e.At.Before(until.Add(time.Minute))
	})
}

// listDeadlines returns the deadlines that some events set, each with the last day that it got.
func listDeadlines(events []procedure.Event) (all []recordedDeadline) {
	for _, e := range events {
		var d recordedDeadline
		switch e.Type {
		case procedure.ClockStarted, procedure.ClockResumed, procedure.ClockRedated:
			clock := Payload[procedure.Clocked](e)
			d = recordedDeadline{name: clock.Clock, day: clock.Deadline.Day}
			d.code = codeOf(clock.Clock)
		case procedure.WaitOpened:
			if wait := Payload[procedure.Waiting](e); wait.Until != nil {
				d = recordedDeadline{name: wait.For, code: codeOf(wait.What), isWait: true}
				d.day = calendar.DateOf(*wait.Until)
			}
		}
		if d.name != "" {
			all = append(slices.DeleteFunc(all, func(o recordedDeadline) bool { return o.name == d.name }), d)
		}
	}
	return all
}

// codeOf returns the name of a clock or a wait without its round and its line.
func codeOf(name string) string {
	name, _, _ = strings.Cut(name, "#")
	name, _, _ = strings.Cut(name, ":")
	return name
}

// listAnswers returns the answers among some events of the record all.
func listAnswers(events, all []procedure.Event) (answers []recordedAnswer) {
	for _, e := range events {
		if e.Type != procedure.TaskAnswered {
			continue
		}
		a := recordedAnswer{Answered: Payload[procedure.Answered](e)}
		opened := all[slices.IndexFunc(all, func(o procedure.Event) bool {
			return o.Type == procedure.TaskOpened && Payload[procedure.Opened](o).Task == a.Task
		})]
		a.task = Payload[procedure.Opened](opened)
		a.earliest = cmp.Or(a.task.Reached, calendar.DateOf(opened.At))
		answers = append(answers, a)
	}
	return answers
}

// compareDeadlines expects each deadline of the day among those of the late entry. A wait that was over by then, and
// an optional task that lasts as long, may be missing.
func compareDeadlines(t *testing.T, onTheDay, late []recordedDeadline, limits LateEntry) {
	for _, want := range onTheDay {
		i := slices.IndexFunc(late, func(d recordedDeadline) bool { return d.name == want.name })
		endsTogether := func(d recordedDeadline) bool { return d.isWait && d.day == want.day }
		isWithWait := slices.ContainsFunc(onTheDay, endsTogether)
		switch {
		case i < 0:
			assert.True(t, isWithWait || limits.runsFromEntry(want), "the deadline %s is missing", want.name)
		case limits.runsFromEntry(want):
			assert.False(t, late[i].day.Before(want.day), "%s is shortened to %s", want.name, late[i].day)
		default:
			assert.Equal(t, want.day.String(), late[i].day.String(), "the deadline %s (%s)", want.name, want.code)
		}
	}
}

// compareAnswers expects that each answer can name its real day, and is late exactly if it was on the day. A holder
// whose task has arrived overdue is not late himself.
func compareAnswers(t *testing.T, onTheDay, late []recordedAnswer) {
	late = slicex.Filter(late, func(a recordedAnswer) bool { return a.Happened != nil })
	if !assert.Len(t, late, len(onTheDay)) {
		return
	}

	for i, a := range late {
		assert.False(t, a.Happened.Day.Before(a.earliest), "%s happened on %s, and takes no day before %s",
			a.Stage, a.Happened.Day, a.earliest)
		assert.Equal(t, onTheDay[i].Late && a.task.Overdue == nil, a.Late, "whether %s is late", a.Stage)
	}
}
