package record

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// This file converts the stored rows of a case into a procedure.Snapshot, from which the server decides what a user
// may do. A case is "sealed" once it can no longer be withdrawn.

// Snapshot builds, from a case's rows, the state that permission checks read. of is the case's procedure. clocks are
// the case's deadlines; if the caller passes none, the snapshot has no clocks.
func (d Desk) Snapshot(of procedure.Procedure, clocks []Deadline, now time.Time) procedure.Snapshot {
	c := d.Case
	of.Confined = c.Confined // a migration does not change it
	snapshot := procedure.Snapshot{
		Procedure:  of,
		Now:        now,
		State:      c.State,
		Suspended:  c.Suspended,
		Applicant:  c.UnitName,
		Joined:     c.JoinedTo != "",
		Correction: c.Correction,
		Initiator:  procedure.Actor{User: c.Initiator, Name: c.InitiatorName, Unit: c.Unit, Role: c.InitiatorRole},
		Sealed:     of.Sealed != "" && c.State == procedure.Executing,
		Withdrawn:  c.WithdrawnAt != nil,

		EndRecorded: !c.State.Open(),
		IsSetAside:  c.EndCause == procedure.SetAside,
	}

	var halted []string
	hasSealingAnswer := false
	for _, t := range d.Tasks {
		stage, _ := of.Stage(t.Stage)
		if of.IsSealedBy(t.Stage) && (t.State == TaskDone || t.ClosedFor() == procedure.DropSilent) {
			hasSealingAnswer = true
		}
		if slices.Contains(of.Unsealed, t.Stage) {
			hasSealingAnswer = false
		}

		snapshot.Sealed = snapshot.Sealed || t.Paid()
		// the answer takes effect after its added signers
		signing := func(o Task) bool { return o.Parent == t.ID && o.Unfinished() }
		if of.WorkAcceptance != nil && t.Stage == of.WorkAcceptance.Stage && t.Answer == of.WorkAcceptance.Answer &&
			!slices.ContainsFunc(d.Tasks, signing) {
			snapshot.Bearers = append(snapshot.Bearers, t.Holder.Unit)
		}
		if t.Unfinished() {
			snapshot.Open = append(snapshot.Open, t.Stage)
		}
		if t.Unfinished() && stage.Halts != "" {
			halted = append(halted, stage.Halts)
		}
	}

	snapshot.Sealed = snapshot.Sealed || hasSealingAnswer
	for _, w := range d.Waits {
		if w.Closed == nil {
			snapshot.Open = append(snapshot.Open, w.What)
		}
	}

	for _, deadline := range clocks {
		snapshot.Clocks = append(snapshot.Clocks, deadline.clockSnapshot(slices.Contains(halted, deadline.Clock)))
	}
	snapshot.Tasks = d.taskSnapshots(of, snapshot.Clocks)

	snapshot.Passed = func(t procedure.TaskSnapshot) bool {
		option, _ := t.Stage.Option(t.Answer)
		hasEndedChain := of.Definition == "" && option.Effect == procedure.Stop
		return hasEndedChain || d.hasMovedPast(snapshot.Tasks, t)
	}
	return snapshot
}

// clockSnapshot returns the deadline as permission checks read it. held means that an open stage, and not a user, has
// paused the clock.
func (c Deadline) clockSnapshot(held bool) procedure.ClockSnapshot {
	isOrdered := slices.Contains(procedure.PauseGrounds(), c.Ground) || c.Ground == procedure.GroundDeferred
	return procedure.ClockSnapshot{
		Name:      c.Clock,
		Title:     c.Title,
		Most:      c.Deadline.Rule.Period.N,
		Extended:  c.Extended,
		IsDefault: c.Basis.IsDefault(),
		Stopped:   c.State == "stopped",
		Stands:    c.State == "paused",
		ByHand:    c.State == "paused" && !held && isOrdered,
		// without a period its day was named by the case
		Fixed: procedure.IsAnnouncedClock(c.Clock) || c.Deadline.Rule.Period.N == 0,
	}
}

// Unfinished reports whether somebody still has to act on a task.
func (t Task) Unfinished() bool { return t.State == TaskOpen || t.State == TaskBlocked }

// Paid reports whether the task's answer says that money has been paid.
func (t Task) Paid() bool {
	return t.State == TaskDone && t.Added == "" &&
		slices.ContainsFunc(t.Options, func(o procedure.Option) bool { return o.Pays && o.Answer == t.Answer })
}

