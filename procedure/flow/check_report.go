package flow

import (
	"slices"

	"gongzhi/procedure"
)

// minReason is the room that a reopening needs in its text field: 500 characters of the resident, and a case number.
const minReason = 550

// checkUrgentAndReopen checks the conditions that make a case urgent, and the period and fields with which a resident reopens a case.
func (c *checker) checkUrgentAndReopen() {
	d := c.d
	c.at = Flaw{Message: "紧急事项"}
	c.checkFormTests(d.Urgent)
	if slices.ContainsFunc(d.Urgent, func(t Test) bool { return !d.isFiledField(t.Of) || len(d.Field(t.Of).Only) > 0 }) {
		c.addFlaw("when.value", "条件只能用发起时填的、不保密的栏目")
	}
	r := d.Reopen
	if r == nil {
		return
	}
	c.at = Flaw{Message: "居民要求重办"}
	c.checkPeriod(r.Within)
	mark, reason := d.Field(r.Mark), d.Field(r.Reason)
	switch {
	case !d.Public:
		c.addFlaw("reopen", "居民提交的事项才能由居民要求重办")
	case !d.isFiledField(r.Mark) || mark.Type != procedure.FieldYes || len(mark.When) > 0 || len(mark.Only) > 0:
		c.addFlaw("reopen", "请选择一个发起时总是可以勾的、不保密的勾选栏目，用来标明重办")
	case !d.isFiledField(r.Reason) || reason.Type != procedure.FieldLong || reason.limit() < minReason ||
		len(reason.When) != 1 || reason.When[0].Of != r.Mark:
		c.addFlaw("reopen", "请选择一个多行文字栏目来写情况：它只在勾了「%s」时才填，至少能写 %d 字", mark.Title, minReason)
	}
}

// checkRevisionsAndJoins checks a stage's answers that revise the form or join the case to another, and also its SilenceWhen conditions.
func (c *checker) checkRevisionsAndJoins(l Line, in listContext) {
	s, revising := l.Ask, 0
	c.checkTests(s.SilenceWhen)
	if len(s.SilenceWhen) > 0 && s.Silence == "" {
		c.addFlaw("silence", "写了到期不再等的条件，请选择到期以后去哪一步")
	}
	for _, a := range s.Answers {
		if len(a.Revises) == 0 && !a.Joins {
			continue
		}
		switch {
		case !c.d.Public || in.depth > 0 || s.Sign != procedure.Single && s.Sign != procedure.Any || c.d.submitsForm(l):
			c.addFlaw("answer.report", "「%s」：居民提交的事项才能更正或者并案；不能用在会签、要填表的环节和分支里", a.Label)
		case countTrue(len(a.Revises) > 0, a.Joins, a.Names != nil, a.Aside, a.Resident != "") > 1:
			c.addFlaw("answer.report", "「%s」：更正、并案、派单、先去后回和居民自己答复，一个答复只能做一样", a.Label)
		case a.Joins && a.Then != l.Name:
			c.addFlaw("answer.report", "「%s」：撤销并案以后要回到本环节，「然后」请选本环节", a.Label)
		}
		revising += countTrue(len(a.Revises) > 0)
		if revising > 1 {
			c.addFlaw("answer.report", "一个环节只能有一个更正栏目的答复")
		}
		for _, name := range a.Revises {
			c.checkRevisedField(l, a, name)
		}
	}
}

// checkRevisedField checks that the answer a of stage l may revise a field, and leads back to each earlier stage that depends on it.
func (c *checker) checkRevisedField(l Line, a Answer, name string) {
	f := c.d.Field(name)
	if !c.isAlwaysFiled(name) || len(f.Only) > 0 || f.Type != procedure.FieldChoice && name != c.d.Concerned {
		c.addFlaw("answer.report", "「%s」只能更正发起时必填、不保密的单选栏目和涉及的社区", a.Label)
		return
	}
	if c.d.isLater(a.Then, l.Name) && c.d.Stage(a.Then) != nil || a.Then == "" {
		c.addFlaw("answer.report", "「%s」：更正以后还没有办理，「然后」不能是下一步或者后面的环节", a.Label)
	}
	for _, earlier := range c.d.Lines() {
		depends := earlier.Ask != nil && slices.ContainsFunc(flattenTests(earlier.When), func(t Test) bool { return t.Of == name })
		if depends && c.d.isLater(l.Name, earlier.Name) && c.d.isLater(a.Then, earlier.Name) {
			c.addFlaw("answer.report", "「%s」：%s办不办要看「%s」，更正以后须回到它或者它的前面", a.Label, c.d.displayName(earlier.Name), f.Title)
		}
	}
}
