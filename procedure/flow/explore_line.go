package flow

import (
	"fmt"
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/flow/solver"
	"gongzhi/procedure/slicex"
)

// answerMark returns the coverage key of the answer what, at index n of line l. Keys of all but the first
// answer contain a "!".
func answerMark(l Line, n int, what string) string {
	if n > 0 {
		return l.Name + "!" + what
	}
	return l.Name + " " + what
}

// exploreLine returns a trail for each way in which the current line of a list can end in state s, and adds the
// flaws that it meets.
func (e *explorer) exploreLine(list []Line, s state) (all []trail) {
	l, values := list[s.At], s.values()
	s.verdict = e.reopenLine(l, values, s.verdict)
	after := func(t trail, r Result) {
		var acts []Act
		filled := l.Ask != nil && len(t.steps) > 0 && t.steps[len(t.steps)-1].Form != nil
		if e.source != nil {
			t.verdict.effects = e.followResult(l, r.Answer, t.state)
		}
		t.verdict = e.judgeResult(l, r.Answer, t.verdict)
		t.Walk, acts = e.d.Advance(s.Walk, list, r, s.form, Change{Form: t.form, Filled: filled})
		e.locateAtLine(l)
		t.state = e.applyClockActs(t.state, acts...)
		if filled && l.Ask.Corrects && &list[0] == &e.d.Order[0] {
			e.noteRewinds(t.state)
		}
		all = append(all, t)
	}
	if e.source != nil {
		e.warnOfEmptyField(l, s, values)
		e.warnOfSkippedTier(l, s, values)
	}
	if !values.Hold(l.When) {
		after(trail{state: s}, Result{})
		return all
	}
	e.locateAtLine(l)
	if !e.mayCarryOut(l, values) {
		return nil
	}
	if e.visit != nil {
		e.visit(l, values)
	}
	for _, name := range e.d.requiredNames(l) {
		if values.Get(name).Is == "" && name != Unit && name != Round {
			e.reportMissingValue(l, name)
		}
	}
	if e.source != nil {
		s.verdict.effects = e.followLine(l, s)
	}
	s.verdict = e.judgeLine(l, s)
	e.checkQuotedAnswers(l, values)
	t := trail{state: s, marks: []string{l.Name}}
	for _, a := range l.clockActs() {
		if clock := e.d.Clock(a.Clock); clock != nil && a.Do == Start {
			t.marks = append(t.marks, fmt.Sprint(clock.Name, values.Period(clock.Within).Length()))
		}
	}
	switch {
	case l.Ask != nil:
		e.exploreStage(l, t, after)
	case len(l.Lists()) > 0:
		for _, inner := range e.exploreNestedLists(l, t) {
			ways, results := e.joinLanes(l, s, inner)
			for i, way := range ways {
				after(way, results[i])
			}
		}
	case l.Open != nil:
		for n, outcome := range e.d.possibleValues(l.Name) {
			for _, figures := range e.sampleFigures(l) {
				r := Result{Answer: procedure.Answer(outcome), Learnt: figures}
				after(t.followedBy(trail{
					state:     s,
					steps:     []Step{{Line: l.Name, Result: r}},
					marks:     []string{answerMark(l, n, outcome)},
					takesTime: l.Open.Who != nil,
				}), r)
			}
		}
	case l.objectionStage() != "":
		e.exploreDisplay(l, t, after)
	case l.Phase != "":
		e.explorePhase(t, after)
	case l.Clock != nil:
		t.state = e.applyClockActs(s, *l.Clock)
		after(t, Result{})
	default:
		if l.End != nil {
			t.end = l.Name
		}
		t.takesTime = len(e.d.periodsOf(l)) > 0
		after(t, Result{Go: l.Go})
	}
	return all
}

func (e *explorer) reportMissingValue(l Line, name string) {
	if l.Wait != nil || (l.Ask != nil && l.Ask.Due == name) {
		e.addFlaw("wait.undated", "到这里时，%s可能没有填，也就没有日期", e.d.displayName(name))
		return
	}
	e.addFlaw("text.unknown", "到这里时，%s可能还没有", e.d.displayName(name))
}

