package vacancy

import (
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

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

// addDemand adds to list that a role is needed in some units. Nobody is appointed to an office, so its units need their
// head where it is empty. So do those of a seat with OrHead.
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
