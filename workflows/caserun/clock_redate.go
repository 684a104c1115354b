package caserun

import (
	"slices"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/workflows/gate"
)

// This file moves the deadlines of running clocks, after the facts from which they were counted have changed.

// countedFrom returns the description of a deadline that runs from anchor by rule, with the pauses that
// the clock has had.
func (clock *Clock) countedFrom(anchor time.Time, rule calendar.Rule) activities.DeadlineInput {
	return activities.DeadlineInput{Anchor: anchor, Rule: rule, Pauses: slices.Clone(clock.pauses)}
}

// planDeadline computes the deadline that in describes for the clock, and reports whether clock still runs. why
// labels the activity.
func (c Case) planDeadline(clock *Clock, why string, in activities.DeadlineInput) (activities.Plan, bool) {
	r := clock.reminds
	r.Reckon = &in
	p, ok := c.resolvePlan(r, clock.title+"："+why)
	return p, ok && !clock.stopped && !c.IsOver()
}

// redateClock gives the clock the deadline that in describes, unless it has stopped. why labels the activity.
func (c Case) redateClock(clock *Clock, why string, in activities.DeadlineInput) {
	if p, ok := c.planDeadline(clock, why, in); ok {
		c.applyDeadline(clock, p, procedure.SystemEngine, "")
	}
}

// RedateFrom gives the clock the deadline that runs from anchor by rule, unless it has stopped. Its pauses still count.
// why labels the activity.
func (c Deadlines) RedateFrom(clock *Clock, why string, anchor time.Time, rule calendar.Rule) {
	c.redateClock(clock, why, clock.countedFrom(anchor, rule))
}

// SetDeadline gives a clock without tasks a deadline that is already computed, with another legal basis.
func (c Deadlines) SetDeadline(clock *Clock, d calendar.Deadline, basis procedure.Basis) {
	was := clock.deadline.Day.String()
	clock.deadline, clock.basis = d, basis
	clock.version++
	c.emit(c.ctx, procedure.ClockRedated, procedure.SystemEngine, "", procedure.Clocked{
		Clock:    clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: d,
		Was:      was,
	})
}

// MoveDueDay gives the open round of the stage s, if there is one, the day that the options of due set with DueOn. A
// late round whose new period has passed too gets the last day of that, and so stays late. The holders of a round that
// only becomes overdue in this way have until the end of today.
func (c Deadlines) MoveDueDay(s procedure.Stage, due func() []Option) {
	tasks := c.liveTasks()
	i := slices.IndexFunc(tasks, func(t *task) bool { return t.round.stage.Name == s.Name && t.round.clock != nil })
	if i < 0 {
		return
	}

	var a askOptions
	for _, o := range due() {
		o(&a)
	}
	r := tasks[i].round
	hasPassed := !a.lastDay.IsZero() && a.lastDay != a.dueDay
	wasOverdue := r.isOverdue(c.now(c.ctx))
	if hasPassed && wasOverdue && c.UsesNewPath(gate.LateTaskStaysLate) {
		a.dueDay = a.lastDay
	}

	if a.dueDay.IsZero() || a.dueDay == r.clock.deadline.Day {
		return
	}
	r.clock.fixed = true

	c.redateClock(r.clock, "更正", activities.DeadlineInput{
		Anchor:    r.clock.deadline.Anchor,
		On:        a.dueDay,
		OnWorkday: a.onWorkday,
	})

	// Unlike returnToPresent, this keeps no passed day, so it holds without keepsLast too.
	endsPeriod := a.dueDay == a.lastDay
	for _, t := range r.tasks {
		if endsPeriod && !wasOverdue && t.state == taskOpen && !t.unmanned {
			c.resumeTask(t)
		}
	}
}

// RedateFixedTasks moves each open task with a fixed due day to the day that due returns for its stage, unless that day
// is zero or has passed. why labels the activity.
func (c Deadlines) RedateFixedTasks(why string, due func(stage string) calendar.Date) {
	for _, t := range c.liveTasks() {
		clock, day := t.round.clock, due(t.round.stage.Name)
		if clock != nil && clock.fixed && !day.Before(c.Today()) && day != clock.deadline.Day {
			c.redateClock(clock, why, activities.DeadlineInput{Anchor: c.now(c.ctx), On: day})
		}
	}
}

// RedateOnCorrection has the open tasks with a fixed due day moved to the day that due returns, after each
// correction of a field.
func (c Deadlines) RedateOnCorrection(field string, due func(c Case) calendar.Date) {
	c.OnCorrection(func(c Case, made procedure.Correction) {
		if slices.Contains(made.Fields, field) {
			day := due(c)
			c.Deadlines().RedateFixedTasks("更正", func(string) calendar.Date { return day })
		}
	})
}
