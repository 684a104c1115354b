package awaited

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Posts is an index of the organisational units and of the posts (roles in units) that are filled today. It finds who
// is told of a delay, and who follows a case up.
type Posts struct {
	units map[string]record.Unit
	held  map[procedure.Role][]string // unit codes, sorted
}

// NewPosts returns an index of the units and of the filled posts in held. It reads only the Unit and Role of each post.
func NewPosts(units []record.Unit, held []procedure.Holder) Posts {
	p := Posts{units: make(map[string]record.Unit, len(units)), held: map[procedure.Role][]string{}}
	for _, u := range units {
		p.units[u.Code] = u
	}
	for _, h := range held {
		p.held[h.Role] = append(p.held[h.Role], h.Unit)
	}
	for _, codes := range p.held {
		slices.Sort(codes)
	}
	return p
}

// Superior returns the post to which a holder's delay is reported. It is the first filled post, other than the holder's
// own, among escalateTo, the street of a community, the head of a street, the district's government office, and its
// supervision. It is zero if all are vacant. filer is the unit that filed the case.
func (p Posts) Superior(holder procedure.Holder, escalateTo procedure.Seat, filer string) procedure.Holder {
	candidates := p.heldInSeat(escalateTo, holder.Unit, filer)
	if p.units[holder.Unit].Level == procedure.Community {
		candidates = append(candidates, p.heldAtOrAbove(procedure.StreetOffice, holder.Unit)...)
	}
	candidates = slices.Concat(candidates, p.heldAtOrAbove(procedure.StreetHead, holder.Unit),
		p.heldInDistrict(procedure.GovernmentOffice, holder.Unit), p.heldInDistrict(procedure.Supervision, holder.Unit))
	return slicex.First(candidates, func(c procedure.Holder) bool {
		return c.Unit != holder.Unit || c.Role != holder.Role
	})
}

// Follower returns the post responsible for following up an item that is not a task. It is the first filled post
// among the role duty, the post that filed the case, and the operators (运行监控). If all are vacant it is the post
// that filed the case.
func (p Posts) Follower(c record.Case, duty procedure.Role) procedure.Holder {
	return slices.Concat(
		p.heldAtOrAbove(duty, c.Unit),
		p.heldInDistrict(duty, c.Unit),
		p.heldAtOrAbove(c.InitiatorRole, c.Unit),
		p.heldInDistrict(procedure.Operator, c.Unit),
		[]procedure.Holder{p.newHolder(c.InitiatorRole, c.Unit)},
	)[0]
}

// heldInSeat returns the filled posts that match a seat. seat.Where selects the search: from the holder's unit, or
// from the filer's.
func (p Posts) heldInSeat(seat procedure.Seat, unit, filer string) []procedure.Holder {
	switch seat.Where {
	case procedure.AtDistrict:
		return p.heldInDistrict(seat.Role, unit)
	case procedure.AtInitiator:
		return p.heldAtOrAbove(seat.Role, filer)
	case procedure.AtNamed:
		return slicex.FlatMap(seat.Units.Codes(), func(code string) []procedure.Holder {
			return p.heldAtOrAbove(seat.Role, code)
		})
	}
	return append(p.heldAtOrAbove(seat.Role, unit), p.heldAtOrAbove(seat.Role, filer)...)
}

// heldAtOrAbove returns the filled posts of a role in a unit and its ancestors, nearest first. A merged unit's
// successor counts.
func (p Posts) heldAtOrAbove(role procedure.Role, unit string) []procedure.Holder {
	var found []procedure.Holder
	for _, code := range slices.Backward(strings.Split(p.units[unit].Path, "/")) {
		if _, held := slices.BinarySearch(p.held[role], code); held {
			found = append(found, p.newHolder(role, code))
		}
	}
	return found
}

// heldInDistrict returns the filled posts of a role anywhere in the district of unit.
func (p Posts) heldInDistrict(role procedure.Role, unit string) []procedure.Holder {
	var found []procedure.Holder
	for _, code := range p.held[role] {
		if p.units[code].District == p.units[unit].District {
			found = append(found, p.newHolder(role, code))
		}
	}
	return found
}

// newHolder returns the Holder for a role in a unit, with their display names, whether or not the post is filled.
func (p Posts) newHolder(role procedure.Role, unit string) procedure.Holder {
	return procedure.Holder{Unit: unit, UnitName: p.units[unit].Name, Role: role, RoleName: role.Title()}
}
