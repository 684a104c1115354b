package caserun

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// This file lets a workflow count from the real days of steps that were entered late (see happened.go). Throughout it,
// the zero day means that a step was entered on its own day.

// DatedFrom lets the answer name a day as early as day, although the case has come to the stage later. It moves no
// deadline.
func DatedFrom(day calendar.Date) Option { return func(a *askOptions) { a.earliest = day } }

// NotingDay stores in day the earlier day that the answer has named, or the zero day.
func NotingDay(day *calendar.Date) Option { return func(a *askOptions) { a.happenedOn = day } }

// FromLastStep counts the period of a stage that silence ends from the real day of the last step. If that period is
// over when the stage opens, the stage waits for an answer.
func FromLastStep(a *askOptions) { a.fromStep = true }

// earliestDay returns the first day that the answer to a task which opens today may name, or the zero day.
func (r *Round) earliestDay(today calendar.Date) calendar.Date {
	if !r.earliest.IsZero() && r.earliest.Before(cmp.Or(r.lane.reached, today)) {
		return r.earliest
	}
	return r.lane.reached
}

// MomentOf returns the moment from which the periods of a step run, given the earlier day that it has named.
func (c Deadlines) MomentOf(day calendar.Date) time.Time {
	if day.IsZero() {
		return c.Now()
	}
	return procedure.Happened{Day: day}.Time()
}

// ReachedDay returns the real day of the lane's last step, or today if it has named none or the lane has waited since.
func (c Deadlines) ReachedDay() calendar.Date { return cmp.Or(c.lane.reached, c.Today()) }

// ReachedOn has the lane's next stages start from day. Call it when the lane has waited only for the platform, and
// people could have done those steps in the meantime.
func (c Deadlines) ReachedOn(day calendar.Date) {
	c.lane.reached = calendar.Date{}
	if day.Before(c.Today()) {
		c.lane.reached = day
	}
}

// PassOver notes that a wait until end was over before the last step was entered. The next stages start from that end.
func (c Deadlines) PassOver(end time.Time) {
	if day := calendar.DateOf(end); !c.lane.reached.IsZero() && day.After(c.lane.reached) {
		c.ReachedOn(day)
	}
}

// AwaitDisplayFrom is AwaitDisplay for a notice that has been on display elsewhere since a day.
func (c Case) AwaitDisplayFrom(day calendar.Date, name, title string, span procedure.Span, basis procedure.Basis) {
	clock := c.Deadlines().StartClockFrom(c.Deadlines().MomentOf(day), name, title, span, basis, false)
	c.AwaitClock(clock, Never)
	if clock != nil && !day.IsZero() {
		c.Deadlines().ReachedOn(calendar.DateOf(clock.deadline.Due))
	}
}

// DateLastPause gives the pause that Resume has just ended the real days of its beginning and its end.
func (c Deadlines) DateLastPause(name string, from, until calendar.Date) {
	clock := c.RunningClock(name)
	hasEndedPause := clock != nil && !clock.IsPaused() && len(clock.pauses) > 0
	hasRealDay := !from.IsZero() || !until.IsZero()
	if !hasEndedPause || !hasRealDay || !c.UsesNewPath(gate.PauseHasRealDays) {
		return
	}

	clock.pauses = slices.Clone(clock.pauses)
	last := len(clock.pauses) - 1
	pause := &clock.pauses[last]
	if !from.IsZero() {
		pause.From = laterOf(c.MomentOf(from), clock.deadline.Anchor)
	}
	if last > 0 {
		pause.From = laterOf(pause.From, *clock.pauses[last-1].To)
	}
	pause.To = new(laterOf(c.MomentOf(until), pause.From))

	c.RedateFrom(clock, "实际办理日期", clock.deadline.Anchor, clock.deadline.Rule)
}

// HoldFrom sets the real day of the hold that Join puts on the parent.
func (c Links) HoldFrom(day calendar.Date) {
	if day.Before(c.Today()) {
		c.heldFrom = day
	}
}

// ReportDecisionDay sets the real day of this case's decision, which its parent gets with the outcome.
func (c Links) ReportDecisionDay(day calendar.Date) { c.decidedOn = day }
