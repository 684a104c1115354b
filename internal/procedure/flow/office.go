package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// A task can be assigned to an office (科室), which is a team within a unit, so that any of its members may do it. This
// file validates such assignments and warns about offices that have no staff.

// maxOfficeName is the length of the longest office that an appointment can name.
const maxOfficeName = 80

// namesOffices reports whether a stage or a copy goes to an office (科室).
func (d *Definition) namesOffices() bool {
	return slices.ContainsFunc(d.allWhos(), func(w locatedWho) bool { return w.Role.IsOffice() })
}

// checkOffice checks a Who whose role is an office, apart from its level.
func (c *checker) checkOffice(w Who) {
	name := w.Role.Title()
	c.checkLength(name, "科室名称", maxOfficeName)
	switch usual := procedure.OfficeRole(w.Role.Level(), name); {
	case usual != w.Role:
		c.addFlaw("seat.office", "科室名称「%s」请改为「%s」", name, usual.Title())
	case w.Everyone || w.Person != nil || len(w.Leaders) > 0:
		c.addFlaw("seat.office", "交由%s的环节，科室人员均可办理，不得再指定人员、分工或设为每人分别办理", name)
	case procedure.Where(w.At) == procedure.AtDistrict && len(w.Units) == 0:
		c.addFlaw("seat.office", "请指定%s所属的单位", name)
	}
}

// mayHaveFiler reports whether role is that of an office in which the filer of a case can work.
func (d *Definition) mayHaveFiler(role procedure.Role) bool {
	return role.IsOffice() &&
		slices.ContainsFunc(d.Starts, func(r procedure.Role) bool { return r.Level() == role.Level() })
}

// warnAboutEmptyOffices warns once of each office that has nobody in some of the units where it is looked up.
func (c *checker) warnAboutEmptyOffices(staff Staffing) {
	seen := map[procedure.Seat]bool{}
	for _, w := range c.d.allWhos() {
		seat := c.d.Seat(w.Who)
		if !seat.Role.IsOffice() || seen[seat] {
			continue
		}
		seen[seat] = true
		c.at = w.at
		office, level := seat.Role.Title(), seat.Role.Level()
		head := procedure.HeadAt(level).Title()
		switch all, empty := staff(seat); {
		case empty == all:
			c.addWarning("seat.office", "%s暂无人员，改由%s办理。请核对人员表中的科室名称", office, head)
		case empty > 0:
			c.addWarning("seat.office", "%d 个%s中有 %d 个无%s人员，其办件由%s办理",
				all, level.Title(), empty, office, head)
		}
	}
}
