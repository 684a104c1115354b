package workflowtest

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Moments returns the time of each event of a type, followed by the text that says gives for its payload. It skips
// events for which that text is empty.
func Moments[T any](events []procedure.Event, kind procedure.EventType, says func(T) string) (all []string) {
	for _, e := range events {
		if e.Type == kind && says(Payload[T](e)) != "" {
			all = append(all, e.At.In(calendar.Zone).Format("01-02 15:04 ")+says(Payload[T](e)))
		}
	}
	return all
}

// Payload decodes the data of an event.
func Payload[T any](e procedure.Event) T {
	var p T
	if err := json.Unmarshal(e.Data, &p); err != nil {
		panic(err)
	}
	return p
}

// All lists the payloads of the events of a type.
func All[T any](c *Harness, kind procedure.EventType) []T {
	var out []T
	for _, e := range c.Of(kind) {
		out = append(out, Payload[T](e))
	}
	return out
}

// One is the payload of the only event of a type.
func One[T any](c *Harness, kind procedure.EventType) T {
	c.T.Helper()
	found := All[T](c, kind)
	require.Len(c.T, found, 1, "events of type %s", kind)
	return found[0]
}

// When is the moment of an event in the zone of the case.
func When(e procedure.Event) string { return e.At.In(calendar.Zone).Format("2006-01-02 15:04") }

// FirstOf returns the first event of a type, or the zero event.
func FirstOf(events []procedure.Event, kind procedure.EventType) procedure.Event {
	for _, e := range events {
		if e.Type == kind {
			return e
		}
	}
	return procedure.Event{}
}

// Task finds the one open task of a stage, at a unit where several are open.
func (c *Harness) Task(stage, unit string) procedure.Opened {
	c.T.Helper()
	c.Mu.Lock()
	defer c.Mu.Unlock()
	ended := map[string]bool{}
	var found []procedure.Opened

	for _, e := range c.Events {
		switch e.Type {
		case procedure.TaskAnswered:
			ended[Payload[procedure.Answered](e).Task] = true
		case procedure.TaskClosed:
			ended[Payload[procedure.Dropped](e).Task] = true
		case procedure.TaskReopened:
			delete(ended, Payload[procedure.Tasked](e).Task)
		}
	}

	for _, e := range c.Events {
		if e.Type == procedure.TaskOpened {
			o := Payload[procedure.Opened](e)
			if o.Stage == stage && (unit == "" || o.Holder.Unit == unit) && !ended[o.Task] {
				found = append(found, o)
			}
		}
	}

	require.NotEmpty(c.T, found, "no open task of %s at %s", stage, unit)
	return found[0]
}

// Count tells how many events of a type there are.
func (c *Harness) Count(t procedure.EventType) int {
	n := 0
	for _, e := range c.Events {
		if e.Type == t {
			n++
		}
	}
	return n
}

// LastIsClose requires that the last event closes the case in the name of by, and that no task is open. It returns the
// outcome.
func (c *Harness) LastIsClose(by procedure.Actor) procedure.Outcome {
	c.T.Helper()
	last := c.Events[len(c.Events)-1]
	require.Equal(c.T, procedure.CaseClosed, last.Type)
	require.Equal(c.T, by, last.Actor)
	open := map[string]bool{}
	for _, e := range c.Events {
		switch e.Type {
		case procedure.TaskOpened:
			open[Payload[procedure.Opened](e).Task] = true
		case procedure.TaskReopened:
			open[Payload[procedure.Tasked](e).Task] = true
		case procedure.TaskAnswered:
			delete(open, Payload[procedure.Answered](e).Task)
		case procedure.TaskClosed:
			delete(open, Payload[procedure.Dropped](e).Task)
		}
	}

	require.Empty(c.T, open, "tasks open after the end")
	return Payload[procedure.Closed](last).Outcome
}

// OpenedAt lists the tasks a stage has opened at a unit, in order.
func (c *Harness) OpenedAt(stage, unit string) []procedure.Opened {
	return slices.DeleteFunc(All[procedure.Opened](c, procedure.TaskOpened), func(o procedure.Opened) bool {
		return o.Stage != stage || (unit != "" && o.Holder.Unit != unit)
	})
}

// Of lists the events of a type.
func (c *Harness) Of(kind procedure.EventType) []procedure.Event {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	var out []procedure.Event
	for _, e := range c.Events {
		if e.Type == kind {
			out = append(out, e)
		}
	}
	return out
}

// Path lists the rounds in the order they were entered.
func (c *Harness) Path() string {
	var out []string
	for _, p := range All[procedure.Entered](c, procedure.StageEntered) {
		out = append(out, p.Stage+string(rune('0'+p.Round)))
	}
	return strings.Join(out, " ")
}

// EnteredAt returns when each round of a stage opened.
func (c *Harness) EnteredAt(stage string) (moments []string) {
	for _, e := range c.Of(procedure.StageEntered) {
		if Payload[procedure.Entered](e).Stage == stage {
			moments = append(moments, When(e))
		}
	}
	return moments
}
