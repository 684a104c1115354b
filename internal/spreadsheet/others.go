package spreadsheet

import (
	"slices"
	"strings"

	"gongzhi/rules/identity"
)

// withoutOtherPeople drops the columns that describe somebody other than the person whom a row is about (its
// subject), such as a tenant's phone in a list of owners. cells are the sheet's columns that match the expected
// column, and the remaining ones are returned. names are the sheet's columns that match the subject's name, which a
// Spec lists before phones and identity numbers.
func (f *finder) withoutOtherPeople(b *block, column int, cells, names []int) []int {
	c := f.spec.Columns[column]
	isPersonal := column == f.spec.Subject || c.Kind == Phone || c.Kind == Document
	if !isPersonal || f.Answers[whichQuestion(b, c).id()] != "" {
		return cells
	}

	subjects := b.columns[f.spec.Subject]
	own := slices.DeleteFunc(slices.Clone(cells), func(at int) bool {
		group := b.head(at).group()
		isInGroup := func(other int) bool { return b.head(other).group() == group }
		switch {
		case b.chosen[at]:
			return false
		case column == f.spec.Subject:
			return f.spec.headsTenants(group)
		case group != "":
			return !slices.ContainsFunc(subjects, isInGroup) &&
				(slices.ContainsFunc(names, isInGroup) || f.spec.headsTenants(group))
		}
		return c.Kind == Phone && len(cells) > 1 && b.followsOtherNames(at, subjects)
	})
	if len(own) == 0 && (c.Required || b.head(cells[0]).group() == "") {
		return cells
	}

	return own
}

// group is the key of the rows above a heading's lowest one.
func (h heading) group() string { return h[:max(len(h)-1, 0)].key() }

// followsOtherNames reports whether one of the two columns before at has names, and is nearer than any of subjects.
func (b *block) followsOtherNames(at int, subjects []int) bool {
	for before := at - 1; before >= max(at-2, 0) && !slices.Contains(subjects, before); before-- {
		if isMostly(b.lines[:min(len(b.lines), gridRows)], before, identity.IsCommonName) {
			return true
		}
	}
	return false
}

// headsTenants reports whether a folded heading is that of tenants, in a table in which they do not count.
func (s Spec) headsTenants(key string) bool {
	return s.Unfit != nil && TenantText.MatchString(key) &&
		!slices.ContainsFunc(s.Standing, func(who string) bool { return strings.Contains(key, who) })
}
