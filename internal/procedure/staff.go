package procedure

import "slices"

// The roles that stand for all staff of a level. A definition names them among those who may file it; nobody holds one.
const (
	StreetStaff     Role = "staff.street"
	CommunityStaff  Role = "staff.community"
	DepartmentStaff Role = "staff.department"
)

// StaffAt returns the role that stands for all staff of a unit at a level.
func StaffAt(level Level) Role {
	switch level {
	case Street:
		return StreetStaff
	case Community:
		return CommunityStaff
	}
	return DepartmentStaff
}

// IsAllStaff reports whether r stands for all staff of a level.
func (r Role) IsAllStaff() bool {
	return r == StreetStaff || r == CommunityStaff || r == DepartmentStaff
}

// Includes reports whether r is post, or stands for a staff to which post can belong. Member can belong to each, since
// only its unit has a level. The separated roles, readers, assistants and outsiders belong to none.
func (r Role) Includes(post Role) bool {
	if r == post || !r.IsAllStaff() {
		return r == post
	}
	handlesCases := post.Own() || (slices.Contains(Roles(), post) && !slices.Contains(SeparatedRoles(), post))
	return post == Member || (handlesCases && post.Level() == r.Level())
}

// Starters returns the roles that may file the procedure.
func (p Procedure) Starters() []Role { return append([]Role{p.Initiator}, p.Also...) }
