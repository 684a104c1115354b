package flow

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// An approved case, such as a benefit that is being paid, must cope with later changes: somebody dies or moves, or a
// household's income changes. A stage marked Anytime is opened on demand to enter such a change. Its steps (lines) run
// in parallel with the main ones, until one ends the case or jumps to Back. A stage with Updates gives earlier fields
// their present values, so a case has one current amount. Before the execution phase, a change can only withdraw the
// application.

// The names of two flags that are stored among the values of a Walk. No field can have these names.
const (
	executing = "@executing" // the walk has passed a phase, in a definition that takes changes
	changing  = "@changing"  // the checker's walk has begun at a stage that is Anytime
)

// changedAnswer is the code of an answer which says that the fields of its stage have changed.
const changedAnswer procedure.Answer = "changed"

// ExecutionMark returns the values that tell a walk that its case is being executed. Only a definition that
// takes changes has one.
func (d *Definition) ExecutionMark(state procedure.CaseState) Values {
	if state != procedure.Executing || !d.takesChanges() {
		return nil
	}
	return Values{{Name: executing, Is: Yes}}
}

func (d *Definition) takesChanges() bool {
	return d.hasLine(func(l *Line) bool {
		return l.isAnytime() || (l.Ask != nil && len(l.Ask.Updates) > 0)
	})
}

func (l Line) isAnytime() bool { return l.Ask != nil && l.Ask.Anytime }

// isWithdrawal reports whether l ends the case as withdrawn, without a condition and without a letter. l may be nil.
func (l *Line) isWithdrawal() bool {
	return l != nil && l.End != nil && l.End.State == procedure.Withdrawn && l.End.Letter == nil && len(l.When) == 0
}

// withdraws reports whether the answer a of a stage in d.Order leads straight to a withdrawal.
func (d *Definition) withdraws(stage string, a Answer) bool {
	return d.Line(cmp.Or(a.Then, firstName(d.Order[lineIndex(d.Order, stage)+1:], ""))).isWithdrawal()
}

// startsEarly reports whether l begins a change that can also be started before the execution, as when the applicant
// dies. Since format 7 that holds for one that updates nothing and has an answer which withdraws the application.
func (d *Definition) startsEarly(l Line) bool {
	withdraws := func(a Answer) bool { return d.withdraws(l.Name, a) }
	return d.Format >= format7 &&
		l.isAnytime() &&
		len(l.Ask.Updates) == 0 &&
		slices.ContainsFunc(l.Ask.Answers, withdraws)
}

// IsTooEarly reports whether the answer a of the stage l is not offered, because it needs the execution and
// that has not begun.
func (d *Definition) IsTooEarly(l Line, a Answer, values Values) bool {
	return d.startsEarly(l) && values.Get(executing).Is == "" && !d.withdraws(l.Name, a)
}

// replacesHead reports whether a stage updates the table f together with the identity number that f lists. Another
// member of the household can then become its head. A nil stage does not.
func (s *Stage) replacesHead(f Field) bool {
	return s != nil && slices.Contains(s.Updates, f.Name) && slices.Contains(s.Updates, f.Lists)
}

// checkHead adds a finding unless a row of the table f has the identity number and the name of the person whom the case
// is about. This ensures that later documents are addressed to a member of the household.
func (r *formReader) checkHead(f Field, table Value) {
	fields := withNameField(r.Definition.Form, f.Lists)
	isHead := func(row Values) bool {
		cells := slicex.Map(row, func(cell Value) string { return cell.Is })
		return !slices.ContainsFunc(fields, func(name string) bool {
			return !slices.Contains(cells, r.values.Get(name).Is)
		})
	}
	if !slices.ContainsFunc(table.Rows, isHead) {
		r.addError(CodeUnlisted, f, "%s须与「%s」中的一名成员一致。原户主去世或迁出的，请填写新户主",
			joinWords(fields, r.Definition.displayName), f.Title)
	}
}

// isInChange reports whether a line stands at or after the first stage that is Anytime. The stages of all
// changes stand there.
func (d *Definition) isInChange(line string) bool {
	first := slices.IndexFunc(d.Order, Line.isAnytime)
	return first >= 0 && lineIndex(d.Order, line) >= first
}

// isInRepetition reports whether a line stands within a line `every`.
func (d *Definition) isInRepetition(line string) bool {
	return slices.ContainsFunc(d.enclosingLists(line), func(outer enclosingList) bool {
		return outer.line.Every != nil
	})
}

