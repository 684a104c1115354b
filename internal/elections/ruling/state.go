package ruling

import (
	"cmp"
	"encoding/json"

	"gongzhi/internal/procedure"
)

// State is the current state of a complaint about an election, or of an annulment, computed from its events. For its
// effect on the election, see elections.Ruling.
type State struct {
	procedure.History
	// District is true if the district decides, and not the street (the subdistrict office). That is settled when the
	// case is filed.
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
