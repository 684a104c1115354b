package checker

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/solver"
	"gongzhi/internal/slicex"
)

// This file is the transition function of the model checker in explore.go. Given a state of a case and its current step
// (line), it lists every way in which that step can end.

// answerMark returns the coverage key of the answer what, at index n of line l. Keys of all but the first
// answer contain a "!".
func answerMark(l flow.Line, n int, what string) string {
	if n > 0 {
		return l.Name + "!" + what
	}
	return l.Name + " " + what
}

// exploreLine returns a trail for each way in which the current line of a list can end in the given state, and adds the
// flaws that it meets. values equals state.values() and must not be kept, because the caller reuses its array.
func (e *explorer) exploreLine(list []flow.Line, state state, values flow.Values) (all []*trail) {
	line := list[state.At]
	state.verdict = e.reopenLine(line, values, state.verdict)
	after := func(t trail, r flow.Result) {
		var acts []flow.Act
		filled := line.Ask != nil && len(t.steps) > 0 && t.steps[len(t.steps)-1].Form != nil
		if e.source != nil {
			t.verdict.effects = e.followResult(line, r.Answer, t.state)
		}
		t.verdict = e.judgeResult(line, r.Answer, t.verdict)
		t.Walk, acts = e.d.Advance(state.Walk, list, r, state.form, flow.Change{Form: t.form, Filled: filled})
		e.locateAtLine(line)
		t.state = e.applyClockActs(t.state, acts...)
		if filled && line.Ask.Corrects && &list[0] == &e.d.Order[0] {
			e.noteRewinds(t.state)
		}
		all = append(all, &t)
	}

	if e.source != nil {
		e.warnOfEmptyField(line, state, values)
		e.warnOfSkippedTier(line, state, values)
	}
	if !values.Hold(line.When) {
		after(trail{state: state}, flow.Result{})
		return all
	}

	e.locateAtLine(line)
	if !e.mayCarryOut(line, values) {
		return nil
	}
	if e.visit != nil {
		e.visit(line, values)
	}

	for _, name := range requiredNames(e.d, line) {
		if values.Get(name).Is == "" && name != flow.Unit && name != flow.Round {
			e.reportMissingValue(line, name)
		}
	}

	if e.source != nil {
		state.verdict.effects = e.followLine(line, state)
	}
	state.verdict = e.judgeLine(line, state)
	e.checkQuotedAnswers(line, values)

	t := trail{state: state, marks: []string{line.Name}}
	for _, a := range line.ClockActs() {
		if clock := e.d.Clock(a.Clock); clock != nil && a.Do == flow.Start {
			t.marks = append(t.marks, fmt.Sprint(clock.Name, values.Period(clock.Within).Length()))
		}
	}

	switch {
	case line.Ask != nil:
		e.exploreStage(line, t, values, after)
	case len(line.Lists()) > 0:
		for _, inner := range e.exploreNestedLists(line, t) {
			ways, results := e.joinLanes(line, state, inner)
			for i, way := range ways {
				after(way, results[i])
			}
		}
	case line.Open != nil:
		for n, outcome := range possibleValues(e.d, line.Name) {
			for _, figures := range e.sampleFigures(line) {
				r := flow.Result{Answer: procedure.Answer(outcome), Learnt: figures}
				after(t.followedBy(trail{
					state:     state,
					steps:     []flow.Step{{Line: line.Name, Result: r}},
					marks:     []string{answerMark(line, n, outcome)},
					takesTime: line.Open.Who != nil,
				}), r)
			}
		}
	case line.ObjectionStage() != "":
		e.exploreDisplay(line, t, after)
	case line.Phase != "":
		e.explorePhase(t, after)
	case line.Clock != nil:
		t.state = e.applyClockActs(state, *line.Clock)
		after(t, flow.Result{})
	default:
		if line.End != nil {
			t.end = line.Name
		}
		t.takesTime = len(e.d.PeriodsOf(line)) > 0
		after(t, flow.Result{Go: line.Go})
	}

	return all
}