// exploreStage calls the function after for each way in which a stage can end: each answer with each form, each return,
// and silence. It adds flaws if no answer can be given, the stage's clock is not running, silence means consent, or
// another system decides the case.
func (e *explorer) exploreStage(l Line, t trail, after func(trail, Result)) {
	s, values := l.Ask, t.values()
	if len(e.d.Clocks) > 0 {
		t.asked = []stageClocks{{l.Name, t.clocks}}
	}
	switch {
	case s.On != "":
		e.applyClockActs(t.state, Act{Do: Extend, Clock: s.On}) // it must run
	case s.hasDetour():
		t.state = e.applyClockActs(t.state, Act{Do: Start, Clock: l.Name})
	}
	if len(s.Within) > 0 {
		t.marks = append(t.marks, fmt.Sprint(l.Name, values.Period(s.Within).Length()))
	}
	if len(s.OfferedAnswers(values)) == 0 {
		e.addFlaw("answer.none", "有时一个答复也不能选%s", e.describeExample(t.form))
	}
	if s.System != "" {
		if why := e.d.whySystemDecides(e.d.Line(l.Name), values); why != "" {
			e.addFlaw("system.decides", "外部系统只报告事实和结果，不能替人决定：%s。请让答复转到由人决定的环节", why)
		}
	}
	said := false
	say := func(r Result, marked string, form Values) {
		next := trail{
			state:     t.state,
			steps:     []Step{{Line: l.Name, Result: r, Form: form}},
			marks:     []string{marked},
			takesTime: true,
		}
		said = true
		if form != nil {
			next.form, next.marks = form, append(next.marks, e.markBands(form, l.Name)...)
		}
		if r.Answer == procedure.Silent { // a day or a clock may be over already
			next.takesTime = len(s.Within) > 0
		}
		after(t.followedBy(next), r)
	}
	stage, _ := e.compiled.Stage(l.Name)
	for n, a := range s.Answers {
		if !values.Hold(a.When) || e.d.IsTooEarly(l, a, values) {
			continue
		}
		r, forms := Result{Answer: a.Answer}, []Values{nil}
		if a.Names != nil {
			r.Named = procedure.Holder{Unit: "named", Role: a.Names.Role}
		}
		if stage.EditsForm && stage.Options[n].TakesForm() {
			forms = e.cachedForms(t.form, l.Name)
		}
		for _, form := range forms {
			say(r, answerMark(l, n, string(a.Answer)), form)
		}
	}
	for _, back := range s.Back {
		say(Result{Answer: procedure.Return, ReturnTo: back, Mode: procedure.Rerun}, answerMark(l, 1, "<"+back), nil)
		say(Result{Answer: procedure.Return, ReturnTo: back, Mode: procedure.Straight}, answerMark(l, 1, "<"+back), nil)
	}
	if s.Lapses(values) {
		if slices.ContainsFunc(s.OfferedAnswers(values), func(a Answer) bool { return a.Aside }) {
			e.locateAtLine(l)
			e.addFlaw("silence", "到期不再等的情形下，不能有先去后回的答复：请给那个答复加上条件")
		}
		if a := e.d.SilenceConsents(l.Name, values); a != nil {
			e.locateAtLine(l)
			e.addFlaw("silence",
				"到期没有答复，不能算作「%s」：沉默不是同意。请让它到期后继续等、交给别人决定，或者不予办理", a.Label)
		}
		say(Result{Answer: procedure.Silent}, answerMark(l, 1, string(procedure.Silent)), nil)
	}
	if !said && len(s.OfferedAnswers(values)) > 0 {
		e.locateAtLine(l)
		e.addFlaw("form.impossible", "有时这一步的表怎样填都通不过，也就不能答复%s", e.describeExample(t.form))
	}
}

