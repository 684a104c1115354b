package flow

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// The path of a case, without its loops, follows from the last answer of each stage. A correction walks it, and notes each line that
// the corrected values would have skipped, added or given to somebody else.

// stretch is the part of the path since the last point of no return.
type stretch struct {
	stages   []string
	displays []string // that print a corrected value
	copies   []string // that have gone to the wrong unit
	changed  string   // the first line that comes out differently; empty: none

	cut     bool   // the path has a point of no return
	stopped bool   // the case stands at its end
	out     string // the line of an enclosing list to which it leads
}

// traceList follows the path through a list, and returns s with the lines that it passes. If a slip has just sent the list round a
// loop, the path is the one that led into the loop.
func (c *tracer) traceList(list []Line, known Values, s stretch) stretch {
	former := c.copyTracer()
	former.formerly, former.waits = true, nil
	end, _ := c.walkList(list, known, s)
	if !end.stopped || c.formerly || c.Closing != nil {
		return end
	}
	loop, jump := former.walkList(list, known, s)
	isWrongTurn := func(name string) bool {
		return !slices.Contains(c.rework.Lines, name) && (c.Definition.Line(name).Go != "" || c.HasEntered(name))
	}
	if jump == "" || former.refusal != nil || !slices.ContainsFunc(former.rework.Lines, isWrongTurn) || !c.isUndoable(loop, end) {
		return end
	}
	c.rework = former.rework
	c.papers = former.papers
	c.requoted = former.requoted
	c.rework.Loops = append(c.rework.Loops, jump)
	return loop
}

// copyTracer returns a tracer with the state of c, whose findings do not change c.
func (c *tracer) copyTracer() *tracer {
	other := *c
	other.papers, other.requoted = slices.Clip(c.papers), slices.Clip(c.requoted)
	other.rework = procedure.Rework{Stages: slices.Clip(c.rework.Stages), Lines: slices.Clip(c.rework.Lines), Loops: slices.Clip(c.rework.Loops)}
	return &other
}

// walkList traces the lines of a list until it ends, the case stands at one, or one jumps back. It returns the name of that last
// line too, unless it has returned the matter (退回).
func (c *tracer) walkList(list []Line, known Values, s stretch) (_ stretch, jump string) {
	w := Walk{Known: known}
	start, entered := c.copyTracer(), s
	for seen := map[int]bool{}; !w.IsOver(list) && !s.stopped; {
		l := list[w.At]
		seen[w.At] = true
		var r Result
		s, r = c.traceLine(l, w.Known, s)
		if c.hasEndedBeforeSlip(l, w.Known) { // a revision has brought the slip, so the lines up to here have not read it
			c.rework, c.refusal = start.rework, start.refusal
			s.changed = entered.changed
			s.displays = entered.displays
			s.copies = entered.copies
		}
		w, _ = w.Next(list, r)
		if !s.stopped && !w.IsOver(list) && seen[w.At] {
			s.stopped, jump = true, textIf(r.Answer != procedure.Return, l.Name)
		}
	}
	s.out = w.Out
	return s, jump
}

// hasEndedBeforeSlip reports whether l is a stage that was last left before the first wrong value was entered.
func (c *tracer) hasEndedBeforeSlip(l Line, known Values) bool {
	if l.Ask == nil || c.IsUnfinished(l.Name) || c.Definition.SetAt(l.Name, known) != (procedure.Set{}) {
		return false
	}
	for _, exit := range slices.Backward(c.Exits) {
		if exit.Stage == l.Name {
			return exit.Seq < c.Since
		}
	}
	return false
}

// isUndoable reports whether the case can return into a loop: the latest answer was given before the jump, and has not rewritten
// the application.
func (c *tracer) isUndoable(loop, present stretch) bool {
	for _, exit := range slices.Backward(c.Exits) {
		if slices.Contains(loop.stages, exit.Stage) {
			stage := c.Definition.Stage(exit.Stage)
			rewrites := stage.Corrects || len(stage.RevisedFields()) > 0
			return !rewrites && (!slices.Contains(present.stages, exit.Stage) || c.IsUnfinished(exit.Stage))
		}
	}
	return false
}

// valuesBefore returns the values with which a line begins, with the slip and without it.
func (c *tracer) valuesBefore(l Line, known Values) (was, is Values) {
	d := c.Definition
	isLater := func(v Value) bool {
		f := d.Field(v.Name)
		return f != nil && f.At != "" && (f.At == l.Name || d.isLater(f.At, l.Name))
	}
	return slices.DeleteFunc(d.valuesAt(c.was, l.Name, known), isLater), slices.DeleteFunc(d.valuesAt(c.is, l.Name, known), isLater)
}