// BeginChange returns a walk through d.Order that starts at the named stage, which must be marked Anytime. known holds
// the answers of the case so far.
func (d *Definition) BeginChange(stage string, known Values) Walk {
	return Walk{At: lineIndex(d.Order, stage), Known: known}
}

// starters returns the holder of a stage, and the further posts that may start it.
func (s *Stage) starters() []Who { return append([]Who{s.Who}, s.Also...) }

// rewrites reports whether an answer of the stage can change a field that was filled in earlier, by a revision or an
// update. A nil stage changes none.
func (s *Stage) rewrites(field string) bool {
	return s != nil && (slices.Contains(s.Updates, field) || slices.Contains(s.RevisedFields(), field))
}

// isUpdatedAt reports whether a stage updates a field, or one from which it is computed.
func (d *Definition) isUpdatedAt(field string, s *Stage) bool {
	return s != nil && len(s.Updates) > 0 &&
		slices.ContainsFunc(d.withSources([]string{field}), func(name string) bool {
			return slices.Contains(s.Updates, name)
		})
}

// isUpdatable reports whether some stage updates a field.
func (d *Definition) isUpdatable(field string) bool {
	return d.hasLine(func(l *Line) bool { return d.isUpdatedAt(field, l.Ask) })
}

// isAskedLater reports whether the field f is filled in only after the given stage, so that the form of that stage
// cannot have it yet. The fields of an Anytime stage may have been filled in before any stage except the filing.
func (d *Definition) isAskedLater(f Field, stage string) bool {
	if asking := d.Stage(f.At); asking != nil && asking.Anytime && stage != "" {
		return false
	}
	return d.isLater(f.At, stage)
}

// End returns the moment at which a wait for the day of a field is over, or the zero time if values have no such day.
func (w Wait) End(values Values) time.Time {
	day, err := calendar.ParseDate(values.Get(w.Until).Is)
	switch {
	case err != nil:
		return time.Time{}
	case w.Through:
		return day.End()
	}
	return day.Start()
}

// compileChange adds to a compiled stage the fields that it updates, and makes one that is Anytime an amendment. A
// refusal or a return updates nothing.
func (d *Definition) compileChange(l Line, out *procedure.Stage) {
	s := l.Ask
	out.FollowsUp = !s.Corrects && (d.isInChange(l.Name) || d.isInRepetition(l.Name))
	if len(s.Updates) > 0 {
		out.Writes = append(out.Writes, s.Updates...)
		out.EditsForm, out.Decides = true, true
		out.Adopts = s.Adopts
		out.Recomputes = slices.ContainsFunc(s.Updates, func(name string) bool {
			return slices.Contains(d.computedFields(), name)
		})
		for i, a := range s.Answers {
			out.Options[i].SkipsForm = out.Options[i].SkipsForm || a.Means == MeansRefusal || a.Means == MeansReturn
		}
		canKeep := slices.ContainsFunc(out.Options, func(o procedure.Option) bool { return o.SkipsForm })
		for i, o := range out.Options {
			out.Options[i].NeedsChange = o.Answer == changedAnswer && !o.SkipsForm && canKeep && d.isInChange(l.Name)
		}
	}

	if s.Anytime {
		out.Optional = true
		out.Amends = &procedure.Amendment{
			Executing: true,
			Also:      slicex.Map(s.Also, d.Seat),
			Closed:    "仅可在批准后、办结前办理「" + s.Title + "」",
		}
		out.Options = append(out.Options, procedure.Option{
			Answer: procedure.Abandon,
			Label:  "取消办理",
			Said:   "未办理",
			Effect: procedure.Stop,
			After:  "办件按原内容继续办理",
		})
	}

	if d.startsEarly(l) {
		out.Amends.BeforeExecution = d.listOpenNames()
	}
	if s.Anytime || len(s.Updates) > 0 {
		out.Binding, out.CanTakeBack = true, false
	}
}

// listOpenNames returns the names of all stages and waits at which a case can stand.
func (d *Definition) listOpenNames() []string {
	names := []string{procedure.WaitChild, procedure.WaitCall, procedure.WaitJoined}
	for _, l := range d.Lines() {
		names = append(names, l.Name, DisplayClock(l.Name, nil))
	}
	return names
}

func (d *Definition) describeUpdates(s *Stage) string {
	describe := func(name string) string {
		return d.fieldDisplayName(name) + textIf(s.Adopts[name] != "", "（采用"+d.fieldDisplayName(s.Adopts[name])+"）")
	}
	return textIf(len(s.Updates) > 0, "，更新"+joinWords(s.Updates, describe))
}

