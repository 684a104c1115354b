package checker

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// This file validates the settings that say who gets a task (Who), and how many of several people must agree.

// checkNamedHolders checks the units and the person that a Who names, as far as that is possible without the district.
func (c *checker) checkNamedHolders(w flow.Who) {
	switch {
	case len(w.Units) > 0 && procedure.Where(w.At) != procedure.AtDistrict:
		c.addFlaw("seat.named", "已指定单位，不得再按其他方式确定单位（at 应为 district）")
	case len(w.Units) > maxNamedUnits:
		c.addFlaw("seat.named", "最多指定 %d 个单位", maxNamedUnits)
	case w.Person != nil && (w.Person.Login == "" || len(w.Units) != 1 || w.Everyone):
		c.addFlaw("seat.named", "请选择一位人员及其任职单位")
	case w.Everyone && !flow.IsBuiltInPlace(w.At):
		c.addFlaw("seat.named", "岗位内每人分别办理时，请选择发起单位、所在社区、所在街道、全区或指定的单位")
	}
	for i, u := range w.Units {
		switch {
		case u.Code == "":
			c.addFlaw("seat.named", "请选择单位")
		case slices.ContainsFunc(w.Units[:i], func(o flow.NamedUnit) bool { return o.Code == u.Code }):
			c.addFlaw("seat.named", "「%s」重复选择", u.Name)
		}
		c.checkLength(u.Name, "单位名称", 100)
	}
	if w.Person != nil {
		c.checkLength(w.Person.Name, "姓名", 100)
	}
}

// checkSuperior checks who is notified when a stage is late: one unit's post or one person.
func (c *checker) checkSuperior(w flow.Who) {
	c.checkPlacedWho(w)
	if len(w.Units) > 1 || w.Everyone || w.Role.IsOffice() {
		c.addFlaw("seat.named", "超期上报对象仅限一个单位的岗位或一名指定人员")
	}
}

// checkChosenPeople checks how many people an answer may choose by name, and that n.As never means both
// people and a unit.
func (c *checker) checkChosenPeople(n flow.Naming) {
	c.checkLength(n.Title, "所选人员的称谓", 20)
	if n.People < 0 || n.People > maxChosen {
		c.addFlaw("seat.chosen", "每次可选择 1 至 %d 人", maxChosen)
	}
	if n.Least < 0 || n.Least > n.People {
		c.addFlaw("seat.chosen", "最少人数不得大于最多人数")
	}
	if other := c.d.FindNaming(n.As); other.People != n.People && (other.People == 0 || n.People == 0) {
		c.addFlaw("seat.chosen", "同一称谓不得同时用于单位和人员，请更换")
	}
}

// checkQuorum checks that s has a quorum exactly if it is decided by a vote (ByQuorum). The quorum must then be
// reachable, and the stage must have two answers, one of which is Object.
func (c *checker) checkQuorum(s *flow.Stage) {
	q, most := s.Quorum, maxSeats(c.d, s.Who)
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
			c.d.DescribeWho(s.Who))
	case most > 0 && q.Count > int64(most):
		c.addFlaw("sign.quorum", "总票数最多为 %d 票，无法达到 %d 票同意", most, q.Count)
	case len(s.Answers) != 2 || s.Answer(procedure.Object) == nil:
		c.addFlaw("sign.quorum", "按票数会签仅可设置同意和不同意两个答复")
	}
}

// maxLeaders is the most leaders among whom the work of one stage may be divided.
const maxLeaders = 20

// checkFilerTest checks that a condition on CaseFiler names posts in which a case can be filed.
func (c *checker) checkFilerTest(t flow.Test) {
	if len(t.Is) == 0 || t.AtLeast != nil || t.MoreThan != nil || t.Share != nil || t.Before != nil || t.After != nil {
		c.addFlaw("when.value", "请选择发起人的岗位")
	}
	for _, is := range t.Is {
		if post := procedure.Role(is); !c.d.IsFiledIn(post) {
			c.addFlaw("when.value", "%s无权发起本事项", c.d.PostTitle(post))
		}
	}
}

// checkFilerAsHolder checks that a line which goes to the filer has a post to fall back on where no
// member of staff files.
func (c *checker) checkFilerAsHolder(in listContext) {
	switch first := c.d.FirstStarter(); {
	case !c.d.Public && c.d.Schedule == nil:
	case first.IsAllStaff():
		c.addFlaw("seat.nobody",
			"居民提交或定期发起的办件，本环节由「发起岗位」中的首个岗位代办，请将具体岗位排在首位")
	default:
		c.checkWho(flow.Who{Role: first, At: string(procedure.AtInitiator)}, in)
	}
}

