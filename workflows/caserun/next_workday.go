package caserun

import (
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// An official whose task arrives overdue, or on its last day, has until the end of the next working day. A deadline
// that can still be met stays on the task until it has passed, and only then gives way to the holder's own.
//
// Handing a task on gains no time. Whoever gets it back has the deadline that he had before, and whoever hands it on
// on his last day is late if it is not done by the end of that day.

// rungOwnDeadline marks the alarm at which a holder's own deadline replaces the one that his task has shown. It is
// never recorded as a reminder.
const rungOwnDeadline procedure.Rung = "own-deadline"

// workdayAfter is the next working day as it was computed on a day.
type workdayAfter struct {
	today calendar.Date
	next  calendar.Date
}

// stint records that a holder has had a task, and by when he had to do it.
type stint struct {
	Holder   procedure.Holder `json:"holder"`
	User     string           `json:"user,omitempty"` // who acted for the holder
	Due      time.Time        `json:"due"`
	StageDue time.Time        `json:"stage_due"` // the stint no longer counts once this deadline has moved
	// IsAnswerable is set if the holder himself handed the task on, on the last day of his time.
	IsAnswerable bool `json:"answerable,omitempty"`
}

func (s stint) isOf(h procedure.Holder) bool {
	return s.Holder.IsSame(h) || (h.User != "" && h.User == s.User)
}

// isPending reports whether the task still shows an earlier deadline. own may be nil.
func (own *ownDeadline) isPending() bool {
	return own != nil && own.alarm != nil && own.alarm.Rung == rungOwnDeadline
}

// holderDue returns the moment from which the task's holder is late.
func (t *task) holderDue() time.Time {
	if t.own != nil {
		return t.own.due
	}
	return t.round.clock.deadline.Due
}

// shownDue returns the deadline that the record gives for the task.
func (t *task) shownDue() time.Time {
	if t.own.isPending() {
		return t.own.alarm.At
	}
	return t.holderDue()
}

// isShortOfTime reports whether r is overdue or due today, and is of a kind whose new holders get the next working day.
func (state *caseState) isShortOfTime(r *Round, now time.Time) bool {
	if r.clock == nil || r.stage.Silence != procedure.Duty || !r.stage.HasReminders() || state.facts.Urgent {
		return false
	}

	due, _, _ := r.clock.due()
	if due == nil || due.After(calendar.DateOf(now).End()) {
		return false
	}
	isInHours := r.clock.deadline.Rule.Period.Unit == calendar.Hour || r.stage.UnitUntil(due) == calendar.Hour
	return !isInHours
}

// givesNextWorkday reports whether somebody who gets a task of r now has until the next working day. The day is known
// if the round's deadline was planned today, or prepareHandover has asked for it.
func (state *caseState) givesNextWorkday(ctx workflow.Context, r *Round) bool {
	now := state.now(ctx)
	today := calendar.DateOf(now)
	return state.isShortOfTime(r, now) && state.workday.today == today && state.isNew(ctx, gate.NextWorkday.At(today))
}

// prepareHandover comes before a command that may bring a task to somebody. It has the next working day computed if
// that is needed, and notes the deadline of the present holder.
func (c Case) prepareHandover(cmd procedure.Command) error {
	t := c.tasks[cmd.Task]
	if t == nil || t.round.clock == nil {
		return nil
	}

	today := calendar.DateOf(c.now(c.ctx))
	needsDay := t.mayReachSomebody(cmd) && c.isShortOfTime(t.round, c.now(c.ctx)) && c.workday.today != today
	if needsDay && c.UsesNewPath(gate.NextWorkday.At(today)) {
		request := activities.PlanRequest{Running: new(t.round.clock.deadline)}
		if _, err := c.runPlanActivity(c.ctx, request, t.round.label+"：下一个工作日"); err != nil {
			return err
		}
		if err := c.checkCommand(cmd); err != nil { // the case has gone on meanwhile
			return err
		}
	}

	t.noteStint(cmd, today)
	return nil
}

// mayReachSomebody reports whether cmd can give t, or another task of its round, to somebody who could not act before.
func (t *task) mayReachSomebody(cmd procedure.Command) bool {
	switch cmd.Action {
	case procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
		procedure.ActRemoveSigner, procedure.ActReseat:
		return true
	case procedure.ActRead:
		return t.unmanned
	case procedure.ActAnswer:
		isBlocked := func(o *task) bool { return o.state == taskBlocked }
		othersWait := len(t.round.waiting) > 0 || slices.ContainsFunc(t.round.tasks, isBlocked)
		return t.unmanned || t.owner != nil || t.parent != nil || othersWait
	}
	return false
}

// noteStint records the deadline of t's holder if cmd ends his work on it.
func (t *task) noteStint(cmd procedure.Command, today calendar.Date) {
	if cmd.Action == procedure.ActReseat && len(cmd.Seats) > 0 && cmd.Seats[0].Newcomer {
		t.stints = slices.DeleteFunc(t.stints, func(s stint) bool { return s.isOf(t.holder) })
		return
	}

	handsOn := cmd.Action == procedure.ActTransfer || cmd.Action == procedure.ActDelegate ||
		cmd.Action == procedure.ActAddBefore
	endsWork := handsOn || cmd.Action == procedure.ActAnswer || cmd.Action == procedure.ActReseat
	if !endsWork || t.state != taskOpen || t.unmanned || t.round.clock.IsPaused() {
		return
	}

	s := stint{Holder: t.holder, Due: t.holderDue(), StageDue: t.round.clock.deadline.Due}
	if t.holder.IsHeldBy(cmd.Actor) {
		s.User = cmd.Actor.User
		s.IsAnswerable = handsOn && s.Due.Equal(today.End())
	}
	t.stints = append(t.stints, s)
}

// findStint returns the last stint that t's holder has had on the same work under the same deadline, or nil. It may
// belong to an earlier round, whose answer was taken back or returned.
func (state *caseState) findStint(t *task) *stint {
	for _, o := range append([]*task{t}, state.otherTasksOfWork(t)...) {
		for _, s := range slices.Backward(o.stints) {
			if s.isOf(t.holder) && s.StageDue.Equal(t.round.clock.deadline.Due) {
				return &s
			}
		}
	}
	return nil
}

// otherTasksOfWork returns the other tasks of t's round, and those of the rounds that it repeats, newest first.
func (state *caseState) otherTasksOfWork(t *task) (tasks []*task) {
	for _, id := range slices.Backward(state.order) {
		if o := state.tasks[id]; o != t && o.round.isSameWorkAs(t.round) {
			tasks = append(tasks, o)
		}
	}
	return tasks
}

// carryDelayOver keeps t's holder late if he has missed the same deadline in a round that t's repeats.
func (state *caseState) carryDelayOver(t *task) {
	clock := t.round.clock
	for _, o := range state.otherTasksOfWork(t) {
		r := o.round
		hadSameDeadline := !r.ended.IsZero() && r.clock != nil && r.clock.deadline.Due.Equal(clock.deadline.Due)
		if !hadSameDeadline || r.clock == clock || !o.holder.IsSame(t.holder) {
			continue
		}

		_, wasAnsweredLate := r.clock.missed[o.holder]
		wasDroppedLate := o.state == taskClosed && !o.unmanned && o.isLate(r.ended)
		if wasAnsweredLate || wasDroppedLate {
			clock.noteMissedBy(stint{Holder: t.holder, Due: o.holderDue()})
			return
		}
	}
}

func (r *Round) isSameWorkAs(o *Round) bool {
	return r.stage.Name == o.stage.Name && r.set == o.set && r.subject == o.subject && r.lane.name == o.lane.name
}

// startWorkdayDeadline is startHolderDeadline for a round that givesNextWorkday.
func (state *caseState) startWorkdayDeadline(t *task, now time.Time) *procedure.Redated {
	clock, earlier := t.round.clock, state.findStint(t)
	if earlier != nil && earlier.IsAnswerable && !now.Before(earlier.Due) {
		clock.noteMissedBy(*earlier)
		t.own = &ownDeadline{due: earlier.Due}
		return state.ownDeadlinePayload(t)
	}

	state.carryDelayOver(t)
	if missed, wasLate := clock.missed[t.holder]; wasLate && t.round.isOverdue(now) {
		if t.own == nil && missed.Equal(clock.deadline.Due) {
			return nil
		}
		t.own = &ownDeadline{due: missed}
		return state.ownDeadlinePayload(t)
	}

	due := state.workday.next.End()
	if earlier != nil && now.Before(earlier.Due) {
		due = earlier.Due
	}
	return state.giveTimeUntil(t, due, t.shownDue(), now)
}

// giveTimeUntil makes due the deadline of t's holder. The task goes on showing the deadline shown if that is earlier
// and can still be met. It returns the deadline that the task shows from now on, or nil if that stays as it is.
func (state *caseState) giveTimeUntil(t *task, due, shown, now time.Time) *procedure.Redated {
	switch {
	case !due.After(t.round.clock.deadline.Due):
		t.own = nil
	case now.Before(shown) && shown.Before(due):
		t.own = &ownDeadline{due: due, alarm: &procedure.Alarm{At: shown, Rung: rungOwnDeadline}}
	default:
		t.own = &ownDeadline{due: due, alarm: &procedure.Alarm{At: due, Rung: procedure.RungRed}}
		return state.ownDeadlinePayload(t)
	}
	return nil
}

// showOwnDeadline replaces the deadline that t has shown, and that has just passed, by its holder's own.
func (c Case) showOwnDeadline(t *task) {
	passed := t.own.alarm.At
	t.own.alarm = &procedure.Alarm{At: t.own.due, Rung: procedure.RungRed}
	t.own.cameOnLastDay = true

	var handedOnBy *procedure.Holder
	if i := slices.IndexFunc(t.stints, func(s stint) bool { return s.IsAnswerable && s.Due.Equal(passed) }); i >= 0 {
		t.round.clock.noteMissedBy(t.stints[i])
		handedOnBy = new(t.stints[i].Holder)
	}

	p := c.ownDeadlinePayload(t)
	p.Overdue.HandedOnBy = handedOnBy
	c.emit(c.ctx, procedure.TaskRedated, procedure.SystemClock, "", p)
}

// noteMissedBy stores that the holder of s has missed his deadline.
func (clock *Clock) noteMissedBy(s stint) {
	if clock.missed == nil {
		clock.missed = map[procedure.Holder]time.Time{}
	}
	clock.missed[s.Holder] = s.Due
	if clock.missedBy == nil && s.Due.Equal(clock.deadline.Due) {
		clock.missedBy = new(s.Holder)
	}
}
