package flow

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file describes, as plain data, how far a running case has got through the steps (lines) of its definition.

// PositionQuery is the workflow query that returns the Position of a case.
const PositionQuery = "position"

// Position is where a running case stands, as far as a migration to another version depends on it.
type Position struct {
	Version   int                 `json:"version"`
	Now       time.Time           `json:"now"`
	Filer     procedure.Role      `json:"filer"`
	State     procedure.CaseState `json:"state,omitempty"`
	Facts     Facts               `json:"facts"`
	Track     *Track              `json:"track"`
	Clocks    []RunningClock      `json:"clocks,omitempty"`
	Entered   []Entry             `json:"entered,omitempty"`
	Suspended bool                `json:"suspended,omitempty"`
	Paused    bool                `json:"paused,omitempty"` // an official has paused it
	Joined    bool                `json:"joined,omitempty"`
	Changing  bool                `json:"changing,omitempty"` // the lines of a change are under way
}

// RunningClock is a clock that has not stopped.
type RunningClock struct {
	Name     string            `json:"name"`
	Deadline calendar.Deadline `json:"deadline"`
	Held     bool              `json:"held,omitempty"` // paused by the procedure
}

// Track is a walk through one list, with the lines that it has carried out.
type Track struct {
	ID   int    `json:"id,omitempty"` // identifies a walk in progress; 0 once it has ended
	Walk Walk   `json:"walk"`
	Own  Values `json:"own,omitempty"`  // what it began with, beside the values of the list around it
	Done []Done `json:"done,omitempty"` // the current line is the last

	// After a correction has sent it back: the results that lie ahead, and the clocks that were not running then.
	Standing []Standing `json:"standing,omitempty"`
	Stopped  []string   `json:"stopped,omitempty"`
	// Looped is the track as it was when a line jumped back, until the next answer. Its walk ends at that line.
	Looped *Track `json:"looped,omitempty"`

	Asking *Asking `json:"asking,omitempty"` // the open round, if the current line is a stage
	Again  bool    `json:"again,omitempty"`  // the current stage is asked again after a migration
}

// Done is a line that was carried out when it was last reached.
type Done struct {
	Line  string   `json:"line"`
	Inner []*Track `json:"inner,omitempty"` // one for each lane or unit; of a repetition, the last period
}

// Asking is the open round of a stage.
type Asking struct {
	Clock   string             `json:"clock,omitempty"`
	Given   []procedure.Answer `json:"given,omitempty"`
	Signers bool               `json:"signers,omitempty"` // an added signer or a helper has still to answer
	// when a correction ends the round: the tasks that have been answered
	Signed []string `json:"signed,omitempty"`
}

// Reach records that the walk has reached a line: it removes the line from t.Done, and appends it again if carried
// (not skipped) is set.
func (t *Track) Reach(line string, carried bool) {
	t.Done = slices.DeleteFunc(t.Done, func(d Done) bool { return d.Line == line })
	if carried {
		t.Done = append(t.Done, Done{Line: line})
	}
}

// Move sets t.Walk to next, the walk after the current line of list has ended with r. If that is a jump back other than
// a return (退回), it saves the old state in t.Looped, so that the jump can be undone.
func (t *Track) Move(list []Line, next Walk, r Result) {
	if !next.IsOver(list) && len(next.Path) <= len(t.Walk.Path) && r.Answer != procedure.Return {
		left := Walk{At: t.Walk.At, Out: list[next.At].Name, Aside: t.Walk.Aside, Known: next.Known, Path: t.Walk.Path}
		t.Looped = &Track{ID: t.ID, Walk: left, Own: t.Own, Done: slices.Clone(t.Done)}
	}
	t.Walk = next
}

// FindDone returns what the track remembers of a line that is done, or nil.
func (t *Track) FindDone(line string) *Done {
	return slicex.Locate(t.Done, func(d Done) bool { return d.Line == line })
}

// PassedIndexes returns the indexes of the lines that led to the walk's position or end, in order.
func (t *Track) PassedIndexes() (places []int) {
	places = slicex.Map(t.Walk.Path, func(v Visit) int { return v.At })
	if t.Walk.Out != "" {
		places = append(places, t.Walk.At)
	}
	return places
}

// Clock returns the running clock with the given name, or nil.
func (p Position) Clock(name string) *RunningClock {
	return slicex.Locate(p.Clocks, func(k RunningClock) bool { return k.Name == name })
}
