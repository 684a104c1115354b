package remedy

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// State is the current state of a supplier's inquiry (询问), challenge (质疑) or complaint (投诉), computed from its
// events.
type State struct {
	procedure.History
	// Ruling is the answer that has decided a challenge, or nil. Reasons is the explanation that was given with it.
	Ruling  *procedure.StageExit
	Reasons string
}

// Fold computes the state of a remedy from its events.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.applyEvent)
	return s, err
}

// filedFacts returns the facts with which the case was filed.
func (s State) filedFacts() (facts Facts) {
	_ = json.Unmarshal(s.Pinned.Facts, &facts) // the workflow has started with them
	return facts
}

func (s *State) applyEvent(m procedure.Moment, payload any) error {
	left, is := payload.(procedure.Left)
	if !is || (left.Stage != Answer.Name && left.Stage != Dismissal.Name) || replyTexts[left.Answer] == "" {
		return nil
	}
	s.Ruling = &procedure.StageExit{Moment: m, Left: left}
	for _, a := range s.Answers {
		advice := slices.ContainsFunc(s.Tasks, func(t procedure.OpenedTask) bool {
			return t.Task == a.Task && t.Added != ""
		})
		if a.Answer == left.Answer && !advice {
			s.Reasons = a.Note
		}
	}
	return nil
}
