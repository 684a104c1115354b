package procedure

import (
	"fmt"
	"slices"
)

// This file has the messages with which a case sends form data to an external system, and tells that system which
// answers it may send back.

// CallFailedSuffix is the suffix of the stage that is open while a call to another system keeps failing.
const CallFailedSuffix = "-call-failed"

// WaitCall is the code of a case's wait for another system to accept a call.
const WaitCall = "call"

// SystemCall is a request to another system. It names the fields to send, and has none of their values.
type SystemCall struct {
	Case       string   `json:"case"`
	Kind       Kind     `json:"kind"`
	District   string   `json:"district"`
	Line       string   `json:"line"`
	Round      int      `json:"round"` // how often the case has reached this step (Line)
	Title      string   `json:"title"`
	Connection string   `json:"connection"`
	Fields     []Column `json:"fields,omitempty"`
	// Replies are the stages that the same system answers.
	Replies []Awaited `json:"replies,omitempty"`
	// Persistent calls are retried until they arrive. Otherwise the activity reports a failure after a few attempts.
	Persistent bool `json:"persistent,omitempty"`
}

// ID identifies a call to its receiver. It is the same on every attempt.
func (c SystemCall) ID() string { return fmt.Sprintf("call_%s_%s_%d", c.Case, c.Line, c.Round) }

// Awaited describes a stage to the system that answers it.
type Awaited struct {
	Step    string         `json:"step"`
	Title   string         `json:"title"`
	Answers []AwaitedValue `json:"answers"`
	Fields  []AwaitedValue `json:"fields,omitempty"`
}

// Accepts reports whether a has every answer and field of other, so that a reply written for other is also valid for a.
func (a Awaited) Accepts(other Awaited) bool {
	lacks := func(in []AwaitedValue) func(AwaitedValue) bool {
		return func(v AwaitedValue) bool {
			return !slices.ContainsFunc(in, func(o AwaitedValue) bool { return o.Name == v.Name && o.Type == v.Type })
		}
	}
	return !slices.ContainsFunc(other.Answers, lacks(a.Answers)) && !slices.ContainsFunc(other.Fields, lacks(a.Fields))
}

// AwaitedValue is an answer or a field of an Awaited stage.
type AwaitedValue struct {
	Name  string    `json:"name"`
	Title string    `json:"title"`
	Type  FieldType `json:"type,omitempty"`
}

// Called is the payload of CallEnded.
type Called struct {
	Line       string   `json:"line"`
	Round      int      `json:"round"`
	Title      string   `json:"title"`
	Connection string   `json:"connection"`
	Fields     []string `json:"fields,omitempty"` // the titles of the fields that were sent
	Failure    string   `json:"failure,omitempty"`
}
