package checker

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// changingFlag is stored among the values of a walk that has begun at a stage that is Anytime. No field can have this
// name.
const changingFlag = "@changing"

// checkAnytime checks who may start a stage that is marked Anytime, and that the stage does not depend on other lines,
// for example through a condition, a return or a shared clock.
func (c *checker) checkAnytime(l flow.Line, in listContext) {
	s := l.Ask
	if !s.Anytime {
		if len(s.Also) > 0 {
			c.addFlaw("change", "仅随时发起的环节可设置其他发起岗位")
		}
		return
	}

	isAnsweredByOnePerson := s.Sign == procedure.Single && s.Silence == "" && s.System == ""
	needsOtherLines := s.Corrects || s.HasDetour() || len(s.Back) > 0 || s.On != ""
	switch {
	case in.depth > 0 || len(l.When) > 0:
		c.addFlaw("change", "随时发起的环节不得置于分支内，也不得设置条件")
	case !isAnsweredByOnePerson || needsOtherLines:
		c.addFlaw("change", "随时发起的环节由其发起人填写，不得设置会签、补正、退回或到期自动流转，期限也不得选择「按全程时限」")
	case s.Answer(procedure.Abandon) != nil ||
		slices.ContainsFunc(s.Answers, func(a flow.Answer) bool { return a.Resident != "" }):
		c.addFlaw("change", "随时发起的环节不得由居民答复，答复代码也不得使用 %s", procedure.Abandon)
	}

	for i, w := range s.Starters() {
		isSame := func(o flow.Who) bool { return o.Role == w.Role }
		switch {
		case w.IsFiler() && i == 0:
		case w.Person != nil || w.Everyone || len(w.Leaders) > 0 || slices.ContainsFunc(s.Starters()[:i], isSame):
			c.addFlaw("change", "随时发起的环节须按岗位指定办理人，且岗位不得重复")
		default:
			c.checkPlacedWho(w)
		}
	}
}

// checkUpdates checks that a stage updates only earlier fields, and none that says whom the case is about or what its
// form asks. A case that is about a household may get another head.
func (c *checker) checkUpdates(l flow.Line) {
	d := c.d
	if len(l.Ask.Updates) > 0 &&
		(!mayUpdateAt(d, l) || l.Ask.Corrects || l.Ask.System != "" || len(l.Ask.RevisedFields()) > 0) {
		c.addFlaw("change.updates", "分单位办理、按期分别填报、补正及由外部系统答复的环节，均不得更新字段；"+
			"同时办理的环节不得另有填写的字段，也不得更新其他分支使用的字段")
	}
	c.checkAdoptions(l)
	for _, name := range l.Ask.Updates {
		f := d.Field(name)
		shapesForm := func(o flow.Field) bool { return slices.Contains(flow.NamesIn(o.When...), name) }
		isHead := func(table flow.Field) bool { return table.Lists == name && l.Ask.ReplacesHead(table) }
		switch {
		case f == nil || !d.IsLater(l.Name, f.At) || d.InLane(f.At):
			c.addFlaw("change.updates", "仅可更新此前已填写的字段，分支内填写的字段除外")
		case f.Computed != nil && f.Op() != flow.OpAge && !f.IsConstant():
			c.addFlaw("change.updates", "「%s」为计算字段，将自动更新。请改选其引用的字段", f.Title)
		case f.Type == procedure.FieldID && !slices.ContainsFunc(d.Form, isHead):
			c.addFlaw("change.updates",
				"「%s」用于确定办件当事人，不得单独更新。变更户主须同时更新其所在的家庭成员表；填写有误的，请在办件页更正",
				f.Title)
		case f.Level != "" || slices.Contains(flow.NamesIn(slices.Concat(d.Discreet, d.Urgent)...), name) ||
			slices.ContainsFunc(d.Form, shapesForm):
			c.addFlaw("change.updates", "「%s」用于确定办理人或表单内容，不得更新。填写有误的，请在办件页更正", f.Title)
		}
	}
}

// mayUpdateAt reports whether the place of a stage lets it update fields. Within a `side`, the stage must have no
// fields of its own, and the lines beside it must not depend on what it updates.
func mayUpdateAt(d *flow.Definition, l flow.Line) bool {
	if !d.InLane(l.Name) {
		return true
	}

	isUpdated := func(name string) bool { return d.IsUpdatedAt(name, l.Ask) }
	interferes := func(o *flow.Line) bool {
		return d.AreParallel(l.Name, o.Name) && (d.SubmitsForm(*o) || slices.ContainsFunc(fieldsRead(d, *o), isUpdated))
	}
	isOnce := d.EachAround(l.Name) == nil && d.Scope(l.Name) == procedure.Scope{}
	return isOnce && len(d.FieldsAskedAt(l.Name)) == 0 && !d.HasLine(interferes)
}