func (e *explorer) reportMissingValue(l flow.Line, name string) {
	if l.Wait != nil || (l.Ask != nil && l.Ask.Due == name) {
		e.addFlaw("wait.undated", "到达本步骤时，%s可能未填写，无法确定日期", e.d.DisplayName(name))
		return
	}
	e.addFlaw("text.unknown", "到达本步骤时，%s可能尚无内容", e.d.DisplayName(name))
}

// exploreStage calls the function after for each way in which a stage can end: each answer with each form, each return,
// and silence. It adds flaws if no answer can be given, the stage's clock is not running, silence means consent, or
// another system decides the case. currentTrail begins at the stage and has no steps yet.
func (e *explorer) exploreStage(
	line flow.Line,
	currentTrail trail,
	values flow.Values,
	after func(trail, flow.Result),
) {
	currentStage := line.Ask
	if len(e.d.Clocks) > 0 {
		currentTrail.asked = []stageClocks{{line.Name, currentTrail.clocks}}
	}

	switch {
	case currentStage.On != "":
		e.applyClockActs(currentTrail.state, flow.Act{Do: flow.Extend, Clock: currentStage.On}) // it must run
	case currentStage.HasDetour():
		currentTrail.state = e.applyClockActs(currentTrail.state, flow.Act{Do: flow.Start, Clock: line.Name})
	}

	if len(currentStage.Within) > 0 {
		currentTrail.marks = append(currentTrail.marks,
			fmt.Sprint(line.Name, values.Period(currentStage.Within).Length()))
	}
	if !currentStage.OffersAnswer(values) {
		e.addFlaw("answer.none", "部分情形下无可选的答复%s", e.describeExample(currentTrail.form))
	}
	if currentStage.System != "" {
		if why := e.d.WhySystemDecides(e.d.Line(line.Name), values); why != "" {
			e.addFlaw("system.decides", "外部系统仅反馈事实和结果，不得代替人工决定：%s。请将答复转至人工决定的环节", why)
		}
	}

	said := false
	say := func(r flow.Result, marked string, form flow.Values) {
		next := currentTrail
		next.steps = []flow.Step{{Line: line.Name, Result: r, Form: form}}
		next.marks = slices.Concat(currentTrail.marks, []string{marked})
		next.takesTime = true
		said = true
		if form != nil {
			next.form, next.marks = form, append(next.marks, e.markBands(form, line.Name)...)
		}
		if r.Answer == procedure.Silent { // a day or a clock may be over already
			next.takesTime = len(currentStage.Within) > 0
		}
		after(next, r)
	}

	stage := e.compiledStage(line.Name)
	for n, a := range currentStage.Answers {
		if !values.Hold(a.When) || e.d.IsTooEarly(line, a, values) {
			continue
		}
		r, forms := flow.Result{Answer: a.Answer}, []flow.Values{nil}
		if a.Names != nil {
			r.Named = procedure.Holder{Unit: "named", Role: a.Names.Role}
		}
		if stage.EditsForm && stage.Options[n].TakesForm() {
			forms = e.cachedForms(currentTrail.form, line.Name)
		}
		for _, form := range forms {
			say(r, answerMark(line, n, string(a.Answer)), form)
		}
	}

	for _, back := range currentStage.Back {
		say(
			flow.Result{Answer: procedure.Return, ReturnTo: back, Mode: procedure.Rerun},
			answerMark(line, 1, "<"+back),
			nil,
		)
		say(flow.Result{
			Answer:   procedure.Return,
			ReturnTo: back,
			Mode:     procedure.Straight,
		}, answerMark(line, 1, "<"+back), nil)
	}

	if currentStage.Lapses(values) {
		if slices.ContainsFunc(currentStage.OfferedAnswers(values), func(a flow.Answer) bool { return a.Aside }) {
			e.locateAtLine(line)
			e.addFlaw("silence", "到期自动流转时，不得使用设为「办理后返回」的答复，请为该答复添加条件")
		}
		if a := e.d.SilenceConsents(line.Name, values); a != nil {
			e.locateAtLine(line)
			e.addFlaw("silence",
				"到期未答复不等于同意，不得视为「%s」。请设为到期后继续等待、交他人决定或不予办理", a.Label)
		}
		say(flow.Result{Answer: procedure.Silent}, answerMark(line, 1, string(procedure.Silent)), nil)
	}

	if !said && currentStage.OffersAnswer(values) {
		e.locateAtLine(line)
		e.addFlaw("form.impossible", "部分情形下，本环节表单的填写要求相互冲突，办理人无法提交%s",
			e.describeExample(currentTrail.form))
	}
}

