package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
)

// This file checks a definition against the district that will use it. The organisations (units), job roles (posts) and
// people that it names must exist there.

// District gives the checker access to the units and people of the district in which a definition is to be published.
type District interface {
	// Unit finds a unit of the district by its code.
	Unit(code string) (DistrictUnit, bool)
	// Departments returns the departments in use.
	Departments() []NamedUnit
	// Holders returns the logins of those who hold a post in a unit today.
	Holders(unit string, role procedure.Role) []string
	// Holds reports whether somebody holds a post today, in any unit in which the procedure may need it.
	Holds(login string, role procedure.Role) bool
	// Votes returns the most and the fewest people that the assignment rule seat would ask today, depending on where a
	// case is filed.
	Votes(seat procedure.Seat) (most, least int)
}

// DistrictUnit is a unit as it is today; for a merged one, its successor.
type DistrictUnit struct {
	Code, Name string
	Level      procedure.Level
	Disabled   bool
	Known      []string // the names that the unit with the given code has or had
}

// CheckIn checks the units, posts and people that a valid definition names against one district.
// PostTitles must be set.
func (d *Definition) CheckIn(district District) (flaws, warnings []Flaw) {
	c := &checker{d: d}
	if d.Street != nil {
		u, found := district.Unit(d.Street.Code)
		if !found || u.Level != procedure.Street || !slices.Contains(u.Known, d.Street.Name) {
			c.addFlaw("seat.unknown", "本区未找到街道「%s」，请在「适用范围」中重新选择", d.Street.Name)
		}
	}

	for _, w := range d.allPosts() {
		c.at = w.at
		if w.Role.Own() && d.PostTitles[w.Role] == "" {
			c.addVacancy(&c.flaws, "seat.unknown",
				"本区未找到%s的「%s」岗位。请在「岗位设置」中核对层级或新设岗位，也可改选其他岗位",
				w.Role.Level().Title(), w.Role.Title())
		}
	}

	for _, w := range d.allWhos() {
		c.at = w.at
		c.checkUnitsIn(district, w.Who)
		c.checkLeadersIn(district, d.postOf(w.Who))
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
func (c *checker) checkUnitsIn(district District, w Who) {
	post := c.d.postTitle(w.Role)
	for _, named := range w.Units {
		u, found := district.Unit(named.Code)
		name, holders := cmp.Or(named.Name, named.Code), district.Holders(u.Code, w.Role)
		switch {
		case named.keywords() != nil:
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
func (c *checker) checkLeadersIn(district District, w Who) {
	for _, l := range w.Leaders {
		if !district.Holds(l.Person.Login, w.Role) {
			c.addVacancy(&c.flaws, "seat.unknown", "%s（%.64s）当前未担任%s，请重新选择人员",
				l.Person.Name, l.Person.Login, c.d.postTitle(w.Role))
		}
	}
}

// checkQuorumIn adds a flaw if a stage's post has too few holders today for its quorum, or a warning if only some
// units have too few.
func (c *checker) checkQuorumIn(district District, s *Stage) {
	seat := c.d.Seat(s.Who)
	if !seat.CanGrow() {
		return
	}
	switch most, least := district.Votes(seat); {
	case s.Quorum.Count > int64(most):
		c.addFlaw("sign.quorum", "%s当前最多 %d 票，无法达到 %d 票同意。请先设置任职或减少票数",
			c.d.describeWho(s.Who), most, s.Quorum.Count)
	case s.Quorum.Count > int64(least):
		c.addWarning("seat.few", "部分单位仅有 %d 位%s，不足 %d 票。这些单位的办件到达本环节后，须待人员补齐方可办理",
			least, c.d.postTitle(seat.Role), s.Quorum.Count)
	}
}
