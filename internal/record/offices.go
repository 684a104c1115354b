package record

import "gongzhi/procedure"

// OfficeRole returns the role of the office whose tasks the post's holder answers, and false if there is none. level is that of
// the post's unit.
func (p Post) OfficeRole(level procedure.Level) (procedure.Role, bool) {
	if p.Office == "" || !CanBeAsked(p.Role) {
		return "", false
	}
	role := procedure.OfficeRole(level, p.Office)
	return role, role.IsOffice()
}

// Carries reports whether the post has a role, or belongs to the office for which that role stands.
func (p Post) Carries(role procedure.Role) bool {
	if !role.IsOffice() {
		return p.Role == role
	}
	office, _ := p.OfficeRole(role.Level())
	return office == role
}