// checkUpdatedAmount adds a flaw if the filer or the resident can update an approved amount at the line l. From any
// other stage that updates one the filer is recused: see markSoleApprovals.
func (e *explorer) checkUpdatedAmount(l flow.Line) {
	if l.Ask == nil {
		return
	}

	amount := e.d.FindUpdatedAmount(l.Ask)
	if amount == nil {
		return
	}
	mayBeFiler := func(w flow.Who) bool {
		return w.IsFiler() ||
			(l.Ask.Anytime && (e.compiled.CanBeOpenedFor(e.d.Seat(w).Role) || mayHaveFiler(e.d, w.Role)))
	}

	isResidents := func(a flow.Answer) bool { return a.Resident != "" && !a.SkipsForm }
	if slices.ContainsFunc(l.Ask.Starters(), mayBeFiler) || slices.ContainsFunc(l.Ask.Answers, isResidents) {
		e.addFlaw("change.amount",
			"批准后，发起人可在此自行修改「%s」。请取消本环节对该字段的更新，并在其后添加环节，由他人更新",
			amount.Title)
	}
}

// explorePhase explores the line that begins the execution. It calls after once for the path without a change, and once
// for each path through each change (an Anytime stage). It assumes that a change happens right at the start of the
// execution, so that the later lines are explored with every value that a change can leave.
func (e *explorer) explorePhase(t trail, after func(trail, flow.Result)) {
	begun := flow.Result{Learnt: e.d.ExecutionMark(procedure.Executing)}
	after(t, begun)
	if t.Known.Get(flow.ExecutingFlag).Is != "" {
		return
	}

	for _, l := range e.d.Order {
		if !l.IsAnytime() {
			continue
		}

		begin := t.state
		begin.Walk = e.d.BeginChange(
			l.Name,
			t.Known.With(begun.Learnt...).With(flow.Value{Name: changingFlag, Is: l.Name}),
		)
		for _, change := range e.exploreFrom(e.d.Order, []trail{{state: begin}}, false) {
			if change.end == "" && change.Out != flow.Back {
				e.locateAtLine(l)
				e.addFlaw("order.open_end", "本步骤之后既未办结，也未返回原流程")
			}
			if change.end == "" {
				e.checkRefusedUpdate(change.verdict)
			}
			whole := t.followedBy(trail{state: t.state, steps: change.steps, marks: change.marks, raced: true})
			whole.form, whole.end = change.form, change.end
			// Each "!" in a mark counts as one departure from the usual path. This mark has two, so that a change ranks
			// as less usual than any single answer.
			whole.marks = append(whole.marks, answerMark(l, 1, "!started"))
			after(whole, begun)
		}
	}
}

// exploreEarlyChanges returns the trails on which a change withdraws the application right after one of the filings.
func (e *explorer) exploreEarlyChanges(filings []trail) (all []trail) {
	for _, l := range e.d.Order {
		if !e.d.StartsEarly(l) {
			continue
		}
		for _, t := range filings {
			t.Walk, t.raced = e.d.BeginChange(l.Name, flow.Values{{Name: changingFlag, Is: l.Name}}), true
			t.marks = []string{answerMark(l, 1, "!started")}
			all = append(all, e.exploreFrom(e.d.Order, []trail{t}, false)...)
		}
	}
	for _, t := range all {
		t.steps[1].Early = true
	}
	return all
}

// mayCarryOut reports whether a walk with these values may carry out l. If not, it adds a flaw. That happens if the
// normal path reaches the lines of a change, if a change reaches a line that it may not use, or if a stage updates
// fields before the execution has begun.
func (e *explorer) mayCarryOut(l flow.Line, values flow.Values) bool {
	isChange := values.Get(changingFlag).Is != ""
	isBrief := l.WritesOrSends() || l.Go != "" || l.End != nil || l.ShowsWithoutPeriod()
	switch {
	case !isChange && (l.IsAnytime() || l.Go == flow.Back):
		e.addFlaw("change", "本环节仅在执行期间发起变更时办理，常规流程不得经过。请将其移至办结步骤之后")
	case isChange && l.IsAnytime() && l.Name != values.Get(changingFlag).Is:
		e.addFlaw("change", "流程到达本步骤时，前一项变更尚未办结，也未返回原流程")
	case isChange && !isBrief && !isPlainStageOfChange(e.d, l):
		e.addFlaw("change", "变更流程不得进入本步骤：变更仅可包含自身的环节、文书、台账、抄送和公告，不得补正、等待或调整时限")
	case l.Ask != nil && len(l.Ask.Updates) > 0 && values.Get(flow.ExecutingFlag).Is == "":
		e.addFlaw("change.updates", "转入执行后方可更新字段。批准前如需修改，请使用补正")
	default:
		return true
	}

	return false
}

// isPlainStageOfChange reports whether l is a stage of a change that is no correction and uses no clock.
func isPlainStageOfChange(d *flow.Definition, l flow.Line) bool {
	if l.Ask == nil || !d.IsInChange(l.Name) {
		return false
	}
	return !l.Ask.Corrects && l.Ask.On == "" && len(l.ClockActs()) == 0
}
