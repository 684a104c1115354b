package convention

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// State is the current state of the revision of a residents' convention, computed from its events.
type State struct {
	procedure.History
	// Called is the day on which the platform published the last meeting notice. It is zero if there is none, or if
	// that notice was posted on paper.
	Called calendar.Date
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, nil)
	for _, n := range s.Notices {
		if n.What != NoticeMeeting || !n.Actor.IsSystem() { // an operator only displays it again
			continue
		}
		s.Called = calendar.DateOf(n.At)
		if isOnPaper(n.Posted) {
			s.Called = calendar.Date{}
		}
	}
	return s, err
}
