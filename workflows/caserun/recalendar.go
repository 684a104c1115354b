package caserun

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Deadlines depend on working days, and thus on the public holidays of each year. A deadline is provisional if it
// depends on a year whose holidays have not been loaded yet. This file recomputes running deadlines (clocks) when the
// calendar changes.

// receiveCalendar loops for ever, and recomputes the provisional deadlines whenever a signal says that a year's
// holidays have been loaded. Other deadlines move only if an administrator asks for it (procedure.ActRedate).
func (c Case) receiveCalendar(ctx workflow.Context) {
	loaded := openInbox(ctx, procedure.CalendarSignal)
	for {
		var news procedure.CalendarNews
		loaded.Receive(ctx, &news)
		lane := Case{ctx: ctx, lane: &Lane{}, caseState: c.caseState}
		c.redating = true
		for _, clock := range slices.Clone(c.clocks) {
			switch {
			case !clock.deadline.Provisional || clock.stopped || clock.IsPaused() || c.IsOver():
			case news.Version == "":
				lane.recomputeLegacyClock(clock)
			default:
				_, err := lane.recomputeClock(clock, procedure.SystemSchedule, "")
				c.Fail(err)
			}
		}
		c.redating = false
		lane.flush(ctx)
	}
}

// recomputeLegacyClock recomputes a provisional deadline after a calendar signal without a version, as commit 2805cae
// sent it. Unlike recomputeClock, it records even an unchanged day.
func (c Case) recomputeLegacyClock(clock *Clock) {
	r := clock.reminds
	r.Reckon = &activities.DeadlineInput{Anchor: clock.deadline.Anchor, Rule: clock.deadline.Rule, Pauses: clock.pauses}
	if clock.fixed {
		r.Reckon = &activities.DeadlineInput{Anchor: clock.deadline.Anchor, On: clock.deadline.Day}
	}
	p, ok := c.resolvePlan(r, clock.title+"：按新的放假安排重算")
	if ok && !clock.stopped && !clock.IsPaused() && !c.IsOver() {
		c.applyDeadline(clock, p, procedure.SystemSchedule, "")
	}
}

// recomputeClock recomputes the deadline and reminders of clock with the current calendar, unless its due day is fixed.
// If the due day changes, it records an event and returns true.
func (c Case) recomputeClock(clock *Clock, by procedure.Actor, command string) (moved bool, err error) {
	if clock.fixed {
		return false, nil
	}

	now := c.now(c.ctx)
	var next calendar.Deadline
	var alarms []procedure.Alarm
	for version := -1; version != clock.version; { // while the dates are computed the clock may be extended
		version = clock.version
		r := clock.reminds
		r.Reckon = &activities.DeadlineInput{
			Anchor: clock.deadline.Anchor,
			Rule:   clock.deadline.Rule,
			Pauses: slices.Clone(clock.pauses),
		}
		p, err := c.runPlanActivity(c.ctx, r, clock.title+"：按现行日历重算")
		if err != nil || clock.stopped || clock.IsPaused() || c.IsOver() {
			return false, err
		}
		next, alarms = *p.Deadline, p.Alarms
	}

	was := clock.deadline.Day
	clock.deadline = next
	clock.version++
	if next.Day == was { // a reminder before it may come on another morning, but none comes twice
		clock.alarms = slices.DeleteFunc(alarms, func(a procedure.Alarm) bool { return !a.At.After(now) })
		return false, nil
	}

	clock.alarms = alarms
	c.emit(c.ctx, procedure.ClockRedated, by, command, procedure.Clocked{
		Clock:    clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: next,
		Was:      was.String(),
	})

	c.redateTasks(c.ctx, clock, false)
	return true, nil
}

// redateAll applies ActRedate: it recomputes every deadline that is not stopped, paused or fixed by the current
// calendar. It returns a refusal if no last day has moved.
func (c Case) redateAll(cmd procedure.Command) error {
	moved := false
	for _, clock := range slices.Clone(c.clocks) {
		if clock.stopped || clock.IsPaused() || c.IsOver() {
			continue
		}
		ok, err := c.recomputeClock(clock, cmd.Actor, cmd.ID)
		if err != nil {
			return err
		}
		moved = moved || ok
		for _, t := range c.liveTasks() {
			if ok && t.round.clock == clock {
				c.markBusy(t.round.lane) // the round waits for other alarms now
			}
		}
	}

	if !moved {
		return procedure.Errorf(procedure.Conflict, "redate.same", "各项期限均与现行工作日历一致，无需重算")
	}
	return nil
}
