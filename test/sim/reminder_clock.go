package sim

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// expectedReminder is a reminder that must come between two moments.
type expectedReminder struct {
	rung        procedure.Rung
	from, until time.Time
	optional    bool // the rules leave open whether it comes
}

// auditedClock is a deadline as the record has shown it so far, with the reminders that it has yet to cause.
type auditedClock struct {
	deadline  calendar.Deadline
	pauses    []DayInterval
	pausedAt  time.Time // zero while it runs
	isDefault bool      // no law sets its period
	extended  bool      // by an operator

	stage       procedure.Stage // that was last entered on it
	hasSuperior bool
	unreminded  bool // its day only ends the time in which a notice can be changed
	shared      bool // several rounds run on it at once, and the rules do not say whose reminders apply
	schedule    []expectedReminder
}

func (k *auditedClock) paused() bool { return !k.pausedAt.IsZero() }

// reminderAt is a reminder that comes within a minute: the product spreads those of one hour over it.
func reminderAt(rung procedure.Rung, at time.Time) expectedReminder {
	return expectedReminder{rung: rung, from: at, until: at.Add(time.Minute)}
}

// warnings returns the reminders before the deadline (提醒阶梯 in docs/glossary.md). None precedes the
// start of the period.
func (k *auditedClock) warnings() []expectedReminder {
	d := k.deadline
	start := calendar.DateOf(d.Anchor)
	unpaused := d.Day
	if len(k.pauses) > 0 && countsDays(d.Rule) {
		unpaused = CountPeriod(start, d.Rule, nil)
	}

	yellow := AtHour(AddWorkingDays(d.Day, -1), 9)
	due := AtHour(d.Day, 9)
	switch {
	case d.Rule.Period.Unit == calendar.Hour:
		quarter := time.Duration(d.Rule.Period.N) * time.Hour / 4
		yellow = d.Due.Add(-2 * quarter)
		due = LaterTime(d.Due.Add(-quarter), AtHour(calendar.DateOf(d.Due.Add(-time.Nanosecond)), 0)) // it says 今天到期
	case !AddWorkingDays(unpaused, -1).After(start): // a period of one working day
		yellow = AtHour(d.Day, 9)
		due = AtHour(d.Day, 14)
	}

	all := []expectedReminder{reminderAt(procedure.RungYellow, yellow), reminderAt(procedure.RungDue, due)}
	if k.stage.RemindDays > 1 && d.Rule.Period.Unit != calendar.Hour {
		all = append(all, reminderAt(procedure.RungEarly, AtHour(AddWorkingDays(d.Day, -k.stage.RemindDays), 9)))
	}
	return slices.DeleteFunc(all, func(r expectedReminder) bool { return !r.from.After(d.Anchor) })
}

// overdueReminders returns the red card of a deadline, and the report to the superior on the working day
// after its last day.
func (k *auditedClock) overdueReminders(due time.Time, day calendar.Date) []expectedReminder {
	escalation := reminderAt(procedure.RungEscalate, AtHour(AddWorkingDays(day, 1), 9))
	escalation.optional = !k.hasSuperior
	return []expectedReminder{{rung: procedure.RungRed, from: due, until: due}, escalation}
}

// plan computes the reminders from a moment on. Of those that have passed, the card that applies and the report to the
// superior come at once, and the others never.
func (k *auditedClock) plan(now time.Time) {
	k.schedule = nil
	if k.paused() || k.unreminded {
		return
	}

	late := !now.Before(k.deadline.Due)
	for _, r := range append(k.warnings(), k.overdueReminders(k.deadline.Due, k.deadline.Day)...) {
		if r.from.After(now) {
			k.schedule = append(k.schedule, r)
			continue
		}
		applies := r.rung == procedure.RungRed || r.rung == procedure.RungEscalate ||
			(r.rung == procedure.RungYellow && !late)
		if applies || r.until.After(now) {
			k.schedule = append(k.schedule, expectedReminder{
				r.rung,
				now,
				LaterTime(now, r.until),
				r.optional || !applies,
			})
		}
	}
}

func countsDays(r calendar.Rule) bool {
	unit := r.Period.Unit
	return r.Direction == calendar.After &&
		r.Kind == calendar.Due &&
		r.Period.N > 0 &&
		(unit == calendar.Day || unit == calendar.Workday)
}

