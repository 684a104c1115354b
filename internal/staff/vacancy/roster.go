// Package vacancy finds the posts (roles in organisational units) that a district's procedures need and nobody holds.
// The setup page, the staff import, the check before a case is filed and the check of a procedure definition all use
// the same Roster.
package vacancy

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Roster says which roles are held in the active units of one district. Its units are the district itself, its
// departments, its streets (subdistrict offices) and their communities. An office is a section within a unit (科室).
type Roster struct {
	all   map[string]record.Unit
	units []record.Unit // the units of the district, in the order of their paths
	held  map[seat]bool // today, by an enabled account
	had   map[seat]bool // at any time
	posts []record.Post // held today in the district

	offices map[string][]procedure.Role // by unit
}

// seat is a role in one particular unit. A procedure.Seat is instead the rule by which a stage finds its holder,
// such as "the head of the applicant's street".
type seat struct {
	unit string
	role procedure.Role
}

// Posts reads appointments.
type Posts interface {
	// Officers returns the posts in the given roles that enabled accounts hold on a day; without a day, all
	// that were ever held.
	Officers(ctx context.Context, day string, roles ...procedure.Role) ([]record.Post, error)
}

// Load reads the roster of a district on a day. units are all units, by code.
func Load(ctx context.Context, from Posts, units map[string]record.Unit, district, day string) (*Roster, error) {
	roles := append(procedure.Roles(), procedure.AnyOwnRole)
	held, err := from.Officers(ctx, day, roles...)
	if err != nil {
		return nil, err
	}

	ever, err := from.Officers(ctx, "", roles...)
	if err != nil {
		return nil, err
	}
	members, err := from.Officers(ctx, day, procedure.Member) // they get tasks only through their offices
	if err != nil {
		return nil, err
	}

	r := New(units, district, held, ever)
	r.addOffices(members)
	return r, nil
}

// New returns the roster of a district. held are the posts in force; ever also includes past and future ones.
func New(units map[string]record.Unit, district string, held, ever []record.Post) *Roster {
	r := &Roster{all: units, held: map[seat]bool{}, had: map[seat]bool{}, offices: map[string][]procedure.Role{}}
	r.addOffices(held)
	for _, u := range units {
		if !u.Disabled && (u.Code == district || u.District == district) {
			r.units = append(r.units, u)
		}
	}

	slices.SortFunc(r.units, func(a, b record.Unit) int { return cmp.Compare(a.Path, b.Path) })
	for _, p := range held {
		r.held[seat{p.Unit, p.Role}], r.had[seat{p.Unit, p.Role}] = true, true
		if u := units[p.Unit]; u.Code == district || u.District == district {
			r.posts = append(r.posts, p)
		}
	}

	for _, p := range ever {
		r.had[seat{p.Unit, p.Role}] = true
	}
	return r
}

// Posts returns the posts that are held in the district.
func (r *Roster) Posts() []record.Post { return r.posts }

// Within returns the roster for a case of p. If p is a street's own procedure, the other streets and their
// communities are left out.
func (r *Roster) Within(p procedure.Procedure) *Roster {
	tree, narrowed := record.Tree(r.all), *r
	isOutside := func(unit string) bool { return tree.StreetOf(unit) != "" && !tree.IsOfferedAt(p, unit) }
	narrowed.units = r.filterUnits(func(u record.Unit) bool { return !isOutside(u.Code) })
	narrowed.posts = slices.DeleteFunc(slices.Clone(r.posts), func(post record.Post) bool {
		return isOutside(post.Unit)
	})
	return &narrowed
}

// Held reports whether somebody holds a role anywhere in the district. For an office, a head who stands in is enough.
func (r *Roster) Held(role procedure.Role) bool {
	if role.IsOffice() && r.Held(procedure.HeadAt(role.Level())) {
		return true
	}
	return slices.ContainsFunc(r.units, func(u record.Unit) bool { return r.held[seat{u.Code, role}] })
}

// Units returns the active units of a level.
func (r *Roster) Units(level procedure.Level) []record.Unit {
	return r.filterUnits(func(u record.Unit) bool { return u.Level == level })
}

func (r *Roster) filterUnits(match func(record.Unit) bool) []record.Unit {
	return slices.DeleteFunc(slices.Clone(r.units), func(u record.Unit) bool { return !match(u) })
}

// canFile reports whether a case of p can start in u: an initiating post there is filled, or p is public
// and u is a community.
func (r *Roster) canFile(p procedure.Procedure, u record.Unit) bool {
	isFilled := func(role procedure.Role) bool {
		return r.held[seat{u.Code, role}] || role == procedure.StaffAt(u.Level)
	}
	return (p.Public && u.Level == procedure.Community) || slices.ContainsFunc(p.Starters(), isFilled)
}

// unitsForSeat returns all units in which a case of p might need a holder for the seat.
func (r *Roster) unitsForSeat(p procedure.Procedure, s procedure.Seat) []record.Unit {
	level := s.Role.Level()
	switch {
	case s.Where == procedure.AtNamed:
		return r.namedUnits(s)
	case s.Where == procedure.AtDistrict: // as the store does: a unit that has had the post is asked
		return r.filterUnits(func(u record.Unit) bool {
			return r.had[seat{u.Code, s.Role}] || (s.EveryUnit && u.Level == level)
		})
	case s.Where == procedure.AtInitiator:
		filers := r.filterUnits(func(u record.Unit) bool {
			return r.canFile(p, u) && (level == procedure.Department || u.Level == level)
		})
		if len(filers) > 0 || level == procedure.Department {
			return filers
		}
	case level == procedure.Department: // the case names one of the units that have it
		return r.filterUnits(func(u record.Unit) bool { return r.held[seat{u.Code, s.Role}] })
	}
	return r.Units(level)
}

func (r *Roster) vacantUnits(role procedure.Role, in []record.Unit) []record.Unit {
	return slices.DeleteFunc(slices.Clone(in), func(u record.Unit) bool { return r.held[seat{u.Code, role}] })
}

// Count returns the number of units in which a case of p might need a holder for the seat, and in how many of them
// the post is vacant.
func (r *Roster) Count(p procedure.Procedure, s procedure.Seat) (all, vacant int) {
	in := r.unitsForSeat(p, s)
	return len(in), len(r.vacantUnits(s.Role, in))
}

// WhyMisplaced explains in Chinese that a holder of the role in unit u would never get a task, because u is of the
// wrong level. It returns "" if the level is right. District-wide roles may be held in any unit.
func WhyMisplaced(role procedure.Role, u record.Unit) string {
	level := role.Level()
	if level == procedure.Department || level == u.Level {
		return ""
	}
	return "待办仅发给" + level.Title() + "一级的" + role.Title() + "，在「" + u.Name + "」任职将无法收到待办。请分别在相关" +
		level.Title() + "任职"
}
