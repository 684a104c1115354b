package projection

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
func (f *Fold) followAct(e procedure.Event) {
	isOver := f.Doc.Act != nil && e.At.Sub(f.Doc.Act.At) > oneStep
	switch {
	case e.Type == procedure.CaseCorrected && procedure.PayloadOf[procedure.Corrected](e).Proposal != 0,
		e.Actor == procedure.SystemSchedule:
		f.Doc.Act = nil
	case e.Type == procedure.TaskRead: // it has no consequences
	case e.Actor.IsStaff():
		f.Doc.Act = &personalAct{User: e.Actor.User, Unit: e.Actor.Unit, Role: e.Actor.Role, At: db.Clean(e.At)}
	case isOver, !e.Actor.IsSystem():
		f.Doc.Act = nil
	}
}

// followJoin treats the return of a joined case (并案) as a consequence of the act that has joined it, unless
// an official separates it. The record of this case does not say who has ended or revised the other one, and it
// may be the same person.
func (f *Fold) followJoin(e procedure.Event) {
	joined := procedure.PayloadOf[procedure.Joined](e)
	if joined.Into == "" { // this is the lead case
		return
	}

	if !joined.Undone {
		if act := f.Doc.Act; act != nil {
			f.Doc.JoiningAct = &personalAct{User: act.User, Unit: act.Unit, Role: act.Role}
		}
		return
	}

	if f.Doc.JoiningAct != nil && !e.Actor.IsStaff() {
		f.Doc.Act = f.Doc.JoiningAct
		f.Doc.Act.At = db.Clean(e.At)
	}
	f.Doc.JoiningAct = nil
}

// judgeOwnPeriod notes that the current action pauses or extends a running period of the whole case. If the acting
// person holds an open task, it records that as an alteration.
func (f *Fold) judgeOwnPeriod(e procedure.Event, was, is record.Deadline) error {
	isPaused := e.Type == procedure.ClockPaused
	if e.Type == procedure.ClockResumed && !is.Deadline.Open {
		f.endOwnPause(is.Clock, is.Deadline.Due)
	}
	isMoved := isPaused || isLater(is.Deadline.Due, was.Deadline.Due)
	if f.Doc.Act == nil || !isMoved || was.State != "running" || was.IsOfOneRound() || was.OnlyRunsOut(f.Doc.Kind) {
		return nil
	}

	f.Doc.Act.MovedPeriod = true
	tasks, err := f.Tasks.currentItems()
	for _, it := range tasks {
		if it.Value.State == record.TaskOpen && f.isOwnPost(it.Value.Holder, tasks) {
			f.NoteAlteration(e, record.AlteredOwnDeadline)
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
	t, act := c.task, c.Doc.Act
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

	tasks, err := c.Tasks.currentItems()
	if (gainsTime || c.restartsAlone(tasks)) && c.isOwnPost(t.Holder, tasks) {
		c.NoteAlteration(c.event, record.AlteredOwnDeadline)
		if t.Paused {
			c.beginOwnPause(c.event, t.ID, *c.was.Due)
		}
	}

	return err
}

// restartsAlone reports whether the new task is due later than the last round of its stage, and nobody but the acting
// person has answered a step between them. It does not matter how the case came back to the stage. A round that ended
// in silence or became moot is ignored.
func (c taskChange) restartsAlone(tasks map[string]*Item[TaskDoc]) bool {
	t := c.task
	var lastRound, lastOfOthers int64 // the events that have opened them
	for _, it := range tasks {
		o := &it.Value
		wasOwed := o.ClosedFor() != procedure.DropSilent && o.ClosedFor() != procedure.DropMoot
		isOtherStep := o.Stage != t.Stage && o.Stage != procedure.ConfirmationStage && o.Lane == t.Lane && o.Added == ""
		switch {
		case t.repeats(o) && wasOwed && o.Due != nil && isLater(*t.Due, *o.Due):
			lastRound = max(lastRound, it.Seq)
		case isOtherStep && o.State == record.TaskDone && o.ActorUser != c.Doc.Act.User:
			lastOfOthers = max(lastOfOthers, it.Seq)
		}
	}
	return lastRound > lastOfOthers
}

// beginOwnPause remembers that e was recorded as an alteration because it paused the task or clock id. A pause is
// recorded at once, because it may never end.
func (f *Fold) beginOwnPause(e procedure.Event, id string, due time.Time) {
	if f.Doc.OwnPauses == nil {
		f.Doc.OwnPauses = map[string]ownPause{}
	}
	f.Doc.OwnPauses[id] = ownPause{Seq: e.Seq, Due: db.Clean(due)}
}

// endOwnPause retracts the alteration for the pause of the task or clock id, if the new deadline is no later than the
// old one.
func (f *Fold) endOwnPause(id string, due time.Time) {
	if pause, isListed := f.Doc.OwnPauses[id]; isListed && !isLater(due, pause.Due) {
		f.retractAlteration(pause.Seq, record.AlteredOwnDeadline)
	}
	delete(f.Doc.OwnPauses, id)
}

// isOwnPost reports whether the acting person is the holder h, or has acted in that post: now, in filing the case,
// or on one of tasks.
func (f *Fold) isOwnPost(h procedure.Holder, tasks map[string]*Item[TaskDoc]) bool {
	act := f.Doc.Act
	if h.User != "" {
		return h.User == act.User
	}
	isPost := func(unit string, role procedure.Role) bool { return h.Unit == unit && (h.Role == "" || h.Role == role) }
	for _, it := range tasks {
		if t := &it.Value; t.ActorUser == act.User && isPost(t.Holder.Unit, t.Holder.Role) {
			return true
		}
	}
	return isPost(act.Unit, act.Role) || (f.Doc.Initiator == act.User && isPost(f.Doc.Unit, f.Doc.InitiatorRole))
}