// exploreNestedLists returns t extended by the paths through the lists nested in l. A trail that jumps out of these
// lists or ends the case has Out or end set, and knows only the values of its own lane.
func (e *explorer) exploreNestedLists(l flow.Line, t trail) (all []trail) {
	lists, reset := l.Lists(), e.d.InitialLaneValues(l)
	t.state = t.withoutFields(reset)
	if l.Every != nil {
		lists, t.takesTime = slices.Repeat(lists, l.Every.Times), true
	}

	left := func(t trail) bool { return t.Out != "" || t.end != "" }
	if len(l.Side) > 1 {
		for lane, list := range lists {
			for _, inner := range e.exploreList(list, t.state) {
				if !left(inner) {
					continue
				}
				inner.verdict = e.addRefusalsBeside(l, lane, inner.verdict)
				cutOff := inner.takesTime && len(inner.steps) == 0
				exit := trail{state: inner.state, steps: []flow.Step{{Line: l.Name, CutOff: cutOff}}, raced: true}
				if cutOff {
					exit.marks = []string{answerMark(l, 1, "cut-off")}
				}
				all = append(all, t.followedBy(inner).followedBy(exit))
			}
		}
	}

	going, passed := []trail{t}, markSet{}
	for _, list := range lists {
		var next []trail
		seen := map[string]bool{}
		for _, sofar := range going {
			for _, inner := range e.exploreList(list, sofar.state) {
				whole := sofar.followedBy(inner)
				if len(l.Side) == 0 { // the values of one set end with it
					whole.state = whole.withoutFields(reset)
				}
				if l.Each != nil && left(inner) {
					whole.verdict = e.addRefusalsBeside(l, 0, whole.verdict)
				}
				if l.Every != nil {
					whole.verdict = e.closePeriod(whole.verdict, t.verdict, !left(inner))
				}

				key := fmt.Sprint(whole.takesTime, e.stateKey(whole.state))
				news := passed.lacksAny(whole.marks)
				switch {
				case left(inner) && len(l.Side) > 1:
				case left(inner):
					all = append(all, whole)
				case news || !seen[key] ||
					!slices.ContainsFunc(next, func(o trail) bool { return hasAllMarksOf(o, sofar) }):
					next, seen[key] = append(next, whole), true
					passed.add(whole.marks)
				}
			}
		}

		going = next
	}

	return append(all, going...)
}

func hasAllMarksOf(t, other trail) bool {
	return !slices.ContainsFunc(other.marks, func(mark string) bool { return !slices.Contains(t.marks, mark) })
}

// cachedForms returns sampleForms, cached. Once it has returned over maxFilled forms in total, it returns nil and uses
// up the state budget.
func (e *explorer) cachedForms(old flow.Values, stage string) []flow.Values {
	corrects := e.d.Stage(stage).Corrects
	kept := slices.DeleteFunc(
		slices.Clone(old),
		func(v flow.Value) bool { return corrects && e.d.IsFiledField(v.Name) },
	)
	var k cacheKey
	k.addText(stage)
	k.addValues(kept)
	forms := e.formCache[string(k)]
	if forms == nil {
		forms = e.sampleForms(kept, stage)
		e.formCache[string(k)] = forms
	}

	e.filled += len(forms)
	if e.filled > maxFilled {
		e.states += maxStates + 1
		return nil
	}
	return forms
}

