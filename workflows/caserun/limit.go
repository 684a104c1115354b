package caserun

import (
	"slices"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// A case can have an overall deadline, its limit, at which the part of the workflow in progress (the open section)
// lapses. No task of that part may be due later. A deadline (clock) that would end later takes over the limit's start,
// period and pauses, so a pause or a new calendar moves both alike.

// limitation says how a limit has changed a clock.
type limitation struct {
	by *Clock
	// own and basis are what the clock had before. own is nil if its stage has no period.
	own   *calendar.Deadline
	basis procedure.Basis
}

// SetLimit makes clock the case's limit, also for the tasks that are open already.
func (c Deadlines) SetLimit(clock *Clock) {
	c.limit = clock
	c.limitOpenRounds()
}

// LiftLimit stops the limit's clock, and gives the clocks that it has shortened their own periods again.
func (c Deadlines) LiftLimit() {
	c.StopClock(c.limit)
	for _, clock := range slices.Clone(c.clocks) {
		was := clock.limited
		if was == nil || clock.stopped || !was.by.stopped {
			continue
		}
		clock.limited = nil
		clock.version++
		if was.own != nil && was.own.Rule.Period.N > 0 {
			clock.basis = was.basis
			c.RedateFrom(clock, "更正", was.own.Anchor, was.own.Rule)
		}
	}
}

// KeepWithinLimit moves the deadline of clock to the limit if it is later. clock may be nil.
func (c Deadlines) KeepWithinLimit(clock *Clock) {
	if clock == nil || clock.stopped || clock.IsPaused() {
		return
	}

	if clock.limited == nil {
		clock.limited = c.findLimitation(new(clock.deadline), clock.basis)
	}
	if clock.limited == nil || !c.isAfterLimit(clock.deadline) {
		return
	}

	p, runs := c.planDeadline(clock, "提前", c.limit.countedFrom(c.limit.deadline.Anchor, c.limit.deadline.Rule))
	if runs && c.isAfterLimit(clock.deadline) { // another lane may have moved it meanwhile
		clock.basis = c.limit.basis
		clock.pauses = slices.Clone(c.limit.pauses)
		c.applyDeadline(clock, p, procedure.SystemEngine, "")
	}
}

func (state *caseState) hasRunningLimit() bool {
	return state.limit != nil && !state.limit.stopped && !state.limit.IsPaused()
}

func (state *caseState) isAfterLimit(d calendar.Deadline) bool {
	return state.hasRunningLimit() && d.Due.After(state.limit.deadline.Due)
}

// findLimitation returns how the case's limit cuts the deadline own short. It returns nil if no limit is running or own
// ends before it. own is nil for a round without a deadline.
func (c Case) findLimitation(own *calendar.Deadline, basis procedure.Basis) *limitation {
	if !c.hasRunningLimit() || (own != nil && own.Due.Before(c.limit.deadline.Due)) {
		return nil
	}
	if !c.UsesNewPath(gate.DueWithinLimit.At(c.seq)) {
		return nil
	}
	return &limitation{by: c.limit, own: own, basis: basis}
}

// limitOpenRounds applies the limit to every round with an open task.
func (c Case) limitOpenRounds() {
	for _, t := range c.liveTasks() {
		c.limitRound(t.round)
	}
}

func (c Case) limitRound(r *Round) {
	if r.lane.section != nil {
		c.Deadlines().KeepWithinLimit(r.clock)
	}
}

// limitPlan applies the limit to the plan p of a round that is about to start its clock. It returns nil
// if p is unchanged.
func (c Case) limitPlan(r *Round, reminds activities.PlanRequest, p *activities.Plan) *limitation {
	if r.lane.section == nil {
		return nil
	}
	limited := c.findLimitation(p.Deadline, r.stage.Under(c.filing.Sources).Basis)
	if limited == nil {
		return nil
	}
	reminds.Running = new(c.limit.deadline)
	dates, _ := c.resolvePlan(reminds, r.label+"：提前")
	p.Deadline, p.Alarms = dates.Deadline, dates.Alarms
	r.stage.Basis = c.limit.basis
	r.stage.Within = nil
	return limited
}

// precedes reports whether the limit expires no later than alarm. The section then lapses, and the alarm must not move
// the case on. l may be nil.
func (l *limitation) precedes(alarm procedure.Alarm) bool {
	return l != nil && !l.by.IsPaused() && !alarm.At.Before(l.by.deadline.Due)
}

// LapseSection ends the current pass of the open section from another lane, and closes its tasks with the reason
// why. The section then runs again, and must do only what remains to be done after the lapse. It returns false if
// no section is open.
func (c Deadlines) LapseSection(why string) bool {
	if c.section == nil {
		return false
	}
	c.section.lapse = why
	c.section.leave(procedure.Rework{})
	return true
}
