package awaited

import (
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Posts are the units, and the posts in which somebody can act today.
type Posts struct {
	units map[string]record.Unit
	held  map[procedure.Role][]string // unit codes, sorted
}

// NewPosts indexes the units and the posts that are held. Of a post it reads Unit and Role.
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

// Superior returns the post to which a holder is reported: the first in which somebody can act among the stage's EscalateTo, the street
// of a community, the head of a street, the district's government office, and its supervision. It is zero if all are vacant. filer is
// the unit that filed the case.
func (p Posts) Superior(holder procedure.Holder, escalateTo procedure.Seat, filer string) procedure.Holder {
	candidates := p.seated(escalateTo, holder.Unit, filer)
	if p.units[holder.Unit].Level == procedure.Community {
		candidates = append(candidates, p.atOrAbove(procedure.StreetOffice, holder.Unit)...)
	}
	candidates = slices.Concat(candidates, p.atOrAbove(procedure.StreetHead, holder.Unit),
		p.inDistrict(procedure.GovernmentOffice, holder.Unit), p.inDistrict(procedure.Supervision, holder.Unit))
	for _, c := range candidates {
		if c.Unit != holder.Unit || c.Role != holder.Role {
			return c
		}
	}
	return procedure.Holder{}
}

// Follower returns the post that follows up what is nobody's task. It is the first in which somebody can act among the post with the
// given duty, if there is one, the post that filed the case, and 运行监控. If all are vacant it is the post that filed the case.
func (p Posts) Follower(c record.Case, duty procedure.Role) procedure.Holder {
	return slices.Concat(p.atOrAbove(duty, c.Unit), p.inDistrict(duty, c.Unit), p.atOrAbove(c.InitiatorRole, c.Unit),
		p.inDistrict(procedure.Operator, c.Unit), []procedure.Holder{p.holder(c.InitiatorRole, c.Unit)})[0]
}

// seated returns the held posts of a seat, as seen from a holder's unit.
func (p Posts) seated(seat procedure.Seat, unit, filer string) []procedure.Holder {
	switch seat.Where {
	case procedure.AtDistrict:
		return p.inDistrict(seat.Role, unit)
	case procedure.AtInitiator:
		return p.atOrAbove(seat.Role, filer)
	case procedure.AtNamed:
		var found []procedure.Holder
		for _, code := range seat.Units.Codes() {
			found = append(found, p.atOrAbove(seat.Role, code)...)
		}
		return found
	}
	return append(p.atOrAbove(seat.Role, unit), p.atOrAbove(seat.Role, filer)...)
}

// atOrAbove returns the held posts of a role on a unit's path, the nearest first. The path of a merged unit includes its successor.
func (p Posts) atOrAbove(role procedure.Role, unit string) []procedure.Holder {
	var found []procedure.Holder
	for _, code := range slices.Backward(strings.Split(p.units[unit].Path, "/")) {
		if _, held := slices.BinarySearch(p.held[role], code); held {
			found = append(found, p.holder(role, code))
		}
	}
	return found
}

func (p Posts) inDistrict(role procedure.Role, unit string) []procedure.Holder {
	var found []procedure.Holder
	for _, code := range p.held[role] {
		if p.units[code].District == p.units[unit].District {
			found = append(found, p.holder(role, code))
		}
	}
	return found
}

func (p Posts) holder(role procedure.Role, unit string) procedure.Holder {
	return procedure.Holder{Unit: unit, UnitName: p.units[unit].Name, Role: role, RoleName: role.Title()}
}
