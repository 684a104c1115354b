package visibility

import (
	"slices"
	"time"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file has the SQL conditions for two kinds of restricted case. A complaint about a community is hidden from that
// community's staff. A "confined" case is visible only to its participants and to auditors, supervisors and operators.
// Both are marked by a special row in the table case_holders.

// HiddenFromRole returns the pseudo-role "kept_from:<unit>". A case_holders row with this role marks its case as hidden
// from unit. Such a row names no unit and no user, so it makes the case visible to nobody.
func HiddenFromRole(unit string) string { return "kept_from:" + unit }

// assignedToExcludedUnit holds if the community of the row «kept», or its successor, has held the case.
const assignedToExcludedUnit = `EXISTS (SELECT 1 FROM units AS about
	JOIN units AS successor ON successor.code = coalesce(nullif(about.merged_into, ''), about.code)
	JOIN case_areas AS assigned ON assigned.path = successor.path
	WHERE about.code = substr(kept.role, length('kept_from:') + 1) AND assigned.case_number = kept.case_number)`

// notExcluded is the condition that none of the exclusions hides the case whose number is in a column.
func notExcluded(exclusions []record.Exclusion, column string) db.Condition {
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

	list := make([]db.Condition, len(terms))
	for i, x := range terms {
		list[i] = db.Where("kept.role IN ?", roles[i])
		if x.UnlessAssigned {
			list[i] = list[i].And(db.Where("NOT " + assignedToExcludedUnit))
		}
		if !x.FiledBefore.IsZero() {
			list[i] = list[i].And(filedBefore(x.FiledBefore))
		}
	}

	c := db.Where("NOT EXISTS (SELECT 1 FROM " + HoldersTable + " AS kept WHERE kept.case_number = " + column +
		" AND kept.unit = ''").And(db.Either(list))
	return db.Where(c.SQL()+")", c.Args()...)
}

// filedBefore is the SQL condition that a case was filed before moment. The case is that of the case_holders
// row aliased "kept".
func filedBefore(moment time.Time) db.Condition {
	return db.Where("(SELECT filed.started_at FROM cases AS filed WHERE filed.number = kept.case_number) < ?",
		db.Micros(moment))
}

// ConfinedRole marks a case as confined (procedure.Filing.Confined) in case_holders. Its row names no unit and no user.
const ConfinedRole = "confined"

// IsConfinedAway is the condition that the case whose number is in a column is confined, and that s does not see it.
func IsConfinedAway(s record.Scope, table, column string) db.Condition {
	seen := To(s, table, column)
	marked := db.Exists(
		db.Where(HoldersTable+" WHERE case_number = "+table+"."+column+" AND unit = '' AND role = ?", ConfinedRole),
	)
	return marked.And(db.Where("NOT "+seen.SQL(), seen.Args()...))
}
