package flow

import "slices"

// FallsToHead reports whether the unit's head answers the stage where its post is vacant: see
// procedure.Stage.FallsToHead. That holds also if silence ends the stage only under a condition.
func (d *Definition) FallsToHead(s *Stage) bool {
	asksResident := slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Resident != "" })
	return s.Silence != "" && !asksResident && len(d.Seat(s.Who).Role.Heads()) > 0
}
