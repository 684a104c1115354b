package procedure

import (
	"context"
	"time"

	"gongzhi/calendar"
)

// ContractBook is the current state of a contract in the contract ledger.
type ContractBook struct {
	Signed     calendar.Date
	Milestones []BookedMilestone
	// Left is what is still to be done, in Chinese: to accept, to pay, to give back.
	Left []string
	// Termination says in Chinese when and why the contract was ended early; empty: it was not.
	Termination  string
	TerminatedOn calendar.Date
	// Spent is the final sum that a settlement or a termination has fixed; nil: there is none. PaidBefore is what was paid until then.
	Spent      *int64
	PaidBefore int64
	// Owed is what is still to be paid, Back what still has to come back, and Returns what has, in Chinese.
	Owed, Back int64
	Returns    []string
}

// BookedMilestone is a milestone in the contract ledger. Money is in fen.
type BookedMilestone struct {
	Name             string
	Due              calendar.Date  // as it was agreed at first
	Items            []AcceptedItem // those that were judged, as they were judged last; none of an advance
	Unjudged         bool           // an item has no verdict at all
	Judged           time.Time      // when somebody last did
	Advance          bool           // paid without an acceptance
	Stopped          bool           // an item was given up unaccepted
	Asked, Satisfied int64          // people who took part in the last acceptance
	Owed             int64          // accepted, and not paid
	Payments         []string       // that count, in Chinese
}

// ReducedNote is the prefix of the note of an item that was accepted at a reduced price.
const ReducedNote = "减价接收"

// AcceptedItem is an item of an acceptance.
type AcceptedItem struct {
	Name   string
	Passed bool // also one accepted at a reduced price
	Note   string
}

// SubjectNamer is an Intake that supplies the name of whom a task is about, since the workflow has no names.
type SubjectNamer interface {
	// NameSubject returns what an open task's own subject leaves out; empty: nothing.
	NameSubject(ctx context.Context, number, stage, subject string) (string, error)
}