// checkLeaders checks that each leader of a stage's post is a person in charge of posts that can file, and
// that no post has two.
func (c *checker) checkLeaders(w flow.Who) {
	if len(w.Leaders) > maxLeaders ||
		(len(w.Leaders) > 0 && (!flow.IsBuiltInPlace(w.At) || w.Person != nil || w.Everyone)) {
		c.addFlaw("seat.leaders", "仅由单个岗位办理的环节可按分工指定人员，最多 %d 位", maxLeaders)
		return
	}
	var led []procedure.Role
	for _, l := range w.Leaders {
		c.checkLength(l.Person.Name, "姓名", 100)
		if l.Person.Login == "" || len(l.Posts) == 0 {
			c.addFlaw("seat.leaders", "请选择各位领导及其分管的岗位")
		}
		for _, post := range l.Posts {
			switch {
			case !c.d.IsFiledIn(post):
				c.addFlaw("seat.leaders", "%s无权发起本事项", c.d.PostTitle(post))
			case slices.Contains(led, post):
				c.addFlaw("seat.leaders", "%s设有两位分管领导，请仅保留一位", c.d.PostTitle(post))
			}
			led = append(led, post)
		}
	}
}

// sampleFilers returns the partial forms, holding only CaseFiler, from which the sample forms of a stage are built. For
// the filing there is one for each post that conditions can tell apart. A later stage keeps the filer of the form old.
func (e *explorer) sampleFilers(old flow.Values, stage string) (all []flow.Values) {
	if !e.isRelevant(flow.CaseFiler) {
		return []flow.Values{{}}
	}
	if stage != "" {
		return []flow.Values{{old.Get(flow.CaseFiler)}}
	}

	tested, other := e.d.TestedFilers(), false
	posts := slices.Concat(e.d.Starts, tested)
	if e.d.Public {
		posts = slices.Insert(posts, 0, procedure.Resident)
	}

	for i, post := range posts {
		isTested := slices.Contains(tested, post)
		if slices.Contains(posts[:i], post) || (other && !isTested) {
			continue
		}
		other = other || !isTested
		all = append(all, flow.Values{{Name: flow.CaseFiler, Is: string(post), Text: e.d.PostTitle(post)}})
	}

	return all
}

// checkStreet checks that the posts which file a street's own procedure exist within a street.
func (c *checker) checkStreet() {
	if c.d.Street == nil {
		return
	}
	c.checkLength(c.d.Street.Name, "街道名称", 100)
	for _, r := range c.d.Starts {
		if r.Level() == procedure.Department {
			c.addFlaw("street", "仅适用于单个街道的事项须由街道或社区岗位发起，%s不符合要求", c.d.PostTitle(r))
		}
	}
}

// checkStageHolder checks who is asked at a stage, with both ways to divide it.
func (c *checker) checkStageHolder(s *flow.Stage, in listContext) {
	w, where := s.Who, procedure.Where(s.Who.At)
	c.checkLeaders(w)
	switch {
	case w.Leader == "":
		c.checkWho(w, in)
	case w.Leader.Title() == "":
		c.addFlaw("seat.leader", "请选择发起人的科室负责人（office）或分管领导（superior）")
	case w.Role.IsOffice():
		c.addFlaw("seat.office", "%s空缺时的办理人须为岗位，不得为科室", w.Leader.Title())
	case (where != procedure.AtInitiator && where != procedure.AtStreets) || w.Everyone || w.Person != nil ||
		len(w.Units) > 0:
		c.addFlaw("seat.leader", "%s仅限一人，且须属于发起单位或所在街道", w.Leader.Title())
	case w.Role != "" || where == procedure.AtStreets || c.d.Public: // the filer's own unit has a head at every level
		c.checkWho(c.d.PostOf(w), in)
	}
}

// Limits on how many units or people a stage may involve. They are product defaults [D], not law.
const (
	maxNamedUnits = 30
	maxChosen     = 9
	maxQuorum     = 200
)

// maxSeats returns how many holders a stage assigned to w has at most, or 0 if that depends on the
// district or the case.
func maxSeats(d *flow.Definition, w flow.Who) int {
	switch n := d.FindNaming(w.At); {
	case n != nil:
		return max(n.People, 1)
	case w.Everyone:
		return 0
	case len(w.Units) > 0:
		return len(w.Units)
	case d.MayAskSeveral(w):
		return 0
	}
	return 1
}