// traceLine compares what a line does with the slip and without it, and returns how it has ended.
func (c *tracer) traceLine(l Line, known Values, s stretch) (stretch, Result) {
	was, is := c.valuesBefore(l, known)
	carried := was.Hold(l.When)
	if carried != is.Hold(l.When) {
		c.noteChange(&s, &c.rework.Lines, l)
	}
	if carried && (l.Show != nil || l.Issue != nil || l.Enter != nil) {
		c.papers = append(c.papers, paper{l, known})
	}
	var r Result
	switch {
	case !carried, c.isAddedLater(l):
	case l.Ask != nil:
		r = c.traceStage(l, was, is, &s)
	case len(l.Lists()) > 0:
		s = c.traceNested(l, known, was, is, s)
		r.Go = s.out
	case l.Show != nil:
		r = c.traceNotice(l, was, is, &s)
	case l.Wait != nil:
		s.stopped = slices.Contains(c.waits, l.Name)
		if differIn(was, is, l.Wait.Until) && (s.stopped || l.Wait.End(is).After(c.Today.Start())) {
			c.noteChange(&s, &c.rework.Lines, l)
		}
	case l.Copy != nil:
		c.traceCopy(l, was, is, &s)
	case l.Call != nil:
		c.refuseIfChanged(l.Call.Fields, was, is, "已经发给「"+l.Call.Connection+"」", "发出的内容不能收回", "请直接告知对方更正；影响本件结果的，"+c.describeFilingAnew())
		c.passNoReturn(&s, "内容已经发给「"+l.Call.Connection+"」")
		s.stopped = slices.Contains(c.waits, procedure.WaitCall) || c.IsUnfinished(l.Name+procedure.CallFailedSuffix)
	case l.Open != nil:
		r = c.traceChild(l, was, is, &s)
	case l.Phase != "":
		c.passNoReturn(&s, "本件已经批准，转入执行")
		c.was, c.is = c.latest[0], c.latest[1]
	case l.End != nil:
		s.stopped = true
	default:
		r.Go = l.Go
	}
	return s, r
}

// isAddedLater reports whether a line may have come with a migration, after the case had passed its place.
func (c *tracer) isAddedLater(l Line) bool {
	isMigration := func(e procedure.Event) bool { return e.Type == procedure.CaseMigrated }
	return l.Ask != nil && !c.HasEntered(l.Name) && slices.ContainsFunc(c.Was, isMigration)
}

// noteChange adds a line that comes out differently to a list of the rework.
func (c *tracer) noteChange(s *stretch, list *[]string, l Line) {
	if !slices.Contains(*list, l.Name) {
		*list = append(*list, l.Name)
	}
	if s.changed == "" {
		s.changed = c.Definition.displayName(l.Name)
	}
}

// passNoReturn begins a new stretch. It refuses the correction of a running case whose path has changed before. Earlier displays and
// copies are not repeated any more.
func (c *tracer) passNoReturn(s *stretch, why string) {
	if s.changed != "" && c.Closing == nil {
		c.refuse("这样更正会改变"+s.changed+"这一步，而"+why, "此前的步骤不能重办", c.describeFilingAnew())
	}
	*s = stretch{cut: true}
}

// refuseIfChanged refuses the correction if it changes one of the fields that a line has used up.
func (c *tracer) refuseIfChanged(fields []string, was, is Values, why, rule, instead string) {
	for _, name := range fields {
		if differIn(was, is, name) {
			c.refuse(c.Definition.displayName(name)+why, rule, instead)
		}
	}
}

func (c *tracer) refuse(why, rule, instead string) {
	if c.refusal == nil {
		c.refusal = procedure.Final{Why: why, Basis: procedure.Basis{Text: "本平台设定：" + rule, Tag: "D"}, Instead: instead}.Refusal()
	}
}

// isMisaddressed reports whether the corrected values lead to other units than those that who has meant.
func (c *tracer) isMisaddressed(who Who, was, is Values) bool {
	switch procedure.Where(who.At) {
	case procedure.AtStreets:
		return c.streets
	case procedure.AtCommunities:
		return differInUnits(was, is, c.Definition.Concerned)
	}
	return differIn(was, is, who.At)
}

