package record

import (
	"time"

	"gongzhi/internal/procedure"
)

// The types in this file describe the state of Temporal (the engine) for operators. Their times are real time, until
// the detectors of package ops convert them to the time that cases use.

// Problem is a case whose workflow task fails. It is stuck until the code is fixed.
type Problem struct {
	Case  string `json:"case"`
	Cause string `json:"cause"` // as the engine names it: NonDeterministicError
}

// Queue holds the statistics of one task queue.
type Queue struct {
	Name     string        `json:"name"`
	Title    string        `json:"title"` // 办件 (cases) or 例行 (housekeeping)
	Workers  int           `json:"workers"`
	Seen     *time.Time    `json:"seen,omitempty"` // the last poll by a worker
	Backlog  int64         `json:"backlog"`
	Oldest   time.Duration `json:"oldest"` // age of the oldest work that nobody has taken
	Versions Versions      `json:"-"`
}

// Versions says which workers of a queue get its work. The empty version is that of unversioned workers.
type Versions struct {
	Current string
	Idle    map[string]time.Time // the last poll of each other version
}

// Fault is a repeatedly failing activity of a case, as recorded by its worker.
type Fault struct {
	Case     string    `json:"case"`
	Run      string    `json:"run"`
	Activity string    `json:"activity"` // id in the run
	Type     string    `json:"type"`
	Attempt  int32     `json:"attempt"`
	Error    string    `json:"error"`
	First    time.Time `json:"first"`
	Last     time.Time `json:"last"`
}

// Opened is a case that is open in the engine or in the store, with its start time.
type Opened struct {
	Case  string
	Since time.Time
}

// Inside is the state of a case's workflow in the engine, shown to operators.
type Inside struct {
	Workflow string       `json:"workflow"`
	Run      string       `json:"run"`
	Status   string       `json:"status"`
	Events   int64        `json:"events"` // length of the history
	Bytes    int64        `json:"bytes"`
	Failing  string       `json:"failing,omitempty"` // the last error of the workflow code
	Attempt  int32        `json:"attempt,omitempty"` // the attempt of the failing workflow task
	Pending  []Unfinished `json:"pending"`
}

// Unfinished is a pending activity.
type Unfinished struct {
	ID      string     `json:"id"`
	Type    string     `json:"type"`
	Title   string     `json:"title,omitempty"` // what it does, in words
	State   string     `json:"state"`           // scheduled, started, paused
	Attempt int32      `json:"attempt"`
	Error   string     `json:"error,omitempty"`
	Next    *time.Time `json:"next,omitempty"` // the time of the next attempt
	Since   time.Time  `json:"since"`
}

// RepairRequest identifies who requests a repair in the engine, and why.
type RepairRequest struct {
	Actor  procedure.Actor
	Reason string
	ID     string    // idempotency key of the request
	At     time.Time // case time
	// SecondPerson is the name of the officer who has approved that a case is abandoned.
	SecondPerson string
}