// sampleForms returns one form for each way of filling in a stage that the definition's conditions can distinguish. old
// is the form before the stage; the empty stage is the filing. With too many forms it returns nil and uses up the
// budget of states.
func (e *explorer) sampleForms(old flow.Values, stage string) []flow.Values {
	all := e.sampleFilers(old, stage)
	for _, f := range e.d.Form {
		if slices.ContainsFunc(e.groups, func(g *group) bool { return g.index(f.Name) >= 0 }) {
			continue
		}

		isLater := e.d.IsLater(f.At, stage)
		var next []flow.Values
		for _, form := range all {
			var values []flow.Value
			switch {
			case isLater || !form.Hold(f.When):
				values = []flow.Value{{}}
			case f.At == stage || (f.At == "" && e.d.Stage(stage).Corrects) || e.d.Stage(stage).Rewrites(f.Name):
				values = e.sampleFieldValues(f, form)
			default:
				values = []flow.Value{old.Get(f.Name)}
			}
			for _, v := range values {
				if v.Is == "" {
					next = append(next, form)
				} else {
					next = append(next, slices.Concat(form, flow.Values{v}))
				}
			}
		}

		if all = next; len(all) > maxStates/20 {
			e.states += maxStates + 1
			return nil
		}
	}

	for _, g := range e.groups {
		var next []flow.Values
		for _, form := range all {
			for _, values := range e.sampleGroup(g, form, old, stage) {
				next = append(next, slices.Concat(form, values))
			}
		}
		if all = next; len(all) > maxStates/20 || e.steps > solver.MaxSteps {
			e.states += maxStates + 1
			return nil
		}
	}

	place := func(v flow.Value) int {
		return slices.IndexFunc(e.d.Form, func(f flow.Field) bool { return f.Name == v.Name })
	}
	for _, form := range all {
		slices.SortFunc(form, func(a, b flow.Value) int { return place(a) - place(b) })
	}
	return all
}

// describeExample returns a Chinese remark that lists the numbers and days of the form with which a flaw was found, or
// "". The first example for each line is reused.
func (e *explorer) describeExample(form flow.Values) string {
	if words, ok := e.examples[e.at.Line]; ok {
		return words
	}
	tested := slices.DeleteFunc(slices.Clone(form), func(v flow.Value) bool {
		return v.Name == flow.FiledOn || v.Number() == flow.NoNumber || !slices.Contains(e.tested, v.Name)
	})
	words := phrase.Join(tested, func(v flow.Value) string {
		return e.d.DisplayName(v.Name) + "为 " + form.Fill("{"+v.Name+"}")
	})
	if filed := form.Get(flow.FiledOn); words != "" && filed.Is != "" {
		words = filed.Text + "发起，" + words
	}
	e.examples[e.at.Line] = phrase.If(words != "", "（例如："+words+"）")
	return e.examples[e.at.Line]
}

// sampleFieldValues returns one value for each outcome of the conditions on f, a choice, checkbox or text. An empty
// value is an outcome.
func (e *explorer) sampleFieldValues(f flow.Field, form flow.Values) []flow.Value {
	tests := slicex.Filter(e.conditions, func(t flow.Test) bool { return t.Of == f.Name })
	all := []flow.Value{{Name: f.Name, Is: "〔" + f.Title + "〕"}}
	switch f.Type {
	case procedure.FieldChoice:
		all = nil
		for _, c := range f.Choices {
			all = append(all, flow.Value{Name: f.Name, Is: c.Title, Group: c.Group})
		}
	case procedure.FieldChoices:
		all = e.sampleSelections(f)
	case procedure.FieldYes:
		all = []flow.Value{{Name: f.Name, Is: flow.Yes, Text: "是"}}
	}

	if (f.Optional || f.Type == procedure.FieldYes) && e.isRelevant(f.Name) {
		all = append(all, flow.Value{Name: f.Name})
	}
	// The paths that are shown begin with a complete filing that reopens no case, if they can.
	if f.Name == e.d.Triage || e.d.SetOnReopening(f.Name) {
		slices.Reverse(all)
	}

	var filled flow.Values
	var outcome cacheKey
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(v flow.Value) bool {
		filled = form.AppendWith(filled[:0], flow.Values{v})
		outcome = outcome[:0]
		outcome.addTruth(v.Is == "")
		for _, t := range tests {
			outcome.addTruth(filled.MeetsIgnoringNot(t))
		}

		if seen[string(outcome)] {
			return true
		}
		seen[string(outcome)] = true
		return false
	})
}
