package grant

import (
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
)

// State is the current state of a call for grant proposals. Fold computes it by applying the case's stored events in
// order.
type State struct {
	procedure.History
	// Tenders are the invitations to submit proposals: one more with each extension.
	Tenders []purchases.TenderRound
	Reviews []procedure.Moment // a review is repeated when an objection is upheld
	// Objections has a round for each proposed list.
	Objections purchases.ObjectionRounds
	// ListVoided reports that an objection to a displayed list was upheld.
	ListVoided bool
	// Calls counts the notices that have called for proposals.
	Calls int
	// Listed is the form at the last publication of a list of grants, or of the notice that the call has ended
	// without one. It is nil before either.
	Listed json.RawMessage
}

// Fold computes the state of a call from its events.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.applyEvent)
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) error {
	steps := purchases.TenderSteps{Invites: Notice.Name, Changes: Change.Name, Opens: Screening.Name}
	s.Tenders = steps.Apply(s.Tenders, m, payload)
	s.Objections = objectionSteps.Apply(s.Objections, m, payload)
	switch p := payload.(type) {
	case procedure.Left:
		if p.Stage == Review.Name && p.Answer == procedure.Submit {
			s.Reviews = append(s.Reviews, m)
		}
		s.ListVoided = s.ListVoided || (p.Stage == Objections.Name && p.Answer == purchase.Hold)
	case procedure.Posted:
		switch {
		case p.What == NoticeCall && m.Actor.User == "": // an operator may post it again
			s.Calls++
		case p.What == NoticeList || p.What == NoticeResult || p.What == NoticeNobody:
			s.Listed = m.Form
		}
	}

	return nil
}
