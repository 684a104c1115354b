// Package visibility says who sees a case. It turns a record.Scope into SQL conditions on the projections,
// and runs no query.
//
// Begin with [To].
package visibility

import (
	"path"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// A scope is everything that one reader may see. It is a list of grants, each of which is the visibility that one
// user's posts give: the reader's own, or those of somebody for whom the reader acts as a deputy.

// The tables of projections that the conditions name.
const (
	CasesTable   = "cases"
	HoldersTable = "case_holders"
	AreasTable   = "case_areas"
	CountsTable  = "desk_counts"
)

// LimitToScope limits a query to the rows whose case s sees. table and column say where the rows hold
// their case number.
func LimitToScope(q *gorm.DB, s record.Scope, table, column string) *gorm.DB {
	c := To(s, table, column)
	return q.Where(c.SQL(), c.Args()...)
}

// To is the condition that a scope sees the case of a row. It is checked row by row, so another condition
// must limit the rows.
func To(s record.Scope, table, column string) db.Condition {
	var list []db.Condition
	for _, g := range s {
		list = append(list, withGrantLimits(visibleToGrant(g, table, column), g, table, column))
	}
	return db.Either(list)
}

// visibleToGrant returns the SQL condition that g sees everything, or that a unit below g.Paths or one of g.Holders
// filed the case in table.column, or ever held a task or a copy of it. It ignores g.Kinds and g.KeptFrom, which
// withGrantLimits adds, like all that a deputy sees.
func visibleToGrant(g record.Grant, table, column string) db.Condition {
	if g.Everything || g.Deputy != nil {
		return db.Where("1 = 1")
	}
	var list []db.Condition
	if len(g.Paths) > 0 {
		list = append(list,
			db.Exists(db.Where(AreasTable+" WHERE path IN ? AND case_number = "+table+"."+column, g.Areas())))
	}
	if held := holderConditions(g, nil); len(held) > 0 {
		list = append(list,
			db.Exists(db.Where(HoldersTable+" WHERE case_number = "+table+"."+column).And(db.Either(held))))
	}
	return db.Either(list)
}

// holderGroup is the holders of a grant that differ only in their units. One condition serves a group, however
// many posts it has.
type holderGroup struct {
	role, user string
	units      []string // none: any post of the user
}

// groupHolders groups holders by role and user, and lists the units of each group. For a user in a post whose
// role satisfies withoutRole, it adds a group with an empty role, which matches what was assigned to that user
// by name in the unit.
func groupHolders(holders []procedure.Holder, withoutRole func(procedure.Role) bool) (groups []holderGroup) {
	add := func(unit string, role procedure.Role, user string) {
		i := slices.IndexFunc(groups, func(g holderGroup) bool {
			return g.role == string(role) && g.user == user && g.units != nil
		})
		if i < 0 {
			i = len(groups)
			groups = append(groups, holderGroup{role: string(role), user: user})
		}
		groups[i].units = append(groups[i].units, unit)
	}
	for _, h := range holders {
		if h.Unit == "" {
			if h.User != "" {
				groups = append(groups, holderGroup{user: h.User})
			}
			continue
		}
		add(h.Unit, h.Role, h.User)
		if h.User != "" && h.Role != "" && withoutRole(h.Role) {
			add(h.Unit, "", h.User)
		}
	}
	return groups
}

// AnyRole holds for every role. It is an argument of HoldersOf.
func AnyRole(procedure.Role) bool { return true }

// IsWritingRole holds for the roles that may do more than read. It is an argument of HoldersOf.
func IsWritingRole(r procedure.Role) bool { return !r.IsReadOnly() }

// enteredIn holds for the holder row of the user who entered a complaint in one of some units. That row names the
// district, so that the user's own unit does not see the case.
const enteredIn = `EXISTS (SELECT 1 FROM cases AS filed
	WHERE filed.number = case_holders.case_number AND filed.district = case_holders.unit AND filed.unit IN ?)`

// filedAsOwn holds for the holder rows of the user who filed a personal case: see record.Case.IsPersonal.
const filedAsOwn = `EXISTS (SELECT 1 FROM cases AS filed WHERE filed.number = case_holders.case_number
	AND filed.initiator = case_holders.user_id AND (filed.initiator_role = '` + string(
	procedure.Member,
) + `' OR EXISTS (
		SELECT 1 FROM case_holders AS mark WHERE mark.case_number = filed.number AND mark.unit = '' AND mark.role = '` +
	ConfinedRole + `')))`

// holderConditions returns conditions for a grant's rows in case_holders. It omits some that the paths in
// known cover anyway.
func holderConditions(g record.Grant, known []string) (held []db.Condition) {
	covered := map[string]bool{}
	for _, prefix := range known {
		covered[path.Base(prefix)] = true
	}

	uncovered := func(unit string) bool { return !covered[unit] }
	for _, h := range groupHolders(g.Holders, AnyRole) {
		switch {
		case h.units == nil:
			held = append(held, db.Where("user_id = ?", h.user))
		case h.user != "" && h.role != "":
			held = append(held,
				db.Where("user_id = ? AND role = ? AND (unit IN ? OR "+enteredIn+")", h.user, h.role, h.units, h.units))
		case h.user != "" && slices.ContainsFunc(h.units, uncovered):
			held = append(held,
				db.Where("unit IN ? AND user_id = ? AND (role = '' OR "+filedAsOwn+")", h.units, h.user))
		case slices.ContainsFunc(h.units, uncovered):
			held = append(held, db.Where("unit IN ? AND role = ? AND user_id = ?", h.units, h.role, h.user))
		}
	}

	return held
}

// CaseSet selects a superset of the cases that a scope sees, with duplicates. limited is false if the
// scope sees everything.
func CaseSet(s record.Scope) (set db.Condition, limited bool) {
	var paths []string
	var held, delegated []db.Condition
	for _, g := range s {
		if g.Everything {
			return set, false
		}
		if g.Deputy != nil {
			delegated = append(delegated, deputyCaseSets(*g.Deputy)...)
		}
		paths = slices.Concat(paths, g.Areas(), db.Map(g.Paths, record.ConfinedArea))
		held = append(held, holderConditions(g, g.Paths)...)
	}
	c := db.Either(held)
	sets := []db.Condition{
		db.Where("SELECT case_number FROM "+AreasTable+" WHERE path IN ?", paths),
		db.Where("SELECT case_number FROM "+HoldersTable+" WHERE "+c.SQL(), c.Args()...),
	}
	return db.UnionAll(append(sets, delegated...)...), true
}

// withGrantLimits narrows c to the cases (in table.column) that are of g.Kinds, if it has any, and that
// g.KeptFrom does not hide. For a deputy it also narrows c to the work that is handed to him.
func withGrantLimits(c db.Condition, g record.Grant, table, column string) db.Condition {
	if g.Deputy != nil {
		c = c.And(isHandedToDeputy(g, table+"."+column))
	}
	if len(g.KeptFrom) > 0 {
		c = c.And(notExcluded(g.KeptFrom, table+"."+column))
	}
	switch {
	case len(g.Kinds) == 0:
		return c
	case table == CasesTable || table == CountsTable:
		return c.And(db.Where("kind IN ?", g.Kinds))
	}
	return c.And(db.Where(
		"EXISTS (SELECT 1 FROM "+CasesTable+" WHERE "+CasesTable+".number = "+table+"."+column+" AND "+
			CasesTable+".kind IN ?)",
		g.Kinds,
	))
}
