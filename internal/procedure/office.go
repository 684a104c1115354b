package procedure

import (
	"slices"
	"strings"
)

// An office (科室) is a team within an organisation (unit). It can be given tasks like a job role (post), under a role
// code such as "office.street.民政科". Nobody is appointed to that role. It belongs to everybody whose appointment in
// the unit names the office.

const officePrefix = "office."

// OfficeSpaces are the characters that do not count in the name of an office.
const OfficeSpaces = " \t\r\n\u00a0\u3000"

// OfficeRole returns the role of an office in a unit of a level. 党政办公室 and 党政办 have the same role.
func OfficeRole(level Level, name string) Role {
	isSpace := func(r rune) bool { return strings.ContainsRune(OfficeSpaces, r) }
	name = strings.Join(strings.FieldsFunc(name, isSpace), "")
	if name != "办公室" {
		name = strings.TrimSuffix(name, "公室")
	}
	if !slices.Contains(OwnLevels(), level) {
		level = Department
	}
	return Role(officePrefix + string(level) + "." + name)
}

// IsOffice reports whether the role stands for the members of an office.
func (r Role) IsOffice() bool {
	_, _, isOffice := r.parseOffice()
	return isOffice
}

// StandsInFor reports whether office is the role of an office, and r that of the head who acts where it has nobody.
func (r Role) StandsInFor(office Role) bool {
	return office.IsOffice() && r == HeadAt(office.Level())
}

// HeadOfUnit returns the post of the head of the holder's unit.
func (h Holder) HeadOfUnit() Holder { return h.InRole(HeadAt(h.Role.Level())) }

// InRole returns another post of the holder's unit.
func (h Holder) InRole(role Role) Holder {
	return Holder{Unit: h.Unit, UnitName: h.UnitName, Role: role, RoleName: role.Title()}
}

// EmptyOffice returns the role of the empty office or post whose task the assignment gives to the unit's head, or "".
func (a Assignment) EmptyOffice() Role {
	if a.Restored == nil || (!a.Vacant && !a.Restored.Role.StandsInFor(a.Holder.Role)) {
		return ""
	}
	return a.Holder.Role
}

func (r Role) parseOffice() (level Level, name string, isOffice bool) {
	rest, isOffice := strings.CutPrefix(string(r), officePrefix)
	if !isOffice {
		return "", "", false
	}
	head, name, _ := strings.Cut(rest, ".")
	return Level(head), name, name != "" && slices.Contains(OwnLevels(), Level(head))
}
