package record

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Deadline is one deadline of a case (期限), with the day-by-day account of how it was computed. The code also calls
// a running deadline a clock.
type Deadline struct {
	Case     string            `json:"case" doc:"the number of the case that has the deadline"`
	Clock    string            `json:"clock" doc:"the key of the deadline within its case, as in a task's clock"`
	Title    string            `json:"title" doc:"the Chinese name of the period"`
	Basis    procedure.Basis   `json:"basis" doc:"the article or the product default that sets the period"`
	State    string            `json:"state" doc:"the state of the clock: running, paused or stopped"`
	Ground   string            `json:"ground,omitempty" doc:"the code of the reason for which the clock is paused"`
	WaitFor  string            `json:"wait_for,omitempty" doc:"the party for whom the paused clock waits"`
	Deadline calendar.Deadline `json:"deadline" doc:"the computed deadline, with the day-by-day account"`
	Stopped  *time.Time        `json:"stopped,omitempty" doc:"the time at which the clock was stopped for good; absent until then"`
	Extended bool              `json:"extended,omitempty" doc:"whether an operator has extended the deadline (延期)"`
	Missed   *Missed           `json:"missed,omitempty" doc:"the deadline that had passed when it was paused, moved or stopped"`
}

// RunningDeadline is a deadline that runs in an open case.
type RunningDeadline struct {
	Deadline
	CaseTitle string
}

// Recompute recomputes the deadline with another calendar. moves reports whether it would end on another day. A
// deadline announced to the public never moves, nor does a date that the case itself names. Only a change of the loaded
// tables moves a deadline: one that was counted without the festivals of a year keeps its day until then.
func (d RunningDeadline) Recompute(cal *calendar.Calendar) (next calendar.Deadline, moves bool, err error) {
	stored := d.Deadline.Deadline
	if procedure.IsAnnouncedClock(d.Clock) || stored.Rule.Period.N == 0 {
		return stored, false, nil
	}

	next, err = cal.Recount(stored)
	if err != nil || next.Day == stored.Day {
		return next, false, err
	}

	next, err = cal.Deadline(stored.Anchor, stored.Rule, stored.Pauses)
	return next, err == nil && next.Day != stored.Day, err
}
