package checker

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// checkShorthands adds a flaw for each shorthand of d, which is not expanded, that stands where its
// lines could not work.
func (c *checker) checkShorthands() {
	for _, l := range c.d.Lines() {
		c.locateAtLine(*l)
		if l.Show != nil && l.Show.Hearing != nil && l.Show.Objections != "" {
			c.addFlaw("objections", "异议仅可由一个环节核查，hearing 和 objections 请仅保留一项")
		}
		if l.Ask == nil || l.Ask.Supplement == nil {
			continue
		}

		switch s := l.Ask; {
		case (s.Sign != procedure.Single && s.Sign != procedure.Any) || s.System != "" || c.d.IsInRepetition(l.Name):
			c.addFlaw("supplement", "会签、外部系统和定期办理中的环节不得退回申请人补正")
		case s.Supplement.Then != "" &&
			(flow.LineIndex(c.d.Order, s.Supplement.Then) < 0 || c.d.IsLater(s.Supplement.Then, l.Name)):
			c.addFlaw("supplement", "补正后仅可返回本环节或此前的步骤")
		}

		if last := c.d.Order[len(c.d.Order)-1]; last.CanFallThrough() { // the lines for the correction come after it
			c.locateAtLine(last)
			c.addFlaw("order.open_end", "本步骤之后缺少后续步骤或办结步骤")
		}
	}
}
