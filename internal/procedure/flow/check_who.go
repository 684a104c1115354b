package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// This file validates the settings that say who gets a task (Who), and how many of several people must agree.

// checkNamedHolders checks the units and the person that a Who names, as far as that is possible without the district.
func (c *checker) checkNamedHolders(w Who) {
	switch {
	case len(w.Units) > 0 && procedure.Where(w.At) != procedure.AtDistrict:
		c.addFlaw("seat.named", "已指定单位，不得再按其他方式确定单位（at 应为 district）")
	case len(w.Units) > maxNamedUnits:
		c.addFlaw("seat.named", "最多指定 %d 个单位", maxNamedUnits)
	case w.Person != nil && (w.Person.Login == "" || len(w.Units) != 1 || w.Everyone):
		c.addFlaw("seat.named", "请选择一位人员及其任职单位")
	case w.Everyone && !isBuiltInPlace(w.At):
		c.addFlaw("seat.named", "岗位内每人分别办理时，请选择发起单位、所在社区、所在街道、全区或指定的单位")
	}
	for i, u := range w.Units {
		switch {
		case u.Code == "":
			c.addFlaw("seat.named", "请选择单位")
		case slices.ContainsFunc(w.Units[:i], func(o NamedUnit) bool { return o.Code == u.Code }):
			c.addFlaw("seat.named", "「%s」重复选择", u.Name)
		}
		c.checkLength(u.Name, "单位名称", 100)
	}
	if w.Person != nil {
		c.checkLength(w.Person.Name, "姓名", 100)
	}
}

// checkSuperior checks who is notified when a stage is late: one unit's post or one person.
func (c *checker) checkSuperior(w Who) {
	c.checkPlacedWho(w)
	if len(w.Units) > 1 || w.Everyone || w.Role.IsOffice() {
		c.addFlaw("seat.named", "超期上报对象仅限一个单位的岗位或一名指定人员")
	}
}

// checkChosenPeople checks how many people an answer may choose by name, and that n.As never means both
// people and a unit.
func (c *checker) checkChosenPeople(n Naming) {
	c.checkLength(n.Title, "所选人员的称谓", 20)
	if n.People < 0 || n.People > maxChosen {
		c.addFlaw("seat.chosen", "每次可选择 1 至 %d 人", maxChosen)
	}
	if n.Least < 0 || n.Least > n.People {
		c.addFlaw("seat.chosen", "最少人数不得大于最多人数")
	}
	if other := c.d.findNaming(n.As); other.People != n.People && (other.People == 0 || n.People == 0) {
		c.addFlaw("seat.chosen", "同一称谓不得同时用于单位和人员，请更换")
	}
}

// checkQuorum checks that s has a quorum exactly if it is decided by a vote (ByQuorum). The quorum must then be
// reachable, and the stage must have two answers, one of which is Object.
func (c *checker) checkQuorum(s *Stage) {
	q, most := s.Quorum, c.d.maxSeats(s.Who)
	switch {
	case s.Sign != procedure.ByQuorum && q != nil:
		c.addFlaw("sign.quorum", "已设置通过票数，办理方式须为按票数会签（sign 应为 quorum）")
	case s.Sign != procedure.ByQuorum:
	case q == nil || (q.Count != 0) == (q.Share != nil):
		c.addFlaw("sign.quorum", "请填写通过所需的票数或比例")
	case q.Share == nil && (q.Count < 1 || q.Count > maxQuorum):
		c.addFlaw("sign.quorum", "同意票数须为 1 至 %d", maxQuorum)
	case q.Share != nil && (q.Share.Num < 1 || q.Share.Den > 1000 || !q.Share.OK(1, 1)):
		c.addFlaw("sign.quorum", "通过比例须为分数（如 1/2、2/3），且全体同意时应能达到")
	case most == 1:
		c.addFlaw("sign.quorum", "%s仅有一票，无法按票数会签。请指定多个单位，或设为岗位内每人分别办理",
			c.d.describeWho(s.Who))
	case most > 0 && q.Count > int64(most):
		c.addFlaw("sign.quorum", "总票数最多为 %d 票，无法达到 %d 票同意", most, q.Count)
	case len(s.Answers) != 2 || s.Answer(procedure.Object) == nil:
		c.addFlaw("sign.quorum", "按票数会签仅可设置同意和不同意两个答复")
	}
}
