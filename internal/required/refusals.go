package required

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file compares the validation errors (refusals) of a form before and after a field is emptied, to tell whether
// that field is required.

// codesWithoutField are the errors that make no field required. They reject a form that changes nothing, which a
// change to any field would fix, or a change to something final, which no field would fix.
var codesWithoutField = []string{"amend.unchanged", "correction.unchanged", "correction.final"}

// refusals are the blocking findings that filling in a field may mend.
type refusals []procedure.Finding

func refusalsIn(found []procedure.Finding) refusals {
	return slices.DeleteFunc(slices.Clone(found), func(f procedure.Finding) bool {
		return f.Level != procedure.Block || slices.Contains(codesWithoutField, f.Code)
	})
}

// about returns the first refusal that names a path. One that refuses the matter itself asks for no value.
func (r refusals) about(path string) (procedure.Finding, bool) {
	return slicex.Find(r, func(f procedure.Finding) bool { return f.Field == path && !f.Stops })
}

// within returns the refusals that name a field, or something inside it.
func (r refusals) within(field string) refusals {
	return slices.DeleteFunc(slices.Clone(r), func(f procedure.Finding) bool { return !isWithin(f.Field, field) })
}

// addTo reports whether r has a refusal that before has not, after a change inside field. There the message tells the
// rows and members apart. Elsewhere it may merely quote the changed value.
func (r refusals) addTo(before refusals, field string) bool {
	return slices.ContainsFunc(r, func(f procedure.Finding) bool {
		return !slices.ContainsFunc(before, func(old procedure.Finding) bool {
			return old.Code == f.Code && old.Field == f.Field && (old.Message == f.Message || !isWithin(f.Field, field))
		})
	})
}

func isWithin(path, outer string) bool { return path == outer || isBelow(path, outer) }

func isBelow(path, outer string) bool { return strings.HasPrefix(path, outer+".") }
