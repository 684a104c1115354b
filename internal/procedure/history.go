package procedure

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"
)

// History is an index of a case's event log, with its stages, tasks, answers and notices. Every procedure computes it
// in the same way, and embeds it in its State. All lists are in the order of the log, and hold only what the given
// events show. Intake.WriteNotice, for example, gets only some types of events.
type History struct {
	// Pinned is the filing, which has the rules that the case runs on. It is zero if the first event is not
	// among the events.
	Pinned Filing
	// Last is the latest event. Its Form is the form in force.
	Last     Moment
	Entries  []StageEntry
	Exits    []StageExit // only the stages that ended with an answer
	Tasks    []OpenedTask
	Answers  []TaskAnswer
	Notices  []PostedNotice
	Children []ChildNews // the ChildOpened events
	Outcomes []ChildNews // the ChildEnded events
	Closing  *Closing    // nil: the case has not ended

	open map[string]bool // keyed by stage
}

// Moment is an event with its position in the log and the form at that point. The At of an answer, and of the end of
// its stage, is when the step happened, which may be before it was typed.
type Moment struct {
	Event
	// Typed is when the event was recorded.
	Typed time.Time
	// Index is the event's position among the folded events, from 0.
	Index int
	// Form is the form as the last answer or correction up to this event has left it; nil: it is still as it was filed.
	Form json.RawMessage
}

// StageEntry is a StageEntered event.
type StageEntry struct {
	Moment
	Entered
}

// StageExit is a StageLeft event.
type StageExit struct {
	Moment
	Left
}

// OpenedTask is a TaskOpened event.
type OpenedTask struct {
	Moment
	Opened
}

// TaskAnswer is a TaskAnswered event.
type TaskAnswer struct {
	Moment
	Answered
	// Previous is the form before the answer; nil: as it was filed.
	Previous json.RawMessage
}

// PostedNotice is a NoticePosted event.
type PostedNotice struct {
	Moment
	Posted
}

// ChildNews is a ChildOpened or a ChildEnded event.
type ChildNews struct {
	Moment
	Child
}

// Closing is the CaseClosed event.
type Closing struct {
	Moment
	Closed
}

// Fold adds the restated events (see Restate) to the history. After each one it calls apply, which may be nil, with the
// event's payload: a Started, Phased, Closed, Entered, Left, Opened, Answered, Waiting, Clocked, Posted, Child or
// Counted, and nil for other events. An event that cannot be decoded is an error.
func (h *History) Fold(events []Event, apply func(m Moment, payload any) error) error {
	for i, e := range Restate(events) {
		payload, err := decodePayload(e)
		if err != nil {
			return fmt.Errorf("decode event %d of %s: %w", e.Seq, e.Case, err)
		}

		if isOfCorrection(payload) {
			payload = nil
		}
		m := Moment{Event: e, Typed: e.At, Index: i, Form: h.Last.Form}
		if earlier := happenedOf(payload); earlier != nil {
			m.At = earlier.Time()
		}

		h.add(m, payload)
		if apply == nil {
			continue
		}
		if err := apply(h.Last, payload); err != nil {
			return fmt.Errorf("apply event %d of %s: %w", e.Seq, e.Case, err)
		}
	}
	return nil
}

// decodePayload returns the typed payload of an event that History.Fold passes on, and nil for all other event types.
func decodePayload(e Event) (any, error) {
	switch e.Type {
	case CaseStarted:
		return decodeAs[Started](e)
	case CasePhased:
		return decodeAs[Phased](e)
	case CaseClosed:
		return decodeAs[Closed](e)
	case StageEntered:
		return decodeAs[Entered](e)
	case StageLeft:
		return decodeAs[Left](e)
	case TaskOpened:
		return decodeAs[Opened](e)
	case TaskAnswered:
		return decodeAs[Answered](e)
	case WaitOpened, WaitClosed:
		return decodeAs[Waiting](e)
	case ClockStarted:
		return decodeAs[Clocked](e)
	case NoticePosted:
		return decodeAs[Posted](e)
	case ChildOpened, ChildEnded:
		return decodeAs[Child](e)
	case BallotCounted:
		return decodeAs[Counted](e)
	}
	return nil, nil
}

// IsOfCorrection reports whether the event is a step of a correction's confirmation, or a correction notice.
func (e Event) IsOfCorrection() bool {
	payload, _ := decodePayload(e) // one that cannot be decoded is neither
	return isOfCorrection(payload)
}

