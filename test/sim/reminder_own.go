package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// Somebody whose task arrives overdue or on its last day has until the end of the next working day (超期责任 in
// docs/handbook/cases.md). This file has the parts of reminderAudit that know that rule.

// givesNextWorkday reports whether the new holders of t get the next working day.
func (a *reminderAudit) givesNextWorkday(t *auditedTask) bool {
	d := t.clock.deadline
	isInDays := d.Rule.Period.Unit != calendar.Hour && d.Due.Equal(AtHour(d.Day, 24))
	return isInDays && !a.c.Case.IsEmergency() && t.stage.HasReminders() && t.holder().Role != procedure.Service
}

// noteArrival notes that t has reached somebody. isNew says that he has not had a task of the stage before.
func (a *reminderAudit) noteArrival(t *auditedTask, isNew bool, now time.Time) {
	t.arrivals = append(t.arrivals, now)
	t.spared = time.Time{}
	if t.clock == nil || t.clock.paused() {
		return
	}

	noted, known := a.silence(t)
	isLastDay := t.clock.deadline.Day == calendar.DateOf(now)
	if isNew && isLastDay && known && !noted && !a.c.Procedure.Defined && a.givesNextWorkday(t) {
		t.spared = t.clock.deadline.Due
	}
}

// mayBeSpared reports whether t has reached somebody on the day that ends at due, so that he may have more time.
func (t *auditedTask) mayBeSpared(due time.Time) bool {
	return slices.ContainsFunc(t.arrivals, func(at time.Time) bool { return calendar.DateOf(at).End().Equal(due) })
}

// isOwnDayRight reports whether last can be the last day of a holder's own deadline that is recorded at now. It is at
// most the next working day. It is earlier only for somebody who has had the task, or has got it, before today.
func (a *reminderAudit) isOwnDayRight(t *auditedTask, last calendar.Date, now time.Time) bool {
	today := calendar.DateOf(now)
	next := AddWorkingDays(today, 1)
	if !holidaysKnown(next) || last == next {
		return true
	}

	hasHistory := func(o *auditedTask) bool {
		return o.stage.Name == t.stage.Name && len(o.arrivals) > 0 && o.arrivals[0].Before(today.Start())
	}
	mayBeEarlier := !a.givesNextWorkday(t) || hasHistory(t) || slices.ContainsFunc(a.tasks, hasHistory)
	return last.Before(next) && mayBeEarlier
}

// followLastDay follows a new deadline of t. The clock gives one only to a task that arrived on its last day.
func (a *reminderAudit) followLastDay(t *auditedTask, p procedure.Redated, e cases.EventView) {
	if e.Actor != procedure.SystemClock {
		t.arrivals = append(t.arrivals, e.At) // a correction may have brought the deadline forward to today
		return
	}

	if p.Overdue == nil || !p.Overdue.OnLastDay {
		a.c.Failf("deadline.own", "the clock gives %s a new deadline at %s", t.title, FormatMoment(e.At))
	}
	if t.own.wasLate { // a suspension has outlasted the holder's time
		t.own.pending = []expectedReminder{reminderAt(procedure.RungRed, e.At)}
		escalation := t.clock.overdueReminders(*p.Due, calendar.DateOf(p.Due.Add(-time.Second)))[1]
		t.own.pending = append(t.own.pending, escalation)
		t.own.wasLate = false
		t.own.blames = p.Overdue.By != nil
		t.releaseOwn(e.At)
	}
}

// keepDelay follows the deadline that leaves t as late as it was before a suspension.
func (t *auditedTask) keepDelay(due time.Time) {
	if t.own == nil {
		t.own = &ownDeadline{wasLate: true}
	}
	t.own.due = due
}

// spareAfterSuspension notes that the holder of t may have more time if it was not late at since, and is due by the end
// of the day of now. The reminders of its old deadline then need not come.
func (t *auditedTask) spareAfterSuspension(since, now time.Time) {
	due := t.clock.deadline.Due
	if t.own != nil {
		due = t.own.due
	}
	if !due.After(since) || due.After(calendar.DateOf(now).End()) {
		return
	}

	t.arrivals = append(t.arrivals, now)
	for i := range t.pending {
		t.pending[i].optional = true
	}
}
