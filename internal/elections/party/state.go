package party

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// State holds what is known of a Party election only from its stored events, and not from its form.
type State struct {
	elections.State
	DisplayEnd  calendar.Date    // the last day on which the candidates were on display (公示)
	LastMeeting calendar.Date    // the day of the last meeting that was registered
	Ruling      procedure.Answer // the street's ruling on that meeting: Agree lets a majority of those present elect
	Leavers     Leavers          // the leavers, as the form in force has them

	meetingBefore calendar.Date // what LastMeeting was before the last meeting
	postedOn      calendar.Date // the day on which the candidates were posted on paper; zero: they were displayed here
	isPast        bool          // the events end before a stored answer, which is checked again for a correction
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	if err = s.History.Fold(events, s.applyEvent); err != nil || s.Last.Form == nil {
		return s, err
	}
	err = json.Unmarshal(s.Last.Form, &s.Leavers)
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) (err error) {
	switch p := payload.(type) {
	case procedure.Posted:
		if p.What != NoticeCandidates {
			return nil
		}
		display, isOnPaper := readPaperDisplay(p)
		s.postedOn = display.Posted
		switch {
		case p.Until != "":
			s.DisplayEnd, err = calendar.ParseDate(p.Until)
		case isOnPaper:
			s.DisplayEnd = display.Last
		}
	case procedure.Answered:
		switch {
		case p.Stage == Assembly.Name && p.Amends != nil && len(m.Fields) > 0:
			var f Form
			f, err = Parse(m.Fields)
			s.meetingBefore = s.LastMeeting
			s.LastMeeting = f.Held
			s.Ruling = procedure.NoAnswer
		case p.Stage == Recheck.Name && p.Answer == procedure.Object: // its day may be what was wrong
			s.LastMeeting = s.meetingBefore
		case p.Stage == Base.Name:
			// the last answer is the ruling: that of the street, or the veto of a signer added after it
			s.Ruling = p.Answer
		}
	default:
		err = s.State.Apply(m, payload)
	}
	return err
}

// recommendedOn returns the real day of the step that has brought the latest list of candidates: a recommendation, the
// request, or else the filing.
func (s State) recommendedOn() calendar.Date {
	for _, a := range slices.Backward(s.Answers) {
		if a.Answer == procedure.Submit && (a.Stage == Recommend.Name || a.Stage == Request.Name) {
			return calendar.DateOf(a.At)
		}
	}
	return calendar.DateOf(s.Started)
}

// awaitsSignerOfMeeting reports whether a meeting has been registered whose stage is still open, as it is
// for an added signer.
func (s State) awaitsSignerOfMeeting() bool {
	for _, a := range slices.Backward(s.Answers) {
		if a.Stage == Assembly.Name && a.Answer == procedure.Submit {
			return !slices.ContainsFunc(s.Exits, func(e procedure.StageExit) bool {
				return e.Stage == Assembly.Name && e.Index > a.Index
			})
		}
	}
	return false
}

// isCountReturned reports whether the street has returned the count of a meeting, which has not been
// registered again yet.
func (s State) isCountReturned() bool {
	return s.LastExit(procedure.Object, Recheck.Name).Index > s.LastExit(procedure.Submit, Assembly.Name).Index
}
