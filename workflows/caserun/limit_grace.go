package caserun

import (
	"time"

	"gongzhi/internal/procedure"
)

// What was done on paper within the limit of a case (see limit.go) is often entered some days later. A procedure can
// leave time for that. The limit is then extended by itself instead of running out, which is called its grace.

// graceLead is how long before the end of the limit its grace is given, so that no task becomes overdue.
const graceLead = time.Minute

// grace is what GrantGrace has set.
type grace struct {
	days   int
	isDue  func() bool
	isUsed bool
}

// GrantGrace extends the limit by some working days if isDue holds at its end. That happens once, and once more after
// each extension by an official. A limit that a law or a district's rule has set gets no grace.
// Call it before Watch.
func (c Deadlines) GrantGrace(days int, isDue func() bool) { c.grace = grace{days: days, isDue: isDue} }

// HasGraceLeft reports whether clock is a limit that may still be extended by itself.
func (c Deadlines) HasGraceLeft(clock *Clock) bool {
	return clock != nil && clock == c.limit && c.grace.days > 0 && !c.grace.isUsed && clock.basis.IsDefault()
}

// nextCheckOf returns when Watch must next look at a running clock, and whether that is before its end.
func (c Case) nextCheckOf(clock *Clock) (at time.Time, isEarly bool) {
	early := clock.deadline.Due.Add(-graceLead)
	if c.Deadlines().HasGraceLeft(clock) && c.Now().Before(early) {
		return early, true
	}
	return clock.deadline.Due, false
}

// giveGrace extends clock if its grace is left and due, and reports whether it has done so.
func (c Case) giveGrace(clock *Clock) bool {
	if !c.Deadlines().HasGraceLeft(clock) || c.IsOver() || !c.grace.isDue() {
		return false
	}

	cmd := procedure.Command{Actor: procedure.SystemEngine, Days: c.grace.days}
	if c.extendLimit(cmd, nil) != nil {
		return false
	}
	c.announceExtension()
	c.Flush()
	return true
}
