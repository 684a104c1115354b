package record

import (
	"strings"
	"time"

	"gongzhi/procedure"
)

// Missed is a deadline that has passed unanswered. It stays with its task or clock, whatever deadline that has later.
type Missed struct {
	Due time.Time `json:"due"`
	Day string    `json:"day"`
	By  string    `json:"by,omitempty" doc:"who held the task then; empty for a clock, and for a vacant post"`
}

// FirstDue returns the deadline by which the task counts as timely: the one that it has missed, or else its present one.
func (t Task) FirstDue() *time.Time {
	if t.Missed != nil {
		return &t.Missed.Due
	}
	return t.Due
}

// IsOfOneRound reports whether the clock belongs to one round of a stage. Any other is a period of the whole case.
func (d Deadline) IsOfOneRound() bool { return strings.Contains(d.Clock, "#") }

// suspensionClock is the longest time for which a complaint suspends a purchase.
const suspensionClock = "suspension"

// OnlyRunsOut reports whether the clock's name says that nobody must finish within it, as for a vote or a suspension.
func (d Deadline) OnlyRunsOut() bool {
	return procedure.IsAnnouncedClock(d.Clock) || d.Clock == suspensionClock
}

// HasMissedPeriod reports whether Missed belongs to the clock's present period, and not to one before it started anew.
func (d Deadline) HasMissedPeriod() bool {
	return d.Missed != nil && d.Missed.Due.After(d.Deadline.Anchor)
}
