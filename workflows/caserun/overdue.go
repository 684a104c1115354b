package caserun

import (
	"cmp"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// An official (holder) cannot be late with a task before receiving it. A task that arrives after its stage's deadline
// therefore gets a deadline of its own (procedure.Overdue). The deadline of the stage stays as it is. The holder has
// until the end of the next working day (see next_workday.go), or of the same day if the task is urgent or its period
// counts in hours.

// ownDeadline is the deadline of a task that reached its holder late.
type ownDeadline struct {
	due   time.Time
	alarm *procedure.Alarm // the next reminder: the overdue warning (红牌), then escalation to the superior

	cameOnLastDay bool // the task reached its holder before the deadline that it showed had passed
	wasSuspended  bool // the case was suspended until that deadline's last day, or longer
}

// usesOwnDeadlines reports whether a task that arrives late gets a deadline of its own. It is a version gate: earlier
// releases had no such deadlines.
func (state *caseState) usesOwnDeadlines(ctx workflow.Context) bool {
	return state.isNew(ctx, gate.OwnDeadline.At(state.seq))
}

// isLate reports whether the round's deadline has passed at now, and the task's own deadline too if it has one.
func (t *task) isLate(now time.Time) bool {
	return t.round.isOverdue(now) && (t.own == nil || !now.Before(t.own.due))
}

// isAnswerLate reports whether an answer was late when the API accepted it. Time that it then waited, while the engine
// was down or the case had failed, does not count. An answer with an earlier day is judged by that day.
func (c Case) isAnswerLate(t *task, cmd procedure.Command) bool {
	if cmd.Happened != nil {
		return t.isLate(cmd.Happened.Time())
	}
	if !t.isLate(c.now(c.ctx)) {
		return false
	}
	if t.round.isSilencePostponed(c.now(c.ctx)) && c.UsesNewPath(gate.InTimeUntilSilenceCounts) {
		return false
	}
	return cmd.At.IsZero() || t.isLate(cmd.At) || !c.UsesNewPath(gate.LateByAcceptance)
}

// isSilencePostponed reports whether a round that should time out without an answer is still open past its deadline,
// because an earlier release has settled a correction that held the case, or has lifted its suspension.
func (r *Round) isSilencePostponed(now time.Time) bool {
	ahead := func(a procedure.Alarm) bool { return a.Rung == procedure.RungRed && a.At.After(now) }
	return r.stage.Silence != procedure.Duty && slices.ContainsFunc(r.clock.alarms, ahead)
}

// noteMissedDeadline is called when the holder stops working on a task. It reports whether the holder was late, and if
// so stores that in the round's clock, so that the holder stays late if the task comes back.
func (state *caseState) noteMissedDeadline(ctx workflow.Context, t *task) bool {
	if t.state != taskOpen || t.unmanned || !t.isLate(state.now(ctx)) {
		return false
	}
	clock := t.round.clock
	if clock.missed == nil {
		clock.missed = map[procedure.Holder]time.Time{}
	}
	clock.missed[t.holder] = clock.deadline.Due
	if t.own != nil {
		clock.missed[t.holder] = t.own.due
	} else if clock.missedBy == nil {
		clock.missedBy = new(t.holder)
	}
	return true
}

// notePassedOn stores that a user has passed on a late task, and the holder (post) for which the user acted.
func (clock *Clock) notePassedOn(user string, as procedure.Holder) {
	if clock.missedIn == nil {
		clock.missedIn = map[string]procedure.Holder{}
	}
	clock.missedIn[user] = as
}

// inheritDelay marks the named person to as late if that person has earlier passed on a task that was late in their
// post. A user thus cannot clear a delay by having the task transferred back by name.
func (clock *Clock) inheritDelay(to procedure.Holder) {
	if clock == nil {
		return
	}
	if as, passed := clock.missedIn[to.User]; passed {
		if due, late := clock.missed[as]; late {
			clock.missed[to] = due
		}
	}
}

// startHolderDeadline clears t.unmanned. If the stage is overdue and must be answered, it sets and returns the task's
// own deadline: the end of the next working day or of today, or the deadline that this holder has already missed. It
// returns nil if the task goes on showing the deadline that it has.
func (state *caseState) startHolderDeadline(ctx workflow.Context, t *task) *procedure.Redated {
	now := state.now(ctx)
	t.unmanned = false
	if t.holder.Role != procedure.Service && state.givesNextWorkday(ctx, t.round) {
		return state.startWorkdayDeadline(t, now)
	}
	if !t.round.isOverdue(now) || t.round.stage.Silence != procedure.Duty {
		return nil
	}

	due, wasLate := t.round.clock.missed[t.holder]
	if t.own == nil && ((wasLate && due.Equal(t.round.clock.deadline.Due)) || !state.usesOwnDeadlines(ctx)) {
		return nil
	}
	t.own = &ownDeadline{due: due}
	if !wasLate {
		t.own.due = calendar.DateOf(now).End()
		t.own.alarm = &procedure.Alarm{At: t.own.due, Rung: procedure.RungRed}
	}

	return state.ownDeadlinePayload(t)
}

// resumeTask clears t.unmanned after the task was blocked or vacant; it does not change t.state. If the stage's
// deadline has passed meanwhile, it records the holder's own deadline.
func (c Case) resumeTask(t *task) {
	if p := c.startHolderDeadline(c.ctx, t); p != nil {
		c.emit(c.ctx, procedure.TaskRedated, procedure.SystemEngine, "", p)
	}
}

// ownDeadlinePayload returns the task's own deadline, with that of its stage, as an event's payload.
func (state *caseState) ownDeadlinePayload(t *task) *procedure.Redated {
	clock := t.round.clock
	isLegal := (t.own.cameOnLastDay || t.own.wasSuspended) && !clock.basis.IsDefault()
	return &procedure.Redated{
		Task: t.id,
		Due:  new(t.own.due),
		Day:  calendar.DateOf(t.own.due.Add(-time.Nanosecond)).String(),
		Overdue: &procedure.Overdue{
			Due:       clock.deadline.Due,
			Day:       clock.deadline.Day.String(),
			By:        clock.missedBy,
			Counts:    state.def.CountsPassedDeadlines || isLegal || t.round.isOwed,
			OnLastDay: t.own.cameOnLastDay,
			Suspended: t.own.wasSuspended,
		},
	}
}

// refreshTaskDeadline updates and returns a task's deadline after the dates of its clock have changed.
func (state *caseState) refreshTaskDeadline(ctx workflow.Context, t *task) procedure.Redated {
	p := procedure.Redated{Task: t.id}
	p.Due, p.Day, _ = t.round.clock.due()
	now, clock := state.now(ctx), t.round.clock
	if !t.round.isOverdue(now) {
		clock.missed = nil
		clock.missedBy = nil
	}

	awaitsRed := t.own != nil && t.own.alarm != nil && t.own.alarm.Rung == procedure.RungRed
	var own *procedure.Redated
	switch {
	case t.own != nil && now.Before(t.own.due) && state.givesNextWorkday(ctx, t.round):
		own = state.giveTimeUntil(t, t.own.due, clock.deadline.Due, now)
	case !t.round.isOverdue(now):
		t.own = nil
	case t.own.isPending() || (awaitsRed && !t.unmanned):
		// A pause does not use up the holder's time, so the holder's own deadline starts again.
		own = state.startHolderDeadline(ctx, t)
	case t.own != nil:
		own = state.ownDeadlinePayload(t)
	}
	return *cmp.Or(own, &p)
}

// taskWithNextOwnAlarm returns the open task whose own deadline has the earliest pending alarm, or nil.
func (r *Round) taskWithNextOwnAlarm() *task {
	var first *task
	for _, t := range r.tasks {
		hasAlarm := t.state == taskOpen && t.own != nil && t.own.alarm != nil
		if hasAlarm && !r.clock.IsPaused() && (first == nil || t.own.alarm.At.Before(first.own.alarm.At)) {
			first = t
		}
	}
	return first
}

// superior returns to whom a late task is escalated: the superior of the unit first assigned, if known, or
// else the round's.
func (t *task) superior() *procedure.Holder {
	if t.parent != nil {
		return t.parent.superior()
	}
	own, known := t.round.superiors[t.seat.Unit]
	if known && own != *t.round.superior {
		return &own
	}
	return t.round.superior
}

// superiorOf returns the holder to whom a late task is escalated: task.superior, or in histories of earlier releases
// the one superior of its whole round.
func (c Case) superiorOf(t *task) *procedure.Holder {
	if t.superior() != t.round.superior && c.UsesNewPath(gate.SuperiorOfEachCommunity) {
		return t.superior()
	}
	return t.round.superior
}

// fireOwnAlarm records the pending alarm of t's own deadline: a red card or an escalation. After a red card it
// schedules the escalation.
func (c Case) fireOwnAlarm(t *task) {
	if t.own.isPending() {
		c.showOwnDeadline(t)
		return
	}

	r, own := t.round, t.own
	p := procedure.Reminded{Task: t.id, Rung: own.alarm.Rung}
	own.alarm = nil
	if p.Rung == procedure.RungEscalate {
		p.To = c.superiorOf(t)
	}

	c.emit(c.ctx, procedure.TaskReminded, procedure.SystemClock, "", p)
	if p.Rung != procedure.RungRed || r.superior == nil {
		return
	}
	req := r.clock.reminds
	req.Reckon = &activities.DeadlineInput{
		Anchor: r.clock.deadline.Anchor,
		On:     calendar.DateOf(own.due.Add(-time.Nanosecond)),
	}
	plan, _ := c.resolvePlan(req, r.label+"：上报")
	i := slices.IndexFunc(plan.Alarms, func(a procedure.Alarm) bool { return a.Rung == procedure.RungEscalate })
	if i >= 0 {
		own.alarm = &plan.Alarms[i]
	}
}

// reminderFor returns the payload of a stage's alarm for one task, and whether the alarm concerns it. A task that is
// blocked or arrived after the deadline gets no red card. The escalation names the holder who missed the deadline.
func (c Case) reminderFor(t *task, rung procedure.Rung) (p procedure.Reminded, ok bool) {
	p = procedure.Reminded{Task: t.id, Rung: rung}
	// An external system gets only the red card, which marks its own delay. Reminders and escalations concern the post
	// that follows up on its answer.
	if t.holder.Role == procedure.Service {
		return p, rung == procedure.RungRed
	}

	if rung == procedure.RungEscalate {
		p.To = c.superiorOf(t)
	}

	_, wasLate := t.round.clock.missed[t.holder]
	switch {
	case wasLate || t.round.stage.Silence != procedure.Duty:
	case t.own.isPending() && !t.round.isOverdue(c.now(c.ctx)): // the deadline can still be met
	case t.own != nil:
		p.Late = t.round.clock.missedBy
		return p, rung == procedure.RungEscalate && p.Late != nil && t.parent == nil
	case t.state == taskBlocked && (rung == procedure.RungRed || rung == procedure.RungEscalate):
		return p, !c.usesOwnDeadlines(c.ctx)
	}

	return p, true
}

// escalateAtOnce records the escalation of the late task t to its superior now, if it has one. Emergencies do not
// wait a working day.
func (c Case) escalateAtOnce(t *task) {
	if p, concerned := c.reminderFor(t, procedure.RungEscalate); concerned && p.To != nil {
		c.emit(c.ctx, procedure.TaskReminded, procedure.SystemClock, "", p)
	}
}
