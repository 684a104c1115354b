package procedure

import (
	"fmt"
	"slices"
	"strings"
)

// A district can define its own job roles (posts) in addition to the built-in ones. Such a post gets a role code like
// "own.street.出纳" (a street's cashier). The code holds the level and the original title, so that a definition can be
// read without the database and moved to a district that has a post of that name. Renaming the post does not change it.

// AnyOwnRole is the prefix of these roles. In a query for roles it stands for all of them.
const AnyOwnRole Role = "own."

// The posts of a street's finance office. A district defines them, so templates and purchases share one appointment.
const (
	StreetFinance    Role = "own.street.财务"
	StreetAccountant Role = "own.street.会计"
	StreetCashier    Role = "own.street.出纳"
)

// FinanceRoles returns the posts of a street's finance office.
func FinanceRoles() []Role { return []Role{StreetFinance, StreetAccountant, StreetCashier} }

// OwnLevels returns the levels that a district can give to a post.
func OwnLevels() []Level { return []Level{Community, Street, Department} }

// OwnRole returns the role code for a new post that a district defines: own.street.出纳. If taken has that code, it
// adds a number, since a renamed post keeps the code of its first title.
func OwnRole(level Level, title string, taken []Role) Role {
	role := Role(fmt.Sprintf("%s%s.%s", AnyOwnRole, level, title))
	for n := 2; slices.Contains(taken, role); n++ {
		role = Role(fmt.Sprintf("%s%s-%d.%s", AnyOwnRole, level, n, title))
	}
	return role
}

// Own reports whether the role is that of a post which a district has defined.
func (r Role) Own() bool {
	_, _, own := r.parseCustom()
	return own
}

// parseCustom returns the level and the first title in the code of a role that a district has defined. own is
// false for any other.
func (r Role) parseCustom() (level Level, title string, own bool) {
	rest, own := strings.CutPrefix(string(r), string(AnyOwnRole))
	if !own {
		return "", "", false
	}
	head, title, _ := strings.Cut(rest, ".")
	head, _, _ = strings.Cut(head, "-")
	return Level(head), title, title != "" && slices.Contains(OwnLevels(), Level(head))
}

// PostTitle returns the name of the holder's post. For a post that a district has defined, that is its current name,
// which may differ from the title in its role code.
func (h Holder) PostTitle() string {
	if h.Role.Own() && h.RoleName != "" {
		return h.RoleName
	}
	return h.Role.Title()
}
