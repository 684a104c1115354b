package vacancy

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An office (科室) is a section within a unit. A task can be addressed to an office, and then goes to the people who
// work in it. This file finds out which offices have anybody.

// addOffices notes the offices (科室) in which the holders of some posts work.
func (r *Roster) addOffices(held []record.Post) {
	for _, p := range held {
		if office, isMember := p.OfficeRole(r.all[p.Unit].Level); isMember {
			r.held[seat{p.Unit, office}] = true
			r.offices[p.Unit] = record.AppendOnce(r.offices[p.Unit], office)
		}
	}
}

// Offices returns the roles of the offices that have somebody in a unit, sorted.
func (r *Roster) Offices(unit string) []procedure.Role {
	return slices.Sorted(slices.Values(r.offices[unit]))
}

// addDemand adds to list that a role is needed in some units. Nobody can be appointed to an office itself, so a unit
// whose office is empty needs its head instead. The same applies to a seat with OrHead.
func (r *Roster) addDemand(list *demands, seat procedure.Seat, reason string, in []record.Unit) {
	role := seat.Role
	if !role.IsOffice() && !seat.OrHead {
		list.add(role, reason, in)
		return
	}
	if empty := r.vacantUnits(role, in); len(empty) > 0 {
		list.add(procedure.HeadAt(role.Level()), reason, empty)
	}
}
