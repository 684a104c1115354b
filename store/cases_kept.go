package store

import (
	"slices"
	"time"

	"gongzhi/internal/record"
	"gongzhi/store/db"
)

// HiddenFromRole returns the pseudo-role "kept_from:<unit>". A case_holders row with this role marks its case as hidden from unit.
// Such a row names no unit and no user, so it makes the case visible to nobody.
func HiddenFromRole(unit string) string { return "kept_from:" + unit }

// assignedToExcludedUnit holds if the community of the row «kept», or its successor, has held the case.
const assignedToExcludedUnit = `EXISTS (SELECT 1 FROM units AS about
	JOIN units AS successor ON successor.code = coalesce(nullif(about.merged_into, ''), about.code)
	JOIN case_areas AS assigned ON assigned.path = successor.path
	WHERE about.code = substr(kept.role, length('kept_from:') + 1) AND assigned.case_number = kept.case_number)`

// notExcluded is the condition that none of the exclusions hides the case whose number is in a column.
func notExcluded(exclusions []record.Exclusion, column string) condition {
	var terms []record.Exclusion // without units
	var roles [][]string
	for _, x := range exclusions {
		role := HiddenFromRole(x.Unit)
		x.Unit = ""
		i := slices.Index(terms, x)
		if i < 0 {
			i = len(terms)
			terms, roles = append(terms, x), append(roles, nil)
		}
		roles[i] = append(roles[i], role)
	}
	list := make([]condition, len(terms))
	for i, x := range terms {
		list[i] = where("kept.role IN ?", roles[i])
		if x.UnlessAssigned {
			list[i] = list[i].and(where("NOT " + assignedToExcludedUnit))
		}
		if !x.FiledBefore.IsZero() {
			list[i] = list[i].and(filedBefore(x.FiledBefore))
		}
	}
	c := where("NOT EXISTS (SELECT 1 FROM " + holdersTable + " AS kept WHERE kept.case_number = " + column + " AND kept.unit = ''").and(either(list))
	return condition{c.sql + ")", c.args}
}

// filedBefore is the SQL condition that a case was filed before moment. The case is that of the case_holders row aliased "kept".
func filedBefore(moment time.Time) condition {
	return where("(SELECT filed.started_at FROM cases AS filed WHERE filed.number = kept.case_number) < ?", db.Micros(moment))
}
