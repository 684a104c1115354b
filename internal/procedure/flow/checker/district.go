package checker

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// This file checks a definition against the district that will use it. The organisations (units), job roles (posts) and
// people that it names must exist there.

// CheckIn checks the units, posts and people that a valid definition names against one district.
// PostTitles must be set.
func CheckIn(d *flow.Definition, district flow.District) (flaws, warnings []flow.Flaw) {
	c := &checker{d: d}
	if d.Street != nil {
		u, found := district.Unit(d.Street.Code)
		if !found || u.Level != procedure.Street || !slices.Contains(u.Known, d.Street.Name) {
			c.addFlaw("seat.unknown", "本区未找到街道「%s」，请在「适用范围」中重新选择", d.Street.Name)
		}
	}

	for _, w := range d.AllPosts() {
		c.at = w.Location
		if w.Role.Own() && d.PostTitles[w.Role] == "" {
			c.addVacancy(&c.flaws, "seat.unknown",
				"本区未找到%s的「%s」岗位。请在「岗位设置」中核对层级或新设岗位，也可改选其他岗位",
				w.Role.Level().Title(), w.Role.Title())
		}
	}

	for _, w := range d.AllWhos() {
		c.at = w.Location
		c.checkUnitsIn(district, w.Who)
		c.checkLeadersIn(district, d.PostOf(w.Who))
	}

	for _, l := range d.Lines() {
		if l.Ask != nil && l.Ask.Quorum != nil && len(c.flaws) == 0 {
			c.locateAtLine(*l)
			c.checkQuorumIn(district, l.Ask)
		}
	}

	return c.flaws, c.warnings
}

// checkUnitsIn checks that the units which w names exist in the district under those names, are enabled and have the
// post or person. A merged unit only gets a warning.
func (c *checker) checkUnitsIn(district flow.District, w flow.Who) {
	post := c.d.PostTitle(w.Role)
	for _, named := range w.Units {
		u, found := district.Unit(named.Code)
		name, holders := cmp.Or(named.Name, named.Code), district.Holders(u.Code, w.Role)
		switch {
		case named.Keywords() != nil:
			c.reportUnboundUnit(named, district.Departments())
		case !found:
			c.addFlaw("seat.unknown", "本区未找到单位「%s」（代码 %.32s）。文件来自其他区的，请重新选择本区单位",
				name, named.Code)
		case !slices.Contains(u.Known, named.Name):
			c.addFlaw("seat.unknown", "代码 %s 在本区对应「%s」，与此处的「%s」不一致。请重新选择单位",
				named.Code, u.Known[0], named.Name)
		case u.Disabled:
			c.addFlaw("seat.unknown", "「%s」已停用，请更换单位", name)
		case w.Role.IsOffice() && w.Role != procedure.OfficeRole(u.Level, post):
			c.addFlaw("seat.office", "%s是%s的科室，请重新选择%s的科室或岗位", post, w.Role.Level().Title(), u.Name)
		case len(holders) == 0 && !w.Role.IsOffice():
			c.addVacancy(&c.flaws, "seat.vacant", "%s尚无%s，请先设置任职，或更换单位、岗位", u.Name, post)
		case w.Person != nil && !slices.Contains(holders, w.Person.Login):
			c.addVacancy(&c.flaws, "seat.unknown", "%s（%.64s）当前未担任%s的%s，请重新选择人员",
				w.Person.Name, w.Person.Login, u.Name, post)
		case u.Code != named.Code:
			c.addWarning("seat.merged", "「%s」已并入「%s」，由后者办理。请改选合并后的单位", name, u.Name)
		}
	}
}

// checkLeadersIn checks that the people among whom w is divided hold its post.
func (c *checker) checkLeadersIn(district flow.District, w flow.Who) {
	for _, l := range w.Leaders {
		if !district.Holds(l.Person.Login, w.Role) {
			c.addVacancy(&c.flaws, "seat.unknown", "%s（%.64s）当前未担任%s，请重新选择人员",
				l.Person.Name, l.Person.Login, c.d.PostTitle(w.Role))
		}
	}
}

// checkQuorumIn adds a flaw if a stage's post has too few holders today for its quorum, or a warning if only some
// units have too few.
func (c *checker) checkQuorumIn(district flow.District, s *flow.Stage) {
	seat := c.d.Seat(s.Who)
	if !seat.CanGrow() {
		return
	}
	switch most, least := district.Votes(seat); {
	case s.Quorum.Count > int64(most):
		c.addFlaw("sign.quorum", "%s当前最多 %d 票，无法达到 %d 票同意。请先设置任职或减少票数",
			c.d.DescribeWho(s.Who), most, s.Quorum.Count)
	case s.Quorum.Count > int64(least):
		c.addWarning("seat.few", "部分单位仅有 %d 位%s，不足 %d 票。这些单位的办件到达本环节后，须待人员补齐方可办理",
			least, c.d.PostTitle(seat.Role), s.Quorum.Count)
	}
}

// reportUnboundUnit adds a flaw for a placeholder that is not bound, with advice that depends on how many
// departments match.
func (c *checker) reportUnboundUnit(u flow.NamedUnit, departments []flow.NamedUnit) {
	names := func(u flow.NamedUnit) string { return "「" + u.Name + "」" }
	switch found := u.MatchingDepartments(departments); len(found) {
	case 0:
		c.addFlaw("seat.unbound",
			"模板指定的单位为%s，但本区没有名称含「%s」的部门。请改选本区主管单位；该单位未登记的，请先在「单位」中添加",
			u.Name, u.Keywords()[0])
	case 1:
		c.addFlaw("seat.unbound", "模板指定的单位为%s。请改选本区单位，如%s", u.Name, names(found[0]))
	default:
		c.addFlaw("seat.unbound", "模板指定的单位为%s，本区的%s名称均与之相近。请从中选择主管单位",
			u.Name, phrase.Join(found, names))
	}
}

// maxOfficeName is the length of the longest office that an appointment can name.
const maxOfficeName = 80

// checkOffice checks a Who whose role is an office, apart from its level.
func (c *checker) checkOffice(w flow.Who) {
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
func mayHaveFiler(d *flow.Definition, role procedure.Role) bool {
	return role.IsOffice() &&
		slices.ContainsFunc(d.Starts, func(r procedure.Role) bool { return r.Level() == role.Level() })
}

// warnAboutEmptyOffices warns once of each office that has nobody in some of the units where it is looked up.
func (c *checker) warnAboutEmptyOffices(staff Staffing) {
	seen := map[procedure.Seat]bool{}
	for _, w := range c.d.AllWhos() {
		seat := c.d.Seat(w.Who)
		if !seat.Role.IsOffice() || seen[seat] {
			continue
		}
		seen[seat] = true
		c.at = w.Location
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
