package caserun

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// snapshot returns the case's state for the permission check (procedure.Snapshot). It includes only the tasks that the
// command can depend on: a long-running case has thousands.
func (c Case) snapshot(cmd procedure.Command) procedure.Snapshot {
	d := procedure.Snapshot{
		Procedure:  c.def,
		Now:        c.caseState.now(c.ctx),
		State:      c.state,
		Initiator:  c.filing.Initiator,
		Sealed:     c.irrevocable && !c.unsealed,
		Withdrawn:  c.isWithdrawn,
		Bearers:    c.executing,
		Amended:    c.amended,
		Figures:    c.filing.Figures,
		Joined:     c.lead != "",
		Objections: c.objections,
		Passed: func(t procedure.TaskSnapshot) bool {
			r := c.tasks[t.Task].round
			return !c.isAwaitingAnswers(r) && r.lane.previous != r
		},
	}

	d.Procedure.Confined = c.filing.Confined // a migration does not change it
	dependsOnStage := cmd.Action == procedure.ActAmend || cmd.Action == procedure.ActCloseReview || cmd.IsDeferral()
	if dependsOnStage || c.everOpened {
		d.Open = c.openNames()
	}
	if p := c.correction.pending; p != nil {
		d.Correction = &p.PendingCorrection
	}
	if c.caseState.isOver() {
		d.State = procedure.Terminated
	}
	if c.suspended != nil {
		d.Suspended = &procedure.Suspension{Since: *c.suspended}
	}

	switch t := c.tasks[cmd.Task]; {
	case cmd.Action == procedure.ActAmend: // an agent's right depends on the agent's open tasks
		for _, open := range c.liveTasks() {
			d.Tasks = append(d.Tasks, open.snapshot(c.caseState))
		}
	case t == nil:
	case cmd.Action == procedure.ActTakeBack: // who has acted after it?
		d.Tasks = make([]procedure.TaskSnapshot, 0, len(c.order))
		for _, id := range c.order {
			d.Tasks = append(d.Tasks, c.tasks[id].snapshot(c.caseState))
		}
	default:
		d.Tasks = make([]procedure.TaskSnapshot, 0, len(t.round.tasks))
		for _, o := range t.round.tasks {
			d.Tasks = append(d.Tasks, o.snapshot(c.caseState))
		}
	}

	d.Clocks = make([]procedure.ClockSnapshot, 0, len(c.clocks))
	for _, clock := range c.clocks {
		d.Clocks = append(d.Clocks, clock.snapshot())
	}
	return d
}

func (clock *Clock) snapshot() procedure.ClockSnapshot {
	return procedure.ClockSnapshot{
		Name:     clock.name,
		Title:    clock.title,
		Most:     clock.deadline.Rule.Period.N,
		Stopped:  clock.stopped,
		Stands:   clock.IsPaused(),
		ByHand:   clock.ordered && !clock.held,
		Fixed:    clock.fixed,
		Extended: clock.extended,
		// Extending a share also extends the period that it is part of.
		IsDefault: clock.basis.IsDefault() && (clock.partOf == nil || clock.partOf.basis.IsDefault()),
	}
}

func (t *task) snapshot(state *caseState) procedure.TaskSnapshot {
	r := t.round
	u := procedure.TaskSnapshot{
		Task:      t.id,
		Lane:      r.lane.name,
		Added:     t.added,
		Stage:     r.stage,
		Options:   r.stage.Options,
		Round:     r.opened,
		Holder:    t.holder,
		Owner:     t.owner,
		Live:      t.isLive(),
		Blocked:   t.state == taskBlocked,
		Late:      r.hasEnded(),
		Done:      t.state == taskDone,
		Answer:    t.answer,
		User:      t.actor.User,
		For:       t.actor.For,
		Name:      t.actor.Title(),
		EditsForm: r.stage.EditsForm && t.owner == nil && t.parent == nil && state.applyFacts != nil,
		Back:      r.lane.returnTargets(r.stage.Name),
	}

	if t.parent != nil {
		u.Parent, u.Options = t.parent.id, procedure.SignerOptions()
	}

	if t.state == taskDone {
		u.Label = t.label()
	} else if !u.Live || u.Late {
		_, why := r.dropReason()
		u.Shut = cmp.Or(t.shut, why)
	}

	if r.clock != nil && !r.clock.stopped {
		u.Clock = new(r.clock.snapshot())
	}
	u.Alone = r.superior == nil
	if n := len(t.told); n > 0 {
		u.Told = t.told[n-1]
	}
	if n := len(t.urges); n > 0 {
		u.Urged = t.urges[n-1]
		u.Nudges = t.countUrgesOnDay(calendar.DateOf(u.Urged))
	}

	return u
}
