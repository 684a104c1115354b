package committee

import (
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// State is what the events of an election, a by-election, a recall or a departure say about the committee.
type State struct {
	elections.State
	// Reviewed is true if the street (the subdistrict office) has finished its review of the result. Certified is
	// true if it has officially recorded the result.
	Reviewed, Certified bool
	RollPublished       bool
	// Valid are the counts of the valid rounds of voting that are still in force, with the names of the people.
	Valid []elections.Count
	// ChangePublished is when the notice was posted that a member has left; zero: it was not.
	ChangePublished time.Time
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.applyEvent)
	s.Valid = slicex.Filter(s.Standing(), func(c elections.Count) bool {
		return c.Tally != nil && c.Tally.Result.State == rules.ElectionValid
	})
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) error {
	if err := s.State.Apply(m, payload); err != nil {
		return err
	}
	switch p := payload.(type) {
	case procedure.Left:
		if p.Stage == election.Review.Name {
			s.Reviewed, s.Certified = true, p.Answer == procedure.Agree
		}
		if p.Stage == election.Roll.Name && p.Answer == procedure.Submit {
			s.RollPublished = true
		}
	case procedure.Posted:
		if p.What == NoticeChange {
			s.ChangePublished = m.At
		}
	}
	return nil
}
