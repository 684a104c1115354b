package small

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// State is the current state of a small purchase. Fold computes it by applying the case's stored events in order.
type State struct {
	procedure.History
	// SignableFrom is the day on which the signing was first asked for after the last approval; zero: it was not.
	SignableFrom calendar.Date
	ApprovedOn   calendar.Date     // the latest day of an approval, also of an overrun; zero: there is none
	Signed       bool              // the case has come to the performance of its contract
	Buyers       []procedure.Actor // who has filed the purchase, and who has accepted it
}

// Fold computes the state of a small purchase from its events.
func Fold(events []procedure.Event) (State, error) {
	var s State
	err := s.History.Fold(events, s.applyEvent)
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) error {
	if m.Index == 0 {
		s.Buyers = append(s.Buyers, m.Actor)
	}

	day := calendar.DateOf(m.At)
	switch p := payload.(type) {
	case procedure.Entered:
		s.Signed = p.Stage == Performance.Name
		switch p.Stage {
		case Revision.Name:
			s.SignableFrom = calendar.Date{}
		case Signing.Name:
			s.SignableFrom = cmp.Or(s.SignableFrom, day)
		}
	case procedure.Answered:
		if p.Stage == Acceptance.Name && p.Answer == procedure.Submit {
			s.Buyers = append(s.Buyers, m.Actor)
		}
	case procedure.Left:
		if p.Answer == procedure.Agree {
			s.ApprovedOn = calendar.Later(s.ApprovedOn, day)
		}
	}
	return nil
}

// isBuyer reports whether somebody has filed or accepted the purchase, in person or through a deputy.
func (s State) isBuyer(who procedure.Actor) bool {
	return !who.IsSystem() && slices.ContainsFunc(s.Buyers, func(buyer procedure.Actor) bool {
		people := []string{buyer.User, buyer.Principal()}
		return slices.Contains(people, who.User) || slices.Contains(people, who.Principal())
	})
}
