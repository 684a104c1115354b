package procedure

import (
	"context"
	"encoding/json"
)

// When a mistyped value (a "slip") is corrected, a procedure defined as data works out the consequences by comparing
// the case with the wrong value and with the right one. This file has the input and the result of that comparison.

// Tracer derives what follows from one correction of a procedure that is defined as data, or returns its refusal.
type Tracer func(context.Context, Comparison) (Sequel, error)

// Comparison is a case with a slip and without it.
type Comparison struct {
	Progress
	Filer Filer
	Since int64 // the event that entered the first wrong value
	// Was and Is are its events up to now in both variants, with the filed form: see FormBefore.
	Was, Is []Event
}

// Sequel is what a Tracer has derived.
type Sequel struct {
	Section []string // the stages to which the case can still go back; not nil
	Rework  *Rework  // the steps to repeat; nil if the path is unchanged
	Notices []Redrafted
	Letters []IssuedLetter // the letters to issue again
	Copies  []Copied       // the copies to send again
	Lanes   []LaneFacts
	// Risk says in Chinese how the correction may end the case. A second person must then confirm it.
	Risk string
	// Retracted are the notices, and Withdrawn the register entries, of the steps that the corrected path does not
	// have.
	Retracted []PostedNotice
	Withdrawn []Registered
}

// Redrafted is a published notice, with its title and text as they read with the slip and without it.
type Redrafted struct {
	Notice  Posted
	Was, Is string
}

// LaneFacts are the corrected values that a stage in a parallel or repeated branch has entered for one unit and period.
type LaneFacts struct {
	Stage string          `json:"stage"`
	Set   Set             `json:"set,omitzero"`
	Facts json.RawMessage `json:"facts"`
}
