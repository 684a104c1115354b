package ruling

import (
	"cmp"
	"encoding/json"

	"gongzhi/procedure"
)

// State is what the events of a complaint or an annulment say. What it has decided about the election
// is an electing.Ruling.
type State struct {
	procedure.History
	// District is true if the district decides, not the street. That is settled at the filing.
	District bool
	// Reason is the opinion with which the deciding authority has reported a recount, or else with
	// which it has decided.
	Reason string
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	if err := s.History.Fold(events, nil); err != nil || len(s.Pinned.Facts) == 0 {
		return s, err
	}
	var filed Facts
	err = json.Unmarshal(s.Pinned.Facts, &filed)
	s.District = filed.District
	s.Reason = cmp.Or(s.LastOpinion(filed.Level().Recount), s.LastOpinion(filed.Level().Decide))
	return s, err
}
