package recall

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// State is the current state of a recall (a vote to remove committee members), computed from its events.
type State struct {
	elections.State
	// Votes are the counted votes, in order.
	Votes []Vote
}

// Vote is the result of one vote on a recall.
type Vote struct {
	On       calendar.Date
	State    rules.ElectionState
	Recalled []string
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	s.State, err = elections.Fold(events)
	for _, c := range s.Standing() {
		if c.Tally == nil {
			continue
		}
		v := Vote{On: c.VotedOn(), State: c.Tally.Result.State}
		v.Recalled = slicex.FlatMap(c.Tally.Result.Offices, func(o rules.OfficeResult) []string { return o.Elected })
		s.Votes = append(s.Votes, v)
	}
	return s, err
}