// checkDeadline counts the period of a clock again.
func (c *Case) checkDeadline(title string, k *auditedClock) {
	d := k.deadline
	if k.paused() {
		return
	}

	if d.Rule.Period.Unit == calendar.Hour && len(k.pauses) == 0 {
		if !Simultaneous(d.Due, d.Anchor.Add(time.Duration(d.Rule.Period.N)*time.Hour)) {
			c.Failf("deadline.day", "%s: %d hours from %s end at %s",
				title, d.Rule.Period.N, FormatMoment(d.Anchor), FormatMoment(d.Due))
		}
	}

	if !countsDays(d.Rule) {
		return
	}
	want := CountPeriod(calendar.DateOf(d.Anchor), d.Rule, k.pauses)
	if holidaysKnown(want) && (d.Day != want || !d.Due.Equal(AtHour(want, 24))) {
		c.Failf("deadline.day", "%s: %+v from %s without %v ends on %s, not on %s at %s",
			title, d.Rule.Period, FormatMoment(d.Anchor), k.pauses, want, d.Day, FormatMoment(d.Due))
	}
}

// followClock applies an event of a clock. A pause keeps the remaining days, and an operator extends a legal period
// once, to at most twice its length.
func (a *reminderAudit) followClock(e cases.EventView) {
	var p procedure.Clocked
	a.c.Decode(e.Data, &p)
	if e.Type == procedure.ClockStarted {
		a.clocks[p.Clock] = &auditedClock{}
	}

	k := a.clocks[p.Clock]
	before, after := k.deadline.Rule.Period.N, p.Deadline.Rule.Period.N
	regainsDays := p.Ground == procedure.GroundSuspension || p.Ground == procedure.GroundHold
	isExtender := e.Actor.Role == procedure.Operator || e.Actor.Role == procedure.AdmissionOffice
	switch {
	case e.Type == procedure.ClockPaused:
		if !k.paused() { // a second deferral continues the pause of the first
			k.pausedAt = p.PausedFrom(e.At)
		}
	case e.Type == procedure.ClockResumed:
		k.pauses = append(k.pauses, DayInterval{calendar.DateOf(k.pausedAt), calendar.DateOf(e.At)})
		k.pausedAt = time.Time{}
		if after != before || !Simultaneous(p.Deadline.Anchor, k.deadline.Anchor) {
			a.c.Failf("deadline.resumed", "%s has another period or start after its pause", p.Title)
		}
	case e.Type == procedure.ClockRedated && regainsDays:
		k.pauses = pausesOf(p.Deadline, e.At)
		if !p.Deadline.Due.After(LaterTime(k.deadline.Due, e.At)) {
			a.c.Failf("deadline.suspended", "%s is due at %s after a suspension", p.Title, FormatMoment(p.Deadline.Due))
		}
	case e.Type == procedure.ClockRedated && isExtender:
		exceedsLimit := p.Basis.Tag != rules.Default && (k.extended || after > 2*before)
		if exceedsLimit || after <= before || !Simultaneous(p.Deadline.Anchor, k.deadline.Anchor) {
			a.c.Failf("deadline.extended", "%s is extended from %d to %d; extended before: %t",
				p.Title, before, after, k.extended)
		}
		k.extended = true
	case (a.c.Case.Kind == "admission" || a.datesPauses(e)) && e.Actor == procedure.SystemEngine:
		// it may count with the pauses of another clock, or with their real days
		k.pauses = pausesOf(p.Deadline, e.At)
	}

	k.deadline = p.Deadline
	k.isDefault = k.isDefault || p.Basis.IsDefault()
	a.c.checkDeadline(p.Title, k)
	k.plan(e.At)

	for _, t := range a.tasks {
		if t.clock == k {
			t.join(k, e.At)
		}
	}
}

// pausesOf returns the days of the pauses with which d was counted. One without an end lasts until now.
func pausesOf(d calendar.Deadline, now time.Time) []DayInterval {
	return slicex.Map(d.Pauses, func(pause calendar.Pause) DayInterval {
		return DayInterval{calendar.DateOf(pause.From), calendar.DateOf(*cmp.Or(pause.To, &now))}
	})
}

// datesPauses reports whether an event may give a pause the real days of a challenge or a complaint.
func (a *reminderAudit) datesPauses(e cases.EventView) bool {
	kind := a.c.Case.Kind
	return e.Type == procedure.ClockRedated && (kind == "purchase" || kind == "purchase-complaint")
}
