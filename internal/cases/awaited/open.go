package awaited

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Open holds the tasks and waits of one case, from which its methods decide what the case is really waiting for. They
// ignore finished tasks and closed waits.
type Open struct {
	Tasks []record.Task
	Waits []record.Wait
}

// Optional reports whether a task is an action that its holder may take, and not something that the case waits for. An
// optional stage is awaited after all when the case has nothing else open, because then nothing else can move the case.
func (o Open) Optional(p procedure.Procedure, t record.Task) bool {
	if !o.isMarkedOptional(p, t) {
		return false
	}
	required := func(other record.Task) bool { return other.Unfinished() && !o.isMarkedOptional(p, other) }
	return o.hasOpenWait() || slices.ContainsFunc(o.Tasks, required)
}

// isMarkedOptional reports whether the task's stage is optional, either always or during a wait that is now open. An
// amendment that has been opened with a deadline is not.
func (o Open) isMarkedOptional(p procedure.Procedure, t record.Task) bool {
	stage, _ := p.Stage(t.Stage)
	during := func(w record.Wait) bool { return w.Closed == nil && w.What != "" && w.What == stage.OptionalDuring }
	isDue := stage.Amends != nil && t.Due != nil
	return (stage.Optional && !isDue) || slices.ContainsFunc(o.Waits, during)
}

func (o Open) hasOpenWait() bool {
	return slices.ContainsFunc(o.Waits, func(w record.Wait) bool { return w.Closed == nil })
}

// ExplainsPause reports whether the paused deadline d needs no Item of its own, because an open wait or an unpaused
// task, such as supplying missing material (补正), accounts for the pause. It is always false for a pause that an
// official has ordered.
func (o Open) ExplainsPause(d record.Deadline) bool {
	if PausedByHand(d) {
		return false
	}
	return o.hasOpenWait() ||
		slices.ContainsFunc(o.Tasks, func(t record.Task) bool { return t.Unfinished() && !t.Paused })
}

// PausedByHand reports whether an official has paused the clock.
func PausedByHand(d record.Deadline) bool { return slices.Contains(procedure.PauseGrounds(), d.Ground) }
