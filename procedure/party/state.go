package party

import (
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// State is what the events of a Party election say and its form does not.
type State struct {
	electing.State
	DisplayEnd  calendar.Date    // the last day on which the candidates were on display (公示)
	LastMeeting calendar.Date    // the day of the last meeting that was registered
	Ruling      procedure.Answer // the street's ruling on that meeting: Agree lets a majority of those present elect
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.applyEvent)
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) (err error) {
	switch p := payload.(type) {
	case procedure.Posted:
		if p.What == NoticeCandidates && p.Until != "" {
			s.DisplayEnd, err = calendar.ParseDate(p.Until)
		}
	case procedure.Answered:
		switch {
		case p.Stage == Assembly.Name && p.Amends != nil && len(m.Fields) > 0:
			var f Form
			f, err = Parse(m.Fields)
			s.LastMeeting, s.Ruling = f.Held, procedure.NoAnswer
		case p.Stage == Base.Name: // the last answer is the ruling: that of the street, or the veto of a signer added after it
			s.Ruling = p.Answer
		}
	default:
		err = s.State.Apply(m, payload)
	}
	return err
}
