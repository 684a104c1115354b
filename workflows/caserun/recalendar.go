package caserun

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
)

// receiveCalendar loops for ever, and recomputes the provisional deadlines whenever a signal says that a year's holidays are loaded.
// Other deadlines never move by themselves: that is for an administrator to decide (procedure.ActRedate).
func (c Case) receiveCalendar(ctx workflow.Context) {
	loaded := openInbox(ctx, procedure.CalendarSignal)
	for {
		var news procedure.CalendarNews
		loaded.Receive(ctx, &news)
		k := Case{ctx: ctx, lane: &Lane{}, caseState: c.caseState}
		c.redating = true
		for _, clock := range slices.Clone(c.clocks) {
			switch {
			case !clock.deadline.Provisional || clock.stopped || clock.IsPaused() || c.IsOver():
			case news.Version == "":
				k.recomputeLegacyClock(clock)
			default:
				_, err := k.recomputeClock(clock, procedure.SystemSchedule, "")
				c.Fail(err)
			}
		}
		c.redating = false
		k.flush(ctx)
	}
}

// recomputeLegacyClock recomputes a provisional deadline after a calendar signal without a version, as commit 2805cae sent it.
// Unlike recomputeClock, it records even an unchanged day.
func (c Case) recomputeLegacyClock(k *Clock) {
	r := k.reminds
	r.Reckon = &activities.DeadlineInput{Anchor: k.deadline.Anchor, Rule: k.deadline.Rule, Pauses: k.pauses}
	if k.fixed {
		r.Reckon = &activities.DeadlineInput{Anchor: k.deadline.Anchor, On: k.deadline.Day}
	}
	p, ok := c.resolvePlan(r, k.title+"：按新的放假安排重算")
	if ok && !k.stopped && !k.IsPaused() && !c.IsOver() {
		c.applyDeadline(k, p, procedure.SystemSchedule, "")
	}
}

// recomputeClock recomputes k's deadline and alarms by the current calendar, unless k is fixed. It records and reports a changed last day.
func (c Case) recomputeClock(k *Clock, by procedure.Actor, command string) (moved bool, err error) {
	if k.fixed {
		return false, nil
	}
	now := c.now(c.ctx)
	var next calendar.Deadline
	var alarms []procedure.Alarm
	for version := -1; version != k.version; { // while the dates are computed the clock may be extended
		version = k.version
		r := k.reminds
		r.Reckon = &activities.DeadlineInput{Anchor: k.deadline.Anchor, Rule: k.deadline.Rule, Pauses: slices.Clone(k.pauses)}
		p, err := c.runPlanActivity(c.ctx, r, k.title+"：按现行日历重算")
		if err != nil || k.stopped || k.IsPaused() || c.IsOver() {
			return false, err
		}
		next, alarms = *p.Deadline, p.Alarms
	}
	was := k.deadline.Day
	k.deadline = next
	k.version++
	if next.Day == was { // a reminder before it may come on another morning, but none comes twice
		k.alarms = slices.DeleteFunc(alarms, func(a procedure.Alarm) bool { return !a.At.After(now) })
		return false, nil
	}
	k.alarms = alarms
	c.emit(c.ctx, procedure.ClockRedated, by, command, procedure.Clocked{
		Clock: k.name, Title: k.title, Basis: k.basis, Deadline: next, Was: was.String()})
	c.redateTasks(c.ctx, k, false)
	return true, nil
}

// redateAll applies ActRedate: it recomputes every deadline that is not stopped, paused or fixed by the current calendar. It returns a
// refusal if no last day has moved.
func (c Case) redateAll(cmd procedure.Command) error {
	moved := false
	for _, k := range slices.Clone(c.clocks) {
		if k.stopped || k.IsPaused() || c.IsOver() {
			continue
		}
		ok, err := c.recomputeClock(k, cmd.Actor, cmd.ID)
		if err != nil {
			return err
		}
		moved = moved || ok
		for _, t := range c.liveTasks() {
			if ok && t.round.clock == k {
				c.markBusy(t.round.lane) // the round waits for other alarms now
			}
		}
	}
	if !moved {
		return procedure.Errorf(procedure.Conflict, "redate.same", "各项期限都与现行工作日历一致，不必重算")
	}
	return nil
}
