package flow

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// A template is a ready-made definition that a district copies, so it cannot know the district's departments. It names
// one by a placeholder, whose code is "?" followed by words that the department's name may contain, as in
// "?城管|城市管理" for urban management. Copying the template replaces ("binds") the placeholders by real departments.
// One that remains is a validation error in every district.

// Keywords returns the words of which a department's name must contain one to match the placeholder u, or nil
// if u is a real unit.
func (u NamedUnit) Keywords() []string {
	words, placeholder := strings.CutPrefix(u.Code, "?")
	if !placeholder {
		return nil
	}
	return strings.Split(words, "|")
}

// MatchingDepartments returns the departments that a placeholder may mean.
func (u NamedUnit) MatchingDepartments(departments []NamedUnit) []NamedUnit {
	return slices.DeleteFunc(slices.Clone(departments), func(o NamedUnit) bool {
		return !slices.ContainsFunc(u.Keywords(), func(word string) bool {
			return word != "" && strings.Contains(o.Name, word)
		})
	})
}

// BindUnits replaces in d each of a template's placeholder units that matches exactly one of the
// district's departments.
func (d *Definition) BindUnits(departments []NamedUnit) {
	d.replaceUnits(func(u NamedUnit) []NamedUnit { return u.MatchingDepartments(departments) })
}

// BindForeignUnits replaces each unit of another district by the one department of this district that has the same
// name. A street or community of the same name is another place, so it is left for the checker to report. So is a unit
// whose code this district has under another name, since either the code or the name may be meant.
func (d *Definition) BindForeignUnits(district District) {
	departments := district.Departments()
	d.replaceUnits(func(u NamedUnit) []NamedUnit {
		if _, isOwn := district.Unit(u.Code); isOwn {
			return nil
		}
		return slicex.Filter(departments, func(o NamedUnit) bool { return identity.SameName(o.Name, u.Name) })
	})
}

// replaceUnits replaces each unit that d names and for which candidates returns exactly one.
func (d *Definition) replaceUnits(candidates func(NamedUnit) []NamedUnit) {
	for _, w := range d.AllWhos() {
		for i, u := range w.Units { // the copy of a Who shares its units
			if found := candidates(u); len(found) == 1 {
				w.Units[i] = found[0]
			}
		}
	}
}

// Placeholders returns the template's placeholder units that have not been replaced by real ones, each once.
func (d *Definition) Placeholders() (all []NamedUnit) {
	for _, w := range d.AllWhos() {
		for _, u := range w.Units {
			if u.Keywords() != nil && !slices.Contains(all, u) {
				all = append(all, u)
			}
		}
	}
	return all
}

// OwnPosts returns the roles of the district-defined posts that the definition names, each once.
func (d *Definition) OwnPosts() (roles []procedure.Role) {
	for _, w := range d.AllPosts() {
		if w.Role.Own() && !slices.Contains(roles, w.Role) {
			roles = append(roles, w.Role)
		}
	}
	return roles
}

// NeedsBinding reports whether a template names units or posts that only a district can supply.
func (d *Definition) NeedsBinding() bool { return len(d.Placeholders())+len(d.OwnPosts()) > 0 }

// ReplacePost puts one post in the place of another wherever the definition names it.
func (d *Definition) ReplacePost(old, with procedure.Role) {
	roles := []*procedure.Role{&d.Pauses, &d.Above.Role}
	add := func(list []procedure.Role) {
		for i := range list {
			roles = append(roles, &list[i])
		}
	}

	add(d.Starts)
	for _, clock := range d.Clocks {
		if clock.Late != nil {
			roles = append(roles, &clock.Late.Who.Role)
		}
	}

	for _, l := range d.Lines() {
		switch {
		case l.Copy != nil:
			roles = append(roles, &l.Copy.Who.Role)
		case l.Show != nil && l.Show.Hearing != nil:
			roles = append(roles, &l.Show.Hearing.Who.Role)
		case l.Enter != nil:
			add(l.Enter.Posts)
		case l.Call != nil:
			roles = append(roles, &l.Call.Who.Role)
		case l.Open != nil && l.Open.Who != nil:
			roles = append(roles, &l.Open.Who.Role)
		case l.Ask != nil:
			roles = append(roles, &l.Ask.Who.Role)
			for i := range l.Ask.Also {
				roles = append(roles, &l.Ask.Also[i].Role)
			}
			if l.Ask.Above != nil {
				roles = append(roles, &l.Ask.Above.Role)
			}
			for _, a := range l.Ask.Answers {
				if a.Names != nil {
					roles = append(roles, &a.Names.Role)
				}
			}
		}
	}

	for _, r := range roles {
		if *r == old {
			*r = with
		}
	}

	for _, t := range FlattenTests(d.AllTests()) { // the copy of a test shares its values
		if i := slices.Index(t.Is, string(old)); t.Of == CaseFiler && i >= 0 {
			t.Is[i] = string(with)
		}
	}
}

// District gives the checker access to the units and people of the district in which a definition is to be published.
type District interface {
	// Unit finds a unit of the district by its code.
	Unit(code string) (DistrictUnit, bool)
	// Departments returns the departments in use.
	Departments() []NamedUnit
	// Holders returns the logins of those who hold a post in a unit today.
	Holders(unit string, role procedure.Role) []string
	// Holds reports whether somebody holds a post today, in any unit in which the procedure may need it.
	Holds(login string, role procedure.Role) bool
	// Votes returns the most and the fewest people that the assignment rule seat would ask today, depending on where a
	// case is filed.
	Votes(seat procedure.Seat) (most, least int)
}

// DistrictUnit is a unit as it is today; for a merged one, its successor.
type DistrictUnit struct {
	Code, Name string
	Level      procedure.Level
	Disabled   bool
	Known      []string // the names that the unit with the given code has or had
}
