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

// keywords returns the words of which a department's name must contain one to match the placeholder u, or nil
// if u is a real unit.
func (u NamedUnit) keywords() []string {
	words, placeholder := strings.CutPrefix(u.Code, "?")
	if !placeholder {
		return nil
	}
	return strings.Split(words, "|")
}

// matchingDepartments returns the departments that a placeholder may mean.
func (u NamedUnit) matchingDepartments(departments []NamedUnit) []NamedUnit {
	return slices.DeleteFunc(slices.Clone(departments), func(o NamedUnit) bool {
		return !slices.ContainsFunc(u.keywords(), func(word string) bool {
			return word != "" && strings.Contains(o.Name, word)
		})
	})
}

// BindUnits replaces in d each of a template's placeholder units that matches exactly one of the
// district's departments.
func (d *Definition) BindUnits(departments []NamedUnit) {
	d.replaceUnits(func(u NamedUnit) []NamedUnit { return u.matchingDepartments(departments) })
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
	for _, w := range d.allWhos() {
		for i, u := range w.Units { // the copy of a Who shares its units
			if found := candidates(u); len(found) == 1 {
				w.Units[i] = found[0]
			}
		}
	}
}

// Placeholders returns the template's placeholder units that have not been replaced by real ones, each once.
func (d *Definition) Placeholders() (all []NamedUnit) {
	for _, w := range d.allWhos() {
		for _, u := range w.Units {
			if u.keywords() != nil && !slices.Contains(all, u) {
				all = append(all, u)
			}
		}
	}
	return all
}

// OwnPosts returns the roles of the district-defined posts that the definition names, each once.
func (d *Definition) OwnPosts() (roles []procedure.Role) {
	for _, w := range d.allPosts() {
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

	for _, t := range flattenTests(d.allTests()) { // the copy of a test shares its values
		if i := slices.Index(t.Is, string(old)); t.Of == CaseFiler && i >= 0 {
			t.Is[i] = string(with)
		}
	}
}

// reportUnboundUnit adds a flaw for a placeholder that is not bound, with advice that depends on how many
// departments match.
func (c *checker) reportUnboundUnit(u NamedUnit, departments []NamedUnit) {
	names := func(u NamedUnit) string { return "「" + u.Name + "」" }
	switch found := u.matchingDepartments(departments); len(found) {
	case 0:
		c.addFlaw("seat.unbound",
			"模板指定的单位为%s，但本区没有名称含「%s」的部门。请改选本区主管单位；该单位未登记的，请先在「单位」中添加",
			u.Name, u.keywords()[0])
	case 1:
		c.addFlaw("seat.unbound", "模板指定的单位为%s。请改选本区单位，如%s", u.Name, names(found[0]))
	default:
		c.addFlaw("seat.unbound", "模板指定的单位为%s，本区的%s名称均与之相近。请从中选择主管单位",
			u.Name, joinWords(found, names))
	}
}
