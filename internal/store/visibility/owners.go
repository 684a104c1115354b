package visibility

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file has the SQL conditions for the rows that are a reader's own: the cases that the reader has filed, and the
// tasks and copies that the reader holds or has answered.

// GrantUsers returns the users of a grant: the signed-in user, or one whom that user represents.
func GrantUsers(g record.Grant) []string {
	return slices.DeleteFunc(slices.Clone(g.Users), func(user string) bool { return user == "" })
}

// Owner is an SQL condition that matches the rows of one post or person, with the grant that it comes from. The
// conditions are kept apart so that an index can return the rows of each in the order of a list.
type Owner struct {
	Match db.Condition
	Grant record.Grant
}

// usersInColumn returns one owner (a row condition with its grant) for each user of a scope. It matches rows whose
// column is that user.
func usersInColumn(s record.Scope, column string) (owners []Owner) {
	for _, g := range s {
		for _, user := range GrantUsers(g) {
			owners = append(owners, Owner{db.Where(column+" = ?", user), g})
		}
	}
	return owners
}

// ActorsOf returns owners that match the tasks answered by, or on behalf of, the users of a scope. A delegator's
// answers are not his deputy's.
func ActorsOf(s record.Scope) []Owner {
	s = slices.DeleteFunc(slices.Clone(s), func(g record.Grant) bool { return g.Deputy != nil })
	return append(usersInColumn(s, "actor_user"), usersInColumn(s, "actor_for")...)
}

// FilersOf returns owners that match the cases filed in the posts of a scope's users. A case without a recorded post
// belongs to its filer while the filer works in the unit. So does a personal case: see record.Case.IsPersonal. A
// service account owns what it has filed itself.
func FilersOf(s record.Scope) (owners []Owner) {
	for _, g := range s {
		for _, h := range groupHolders(g.Holders, func(procedure.Role) bool { return false }) {
			switch {
			case h.units == nil:
				owners = append(owners, Owner{db.Where("initiator = ?", h.user), g})
			case h.user != "":
				is := db.Where(
					"initiator_role IN (?, '') AND unit IN ? AND (initiator_role NOT IN ('', ?) OR initiator = ?)",
					h.role, h.units, string(procedure.Member), h.user,
				)
				inOtherPost := db.Where("initiator = ? AND unit IN ? AND initiator_role <> ?",
					h.user, h.units, h.role).And(
					db.Exists(db.Where(HoldersTable+" WHERE case_number = cases.number AND user_id = ? AND "+filedAsOwn,
						h.user)),
				)
				owners = append(owners, Owner{is, g}, Owner{inOtherPost, g})
			}
		}
	}
	return owners
}

// HoldersOf returns owners (row conditions) that match the tasks or copies held by a scope's posts or users. A post
// whose role satisfies withoutRole also matches what was assigned to its user by name in that unit.
func HoldersOf(s record.Scope, withoutRole func(procedure.Role) bool) (owners []Owner) {
	for _, g := range s {
		for _, h := range groupHolders(g.Holders, withoutRole) {
			is := db.Where("holder_unit IN ? AND holder_role = ? AND holder_user = ?", h.units, h.role, h.user)
			if h.units == nil {
				is = db.Where("holder_user = ?", h.user)
			}
			owners = append(owners, Owner{is, g})
		}
	}
	return owners
}

// OwnerConditions returns for each owner the condition for its rows of a table, within the limits of its grant. Each
// includes the conditions in also, so that one index serves them all.
func OwnerConditions(owners []Owner, table string, also ...db.Condition) (list []db.Condition) {
	column := "case_number"
	if table == CasesTable {
		column = "number"
	}
	for _, o := range owners {
		list = append(list,
			withGrantLimits(db.JoinSQL(" AND ", append([]db.Condition{o.Match}, also...)), o.Grant, table, column))
	}
	return list
}

// AnyOwner joins the results of OwnerConditions by OR: it selects the rows of table that belong to any
// owner and meet also.
func AnyOwner(owners []Owner, table string, also ...db.Condition) db.Condition {
	return db.Either(OwnerConditions(owners, table, also...))
}
