package purchases

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
)

// This file describes the objections to a public display that a stage of the case answers itself. A letter that
// becomes a case of its own, such as a challenge of a purchase, is answered in that case instead.

// ObjectionRound is the time in which the objections to one display come, until a stage has handled them.
type ObjectionRound struct {
	From time.Time
	// Handled is when the stage ended, and Seq is the number of that event. Both are zero until then.
	Handled time.Time
	Seq     int64
	Upheld  bool
	Answer  string // what the stage has written for those who objected; it may be empty
}

// IsHandled reports whether the stage has decided on the round's objections.
func (r ObjectionRound) IsHandled() bool { return !r.Handled.IsZero() }

// Includes reports whether a letter that came at the given time belongs to the round.
func (r ObjectionRound) Includes(at time.Time) bool {
	return !at.Before(r.From) && (!r.IsHandled() || !at.After(r.Handled))
}

// ObjectionRounds are the rounds of a case, the oldest first.
type ObjectionRounds []ObjectionRound

// Of returns the round of a letter that came at the given time, or nil if no display was open to objections then.
func (all ObjectionRounds) Of(at time.Time) *ObjectionRound {
	i := slices.IndexFunc(all, func(r ObjectionRound) bool { return r.Includes(at) })
	if i < 0 {
		return nil
	}
	return &all[i]
}

// ObjectionSteps names the events from which the rounds of objections are derived.
type ObjectionSteps struct {
	Notice  string           // the code of the notice that is displayed
	Stage   string           // the stage that handles the objections
	Upholds procedure.Answer // its answer that upholds one
	Field   string           // its field with the answer to those who objected
}

// Apply updates rounds, possibly in place, with one event, and returns them. A display that is repeated before the
// stage has ended continues its round. A later round begins where the one before it has ended, so that no letter in
// between is lost.
func (s ObjectionSteps) Apply(rounds ObjectionRounds, m procedure.Moment, payload any) ObjectionRounds {
	last := len(rounds) - 1
	isOpen := last >= 0 && !rounds[last].IsHandled()

	switch p := payload.(type) {
	case procedure.Posted:
		isRepeated := isOpen || m.Actor.User != "" // an operator only posts a notice again
		if p.What != s.Notice || isRepeated {
			break
		}
		if last < 0 {
			return ObjectionRounds{{From: m.Typed}}
		}
		return append(rounds, ObjectionRound{From: rounds[last].Handled})
	case procedure.Left:
		if p.Stage != s.Stage || p.Answer == procedure.NoAnswer || !isOpen {
			break
		}
		round := &rounds[last]
		round.Handled, round.Seq = m.Typed, m.Seq
		round.Upheld, round.Answer = p.Answer == s.Upholds, s.readAnswer(m.Form)
	}
	return rounds
}

// readAnswer returns the text of s.Field in a form, or "" if the form has none.
func (s ObjectionSteps) readAnswer(form json.RawMessage) string {
	var fields map[string]any
	_ = json.Unmarshal(form, &fields) // the form is nil if no answer has changed it
	answer, _ := fields[s.Field].(string)
	return strings.TrimSpace(answer)
}
