package elections

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// State is the part of a case's state that all procedures of elections compute from their events in the same way.
// Their own states embed it.
type State struct {
	procedure.History
	Title   string
	Started time.Time
	// Counts are the results that the witness (监票人) has confirmed, in order. A ballot, which is one round of
	// voting, has several if it was counted again.
	Counts []Count
	// Reopened is the ballot that is being counted again after its result was announced; 0: none.
	Reopened int
	// Reopening says why that ballot is counted again. It is zero if Reopened is 0.
	Reopening Reopening

	kind     procedure.Kind
	version  procedure.StepsVersion
	proposed string // the reason of the latest proposed correction
}

// Reopening is why the sheets of an announced ballot are entered again.
type Reopening struct {
	Ordered bool   // a complaint has ordered a recount
	Reason  string // the reason of the correction, if the sheets are only typed again
}

// Count is a BallotCounted event.
type Count struct {
	procedure.Moment
	procedure.Counted
	Tally     *Tally    // nil: the event has only the numbers
	Reopening Reopening // that has led to this count; zero: none
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.Apply)
	return s, err
}

// Apply records the start, the counts and the reopening of ballots in the state. It is a callback for
// procedure.History.Fold.
func (s *State) Apply(m procedure.Moment, payload any) error {
	switch p := payload.(type) {
	case procedure.Started:
		s.Title, s.Started = p.Title, m.At
		s.kind, s.version = p.Filing.Kind, p.Filing.StepsVersion()
	case procedure.Counted:
		c := Count{Moment: m, Counted: p, Reopening: s.Reopening}
		if len(m.Fields) > 0 {
			c.Tally = new(Tally)
			if err := json.Unmarshal(m.Fields, c.Tally); err != nil {
				return err
			}
			c.Tally.fillLegacyVoidEffect()
		}
		s.Counts = append(s.Counts, c)
		s.Reopened = 0
		s.Reopening = Reopening{}
	case procedure.Left:
		if p.Answer == Recount {
			s.Reopened, s.Reopening = s.LastCount().Ballot, Reopening{Ordered: true}
		}
	}
	switch made, _ := m.AsCorrected(); {
	case m.Type == procedure.CorrectionProposed:
		s.proposed = m.Note
	case made.Ballot != 0 && made.Proposal == 0: // only an order needs no confirmation
		s.Reopened, s.Reopening = made.Ballot, Reopening{Ordered: true}
	case made.Ballot != 0:
		s.Reopened, s.Reopening = made.Ballot, Reopening{Reason: s.proposed}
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

// Standing returns the latest count of each ballot, in order. A ballot that is counted again replaces the later ones
// too, until their results are announced again. A ballot that is being counted again has no count.
func (s State) Standing() (counts []Count) {
	dropFrom := func(ballot int) {
		counts = slices.DeleteFunc(counts, func(c Count) bool { return c.Ballot >= ballot })
	}
	for _, c := range s.Counts {
		dropFrom(c.Ballot)
		counts = append(counts, c)
	}
	if s.Reopened != 0 {
		dropFrom(s.Reopened)
	}
	return counts
}

// resultNotice returns the notice that has published a count.
func (s State) resultNotice(c Count) (procedure.PostedNotice, bool) {
	return slicex.Find(s.Notices, func(n procedure.PostedNotice) bool { return n.Index > c.Index })
}

// AnnouncedAt returns when a count was announced. That is before c.At if it was entered after its day.
func (s State) AnnouncedAt(c Count) time.Time {
	if notice, _ := s.resultNotice(c); !notice.From.IsZero() && notice.From.Before(c.At) {
		return notice.From
	}
	return c.At
}

// SinceCount returns the state with only those entries and exits of stages that follow the last count.
func (s State) SinceCount() State {
	counted := s.LastCount().Index
	s.Entries = slices.DeleteFunc(slices.Clone(s.Entries), func(e procedure.StageEntry) bool {
		return e.Index < counted
	})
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

// DecidingUnit returns the unit that answered last in the latest round of stage that ended with answer, or
// "" if no round did.
func (s State) DecidingUnit(stage string, answer procedure.Answer) string {
	exit := s.LastExit(answer, stage)
	for _, a := range slices.Backward(s.Answers) {
		if a.Stage == stage && a.Index < exit.Index {
			return a.Holder.Unit
		}
	}
	return ""
}

// Fact returns when a stage ended with the answer. If it has not, or is open again, the Fact holds the text
// waitsFor instead.
func (s State) Fact(stage string, answer procedure.Answer, waitsFor string) Fact {
	if exit := s.LastExit(answer, stage); exit.Stage != "" && !s.IsUnfinished(stage) {
		return Fact{At: exit.At}
	}
	return Fact{WaitsFor: waitsFor}
}

// Confirmed returns the confirmed counts for printed documents. listing names the stages that fix what is voted on. A
// count's Listed is when one of these last ended before that count, other than by Abandon.
func (s State) Confirmed(listing ...string) (all []Confirmed) {
	for _, c := range s.Counts {
		all = append(all, Confirmed{
			Counted: c.Counted,
			At:      s.AnnouncedAt(c),
			Tally:   c.Tally,
			Listed:  s.passedBefore(c.Index, listing),
		})
	}
	return all
}

// LastPassed returns when one of the stages last ended with an answer other than giving it up; zero if none has.
func (s State) LastPassed(stages ...string) time.Time { return s.passedBefore(s.Last.Index+1, stages) }

// passedBefore returns when one of the stages last ended before the event with that index, other than by Abandon;
// zero if none did.
func (s State) passedBefore(index int, stages []string) time.Time {
	for _, e := range slices.Backward(s.Exits) {
		if e.Index < index && e.Answer != procedure.Abandon && slices.Contains(stages, e.Stage) {
			return e.At
		}
	}
	return time.Time{}
}

// IsOnFile reports whether the street has filed the result of an election (备案).
func (s State) IsOnFile() bool { return s.LastExit(procedure.Agree, ReviewStage).Stage != "" }

// OrderedBallot returns the number of the ballot whose recount the ruling r has ordered. That is the ballot which r
// names, or else the last one that was counted before the order.
func (s State) OrderedBallot(r Ruling) int {
	last := 0
	for _, c := range s.Counts {
		if r.Recount.IsZero() || !c.At.After(r.Recount) {
			last = c.Ballot
		}
	}
	return cmp.Or(r.Ballot, last)
}