// isOfCorrection reports whether a payload is that of a correction's confirmation or notice, which are no steps
// of the procedure.
func isOfCorrection(payload any) bool {
	switch p := payload.(type) {
	case Entered:
		return p.Stage == ConfirmationStage
	case Left:
		return p.Stage == ConfirmationStage
	case Opened:
		return p.Stage == ConfirmationStage
	case Answered:
		return p.Stage == ConfirmationStage
	case Posted:
		return p.Corrects != ""
	}
	return false
}

// PayloadOf returns what can be read of an event's payload, which may be zero or incomplete. It is for stored events,
// because the store refuses one that cannot be read.
func PayloadOf[P any](e Event) P {
	payload, _ := decodeAs[P](e)
	return payload
}

func decodeAs[P any](e Event) (payload P, err error) {
	err = json.Unmarshal(e.Data, &payload)
	return payload, err
}

// add appends the event m to the list of h for its payload's type, if any. It updates the open stages, Pinned, Closing,
// the form and Last.
func (h *History) add(m Moment, payload any) {
	if h.open == nil {
		h.open = map[string]bool{}
	}
	if form := m.CarriedForm(); form != nil {
		m.Form = form
	}

	switch p := payload.(type) {
	case Started:
		h.Pinned = p.Filing
	case Entered:
		h.open[p.Stage] = true
		h.Entries = append(h.Entries, StageEntry{m, p})
	case Left:
		h.open[p.Stage] = false
		if p.Answer != NoAnswer {
			h.Exits = append(h.Exits, StageExit{m, p})
		}
	case Opened:
		h.Tasks = append(h.Tasks, OpenedTask{m, p})
	case Answered:
		h.Answers = append(h.Answers, TaskAnswer{Moment: m, Answered: p, Previous: h.Last.Form})
	case Posted:
		h.Notices = append(h.Notices, PostedNotice{m, p})
	case Child:
		if m.Type == ChildOpened {
			h.Children = append(h.Children, ChildNews{m, p})
		} else {
			h.Outcomes = append(h.Outcomes, ChildNews{m, p})
		}
	case Closed:
		h.Closing = &Closing{m, p}
	}

	h.Last = m
}

// IsStageOpen reports whether the case is currently at the stage.
func (h History) IsStageOpen(stage string) bool { return h.Closing == nil && h.open[stage] }

// IsUnfinished reports whether the case has entered a stage and not left it. A case that ends early does not
// leave its open stages.
func (h History) IsUnfinished(stage string) bool { return h.open[stage] }

// HasEntered reports whether the case has ever come to a stage.
func (h History) HasEntered(stage string) bool {
	return slices.ContainsFunc(h.Entries, func(e StageEntry) bool { return e.Stage == stage })
}

// HasPassed reports whether the case has ever left a stage with an answer other than Abandon. A refusal or a
// return counts too.
func (h History) HasPassed(stage string) bool {
	return slices.ContainsFunc(h.Exits, func(e StageExit) bool { return e.Stage == stage && e.Answer != Abandon })
}

// LastAnswer returns the last answer to a task of a stage.
func (h History) LastAnswer(stage string) (TaskAnswer, bool) {
	for _, a := range slices.Backward(h.Answers) {
		if a.Stage == stage {
			return a, true
		}
	}
	return TaskAnswer{}, false
}

// LastOwnAnswer returns the last answer to a stage, or the zero value. It skips answers that the stage does not offer,
// such as the advice of added signers.
func (h History) LastOwnAnswer(stage Stage) TaskAnswer {
	for _, a := range slices.Backward(h.Answers) {
		if _, own := stage.Option(a.Answer); own && a.Stage == stage.Name {
			return a
		}
	}
	return TaskAnswer{}
}

// LastOpinion returns the opinion written with LastOwnAnswer, or "".
func (h History) LastOpinion(stage Stage) string { return h.LastOwnAnswer(stage).Note }

// EventReader reads the events of a case.
type EventReader interface {
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]Event, error)
}

// ReadState reads the events of a case and folds them with its procedure's Fold.
func ReadState[S any](
	ctx context.Context, r EventReader, number string, fold func([]Event) (S, error),
) (state S, err error) {
	events, err := r.Events(ctx, number, 0, 0)
	if err != nil {
		return state, err
	}
	return fold(events)
}

// OwningUnit returns the unit whose post a task belongs to, if the task was handed to another holder. Otherwise it
// returns "". Papers are issued by that unit, whoever has answered.
func OwningUnit(events []Event, task string) (unit string) {
	for _, e := range events {
		if e.Type != TaskOpened && e.Type != TaskMoved {
			continue
		}
		var p struct {
			Task string
			Seat Holder
		}
		if json.Unmarshal(e.Data, &p) == nil && p.Task == task {
			unit = p.Seat.Unit
		}
	}
	return unit
}