// traceStage notes a stage that must be asked again: its holders change, its answer is not offered any more, or it is open and has
// other answers or readers. It returns the last answer.
func (c *tracer) traceStage(l Line, was, is Values, s *stretch) Result {
	d := c.Definition
	r := c.findLastAnswer(l.Name, d.SetAt(l.Name, was))
	s.stopped = r.Answer == procedure.NoAnswer
	s.stages = append(slices.Clip(s.stages), l.Name)
	given := l.Ask.Answer(r.Answer)
	again := c.isMisaddressed(l.Ask.Who, was, is)
	switch {
	case s.stopped:
		isSame := func(a, b Answer) bool { return a.Answer == b.Answer }
		again = again || c.moved || l.Ask.Lapses(was) != l.Ask.Lapses(is) ||
			!slices.EqualFunc(l.Ask.OfferedAnswers(was), l.Ask.OfferedAnswers(is), isSame)
	case r.Answer == procedure.Silent:
		again = again || (l.Ask.Lapses(was) && !l.Ask.Lapses(is))
	case given != nil:
		again = again || (was.Hold(given.When) && !is.Hold(given.When))
	}
	if again {
		c.noteChange(s, &c.rework.Stages, l)
	}
	if given != nil && given.Pays {
		amounts := slices.DeleteFunc(slices.Clone(d.Form), func(f Field) bool { return f.Type != procedure.FieldMoney || len(f.Only) > 0 })
		c.refuseIfChanged(slicex.Map(amounts, func(f Field) string { return f.Name }), was, is, "是发放的依据，款项已经发放",
			"发放以后金额不再改动", "少发的请另行申请补发，多发的请按财务制度追回；以后不应照此发放的，"+askOperator)
		c.passNoReturn(s, "款项已经发放")
	}
	return r
}

// findLastAnswer returns the result of a stage's last round for one unit and period. It has no answer if that round is open.
func (c *tracer) findLastAnswer(stage string, set procedure.Set) Result {
	var last procedure.OpenedTask
	for _, t := range c.Tasks {
		isAnswered := func(a procedure.TaskAnswer) bool { return a.Task == t.Task }
		if t.Stage == stage && t.Set == set && t.Added == "" && (last.Task == "" || !c.formerly || slices.ContainsFunc(c.Answers, isAnswered)) {
			last = t
		}
	}
	if c.assumes && last.Task == "" {
		return Result{Answer: c.Definition.Stage(stage).Answers[0].Answer}
	}
	if set == (procedure.Set{}) {
		for _, exit := range slices.Backward(c.Exits) {
			if exit.Stage == stage && (c.formerly || !c.IsUnfinished(stage)) {
				return c.resultOf(exit)
			}
		}
		return Result{}
	}
	for _, a := range slices.Backward(c.Answers) { // an exit does not name its set
		if a.Task == last.Task {
			return resultOfAnswer(a.Answered)
		}
	}
	isSilence := func(e procedure.Event) bool {
		var dropped procedure.Dropped
		return e.Type == procedure.TaskClosed && json.Unmarshal(e.Data, &dropped) == nil && dropped.Task == last.Task &&
			dropped.Cause == procedure.DropSilent
	}
	if slices.ContainsFunc(c.Was, isSilence) {
		return Result{Answer: procedure.Silent}
	}
	return Result{}
}

// traceNotice notes a display that prints a corrected value, and returns how a display with objections has ended.
func (c *tracer) traceNotice(l Line, was, is Values, s *stretch) Result {
	if l.Show.For == nil {
		return Result{}
	}
	if differIn(was, is, l.neededNames()...) {
		s.displays = append(slices.Clip(s.displays), l.Name)
	}
	s.stopped = slices.Contains(c.waits, DisplayClock(l.Name, was))
	if l.objectionStage() == "" {
		return Result{}
	}
	var posted int64
	for _, n := range c.Notices {
		if n.What == l.Name {
			posted = n.Seq
		}
	}
	if slices.ContainsFunc(c.Entries, func(e procedure.StageEntry) bool { return e.Stage == l.objectionStage() && e.Seq > posted }) {
		return Result{Answer: Opposed}
	}
	return Result{Answer: Unopposed}
}

// DisplayClock returns the name of the clock and the wait of a line's display.
func DisplayClock(line string, values Values) string { return "display:" + line + values.Get(Unit).Is }

// traceChild refuses the correction of what a linked case has taken over. Before that case is filed, its task is opened again.
func (c *tracer) traceChild(l Line, was, is Values, s *stretch) Result {
	var child procedure.Child
	for _, opened := range c.Children {
		if LineOf(opened.Key) == l.Name {
			child = opened.Child
		}
	}
	isFiling := c.IsUnfinished(l.Name+procedure.ChildStartSuffix) || c.IsUnfinished(l.Name+procedure.ChildFailedSuffix)
	if isFiling || child.Case == "" {
		if c.moved || differIn(was, is, l.takenNames()...) {
			c.noteChange(s, &c.rework.Lines, l)
		}
		s.stopped = true
		return Result{}
	}
	c.refuseIfTaken(l, child, was, is)
	c.passNoReturn(s, child.Title()+"已经发起")
	s.stopped = !slices.ContainsFunc(c.Outcomes, func(o procedure.ChildNews) bool { return o.Key == child.Key })
	return Result{Answer: procedure.Answer(was.Get(l.Name).Is)}
}

