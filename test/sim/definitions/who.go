package definitions

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/rules"
	"gongzhi/test/sim"
)

// narrow sometimes names the departments that a stage asks, asks each of their people, and counts their votes.
func (a *author) narrow(s *flow.Stage) {
	if a.Chance(50) {
		for _, u := range a.Departments {
			if len(a.Holders(u.Code, s.Who.Role)) > 0 && len(s.Who.Units) < 2 {
				s.Who.Units = append(s.Who.Units, flow.NamedUnit{Code: u.Code, Name: u.Name})
			}
		}
	}
	if a.Chance(60) {
		s.Sign, s.Who.Everyone = procedure.ByQuorum, a.Chance(40)
		s.Quorum = sim.Pick(a.World, []*procedure.Quorum{
			{Count: 1},
			{Share: &rules.MoreThanHalf},
			{Share: &rules.AtLeast2of3},
		})
	}
}
