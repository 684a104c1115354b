package record

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file defines the filters and rows of the statistics pages, such as the board of upcoming deadlines and the
// report on how long tasks take.

// The columns of the deadline board (期限看板) that are not days. Each task is in exactly
// one column.
const (
	DueOverdue = "overdue" // the deadline has passed
	DueLater   = "later"   // beyond the last day shown
	DuePaused  = "paused"  // its clock is paused
	DueUndated = "undated" // it has no deadline
)

// DueAll is the DueFilter.Column that selects the tasks of all columns.
const DueAll = "all"

// DueFilter selects open tasks by their deadline.
type DueFilter struct {
	Now    time.Time // case time
	Last   string    // the last day shown
	Unit   string    // held by this unit or one below it
	Holder string    // held by this unit itself
	Column string    // the column to list: a civil day, or one of the Due constants
	After  string    // cursor
	Limit  int
}

// DueCell is one cell of the board: the open tasks of one unit in one column.
type DueCell struct {
	Unit   string
	Column string
	Count  int
	Yellow int
	Red    int
}

// The values of SpellSum.What. A spell is the duration of a task or a wait.
const (
	SpellTask = "task" // a task, from when it was opened until it was answered
	SpellWait = "wait" // a wait for somebody outside
)

// SpellFilter selects the tasks and waits that ended in a period. Both days are inclusive.
type SpellFilter struct {
	From calendar.Date
	To   calendar.Date
	Kind procedure.Kind // empty: all
	Unit string         // subtree of this unit code; empty: all
}

// SpellSum is a histogram bucket: how many tasks or waits of one kind took the same number
// of working days.
type SpellSum struct {
	What         string
	Kind         procedure.Kind
	Stage        string // the stage, in a sum of tasks
	Unit         string
	AwaitedParty string // who was waited for, in a sum of waits
	Days         int    // working days, without those on which the clock was paused
	Count        int    // with the silent ones
	Dated        int    // had a deadline
	Late         int
	Backfilled   int // were timely only by an earlier day (事后补录)
	Silent       int // the unit gave no answer: the task ended or moved on after its deadline
	Returned     int // asked for a correction, or sent the case back
	Yellow       int // had a yellow card at worst
	Red          int
}

// Standing is how many open cases are in one part of the stage bar.
type Standing struct {
	Segment string `json:"segment"`
	Cases   int    `json:"cases"`
	Yellow  int    `json:"yellow"`
	Red     int    `json:"red"`
	OwnRed  int    `json:"own_red,omitempty" doc:"the number of cases with an overdue task of the units that the session oversees, without the suspended ones"`
}

// Position is a stage or a wait at which an open case stands.
type Position struct {
	Number string
	Stage  string // empty for a wait
	Wait   string // its code
	Late   bool
}
