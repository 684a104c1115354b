package checker

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// This file checks the settings of a procedure that takes residents' reports. A report may be urgent (紧急), and its
// resident may reopen it (重办). An official's answer may revise a field that the resident got wrong (更正), or join
// the report to another case about the same matter (并案).

// minReason is the room that a reopening needs in its text field: 500 characters of the resident, and a case number.
const minReason = 550

// checkUrgentAndReopen checks the conditions that make a case urgent, and the settings for reopening a case.
func (c *checker) checkUrgentAndReopen() {
	c.checkUrgentConditions()
	if c.d.Reopen != nil {
		c.checkReopenSettings(*c.d.Reopen)
	}
}

// checkUrgentConditions checks that urgency depends only on fields of the filing that are not confidential.
func (c *checker) checkUrgentConditions() {
	c.at = flow.Flaw{Message: "紧急事项"}
	c.checkFormTests(c.d.Urgent)

	readsUnfitField := func(test flow.Test) bool {
		return !c.d.IsFiledField(test.Of) || len(c.d.Field(test.Of).Only) > 0
	}
	if slices.ContainsFunc(c.d.Urgent, readsUnfitField) {
		c.addFlaw("when.value", "条件仅可引用发起时填写的非保密字段")
	}
}

// checkReopenSettings checks the period in which a resident may reopen a case, and the two fields that the new case
// needs: a checkbox that marks it as reopened, and a text for the reason.
func (c *checker) checkReopenSettings(reopening flow.Reopening) {
	c.at = flow.Flaw{Message: "居民要求重办"}
	c.checkPeriod(reopening.Within)

	switch {
	case !c.d.Public:
		c.addFlaw("reopen", "仅居民提交的事项可由居民要求重办")
	case !hasFitReopenMark(c.d, reopening):
		c.addFlaw("reopen", "请选择重办标记字段：须为发起时始终可填的非保密勾选字段")
	case !hasFitReopenReason(c.d, reopening):
		mark := c.d.Field(reopening.Mark)
		c.addFlaw("reopen", "请选择情况说明字段：须为仅在勾选「%s」时填写的多行文字，字数上限不低于 %d 字",
			mark.Title, minReason)
	}
}

// hasFitReopenMark reports whether the mark is a checkbox of the filing that is always asked and not confidential.
func hasFitReopenMark(d *flow.Definition, reopening flow.Reopening) bool {
	if !d.IsFiledField(reopening.Mark) {
		return false
	}

	mark := d.Field(reopening.Mark)
	isAlwaysAsked := len(mark.When) == 0
	isConfidential := len(mark.Only) > 0
	return mark.Type == procedure.FieldYes && isAlwaysAsked && !isConfidential
}

// hasFitReopenReason reports whether the reason is a long text of the filing that has enough room, and whose only
// condition is the mark.
func hasFitReopenReason(d *flow.Definition, reopening flow.Reopening) bool {
	if !d.IsFiledField(reopening.Reason) {
		return false
	}

	reason := d.Field(reopening.Reason)
	dependsOnMark := len(reason.When) == 1 && reason.When[0].Of == reopening.Mark
	return reason.Type == procedure.FieldLong && reason.Limit() >= minReason && dependsOnMark
}

// checkRevisionsAndJoins checks a stage's answers that revise the form or join the case to another, and also the
// conditions under which the stage ends without an answer.
func (c *checker) checkRevisionsAndJoins(line flow.Line, in listContext) {
	c.checkSilenceConditions(line.Ask)

	revisingAnswers := 0
	for _, answer := range line.Ask.Answers {
		revises := len(answer.Revises) > 0
		if !revises && !answer.Joins {
			continue
		}
		c.checkRevisingOrJoiningAnswer(line, in, answer)

		if revises {
			revisingAnswers++
		}
		if revisingAnswers > 1 {
			c.addFlaw("answer.report", "每个环节仅可设置一个用于更正字段的答复")
		}
		for _, name := range answer.Revises {
			c.checkRevisedField(line, answer, name)
		}
	}
}

// checkSilenceConditions checks the conditions under which a stage stops waiting at its deadline, and that the stage
// says where the case goes then.
func (c *checker) checkSilenceConditions(stage *flow.Stage) {
	c.checkTests(stage.SilenceWhen)
	if len(stage.SilenceWhen) > 0 && stage.Silence == "" {
		c.addFlaw("silence", "已设置到期自动流转的条件，请选择到期后转入的步骤")
	}
}

