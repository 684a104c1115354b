package project

import (
	"cmp"
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// State is the current state of a funded project. Fold computes it by applying the case's stored events in order.
type State struct {
	procedure.History
	Opened  calendar.Date
	Signing *procedure.Moment // when the agreement was signed; nil if it is not
	// FirstDue is the last day for the first instalment; zero: there is none.
	FirstDue calendar.Date
	Accepted time.Time // when the stage Acceptance last ended; zero if it never has
	// Stopped is the answer that has ended the project early, at Termination or Midterm; nil: none has.
	Stopped *procedure.StageExit
	// Settling reports that the settlement has been asked for.
	Settling bool
	Refunded bool // the surplus has come back
	// WrittenOff reports that some of the unspent money has not been repaid, and was written off.
	WrittenOff bool

	ended map[string]procedure.Answer // the answer with which each stage has ended, unless it was entered again
}

// Fold computes the state of a project from its events.
func Fold(events []procedure.Event) (s State, err error) {
	s.ended = map[string]procedure.Answer{}
	err = s.History.Fold(events, s.applyEvent)
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) (err error) {
	s.Opened = cmp.Or(s.Opened, calendar.DateOf(m.At))
	switch p := payload.(type) {
	case procedure.Entered:
		delete(s.ended, p.Stage)
		if p.Stage == Agreement.Name {
			s.Signing = nil
		}
	case procedure.Opened:
		s.Settling = s.Settling || p.Stage == Settlement.Name
		if p.Stage == First.Name && p.Day != "" && s.FirstDue.IsZero() {
			s.FirstDue, err = calendar.ParseDate(p.Day)
		}
	case procedure.Left:
		s.ended[p.Stage] = p.Answer
		switch {
		case p.Stage == Agreement.Name && p.Answer == procedure.Submit:
			s.Signing = &m
		case p.Stage == Acceptance.Name:
			s.Accepted = m.At
		case p.Stage == Termination.Name && p.Answer == procedure.Submit,
			p.Stage == Midterm.Name && p.Answer == procedure.Revoke:
			s.Stopped = &procedure.StageExit{Moment: m, Left: p}
		case p.Stage == Refund.Name:
			s.Refunded, s.WrittenOff = p.Answer == procedure.Received, p.Answer == WrittenOff
		}
	}
	return err
}

// standingAnswer returns the last answer to a stage, or nil unless the stage has ended with answer and has not
// been asked again.
func (s State) standingAnswer(stage procedure.Stage, answer procedure.Answer) *procedure.TaskAnswer {
	if s.ended[stage.Name] != answer {
		return nil
	}
	return new(s.LastOwnAnswer(stage))
}

// opinions returns what the communities have said about the project.
func (s State) opinions() (all []purchases.Opinion) {
	for _, a := range s.Answers {
		if a.Stage == Opinion.Name && purchases.IsRating(a.Answer) {
			all = append(all, purchases.OpinionOf(a, s.quotesOpinions()))
		}
	}
	return all
}

// readRecord reads a project. It returns nil if there is no such case.
func (i intake) readRecord(ctx context.Context, number string) (*purchases.Record[Form, State], error) {
	return purchases.ReadRecord[Form](ctx, i, number, Fold)
}
