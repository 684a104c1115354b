package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// concerns reports whether a reminder of a stage's clock must, and whether it may, be sent for a task. Nobody gets a
// red card, or is reported, for time that was not his.
func (a *reminderAudit) concerns(t *auditedTask, rung procedure.Rung, now time.Time) (must, may bool) {
	overdue := rung == procedure.RungRed || rung == procedure.RungEscalate
	noted, known := a.silence(t)
	switch {
	case t.holder().Role == procedure.Service: // the post that follows it up is reminded
		return rung == procedure.RungRed, rung == procedure.RungRed
	case overdue && t.own == nil && t.spared.Equal(t.clock.deadline.Due):
		return false, false
	case overdue && t.own == nil && t.mayBeSpared(t.clock.deadline.Due):
		return false, true
	case t.own != nil && !t.own.wasLate: // the superior hears of whoever had the task before
		return rung == procedure.RungEscalate && t.own.blames && !t.added,
			rung == procedure.RungEscalate || now.After(t.own.due)
	case overdue && !t.blockedAt.IsZero() && !(known && noted):
		another := func(o *auditedTask) bool { return o != t && o.clock == t.clock && o.heldBy(t.holder()) }
		return false, !known || t.blockedAt.After(t.clock.deadline.Due) || slices.ContainsFunc(a.tasks, another)
	}
	return true, true
}

// checkable reports whether the rules say when a task is reminded.
func (a *reminderAudit) checkable(t *auditedTask) bool {
	return !a.held &&
		!t.clock.shared &&
		holidaysKnown(t.clock.deadline.Day) &&
		(t.own == nil || holidaysKnown(calendar.DateOf(t.own.due)))
}

// checkMissing reports the reminders whose time has passed.
func (a *reminderAudit) checkMissing(now time.Time) {
	passed := func(r expectedReminder) bool { return now.After(r.until.Add(SameMoment)) }
	for _, t := range a.tasks {
		if !t.live || t.clock == nil || t.clock.paused() || !a.suspendedAt.IsZero() {
			continue
		}

		var missing []expectedReminder
		for _, r := range t.pending {
			if must, _ := a.concerns(t, r.rung, r.until); must && passed(r) {
				missing = append(missing, r)
			}
		}

		t.pending = slices.DeleteFunc(t.pending, passed)
		if t.own != nil && t.blockedAt.IsZero() {
			if !t.mayBeSpared(t.own.due) {
				missing = append(missing, t.own.pending...)
			}
			t.own.pending = slices.DeleteFunc(t.own.pending, passed)
		}

		for _, r := range missing {
			if passed(r) && !r.optional && a.checkable(t) {
				a.c.Failf("reminder.missing", "%s, due on %s, has no reminder %q at %s",
					t.title, t.clock.deadline.Day, r.rung, FormatMoment(r.from))
			}
		}

		noted, known := a.silence(t)
		if noted && known && !t.redAt.IsZero() && !Simultaneous(t.redAt, now) {
			a.c.Failf("reminder.silence", "%s stays open after its deadline", t.title)
		}
	}
}

// takeReminder removes the reminder of a list that is due at a moment, and reports whether there was one.
func takeReminder(list *[]expectedReminder, rung procedure.Rung, now time.Time) bool {
	i := slices.IndexFunc(*list, func(r expectedReminder) bool {
		return r.rung == rung && now.After(r.from.Add(-SameMoment)) && now.Before(r.until.Add(SameMoment))
	})
	if i >= 0 {
		*list = slices.Delete(*list, i, i+1)
	}
	return i >= 0
}

func (a *reminderAudit) checkReminder(e cases.EventView) {
	var p procedure.Reminded
	a.c.Decode(e.Data, &p)
	t := a.task(p.Task)
	if !t.live {
		a.c.Failf("reminder.closed", "%s is closed, and gets the reminder %q", t.title, p.Rung)
		return
	}

	a.checkSuperior(t, p, e.Actor.User != "")
	a.checkTold(t, p, e.Event)
	a.noteSent(t, p, e.Event)
	if e.Actor.User != "" { // an operator reports it
		return
	}
	if t.clock == nil || t.clock.paused() || !a.suspendedAt.IsZero() {
		a.c.Failf("reminder.extra", "%s has no running deadline, and gets the reminder %q", t.title, p.Rung)
		return
	}

	a.c.W.Coverage.Reach(reminderKey(p.Rung))
	if p.Rung == procedure.RungRed {
		t.redAt = e.At
	}

	must, may := a.concerns(t, p.Rung, e.At)
	switch {
	case p.Late == nil && t.own != nil && t.blockedAt.IsZero() && takeReminder(&t.own.pending, p.Rung, e.At):
		a.c.W.Coverage.Reach(OwnDeadlineMissed)
	case may && takeReminder(&t.pending, p.Rung, e.At):
		if p.Rung == procedure.RungRed && a.c.Procedure.Defined && a.c.Case.IsEmergency() {
			// An emergency is reported at once (docs/handbook/reports.md).
			t.pending = append(t.pending, expectedReminder{
				procedure.RungEscalate,
				e.At,
				e.At,
				!must || !t.clock.hasSuperior,
			})
		}
	case a.checkable(t):
		a.c.Failf("reminder.extra", "%s, due on %s, gets the reminder %q at %s",
			t.title, t.clock.deadline.Day, p.Rung, FormatMoment(e.At))
	}
}

// checkSuperior checks whom a reminder names: an escalation the post that the stage names, and any other nobody.
func (a *reminderAudit) checkSuperior(t *auditedTask, p procedure.Reminded, manual bool) {
	above, w := t.stage.EscalateTo, a.c.W
	right := true
	switch {
	case p.Rung != procedure.RungEscalate:
		right = p.To == nil
	case manual: // it passes over vacant posts
		right = p.To != nil && len(w.Holders(p.To.Unit, p.To.Role)) > 0
	case t.clock == nil || !t.clock.hasSuperior:
		right = p.To != nil
	case p.To == nil || p.To.Role != above.Role:
		right = false
	case above.Where == procedure.AtInitiator:
		right = w.Successor(p.To.Unit) == w.Successor(a.c.Case.Unit)
	case above.Where == procedure.AtStreets && t.street != "":
		right = w.Successor(p.To.Unit) == w.Successor(t.street)
	}

	if !right {
		a.c.Failf("reminder.superior", "the reminder %q about %s of %s goes to %+v",
			p.Rung, t.title, t.seat.Post(), p.To)
	}
}