// taskSnapshots returns the case's tasks as permission checks read them, each with its round's order, its running clock
// and its return targets.
func (d Desk) taskSnapshots(of procedure.Procedure, clockSnapshots []procedure.ClockSnapshot) []procedure.TaskSnapshot {
	type round struct {
		stage, lane string
		n           int
	}

	entered := map[round]int64{} // in which order
	again := map[round]bool{}    // asked again after one answer was taken back: the others stand in the next round
	for i, t := range d.Tasks {
		r := round{stage: t.Stage, lane: t.Lane, n: t.Round}
		if _, known := entered[r]; !known {
			entered[r] = int64(i)
		}
		again[r] = again[r] || t.ClosedFor() == procedure.DropTakenBack
	}

	running := map[string]*procedure.ClockSnapshot{}
	for i, k := range clockSnapshots {
		if !k.Stopped {
			running[k.Name] = &clockSnapshots[i]
		}
	}

	turns := make([]procedure.TaskSnapshot, 0, len(d.Tasks))
	for _, t := range d.Tasks {
		r := round{stage: t.Stage, lane: t.Lane, n: t.Round}
		for t.State == TaskDone && t.Added == "" && again[r] {
			r.n++
		}
		turn := t.taskSnapshot(of, entered[r])
		turn.Back = t.Returns
		if t.Returns == nil {
			turn.Back = d.stagesBefore(t.Stage)
		}
		turn.Clock = running[t.Clock]
		turns = append(turns, turn)
	}

	return turns
}

// taskSnapshot returns the task as permission checks read it. round is the order in which its round
// began within the case.
func (t Task) taskSnapshot(of procedure.Procedure, round int64) procedure.TaskSnapshot {
	stage, _ := of.Stage(t.Stage)
	stage.Sign = t.Sign
	u := procedure.TaskSnapshot{
		Task:      t.ID,
		Lane:      t.Lane,
		Parent:    t.Parent,
		Added:     t.Added,
		Stage:     stage,
		Options:   t.Options,
		Round:     round,
		Holder:    t.Holder,
		Owner:     t.Owner,
		Live:      t.Unfinished(),
		Blocked:   t.State == TaskBlocked,
		Done:      t.State == TaskDone,
		Answer:    t.Answer,
		Label:     t.Label,
		User:      t.ActorUser,
		For:       t.ActorFor,
		Name:      t.ActorName,
		Shut:      t.WhyClosed,
		EditsForm: stage.EditsForm && t.Added == "" && t.Owner == nil,
		Nudges:    t.UrgedToday,
		Unmanned:  t.Unmanned,
	}

	if t.ToldAt != nil {
		u.Told = *t.ToldAt
	}
	if t.UrgedAt != nil {
		u.Urged = *t.UrgedAt
	}
	if t.ReadAt != nil {
		u.Reader = cmp.Or(t.ReadBy, "同事")
	}

	return u
}

// stagesBefore returns the stages entered before a stage, each once, in order. They are the return targets of old tasks
// that record none.
func (d Desk) stagesBefore(stage string) []string {
	var names []string
	for _, s := range d.Stages {
		if s.Stage == stage {
			break
		}
		names = AppendOnce(names, s.Stage)
	}
	return names
}

// hasMovedPast reports whether a round later than that of task mine has ended, and an open round began after that.
// Parallel rounds do not count. all has the snapshots of d.Tasks, in the same order.
func (d Desk) hasMovedPast(all []procedure.TaskSnapshot, mine procedure.TaskSnapshot) bool {
	type span struct {
		opened, closed time.Time
		live           bool
	}

	later := map[int64]span{}
	for i, t := range d.Tasks {
		n := all[i].Round
		if n <= mine.Round || all[i].IsParallelTo(mine) {
			continue
		}
		s, known := later[n]
		if !known || t.OpenedAt.Before(s.opened) {
			s.opened = t.OpenedAt
		}
		if t.ClosedAt != nil && t.ClosedAt.After(s.closed) {
			s.closed = *t.ClosedAt
		}
		s.live = s.live || all[i].Live
		later[n] = s
	}

	for _, over := range later {
		for _, now := range later {
			if !over.live && now.live && !over.closed.After(now.opened) {
				return true
			}
		}
	}

	return false
}

// IsDeciding reports whether the task is held neither by a helper nor by an added signer, who only advise.
func (t Task) IsDeciding() bool { return t.Added == "" && t.Owner == nil }