// takenNames returns the names of the values that the linked case of a line takes over.
func (l Line) takenNames() []string {
	//workflowcheck:ignore the values are sorted
	return slices.Concat(slices.Sorted(maps.Values(l.Open.Take)), l.neededNames())
}

// refuseIfTaken refuses the correction if it changes a value that the linked case of a line has taken over.
func (c *tracer) refuseIfTaken(l Line, child procedure.Child, was, is Values) {
	c.refuseIfChanged(l.takenNames(), was, is, "已经带入"+child.Title(), "带入另一件办件的内容在那一件里更正",
		"请在 "+child.Case+" 里更正；影响本件结果的，"+c.describeFilingAnew())
}

// checkEarlierChildren applies refuseIfTaken to all cases that were opened since the slip, also in earlier passes of a loop.
func (c *tracer) checkEarlierChildren() {
	for _, opened := range c.Children {
		l := c.Definition.Line(LineOf(opened.Key))
		if opened.Seq > c.Since && opened.Case != "" && l != nil && l.Open != nil {
			c.refuseIfTaken(*l, opened.Child, c.was.values, c.is.values)
		}
	}
}

// traceNested follows the lists within a line, and returns s with the lines of all of them.
func (c *tracer) traceNested(l Line, known, was, is Values, s stretch) stretch {
	if l.Every != nil {
		return c.tracePeriods(l, known, s)
	}
	var lanes []stretch
	for _, lane := range l.Side {
		lanes = append(lanes, c.traceList(lane.Do, known, stretch{changed: s.changed}))
	}
	if l.Each != nil {
		if differInUnits(was, is, l.Each.Of) {
			c.noteChange(&s, &c.rework.Lines, l)
		}
		for _, h := range was.Get(l.Each.Of).Holders {
			lanes = append(lanes, c.traceList(l.Each.Do, known.With(UnitValue(h)), stretch{changed: s.changed}))
		}
	}
	if slices.ContainsFunc(lanes, func(lane stretch) bool { return lane.cut }) {
		s = stretch{cut: true}
	}
	s.out = ""
	for _, lane := range lanes {
		s.stages = slices.Concat(s.stages, lane.stages)
		s.displays = slices.Concat(s.displays, lane.displays)
		s.copies = slices.Concat(s.copies, lane.copies)
		s.changed = cmp.Or(s.changed, lane.changed)
		s.out = cmp.Or(s.out, lane.out)
		s.stopped = s.stopped || lane.stopped
	}
	s.stopped = s.stopped && s.out == "" // a lane that jumps out ends the others
	return s
}

// UnitValue returns the value by which the lines of an `each` know their unit.
func UnitValue(h procedure.Holder) Value {
	return Value{Name: Unit, Is: h.Unit, Text: h.UnitName, Holders: []procedure.Holder{h}}
}

// tracePeriods follows the periods of an `every` that have their own fields, or else the last one. Only the current period can be
// repeated.
func (c *tracer) tracePeriods(l Line, known Values, s stretch) stretch {
	c.passNoReturn(&s, "本件已经开始按期办理")
	isWaiting := slices.Contains(c.waits, l.Name)
	periods := countTrue(slices.Contains(c.waited, l.Name))
	for _, t := range c.Tasks {
		if c.Definition.Scope(t.Stage).Periods == l.Name && c.Definition.SetAt(l.Name, known).Covers(t.Set) {
			n, _ := strconv.Atoi(t.Set.Period) // the workflow has written it
			periods = max(periods, n)
		}
	}
	for n := 1; n <= periods; n++ {
		period := c.traceList(l.Every.Do, known.With(Value{Name: Round, Is: strconv.Itoa(n)}), s)
		if n == periods && !isWaiting && (period.stopped || period.out != "") {
			return period
		}
		c.passNoReturn(&period, "那一期已经办完")
	}
	s.stopped = isWaiting
	return s
}

// readWaits sets c.waits and c.waited.
func (c *tracer) readWaits() {
	for _, e := range c.Was {
		var w procedure.Waiting
		if (e.Type != procedure.WaitOpened && e.Type != procedure.WaitClosed) || json.Unmarshal(e.Data, &w) != nil {
			continue
		}
		if e.Type == procedure.WaitOpened {
			c.waits = append(c.waits, w.What)
		} else if i := slices.Index(c.waits, w.What); i >= 0 {
			c.waits, c.waited = slices.Delete(c.waits, i, i+1), append(c.waited, w.What)
		}
	}
}