// checkAnytime checks who may start a stage that is marked Anytime, and that the stage does not depend on other lines,
// for example through a condition, a return or a shared clock.
func (c *checker) checkAnytime(l Line, in listContext) {
	s := l.Ask
	if !s.Anytime {
		if len(s.Also) > 0 {
			c.addFlaw("change", "仅随时发起的环节可设置其他发起岗位")
		}
		return
	}

	isAnsweredByOnePerson := s.Sign == procedure.Single && s.Silence == "" && s.System == ""
	needsOtherLines := s.Corrects || s.hasDetour() || len(s.Back) > 0 || s.On != ""
	switch {
	case in.depth > 0 || len(l.When) > 0:
		c.addFlaw("change", "随时发起的环节不得置于分支内，也不得设置条件")
	case !isAnsweredByOnePerson || needsOtherLines:
		c.addFlaw("change", "随时发起的环节由其发起人填写，不得设置会签、补正、退回或到期自动流转，期限也不得选择「按全程时限」")
	case s.Answer(procedure.Abandon) != nil ||
		slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Resident != "" }):
		c.addFlaw("change", "随时发起的环节不得由居民答复，答复代码也不得使用 %s", procedure.Abandon)
	}

	for i, w := range s.starters() {
		isSame := func(o Who) bool { return o.Role == w.Role }
		switch {
		case w.isFiler() && i == 0:
		case w.Person != nil || w.Everyone || len(w.Leaders) > 0 || slices.ContainsFunc(s.starters()[:i], isSame):
			c.addFlaw("change", "随时发起的环节须按岗位指定办理人，且岗位不得重复")
		default:
			c.checkPlacedWho(w)
		}
	}
}

// checkUpdates checks that a stage updates only earlier fields, and none that says whom the case is about or what its
// form asks. A case that is about a household may get another head.
func (c *checker) checkUpdates(l Line) {
	d := c.d
	if len(l.Ask.Updates) > 0 &&
		(!d.mayUpdateAt(l) || l.Ask.Corrects || l.Ask.System != "" || len(l.Ask.RevisedFields()) > 0) {
		c.addFlaw("change.updates", "分单位办理、按期分别填报、补正及由外部系统答复的环节，均不得更新字段；"+
			"同时办理的环节不得另有填写的字段，也不得更新其他分支使用的字段")
	}
	c.checkAdoptions(l)
	for _, name := range l.Ask.Updates {
		f := d.Field(name)
		shapesForm := func(o Field) bool { return slices.Contains(namesIn(o.When...), name) }
		isHead := func(table Field) bool { return table.Lists == name && l.Ask.replacesHead(table) }
		switch {
		case f == nil || !d.isLater(l.Name, f.At) || d.inLane(f.At):
			c.addFlaw("change.updates", "仅可更新此前已填写的字段，分支内填写的字段除外")
		case f.Computed != nil && f.op() != OpAge && !f.isConstant():
			c.addFlaw("change.updates", "「%s」为计算字段，将自动更新。请改选其引用的字段", f.Title)
		case f.Type == procedure.FieldID && !slices.ContainsFunc(d.Form, isHead):
			c.addFlaw("change.updates",
				"「%s」用于确定办件当事人，不得单独更新。变更户主须同时更新其所在的家庭成员表；填写有误的，请在办件页更正",
				f.Title)
		case f.Level != "" || slices.Contains(namesIn(slices.Concat(d.Discreet, d.Urgent)...), name) ||
			slices.ContainsFunc(d.Form, shapesForm):
			c.addFlaw("change.updates", "「%s」用于确定办理人或表单内容，不得更新。填写有误的，请在办件页更正", f.Title)
		}
	}
}

// mayUpdateAt reports whether the place of a stage lets it update fields. Within a `side`, the stage must have no
// fields of its own, and the lines beside it must not depend on what it updates.
func (d *Definition) mayUpdateAt(l Line) bool {
	if !d.inLane(l.Name) {
		return true
	}

	isUpdated := func(name string) bool { return d.isUpdatedAt(name, l.Ask) }
	interferes := func(o *Line) bool {
		return d.areParallel(l.Name, o.Name) && (d.submitsForm(*o) || slices.ContainsFunc(d.fieldsRead(*o), isUpdated))
	}
	isOnce := d.eachAround(l.Name) == nil && d.Scope(l.Name) == procedure.Scope{}
	return isOnce && len(d.fieldsAskedAt(l.Name)) == 0 && !d.hasLine(interferes)
}

