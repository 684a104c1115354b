package checker

import (
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// How many answers a stage may have, and how deeply lists may be nested.
const (
	maxAnswers = 10
	maxDepth   = 3
)

// This file validates the steps of a definition one by one. A step is a Line, and the top-level list of steps is called
// the order.

// listContext describes where in the order a list of lines lies.
type listContext struct {
	around   []flow.Line // the lines to which the list can jump
	each     *flow.Field // the field for whose units the list runs, or nil
	parallel bool        // other lists run in parallel
	repeated bool
	depth    int
	tasks    int64 // how often a case may run the list
}

// checkList checks each line of a list, including nested lists, and adds a flaw if the list is empty.
func (c *checker) checkList(list []flow.Line, in listContext) {
	if len(list) == 0 {
		c.addFlaw("order.empty", "本步骤下尚未添加子步骤")
	}
	in.around = slices.Concat(list, in.around)
	for i, l := range list {
		c.locateAtLine(l)
		c.checkName(l.Name)
		c.checkTests(l.When)
		c.checkWaivers(l)

		verbs := slicex.CountTrue(
			l.Ask != nil,
			len(l.Side) > 0,
			l.Each != nil,
			l.Every != nil,
			l.Show != nil,
			l.Copy != nil,
			l.Wait != nil,
			l.Clock != nil,
			l.Enter != nil,
			l.Open != nil,
			l.Call != nil,
			l.Issue != nil,
			l.Phase != "",
			l.Go != "",
			l.End != nil,
		)
		if verbs != 1 {
			c.addFlaw("order.verb", "每个步骤须有且仅有一项操作")
			continue
		}

		c.checkTextVariables(l, in)
		c.checkLaneFields(l, in)
		c.checkObjections(list, l, in)
		if flow.SkipsIntoObjections(list, i) {
			c.addMeaningFinding("objections.skipped",
				"无需公示的办件也会进入异议核查环节。请在公示之后添加跳转，跳过该环节")
		}

		switch {
		case l.Ask != nil:
			c.checkStage(list, i, in)
		case len(l.Lists()) > 0:
			c.checkNestedLists(l, in)
		default:
			c.checkAutomaticLine(l, in)
		}
	}
}

func (c *checker) checkTextVariables(l flow.Line, in listContext) {
	for _, text := range l.Texts() {
		for _, name := range flow.VariablesIn(text) {
			c.checkVariable(name, in)
		}
	}
}

// checkVariable adds a flaw for a {variable} in a text that names nothing known in this list.
func (c *checker) checkVariable(name string, in listContext) {
	line := c.d.Line(name)
	isDeclared := c.d.Field(name) != nil || c.d.FindFigure(name) != nil || c.d.FindNaming(name) != nil
	isResult := line != nil && len(line.NamesWritten()) > 0
	isOfList := (name == flow.Unit && in.each != nil) || (name == flow.Round && in.repeated)
	known := isDeclared || isResult || isOfList || name == flow.CaseFiler
	if !known {
		c.addFlaw("text.unknown", "文本中的 {%.30s} 无对应的字段或环节", name)
	}
}

// checkTarget adds a flaw if a jump leads to a line that is in neither this list nor an enclosing one.
func (c *checker) checkTarget(to string, in listContext) {
	if to != "" && flow.LineIndex(in.around, to) < 0 {
		c.addFlaw("then.nowhere", "目标步骤不存在或位于其他分支内")
	}
}

// checkNestedLists checks the depth and settings of a line with parallel, per-unit or periodic lists, and then the
// lists themselves.
func (c *checker) checkNestedLists(l flow.Line, in listContext) {
	in.depth++
	switch {
	case in.depth > maxDepth:
		c.addFlaw("size", "最多嵌套 %d 层", maxDepth)
		return
	case l.Each != nil:
		f := c.d.Field(l.Each.Of)
		if f == nil || f.Type != procedure.FieldUnits || in.each != nil {
			c.addFlaw("order.each", "分单位办理须指定「多个单位」类型的字段，且不得嵌套")
			return
		}
		in.each = f
		in.parallel = true
		in.tasks = in.tasks * max(1, min(f.Limit(), flow.MaxTasks))
	case l.Every != nil:
		c.checkPeriod(l.Every.Period)
		c.checkBasis(l.Every.Basis)
		unit := l.Every.Period.Unit
		if l.Every.Times < 1 || l.Every.Times > 60 || in.repeated || unit == calendar.Hour || unit == calendar.Workday {
			c.addFlaw("order.every", "定期办理须以日、月或年为周期，次数为 1 至 60 次，且不得嵌套")
			return
		}
		if l.Every.From != "" && !c.isDateField(l.Every.From) {
			c.addFlaw("order.every", "定期办理的起算日期须为日期字段")
			return
		}
		in.repeated, in.tasks = true, in.tasks*int64(l.Every.Times)
	default:
		in.parallel = true
		c.checkLanesIndependent(l.Side)
	}
	for _, list := range l.Lists() {
		c.locateAtLine(l)
		c.checkList(list, in)
	}
}

// checkLanesIndependent checks that no lane reads or writes what another writes: their order is unknown, and each
// is explored alone.
func (c *checker) checkLanesIndependent(lanes []flow.Lane) {
	for i, lane := range lanes {
		for j, other := range lanes {
			for _, l := range flow.FlattenLines(lane.Do) {
				for _, o := range flow.FlattenLines(other.Do) {
					touched := slices.Concat(c.d.NamesRead(*l), l.NamesWritten())
					if i != j && slices.ContainsFunc(o.NamesWritten(), func(name string) bool {
						return slices.Contains(touched, name)
					}) {
						c.addFlaw("side.shared", "%s和%s同时办理，无法引用对方的答复",
							c.d.DisplayName(l.Name), c.d.DisplayName(o.Name))
					}
				}
			}
		}
	}
}

// checkAutomaticLine checks a line that is neither a stage nor has nested lists.
func (c *checker) checkAutomaticLine(l flow.Line, in listContext) {
	if l.Go != flow.Back || !c.d.IsInChange(l.Name) {
		c.checkTarget(l.Go, in)
	}
	c.checkLength(l.Phase, "转入执行说明", 200)
	switch {
	case l.Show != nil:
		c.requireText(l.Show.Title, "公告标题", 60)
		c.requireText(l.Show.Text, "公告正文", 2000)
		c.checkLength(l.Show.Signed, "落款", 40)
		if l.Show.For != nil {
			c.checkPeriod(*l.Show.For)
			c.checkBasis(l.Show.Basis)
		}
	case l.Copy != nil:
		c.checkWho(l.Copy.Who, in)
		c.requireText(l.Copy.Why, "抄送说明", 200)
	case l.Wait != nil:
		c.requireText(l.Wait.Title, "等待事由", 30)
		c.checkBasis(l.Wait.Basis)
		if l.Wait.For != nil {
			c.checkPeriod(*l.Wait.For)
		}
		if slicex.CountTrue(l.Wait.For != nil, l.Wait.Until != "") != 1 ||
			(l.Wait.Until != "" && !c.isDateField(l.Wait.Until)) {
			c.addFlaw("wait.undated", "请填写等待时长，或选择截止日期字段")
		}
	case l.Clock != nil:
		c.checkClockAct(*l.Clock, in, false)
	case l.Issue != nil:
		c.checkIssue(l, in)
	case l.Enter != nil:
		c.checkRegisterEntry(*l.Enter)
	case l.Open != nil:
		c.checkOpenLine(*l.Open, in)
		if l.Open.Who == nil && c.d.FirstStarter().IsAllStaff() {
			c.addFlaw("order.open", "本事项可由全体工作人员发起，请指定子办件的发起岗位")
		}
	case l.Call != nil:
		c.checkCall(*l.Call, in)
	case l.End != nil:
		c.requireText(l.End.Text, "办结说明", 200)
		if !slices.Contains([]procedure.CaseState{
			procedure.Completed, procedure.Rejected, procedure.Refused, procedure.Withdrawn,
		}, l.End.State) {
			c.addFlaw("order.end", "请选择办结方式")
		}
	}
}

func (c *checker) isDateField(field string) bool {
	f := c.d.Field(field)
	return f != nil && f.Type == procedure.FieldDate
}

// checkClockAct checks an operation on a clock. aside says that it belongs to a detour from a stage (Answer.Aside).
func (c *checker) checkClockAct(a flow.Act, in listContext, aside bool) {
	switch {
	case a.Clock == flow.OwnClock && (!aside || a.Do == flow.Start || a.Do == flow.Stop):
		c.addFlaw("clock.unknown", "原环节的期限仅可在「办理后返回」期间暂停、恢复或延长")
	case a.Clock == flow.OwnClock:
	case c.d.Clock(a.Clock) == nil:
		c.addFlaw("clock.unknown", "未找到该时限")
	case in.parallel:
		c.addFlaw("side.shared", "同时办理的分支内不得调整时限")
	}
	switch a.Do {
	case flow.Start, flow.Stop, flow.Resume:
	case flow.Pause:
		c.requireText(a.Why, "暂停事由", 30)
	case flow.Extend:
		if a.By == nil {
			c.addFlaw("period", "请填写延长时长")
		} else {
			c.checkPeriod(*a.By)
		}
	default:
		c.addFlaw("clock.unknown", "请选择时限操作")
	}
}

// checkStage checks the stage list[i]: its texts, assignee, deadline, return targets, answers, signing mode and
// handling of silence.
func (c *checker) checkStage(list []flow.Line, i int, in listContext) {
	l, s := list[i], list[i].Ask
	c.requireText(s.Title, "环节名称", 20)
	c.requireText(s.Does, "办理内容", 60)
	c.checkLength(s.Segment, "所属阶段", 20)
	c.checkLength(s.Undated, "不设期限的原因", 100)
	c.checkBasis(s.Basis)
	c.checkStageHolder(s, in)
	c.checkAnytime(l, in)
	c.checkUpdates(l)
	c.checkCoauthor(s)
	c.checkPayment(l)
	if s.Above != nil {
		c.checkSuperior(*s.Above)
	}

	switch {
	case slicex.CountTrue(len(s.Within) > 0, s.On != "", s.Due != "", strings.TrimSpace(s.Undated) != "") != 1:
		c.addFlaw("wait.undated", "请设置期限，或写明不设期限的原因")
	case len(s.Within) > 0:
		c.checkPeriods(s.Within)
	case s.On != "" && (c.d.Clock(s.On) == nil || in.parallel):
		c.addFlaw("clock.unknown", "所选时限不存在，或本环节位于同时办理的分支内。请重新设置期限")
	case s.Due != "" && !c.isDateField(s.Due):
		c.addFlaw("wait.undated", "请选择日期字段作为办理期限")
	}

	if in.tasks > flow.MaxTasks && slices.ContainsFunc(c.d.Form, func(f flow.Field) bool { return f.At == l.Name }) {
		c.addFlaw("order.long",
			"需填表的环节在每个办件中最多办理 %d 次。请降低单位数量上限或定期办理次数，或将字段改为意见和附件",
			flow.MaxTasks)
	}

	for _, back := range s.Back {
		if at := flow.LineIndex(list, back); at < 0 || at >= i || list[at].Ask == nil {
			c.addFlaw("then.nowhere", "仅可退回至同一层级中排序在前的环节")
		}
	}

	if len(s.Answers) == 0 || len(s.Answers) > maxAnswers {
		c.addFlaw("answer.none", "须设置 1 至 %d 个答复", maxAnswers)
		return
	}
	for n := range s.Answers {
		c.checkAnswer(list, i, n, in)
	}

	c.checkSigning(s)
	c.checkQuorum(s)
	c.checkSystemStage(l, in)
	c.checkSilence(s, in)
	c.checkRevisionsAndJoins(l, in)
}

// checkAnswer checks the nth answer of the stage list[i]: its code, texts, conditions, clock operations and target.
func (c *checker) checkAnswer(list []flow.Line, i, n int, in listContext) {
	l := list[i]
	a := l.Ask.Answers[n]
	if !flow.NamePattern.MatchString(string(a.Answer)) || a.Answer == procedure.Silent ||
		a.Answer == procedure.Return ||
		slices.ContainsFunc(l.Ask.Answers[:n], func(o flow.Answer) bool {
			return o.Answer == a.Answer || o.Label == a.Label
		}) {
		c.addFlaw("then.answer", "答复「%s」重复或代码无效", a.Label)
	}

	c.requireText(a.Label, "答复按钮名称", 30)
	c.checkLength(a.Said, "办理记录用语", 20)
	c.checkLength(a.Resident, "居民答复按钮名称", 20)
	c.checkTests(a.When)
	if a.Danger && !a.Opinion && a.Means != flow.MeansRefusal {
		c.addFlaw("answer.reason", "使用红色按钮的答复「%s」须要求填写理由", a.Label)
	}
	if a.Pays && (a.Resident != "" || (l.Ask.Sign != procedure.Single && l.Ask.Sign != procedure.Any)) {
		c.addFlaw("answer.pays", "表示已付款的答复「%s」须由一位工作人员作出，不得会签或由居民答复", a.Label)
	}

	c.checkMeaning(list, i, a)
	c.checkResidentAnswer(list, i, a)
	if a.Names != nil {
		c.checkNaming(*a.Names)
	}

	returns := slices.ContainsFunc(list, func(o flow.Line) bool {
		return o.Ask != nil &&
			slices.ContainsFunc(o.Ask.Answers, func(b flow.Answer) bool { return b.Aside && b.Then == l.Name })
	})
	for _, act := range a.Clocks {
		c.checkClockAct(act, in, returns || a.Aside)
	}

	to := flow.LineIndex(list, a.Then)
	leadsToStage := a.Then != "" && to >= 0 && list[to].Ask != nil && len(list[to].When) == 0
	hasPeriod := len(l.Ask.Within) > 0 || l.Ask.On != ""

	mayStepAside := hasPeriod && !returns && in.each == nil
	switch {
	case a.Aside && !(leadsToStage && mayStepAside):
		c.addFlaw("then.aside", "「%s」：仅设有期限的环节可使用「办理后返回」；目标环节须位于同一层级，且不得设置条件或再次转出",
			a.Label)
	case a.Then == flow.Back && !returns:
		c.addFlaw("then.aside", "「%s」设为返回原环节，但无任何环节通过「办理后返回」转入本环节", a.Label)
	case a.Then != flow.Back:
		c.checkTarget(a.Then, in)
	}
}

// checkNaming checks how an answer assigns the case (派单): the assignee's role, the allowed levels, the number of
// people and the name n.As.
func (c *checker) checkNaming(n flow.Naming) {
	c.checkRole(n.Role)
	c.checkChosenPeople(n)
	if !flow.NamePattern.MatchString(n.As) || isReservedName(n.As) || c.d.Field(n.As) != nil || c.d.Line(n.As) != nil {
		c.addFlaw("name.invalid", "承办单位代码 %.40q 无效", n.As)
	}
	if slices.ContainsFunc(n.Levels, func(l procedure.Level) bool { return l.Title() == "" }) ||
		(len(n.Levels) > 0 && !slices.Contains(n.Levels, n.Role.Level())) {
		c.addFlaw("seat.nobody", "所选承办单位层级未设%s", n.Role.Title())
	}
}

// checkSigning checks a stage's signing mode. If several holders answer, the stage still has one result, so its answers
// must lead to the same line and may not assign the case, make a detour or operate a clock. The answer Object is
// exempt, except in the mode Collect.
func (c *checker) checkSigning(s *flow.Stage) {
	switch s.Sign {
	case procedure.Single, procedure.Any:
		return
	case procedure.All, procedure.InTurn, procedure.Collect, procedure.ByQuorum:
	default:
		c.addFlaw("sign", "请选择多方办理方式")
	}
	ordinary := slices.DeleteFunc(slices.Clone(s.Answers), func(a flow.Answer) bool {
		return a.Answer == procedure.Object && s.Sign != procedure.Collect
	})
	for _, a := range ordinary {
		if a.Then != ordinary[0].Then || a.Names != nil || a.Aside || len(a.Clocks) > 0 {
			c.addFlaw("sign", "多方办理的环节，其答复不得派单或调整时限，且仅会签中的「不同意」可跳转")
		}
	}
}

// checkSilence checks a stage that goes on when nobody answers in time: it needs a valid target and a period of its
// own, and cannot be signed by all or in turn. The explorer checks that silence does not amount to consent.
func (c *checker) checkSilence(s *flow.Stage, in listContext) {
	if s.Silence == "" {
		return
	}
	if s.Silence != flow.Onward {
		c.checkTarget(s.Silence, in)
	}
	// The period must be the stage's own. A shared clock could run out before anybody is asked.
	if s.Undated != "" || s.On != "" || (s.HasDetour() && len(s.SilenceWhen) == 0) || s.Sign == procedure.All ||
		s.Sign == procedure.InTurn {
		c.addFlaw("silence", "到期自动流转的环节须单独设置期限，且不得为会签")
	}
}
