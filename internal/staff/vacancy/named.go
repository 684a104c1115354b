package vacancy

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A procedure.Seat is the rule that says who gets the task of a stage. This file resolves the seats that list their
// units by code, and counts how many votes a seat has.

// Successor returns the unit that does the work of a unit today: itself, or the one into which it was merged.
func (r *Roster) Successor(code string) record.Unit {
	u := r.all[code]
	for u.MergedInto != "" {
		u = r.all[u.MergedInto]
	}
	return u
}

// namedUnits returns the active units that a seat lists by code, with each merged unit replaced by its successor.
func (r *Roster) namedUnits(s procedure.Seat) []record.Unit {
	return r.filterUnits(func(u record.Unit) bool {
		return slices.ContainsFunc(s.Units.Codes(), func(code string) bool { return r.Successor(code).Code == u.Code })
	})
}

// Holders returns the logins of those who hold a post in a unit.
func (r *Roster) Holders(unit string, role procedure.Role) (logins []string) {
	for _, p := range r.posts {
		if p.Unit == unit && p.Role == role && !slices.Contains(logins, p.User) {
			logins = append(logins, p.User)
		}
	}
	return logins
}

// Votes returns the most and the fewest votes of seat s in one case of p: one for each unit, or one for each holder if
// s.Everyone is set.
func (r *Roster) Votes(p procedure.Procedure, s procedure.Seat) (most, least int) {
	in := r.unitsForSeat(p, s)
	if !s.Everyone {
		return len(in), len(in)
	}

	var all []string
	var each []int
	for _, u := range in {
		logins := r.Holders(u.Code, s.Role)
		all, each = append(all, logins...), append(each, len(logins))
	}

	slices.Sort(all)
	if len(in) == 0 || s.Where == procedure.AtDistrict || s.Where == procedure.AtNamed {
		n := len(slices.Compact(all))
		return n, n
	}

	return slices.Max(each), slices.Min(each)
}

// title returns a role's title. For a district's own role it is taken from a post that is held today, if there is one.
func (r *Roster) title(role procedure.Role) string {
	if i := slices.IndexFunc(r.posts, func(p record.Post) bool { return p.Role == role }); i >= 0 && role.Own() {
		return r.posts[i].Title()
	}
	return role.Title()
}