// exploreNestedLists returns t extended by the paths through the lists nested in l. A trail that jumps out of these
// lists or ends the case has Out or end set, and knows only the values of its own lane.
func (e *explorer) exploreNestedLists(l Line, t trail) (all []trail) {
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
				exit := trail{state: inner.state, steps: []Step{{Line: l.Name, CutOff: cutOff}}, raced: true}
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
				if l.Every != nil { // each period has its own payments
					whole.verdict.payments = t.verdict.payments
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
func (e *explorer) cachedForms(old Values, stage string) []Values {
	corrects := e.d.Stage(stage).Corrects
	kept := slices.DeleteFunc(slices.Clone(old), func(v Value) bool { return corrects && e.d.isFiledField(v.Name) })
	key := fmt.Sprint(stage, kept)
	if e.formCache[key] == nil {
		e.formCache[key] = e.sampleForms(kept, stage)
	}
	e.filled += len(e.formCache[key])
	if e.filled > maxFilled {
		e.states += maxStates + 1
		return nil
	}
	return e.formCache[key]
}

// sampleForms returns one form for each way of filling in a stage that the definition's conditions can distinguish. old
// is the form before the stage; the empty stage is the filing. With too many forms it returns nil and uses up the
// budget of states.
func (e *explorer) sampleForms(old Values, stage string) []Values {
	all := e.sampleFilers(old, stage)
	for _, f := range e.d.Form {
		if slices.ContainsFunc(e.groups, func(g *group) bool { return g.index(f.Name) >= 0 }) {
			continue
		}
		var next []Values
		for _, form := range all {
			var values []Value
			switch {
			case e.d.isLater(f.At, stage) || !form.Hold(f.When):
				values = []Value{{}}
			case f.At == stage || (f.At == "" && e.d.Stage(stage).Corrects) || e.d.Stage(stage).rewrites(f.Name):
				values = e.sampleFieldValues(f, form)
			default:
				values = []Value{old.Get(f.Name)}
			}
			for _, v := range values {
				if v.Is == "" {
					next = append(next, form)
				} else {
					next = append(next, append(slices.Clip(form), v))
				}
			}
		}
		if all = next; len(all) > maxStates/20 {
			e.states += maxStates + 1
			return nil
		}
	}
	for _, g := range e.groups {
		var next []Values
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
	place := func(v Value) int { return slices.IndexFunc(e.d.Form, func(f Field) bool { return f.Name == v.Name }) }
	for _, form := range all {
		slices.SortFunc(form, func(a, b Value) int { return place(a) - place(b) })
	}
	return all
}

// describeExample returns a Chinese remark that lists the numbers and days of the form with which a flaw was found, or
// "". The first example for each line is reused.
func (e *explorer) describeExample(form Values) string {
	if words, ok := e.examples[e.at.Line]; ok {
		return words
	}
	tested := slices.DeleteFunc(slices.Clone(form), func(v Value) bool {
		return v.Name == FiledOn || v.number() == missing || !slices.Contains(e.tested, v.Name)
	})
	words := joinWords(tested, func(v Value) string {
		return e.d.displayName(v.Name) + "是 " + form.Fill("{"+v.Name+"}")
	})
	if filed := form.Get(FiledOn); words != "" && filed.Is != "" {
		words = filed.Text + "发起，" + words
	}
	e.examples[e.at.Line] = textIf(words != "", "（例如："+words+"）")
	return e.examples[e.at.Line]
}

// sampleFieldValues returns one value for each outcome of the conditions on f, a choice, checkbox or text. An empty
// value is an outcome.
func (e *explorer) sampleFieldValues(f Field, form Values) []Value {
	tests := slicex.Filter(e.conditions, func(t Test) bool { return t.Of == f.Name })
	all := []Value{{Name: f.Name, Is: "〔" + f.Title + "〕"}}
	switch f.Type {
	case procedure.FieldChoice:
		all = nil
		for _, c := range f.Choices {
			all = append(all, Value{Name: f.Name, Is: c.Title, Group: c.Group})
		}
	case procedure.FieldChoices:
		all = e.sampleSelections(f)
	case procedure.FieldYes:
		all = []Value{{Name: f.Name, Is: Yes, Text: "是"}}
	}
	if (f.Optional || f.Type == procedure.FieldYes) && e.isRelevant(f.Name) {
		all = append(all, Value{Name: f.Name})
	}
	if f.Name == e.d.Triage { // the paths that are shown begin with a complete filing, where they can
		slices.Reverse(all)
	}
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(v Value) bool {
		outcome := fmt.Sprint(v.Is == "")
		for _, t := range tests {
			outcome += fmt.Sprint(form.With(v).meetsIgnoringNot(t))
		}
		known := seen[outcome]
		seen[outcome] = true
		return known
	})
}
