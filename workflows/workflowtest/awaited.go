package workflowtest

import (
	"fmt"
	"slices"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// linkedWaits are the waits that need no deadline of their own. They wait for another case, or for an external call
// that turns into a task if it fails.
var linkedWaits = []string{procedure.WaitChild, procedure.WaitJoined, procedure.WaitRemedy, procedure.WaitCall}

// AwaitedFaults checks in an event log that the case never waits without somebody responsible or a due day, and returns
// the violations. It is applied to every script.
func AwaitedFaults(p procedure.Procedure, events []procedure.Event) (faults []string) {
	fault := func(format string, args ...any) { faults = append(faults, fmt.Sprintf(format, args...)) }
	var open awaited.Open
	ended := func(id string) {
		open.Tasks = slices.DeleteFunc(open.Tasks, func(t record.Task) bool { return t.ID == id })
	}
	for i, e := range events {
		switch e.Type {
		case procedure.TaskOpened:
			o := Payload[procedure.Opened](e)
			open.Tasks = append(open.Tasks, record.Task{
				ID:    o.Task,
				Stage: o.Stage,
				Title: o.Title,
				State: record.TaskOpen,
			})
			if o.Holder.Unit == "" {
				fault("the task %s has no holder", o.Title)
			}
		case procedure.TaskReopened:
			open.Tasks = append(open.Tasks, record.Task{ID: Payload[procedure.Tasked](e).Task, State: record.TaskOpen})
		case procedure.TaskAnswered, procedure.TaskClosed:
			ended(Payload[procedure.Tasked](e).Task)
		case procedure.WaitOpened:
			w := Payload[procedure.Waiting](e)
			open.Waits = append(open.Waits, record.Wait{Wait: w.Wait, What: w.What, For: w.For})
			// A matter that is admitted for the long term has no last day. Its reports are what it waits for.
			if w.Outside && w.Until == nil && !slices.Contains(linkedWaits, w.What) && w.What != "execution" {
				fault("the wait %s has no day, no owner and no linked case", w.For)
			}
		case procedure.WaitClosed:
			closed := Payload[procedure.Waiting](e).Wait
			open.Waits = slices.DeleteFunc(open.Waits, func(w record.Wait) bool { return w.Wait == closed })
		}

		rests := i+1 < len(events) && events[i+1].At.After(e.At)
		required := slices.ContainsFunc(open.Tasks, func(t record.Task) bool { return !open.Optional(p, t) })
		if rests && !required && len(open.Waits) == 0 {
			fault("after event %d the case rests without a task or a wait", e.Seq)
		}
	}

	return faults
}
