package store

import (
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file detects that a person has given their own task more time, whether or not its deadline had passed. Such
// actions are "listed": they are recorded as alterations of the case, which auditors review.

// personalAct says who took the latest action and when. The events that directly follow are attributed to it.
type personalAct struct {
	User string         `json:"user"`
	Unit string         `json:"unit"`
	Role procedure.Role `json:"role"`
	At   time.Time      `json:"at"`
	// MovedPeriod says that it has paused or extended a period of the whole case.
	MovedPeriod bool `json:"moved_period,omitempty"`
}

// ownPause is a listed pause that has not ended, with the deadline before it.
type ownPause struct {
	Seq int64     `json:"seq"`
	Due time.Time `json:"due"`
}

// leastGain is how far a deadline that is counted in hours may move without counting as more time. It allows for the
// minutes that it takes to undo a mistake.
const leastGain = 10 * time.Minute

func isLater(due, than time.Time) bool { return due.Sub(than) > leastGain }

// followAct notes an act of a person, and forgets it when its consequences are over. A confirmed correction is
// not one person's.
func (f *fold) followAct(e procedure.Event) {
	isOver := f.c.Act != nil && e.At.Sub(f.c.Act.At) > oneStep
	switch {
	case e.Type == procedure.CaseCorrected && payloadOf[procedure.Corrected](e).Proposal != 0,
		e.Actor == procedure.SystemSchedule:
		f.c.Act = nil
	case e.Type == procedure.TaskRead: // it has no consequences
	case e.Actor.IsStaff():
		f.c.Act = &personalAct{User: e.Actor.User, Unit: e.Actor.Unit, Role: e.Actor.Role, At: db.Clean(e.At)}
	case isOver, !e.Actor.IsSystem():
		f.c.Act = nil
	}
}

// followJoin treats the return of a joined case (并案) as a consequence of the act that has joined it, unless
// an official separates it. The record of this case does not say who has ended or revised the other one, and it
// may be the same person.
func (f *fold) followJoin(e procedure.Event) {
	joined := payloadOf[procedure.Joined](e)
	if joined.Into == "" { // this is the lead case
		return
	}

	if !joined.Undone {
		if act := f.c.Act; act != nil {
			f.c.JoiningAct = &personalAct{User: act.User, Unit: act.Unit, Role: act.Role}
		}
		return
	}

	if f.c.JoiningAct != nil && !e.Actor.IsStaff() {
		f.c.Act = f.c.JoiningAct
		f.c.Act.At = db.Clean(e.At)
	}
	f.c.JoiningAct = nil
}

// judgeOwnPeriod notes that the current action pauses or extends a running period of the whole case. If the acting
// person holds an open task, it records that as an alteration.
func (f *fold) judgeOwnPeriod(e procedure.Event, was, is record.Deadline) error {
	isPaused := e.Type == procedure.ClockPaused
	if e.Type == procedure.ClockResumed && !is.Deadline.Open {
		f.endOwnPause(is.Clock, is.Deadline.Due)
	}
	isMoved := isPaused || isLater(is.Deadline.Due, was.Deadline.Due)
	if f.c.Act == nil || !isMoved || was.State != "running" || was.IsOfOneRound() || was.OnlyRunsOut(f.c.Kind) {
		return nil
	}

	f.c.Act.MovedPeriod = true
	tasks, err := f.tasks.currentItems()
	for _, it := range tasks {
		if it.value.State == record.TaskOpen && f.isOwnPost(it.value.Holder, tasks) {
			f.noteAlteration(e, record.AlteredOwnDeadline)
			if isPaused {
				f.beginOwnPause(e, is.Clock, was.Deadline.Due)
			}
			break
		}
	}

	return err
}

// judgeOwnTask records an alteration if a task gets more time from an action of its own holder.
func (c taskChange) judgeOwnTask() error {
	t, act := c.task, c.c.Act
	isRedated := c.event.Type == procedure.TaskRedated
	if isRedated && t.Due != nil {
		c.endOwnPause(t.ID, *t.Due)
	}

	if act == nil {
		return nil
	}
	isOpened := c.event.Type == procedure.TaskOpened
	isMoved := isRedated && c.was.Due != nil && t.Overdue == nil && (t.Paused || isLater(*t.Due, *c.was.Due))
	gainsTime := isMoved || (isOpened && act.MovedPeriod)
	isRepeated := isOpened && t.Round > 1 && t.Added == "" && t.Due != nil
	if !gainsTime && !isRepeated {
		return nil
	}

	tasks, err := c.tasks.currentItems()
	if (gainsTime || c.restartsAlone(tasks)) && c.isOwnPost(t.Holder, tasks) {
		c.noteAlteration(c.event, record.AlteredOwnDeadline)
		if t.Paused {
			c.beginOwnPause(c.event, t.ID, *c.was.Due)
		}
	}

	return err
}

// restartsAlone reports whether the new task is due later than the last round of its stage, and nobody but the acting
// person has answered a step between them. It does not matter how the case came back to the stage. A round that ended
// in silence or became moot is ignored.
func (c taskChange) restartsAlone(tasks map[string]*item[taskDoc]) bool {
	t := c.task
	var lastRound, lastOfOthers int64 // the events that have opened them
	for _, it := range tasks {
		o := &it.value
		wasOwed := o.ClosedFor() != procedure.DropSilent && o.ClosedFor() != procedure.DropMoot
		isOtherStep := o.Stage != t.Stage && o.Stage != procedure.ConfirmationStage && o.Lane == t.Lane && o.Added == ""
		switch {
		case t.repeats(o) && wasOwed && o.Due != nil && isLater(*t.Due, *o.Due):
			lastRound = max(lastRound, it.seq)
		case isOtherStep && o.State == record.TaskDone && o.ActorUser != c.c.Act.User:
			lastOfOthers = max(lastOfOthers, it.seq)
		}
	}
	return lastRound > lastOfOthers
}

// beginOwnPause remembers that e was recorded as an alteration because it paused the task or clock id. A pause is
// recorded at once, because it may never end.
func (f *fold) beginOwnPause(e procedure.Event, id string, due time.Time) {
	if f.c.OwnPauses == nil {
		f.c.OwnPauses = map[string]ownPause{}
	}
	f.c.OwnPauses[id] = ownPause{Seq: e.Seq, Due: db.Clean(due)}
}

// endOwnPause retracts the alteration for the pause of the task or clock id, if the new deadline is no later than the
// old one.
func (f *fold) endOwnPause(id string, due time.Time) {
	if pause, isListed := f.c.OwnPauses[id]; isListed && !isLater(due, pause.Due) {
		f.retractAlteration(pause.Seq, record.AlteredOwnDeadline)
	}
	delete(f.c.OwnPauses, id)
}

// isOwnPost reports whether the acting person is the holder h, or has acted in that post: now, in filing the case,
// or on one of tasks.
func (f *fold) isOwnPost(h procedure.Holder, tasks map[string]*item[taskDoc]) bool {
	act := f.c.Act
	if h.User != "" {
		return h.User == act.User
	}
	isPost := func(unit string, role procedure.Role) bool { return h.Unit == unit && (h.Role == "" || h.Role == role) }
	for _, it := range tasks {
		if t := &it.value; t.ActorUser == act.User && isPost(t.Holder.Unit, t.Holder.Role) {
			return true
		}
	}
	return isPost(act.Unit, act.Role) || (f.c.Initiator == act.User && isPost(f.c.Unit, f.c.InitiatorRole))
}
