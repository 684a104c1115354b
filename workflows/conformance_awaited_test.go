package workflows

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// linkedWaits have no day of their own: a linked case, or a call that turns into a task when it fails, has it.
var linkedWaits = []string{procedure.WaitChild, procedure.WaitJoined, procedure.WaitRemedy, procedure.WaitCall}

// awaitedFaults says where a record rests without an owner or a day. It is applied to every script.
func awaitedFaults(p procedure.Procedure, events []procedure.Event) (faults []string) {
	fault := func(format string, args ...any) { faults = append(faults, fmt.Sprintf(format, args...)) }
	var open awaited.Open
	ended := func(id string) {
		open.Tasks = slices.DeleteFunc(open.Tasks, func(t record.Task) bool { return t.ID == id })
	}
	for i, e := range events {
		switch e.Type {
		case procedure.TaskOpened:
			o := payload[procedure.Opened](e)
			open.Tasks = append(open.Tasks, record.Task{ID: o.Task, Stage: o.Stage, Title: o.Title, State: record.TaskOpen})
			if o.Holder.Unit == "" {
				fault("the task %s has no holder", o.Title)
			}
		case procedure.TaskReopened:
			open.Tasks = append(open.Tasks, record.Task{ID: payload[procedure.Tasked](e).Task, State: record.TaskOpen})
		case procedure.TaskAnswered, procedure.TaskClosed:
			ended(payload[procedure.Tasked](e).Task)
		case procedure.WaitOpened:
			w := payload[procedure.Waiting](e)
			open.Waits = append(open.Waits, record.Wait{Wait: w.Wait, What: w.What, For: w.For})
			// A matter that is admitted for the long term has no last day. Its reports are what it waits for.
			if w.Outside && w.Until == nil && !slices.Contains(linkedWaits, w.What) && w.What != "execution" {
				fault("the wait %s has no day, no owner and no linked case", w.For)
			}
		case procedure.WaitClosed:
			closed := payload[procedure.Waiting](e).Wait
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

func TestConformance_NoticesAWaitWithoutADay(t *testing.T) {
	t.Parallel()
	event := func(when string, kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, at(when), procedure.SystemEngine, "", payload)
	}
	wait := procedure.Waiting{Wait: "w", What: "reply", For: "回复", Outside: true}
	require.Equal(t, []string{"the wait 回复 has no day, no owner and no linked case", "after event 0 the case rests without a task or a wait"},
		awaitedFaults(procedure.Procedure{}, []procedure.Event{
			event("2026-09-07 10:00", procedure.WaitOpened, wait),
			event("2026-09-08 10:00", procedure.WaitClosed, wait),
			event("2026-09-09 10:00", procedure.CaseClosed, procedure.Closed{}),
		}))
}