// findUpdatedAmount returns a money field that a stage can change by what is typed there, in a definition that asks
// for consent, or nil.
func (d *Definition) findUpdatedAmount(s *Stage) *Field {
	if len(s.Updates) == 0 || !d.hasLine(asksConsent) {
		return nil
	}
	isTyped := func(name string) bool { return slices.Contains(s.Updates, name) && d.Field(name).Computed == nil }
	return findFirst(d.Form, func(f Field) bool {
		return f.Type == procedure.FieldMoney && slices.ContainsFunc(d.withSources([]string{f.Name}), isTyped)
	})
}

// checkUpdatedAmount adds a flaw if the filer or the resident can update an approved amount at the line l. From any
// other stage that updates one the filer is recused: see markSoleApprovals.
func (e *explorer) checkUpdatedAmount(l Line) {
	if l.Ask == nil {
		return
	}

	amount := e.d.findUpdatedAmount(l.Ask)
	if amount == nil {
		return
	}
	mayBeFiler := func(w Who) bool {
		return w.isFiler() ||
			(l.Ask.Anytime && (e.compiled.CanBeOpenedFor(e.d.Seat(w).Role) || e.d.mayHaveFiler(w.Role)))
	}

	isResidents := func(a Answer) bool { return a.Resident != "" && !a.SkipsForm }
	if slices.ContainsFunc(l.Ask.starters(), mayBeFiler) || slices.ContainsFunc(l.Ask.Answers, isResidents) {
		e.addFlaw("change.amount",
			"批准后，发起人可在此自行修改「%s」。请取消本环节对该字段的更新，并在其后添加环节，由他人更新",
			amount.Title)
	}
}

// explorePhase explores the line that begins the execution. It calls after once for the path without a change, and once
// for each path through each change (an Anytime stage). It assumes that a change happens right at the start of the
// execution, so that the later lines are explored with every value that a change can leave.
func (e *explorer) explorePhase(t trail, after func(trail, Result)) {
	begun := Result{Learnt: e.d.ExecutionMark(procedure.Executing)}
	after(t, begun)
	if t.Known.Get(executing).Is != "" {
		return
	}

	for _, l := range e.d.Order {
		if !l.isAnytime() {
			continue
		}

		begin := t.state
		begin.Walk = e.d.BeginChange(l.Name, t.Known.With(begun.Learnt...).With(Value{Name: changing, Is: l.Name}))
		for _, change := range e.exploreFrom(e.d.Order, []trail{{state: begin}}, false) {
			if change.end == "" && change.Out != Back {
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
		if !e.d.startsEarly(l) {
			continue
		}
		for _, t := range filings {
			t.Walk, t.raced = e.d.BeginChange(l.Name, Values{{Name: changing, Is: l.Name}}), true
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
func (e *explorer) mayCarryOut(l Line, values Values) bool {
	isChange := values.Get(changing).Is != ""
	isBrief := l.writesOrSends() || l.Go != "" || l.End != nil || l.showsWithoutPeriod()
	switch {
	case !isChange && (l.isAnytime() || l.Go == Back):
		e.addFlaw("change", "本环节仅在执行期间发起变更时办理，常规流程不得经过。请将其移至办结步骤之后")
	case isChange && l.isAnytime() && l.Name != values.Get(changing).Is:
		e.addFlaw("change", "流程到达本步骤时，前一项变更尚未办结，也未返回原流程")
	case isChange && !isBrief && !e.d.isPlainStageOfChange(l):
		e.addFlaw("change", "变更流程不得进入本步骤：变更仅可包含自身的环节、文书、台账、抄送和公告，不得补正、等待或调整时限")
	case l.Ask != nil && len(l.Ask.Updates) > 0 && values.Get(executing).Is == "":
		e.addFlaw("change.updates", "转入执行后方可更新字段。批准前如需修改，请使用补正")
	default:
		return true
	}

	return false
}

// isPlainStageOfChange reports whether l is a stage of a change that is no correction and uses no clock.
func (d *Definition) isPlainStageOfChange(l Line) bool {
	if l.Ask == nil || !d.isInChange(l.Name) {
		return false
	}
	return !l.Ask.Corrects && l.Ask.On == "" && len(l.clockActs()) == 0
}
