package record

import (
	"strings"
	"time"

	"gongzhi/internal/procedure"
)

// Missed records a deadline that passed without an answer. It stays with its task or Deadline, even if that later
// gets a new due date.
type Missed struct {
	Due time.Time `json:"due" doc:"the moment at which the deadline passed"`
	Day string    `json:"day" doc:"the last day of the missed deadline, as YYYY-MM-DD"`
	By  string    `json:"by,omitempty" doc:"the party that held the task then; empty for a clock, and for a vacant post"`
}

// FirstDue returns the deadline by which the task counts as timely: the one that it has missed, or
// else its present one.
func (t Task) FirstDue() *time.Time {
	if t.Missed != nil {
		return &t.Missed.Due
	}
	return t.Due
}

// IsOfOneRound reports whether the deadline belongs to one visit to a stage (a round). Any other deadline applies to
// the whole case.
func (d Deadline) IsOfOneRound() bool { return strings.Contains(d.Clock, "#") }

// OnlyRunsOut reports whether, in this kind of case, the deadline is a period that merely has to pass, such as a
// voting period or the suspension of a purchase.
func (d Deadline) OnlyRunsOut(kind procedure.Kind) bool {
	return procedure.IsAnnouncedClock(d.Clock) || (kind == "purchase-complaint" && d.Clock == "suspension")
}

// MovesElectionDay reports whether an answer in a kind of case moves an election day, so that the open tasks
// are planned anew.
func MovesElectionDay(kind procedure.Kind, a procedure.Answered) bool {
	return kind == "election" && a.Stage == "move_day" && a.Answer == procedure.Submit
}

// HasMissedPeriod reports whether Missed belongs to the clock's present period, and not to one before it started anew.
func (d Deadline) HasMissedPeriod() bool {
	return d.Missed != nil && d.Missed.Due.After(d.Deadline.Anchor)
}
