package record

import "gongzhi/internal/procedure"

// An office (科室) is a section within a unit. Each office has a role that stands for all who work in it, so that a
// task can be addressed to the office.

// OfficeRole returns the role of the office whose tasks the post's holder answers, and false if there is none. level is
// that of the post's unit.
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

// IsLeftToColleagues reports whether the filer of c must leave the task to the others in its office or post. p is
// the procedure of c.
func (t Task) IsLeftToColleagues(c Case, p procedure.Procedure) bool {
	stage, known := p.Stage(t.Stage)
	return known && t.Holder.User == "" && !t.AllRecused && p.ExcludesApplicant(stage, c.InitiatorRole)
}