// checkRevisingOrJoiningAnswer checks that the stage may have such an answer, and that the answer does nothing else.
func (c *checker) checkRevisingOrJoiningAnswer(line flow.Line, in listContext, answer flow.Answer) {
	isNested := in.depth > 0
	endsWithOneAnswer := line.Ask.Sign == procedure.Single || line.Ask.Sign == procedure.Any
	effects := slicex.CountTrue(len(answer.Revises) > 0, answer.Joins, answer.Names != nil, answer.Aside,
		answer.Resident != "")

	switch {
	case !c.d.Public || isNested || !endsWithOneAnswer || c.d.SubmitsForm(line):
		c.addFlaw("answer.report", "「%s」：更正和并案仅适用于居民提交的事项，且不得用于会签、需填表的环节或分支",
			answer.Label)
	case effects > 1:
		c.addFlaw("answer.report", "「%s」：更正、并案、派单、办理后返回和居民答复，每个答复仅可设置其中一项", answer.Label)
	case answer.Joins && answer.Then != line.Name:
		c.addFlaw("answer.report", "「%s」：撤销并案后须返回本环节，「后续流转」请选择本环节", answer.Label)
	}
}

// checkRevisedField checks that an answer may revise the named field, and where the case goes afterwards.
func (c *checker) checkRevisedField(line flow.Line, answer flow.Answer, name string) {
	if !c.mayReviseField(name) {
		c.addFlaw("answer.report", "「%s」仅可更正发起时必填、不保密的单选字段和涉及的社区", answer.Label)
		return
	}

	// A revision does not deal with the report, so the case may not move on.
	goesToNextStep := answer.Then == ""
	goesToLaterStage := c.d.IsLater(answer.Then, line.Name) && c.d.Stage(answer.Then) != nil
	if goesToNextStep || goesToLaterStage {
		c.addFlaw("answer.report", "「%s」：更正后本环节仍需办理，「后续流转」不得选择下一步或后续环节", answer.Label)
	}

	// The new value may call for an earlier stage, so the case must go back at least as far as that stage.
	readsField := func(test flow.Test) bool { return test.Of == name }
	for _, other := range c.d.Lines() {
		dependsOnField := other.Ask != nil && slices.ContainsFunc(flow.FlattenTests(other.When), readsField)
		if dependsOnField && c.d.IsLater(line.Name, other.Name) && c.d.IsLater(answer.Then, other.Name) {
			c.addFlaw("answer.report", "「%s」：%s是否办理取决于「%s」，更正后须返回该步骤或其之前的步骤",
				answer.Label, c.d.DisplayName(other.Name), c.d.Field(name).Title)
		}
	}
}

// mayReviseField reports whether an answer may revise a field. Every filing must have the field, it may not be
// confidential, and it must be a single choice or the community that the report concerns.
func (c *checker) mayReviseField(name string) bool {
	if !c.isAlwaysFiled(name) {
		return false
	}

	field := c.d.Field(name)
	isConfidential := len(field.Only) > 0
	return !isConfidential && (field.Type == procedure.FieldChoice || name == c.d.Concerned)
}

// isRevisable reports whether some answer revises fields of the filing (更正).
func isRevisable(d *flow.Definition) bool {
	return d.HasLine(func(l *flow.Line) bool { return len(l.Ask.RevisedFields()) > 0 })
}

// checkTriage checks the stage that completes a case whose Triage checkbox is ticked (待分派). It must come first and
// belong to the district, and the case may leave it only with the missing fields filled in, or by ending. This ensures
// that no other line reads an empty field, or looks for a holder in an unknown community.
func (c *checker) checkTriage() {
	d := c.d
	if d.Triage == "" {
		return
	}

	c.at = flow.Flaw{Message: "待分派"}
	mark, l := d.Field(d.Triage), d.TriageLine()
	if !d.IsFiledField(d.Triage) || mark.Type != procedure.FieldYes || len(mark.When) > 0 || len(mark.Only) > 0 {
		c.addFlaw("triage", "请选择待分派标记字段：须为发起时填写、不带条件的非保密勾选字段")
		return
	}

	isTicked := func(t flow.Test) bool { return t.Of == d.Triage && !t.Not && len(t.Or) == 0 }
	if len(d.TriagedFields()) == 0 || len(l.When) != 1 || !isTicked(l.When[0]) {
		c.addFlaw("triage", "首个环节须仅在勾选「%s」时办理，并设有更正字段的答复", mark.Title)
		return
	}

	above := d.Above
	if l.Ask.Above != nil {
		above = *l.Ask.Above
	}
	isLocal := func(w flow.Who) bool { return procedure.Where(w.At) != procedure.AtDistrict }
	tellsLocally := func(clock flow.Clock) bool { return clock.Late != nil && isLocal(clock.Late.Who) }
	if isLocal(l.Ask.Who) || isLocal(above) || slices.ContainsFunc(d.Clocks, tellsLocally) {
		c.addFlaw("triage", "分派前尚未确定社区，「%s」的办理人、上级及时限督办对象均须为区级岗位", l.Ask.Title)
	}

	leavesEmpty := func(a flow.Answer) bool {
		to := d.Line(a.Then)
		return len(a.Revises) == 0 &&
			(to == nil || to.End == nil || len(to.When) > 0 || to.End.State == procedure.Completed)
	}
	if l.Ask.Silence != "" || slices.ContainsFunc(l.Ask.Answers, leavesEmpty) {
		c.addFlaw("triage", "「%s」须补填字段或不予受理，不得在字段为空时继续流转", l.Ask.Title)
	}
}
