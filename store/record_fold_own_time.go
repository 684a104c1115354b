package store

import (
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// This file lists the acts by which a person gives more time to his own task, whether or not its deadline has passed.

// personalAct is the act of a person whose consequences are now being recorded.
type personalAct struct {
	User string         `json:"user"`
	Unit string         `json:"unit"`
	Role procedure.Role `json:"role"`
	At   time.Time      `json:"at"`
	// Revised is the task whose answer has changed the form, if that is the act.
	Revised string `json:"revised,omitempty"`
	// MovedPeriod says that it has paused or extended a period of the whole case.
	MovedPeriod bool `json:"moved_period,omitempty"`
}

// followAct notes an act of a person, and forgets it when its consequences are over. A confirmed correction is not one person's.
func (f *fold) followAct(e procedure.Event) {
	isOver := f.c.Act != nil && e.At.Sub(f.c.Act.At) > oneStep
	switch {
	case e.Type == procedure.CaseCorrected && f.isExcuse(e), e.Actor == procedure.SystemSchedule:
		f.c.Act = nil
	case e.Actor.IsStaff():
		f.c.Act = &personalAct{User: e.Actor.User, Unit: e.Actor.Unit, Role: e.Actor.Role, At: db.Clean(e.At)}
		if e.Type != procedure.TaskAnswered {
			return
		}
		if p := payloadOf[procedure.Answered](e); p.Amends != nil {
			f.c.Act.Revised = p.Task
		}
	case isOver, !e.Actor.IsSystem():
		f.c.Act = nil
	}
}

// judgeOwnPeriod notes that the current act pauses or extends a running period of the whole case, and lists it if its person holds a task.
func (f *fold) judgeOwnPeriod(e procedure.Event, was, is record.Deadline) error {
	isMoved := e.Type == procedure.ClockPaused || is.Deadline.Due.After(was.Deadline.Due)
	if f.c.Act == nil || !isMoved || was.State != "running" || was.IsOfOneRound() || was.OnlyRunsOut(f.c.Kind) {
		return nil
	}
	f.c.Act.MovedPeriod = true
	tasks, err := f.tasks.currentItems()
	for _, it := range tasks {
		if it.value.State == record.TaskOpen && f.isOwnPost(it.value.Holder, tasks) {
			f.noteAlteration(e, record.AlteredOwnDeadline)
			break
		}
	}
	return err
}

// judgeOwnTask lists a task that gets more time from an act of its own holder.
func (c taskChange) judgeOwnTask() error {
	t, act := c.task, c.c.Act
	if act == nil {
		return nil
	}
	isOpened := c.event.Type == procedure.TaskOpened
	isRedated := c.event.Type == procedure.TaskRedated && c.was.Due != nil && t.Overdue == nil && givesMoreTime(t.Due, *c.was.Due)
	gainsTime := isRedated || isOpened && act.MovedPeriod
	isRepeated := isOpened && t.Round > 1
	if !gainsTime && !isRepeated {
		return nil
	}
	tasks, err := c.tasks.currentItems()
	for _, it := range tasks {
		gainsTime = gainsTime || c.restarts(&it.value)
	}
	if gainsTime && c.isOwnPost(t.Holder, tasks) {
		c.noteAlteration(c.event, record.AlteredOwnDeadline)
	}
	return err
}

// restarts reports whether the new task asks again, with a later deadline, for work that the acting person has left undone.
func (c taskChange) restarts(earlier *taskDoc) bool {
	t := c.task
	if !t.repeats(earlier) || earlier.ActorUser != c.c.Act.User || earlier.Due == nil || t.Due == nil || !t.Due.After(*earlier.Due) {
		return false
	}
	answer := procedure.First(earlier.Options, func(o procedure.Option) bool { return o.Answer == earlier.Answer })
	return answer.Effect != procedure.Forward || c.c.Act.Revised == earlier.ID
}

// isOwnPost reports whether the acting person is the holder h, or has acted in that post: now, in filing the case, or on one of tasks.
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
	return isPost(act.Unit, act.Role) || f.c.Initiator == act.User && isPost(f.c.Unit, f.c.InitiatorRole)
}
