package caserun

import (
	"slices"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
)

// This file has what the end of a suspension does for the holders of tasks whose deadline has not moved. Whoever was in
// time when it began is treated like somebody whose task arrives now (see next_workday.go). Whoever had missed a
// default period stays late by as much as he was.

// spareHolders keeps a suspension that began at since from counting against the holders of open tasks. The clocks in
// restored have got their time back.
func (c Case) spareHolders(since time.Time, restored []*Clock) {
	endOfToday := c.Today().End()
	for _, t := range c.liveTasks() {
		r := t.round
		owesAnswer := t.state == taskOpen && !t.unmanned && r.hasRunningDeadline() && !r.endsByItself()
		if !owesAnswer || slices.Contains(restored, r.clock) || c.IsOver() {
			continue
		}

		wasLate := t.isLate(since)
		switch {
		case wasLate && c.keepsTimeWhenSuspended(r):
			c.keepDelay(t, since)
		case !wasLate && !t.holderDue().After(endOfToday):
			c.giveTimeAfterSuspension(t)
		}
	}
}

// giveTimeAfterSuspension gives t's holder until the end of the next working day, or of today if t is urgent or its
// period counts in hours.
func (c Case) giveTimeAfterSuspension(t *task) {
	r := t.round
	if c.workday.today != c.Today() {
		c.resolvePlan(activities.PlanRequest{Running: new(r.clock.deadline)}, r.label+"：下一个工作日")
	}
	if !t.isLive() || c.IsOver() {
		return
	}

	now, due := c.now(c.ctx), c.Today().End()
	if t.holder.Role != procedure.Service && c.givesNextWorkday(c.ctx, r) {
		due = c.workday.next.End()
	} else if !t.isLate(now) {
		return
	}

	shown := t.shownDue()
	if r.clock.name == c.keptClock {
		shown = c.Today().End()
	}
	isShownNow := c.giveTimeUntil(t, due, shown, now) != nil
	if t.own != nil {
		t.own.wasSuspended = true
	}
	if isShownNow {
		c.emit(c.ctx, procedure.TaskRedated, procedure.SystemEngine, "", c.ownDeadlinePayload(t))
	}
}

// keepDelay moves the deadline that t's holder had missed at the moment since, so that it lies as far behind as it did
// then. The deadline of the stage stays as it is.
func (c Case) keepDelay(t *task, since time.Time) {
	r, now := t.round, c.now(c.ctx)
	due := t.holderDue()
	day := calendar.DateOf(voting.LastMoment(due))
	switch r.stage.UnitUntil(&due) {
	case calendar.Hour:
		due = due.Add(now.Sub(since))
	case calendar.Workday:
		input := activities.DeadlineInput{On: day, LateBefore: &calendar.Pause{From: since, To: &now}}
		p, ok := c.resolvePlan(activities.PlanRequest{Reckon: &input}, r.label+"：解除挂起")
		if !ok || !t.isLive() || c.IsOver() {
			return
		}
		due = p.Deadline.Due
	default:
		due = day.AddDays(calendar.DateOf(since).DaysUntil(c.Today())).End()
	}
	if !due.After(t.holderDue()) {
		return
	}

	c.noteMissedDeadline(c.ctx, t)
	r.clock.missed[t.holder] = due
	if t.own == nil {
		t.own = &ownDeadline{}
	}
	t.own.due = due
	c.emit(c.ctx, procedure.TaskRedated, procedure.SystemEngine, "", procedure.Redated{
		Task: t.id,
		Due:  &due,
		Day:  calendar.DateOf(voting.LastMoment(due)).String(),
	})
}
