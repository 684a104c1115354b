package electing

import (
	"encoding/json"
	"slices"
	"time"

	"gongzhi/procedure"
)

// State is the part of a case's state that all procedures of elections fold alike. Their own states embed it.
type State struct {
	procedure.History
	Title   string
	Started time.Time
	// Counts are the results that the witness has confirmed, in order. A ballot that was counted again has several.
	Counts []Count
}

// Count is a BallotCounted event.
type Count struct {
	procedure.Moment
	procedure.Counted
	Tally *Tally // nil: the event has only the numbers
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.Apply)
	return s, err
}

// Apply records a Started or Counted event in the state, and ignores the others. It is a callback for procedure.History.Fold.
func (s *State) Apply(m procedure.Moment, payload any) error {
	switch p := payload.(type) {
	case procedure.Started:
		s.Title, s.Started = p.Title, m.At
	case procedure.Counted:
		c := Count{Moment: m, Counted: p}
		if len(m.Fields) > 0 {
			c.Tally = new(Tally)
			if err := json.Unmarshal(m.Fields, c.Tally); err != nil {
				return err
			}
			c.Tally.fillLegacyVoidEffect()
		}
		s.Counts = append(s.Counts, c)
	}
	return nil
}

// LastCount returns the latest count that the witness has confirmed, or the zero value if there is none.
func (s State) LastCount() Count {
	if len(s.Counts) == 0 {
		return Count{}
	}
	return s.Counts[len(s.Counts)-1]
}

// SinceCount returns the state with only those entries and exits of stages that follow the last count.
func (s State) SinceCount() State {
	counted := s.LastCount().Index
	s.Entries = slices.DeleteFunc(slices.Clone(s.Entries), func(e procedure.StageEntry) bool { return e.Index < counted })
	s.Exits = slices.DeleteFunc(slices.Clone(s.Exits), func(e procedure.StageExit) bool { return e.Index < counted })
	return s
}

// IsAnyUnfinished reports whether one of the stages is open, or was open when the case ended.
func (s State) IsAnyUnfinished(stages ...string) bool {
	return slices.ContainsFunc(stages, s.IsUnfinished)
}

// LastExit returns the latest end of one of the stages with the answer; zero if there is none.
func (s State) LastExit(answer procedure.Answer, stages ...string) procedure.StageExit {
	for _, e := range slices.Backward(s.Exits) {
		if e.Answer == answer && slices.Contains(stages, e.Stage) {
			return e
		}
	}
	return procedure.StageExit{}
}

// DecidingUnit returns the unit that answered last in the latest round of stage that ended with answer, or "" if no round did.
func (s State) DecidingUnit(stage string, answer procedure.Answer) string {
	exit := s.LastExit(answer, stage)
	for _, a := range slices.Backward(s.Answers) {
		if a.Stage == stage && a.Index < exit.Index {
			return a.Holder.Unit
		}
	}
	return ""
}

// Fact returns when a stage ended with the answer. If it has not, or is open again, the Fact holds the text waitsFor instead.
func (s State) Fact(stage string, answer procedure.Answer, waitsFor string) Fact {
	if exit := s.LastExit(answer, stage); exit.Stage != "" && !s.IsUnfinished(stage) {
		return Fact{At: exit.At}
	}
	return Fact{WaitsFor: waitsFor}
}

// Confirmed returns the confirmed counts for printed documents. listing names the stages that fix what is voted on. A count's Listed
// is when one of these last ended before that count, other than by Abandon.
func (s State) Confirmed(listing ...string) (all []Confirmed) {
	for _, c := range s.Counts {
		all = append(all, Confirmed{Counted: c.Counted, At: c.At, Tally: c.Tally, Listed: s.passedBefore(c.Index, listing)})
	}
	return all
}

// LastPassed returns when one of the stages last ended with an answer other than giving it up; zero if none has.
func (s State) LastPassed(stages ...string) time.Time { return s.passedBefore(s.Last.Index+1, stages) }

// passedBefore returns when one of the stages last ended before the event with that index, other than by Abandon; zero if none did.
func (s State) passedBefore(index int, stages []string) time.Time {
	for _, e := range slices.Backward(s.Exits) {
		if e.Index < index && e.Answer != procedure.Abandon && slices.Contains(stages, e.Stage) {
			return e.At
		}
	}
	return time.Time{}
}
