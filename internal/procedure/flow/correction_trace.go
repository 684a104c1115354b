package flow

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file works out which steps (lines) of a case are affected by correcting a wrong value (a "slip"). The path that
// the case took, without its loops, follows from the last answer at each stage. The tracer walks that path, and notes
// each line that the corrected values would have skipped, added or given to somebody else.

// stretch is the part of the path since the last step that cannot be undone (a point of no return).
type stretch struct {
	stages   []string
	displays []string // the public notices that print a corrected value
	copies   []string // the copies for information that went to the wrong unit
	changed  string   // the first line that comes out differently; empty: none

	cut     bool   // the path has a point of no return
	stopped bool   // the trace ends here, as at the line where the case now waits
	out     string // the line of an enclosing list to which it leads
}

// traceList follows the path through a list, and returns s with the lines that it passes. If a slip has just sent the
// list round a loop, the path is the one that led into the loop.
func (tr *tracer) traceList(list []Line, known Values, s stretch) stretch {
	former := tr.copyTracer()
	former.formerly, former.waits = true, nil
	end, _ := tr.walkList(list, known, s)
	if !end.stopped || tr.formerly || tr.Closing != nil {
		return end
	}

	loop, jump := former.walkList(list, known, s)
	isWrongTurn := func(name string) bool {
		return !slices.Contains(tr.rework.Lines, name) && (tr.Definition.Line(name).Go != "" || tr.HasEntered(name))
	}
	if jump == "" || former.refusal != nil || !slices.ContainsFunc(former.rework.Lines, isWrongTurn) ||
		!tr.isUndoable(loop, end) {
		return end
	}

	tr.rework = former.rework
	tr.papers = former.papers
	tr.requoted = former.requoted
	tr.rework.Loops = append(tr.rework.Loops, jump)
	return loop
}

// copyTracer returns a tracer with the state of tr, whose findings do not change tr.
func (tr *tracer) copyTracer() *tracer {
	other := *tr
	other.papers, other.requoted = slices.Clip(tr.papers), slices.Clip(tr.requoted)
	other.rework = procedure.Rework{
		Stages: slices.Clip(tr.rework.Stages),
		Lines:  slices.Clip(tr.rework.Lines),
		Loops:  slices.Clip(tr.rework.Loops),
	}
	return &other
}

// walkList traces the lines of a list until the list ends, the case's current line is reached, or a line jumps back. It
// also returns the name of the line that jumped, unless the jump was a reviewer's return for rework (退回).
func (tr *tracer) walkList(list []Line, known Values, s stretch) (_ stretch, jump string) {
	w := Walk{Known: known}
	start, entered := tr.copyTracer(), s
	for seen := map[int]bool{}; !w.IsOver(list) && !s.stopped; {
		l := list[w.At]
		seen[w.At] = true
		var r Result
		s, r = tr.traceLine(l, w.Known, s)
		// The wrong value came with a later revision, so the lines up to here have not read it. Discard what the
		// trace has found for them.
		if tr.hasEndedBeforeSlip(l, w.Known) {
			tr.rework, tr.refusal = start.rework, start.refusal
			s.changed = entered.changed
			s.displays = entered.displays
			s.copies = entered.copies
		}
		w, _ = w.Next(list, r)
		if !s.stopped && !w.IsOver(list) && seen[w.At] {
			s.stopped, jump = true, phrase.If(r.Answer != procedure.Return, l.Name)
		}
	}

	s.out = w.Out
	return s, jump
}

// hasEndedBeforeSlip reports whether l is a stage that was last left before the first wrong value was entered.
func (tr *tracer) hasEndedBeforeSlip(l Line, known Values) bool {
	if l.Ask == nil || tr.IsUnfinished(l.Name) || tr.Definition.SetAt(l.Name, known) != (procedure.Set{}) {
		return false
	}
	for _, exit := range slices.Backward(tr.Exits) {
		if exit.Stage == l.Name {
			return exit.Seq < tr.Since
		}
	}
	return false
}

// isUndoable reports whether the case can return into a loop that it has jumped back from. It can if the latest answer
// was given before the jump, and its stage neither corrects nor revises the application.
func (tr *tracer) isUndoable(loop, present stretch) bool {
	for _, exit := range slices.Backward(tr.Exits) {
		if slices.Contains(loop.stages, exit.Stage) {
			stage := tr.Definition.Stage(exit.Stage)
			rewrites := stage.Corrects || len(stage.RevisedFields()) > 0
			return !rewrites && (!slices.Contains(present.stages, exit.Stage) || tr.IsUnfinished(exit.Stage))
		}
	}
	return false
}

// valuesBefore returns the values with which a line begins, with the slip and without it.
func (tr *tracer) valuesBefore(l Line, known Values) (was, is Values) {
	d := tr.Definition
	isLater := func(v Value) bool {
		f := d.Field(v.Name)
		return f != nil && f.At != "" && (f.At == l.Name || d.IsLater(f.At, l.Name))
	}
	return slices.DeleteFunc(tr.valuesAt(tr.was, l.Name, known), isLater),
		slices.DeleteFunc(tr.valuesAt(tr.is, l.Name, known), isLater)
}

// traceLine compares what a line does with the slip and without it, and returns how it has ended.
func (tr *tracer) traceLine(l Line, known Values, s stretch) (stretch, Result) {
	was, is := tr.valuesBefore(l, known)
	carried := was.Hold(l.When)
	if carried != is.Hold(l.When) {
		tr.noteChange(&s, &tr.rework.Lines, l)
	}
	if carried && (l.Show != nil || l.Issue != nil || l.Enter != nil) {
		tr.papers = append(tr.papers, paper{l, known})
	}

	var r Result
	switch {
	case !carried, tr.isAddedLater(l):
	case l.Ask != nil:
		r = tr.traceStage(l, was, is, &s)
	case len(l.Lists()) > 0:
		s = tr.traceNested(l, known, was, is, s)
		r.Go = s.out
	case l.Show != nil:
		r = tr.traceNotice(l, was, is, &s)
	case l.Wait != nil:
		s.stopped = slices.Contains(tr.waits, l.Name)
		if differIn(was, is, l.Wait.Until) && (s.stopped || l.Wait.End(is).After(tr.Today.Start())) {
			tr.noteChange(&s, &tr.rework.Lines, l)
		}
	case l.Copy != nil:
		tr.traceCopy(l, was, is, &s)
	case l.Call != nil:
		tr.refuseIfChanged(l.Call.Fields, was, is, "已发送至「"+l.Call.Connection+"」", "已发出的内容无法撤回",
			"请直接通知对方更正；更正影响本办件结果的，"+tr.describeFilingAnew())
		tr.passNoReturn(&s, "内容已发送至「"+l.Call.Connection+"」")
		s.stopped = slices.Contains(tr.waits, procedure.WaitCall) || tr.IsUnfinished(l.Name+procedure.CallFailedSuffix)
	case l.Open != nil:
		r = tr.traceChild(l, was, is, &s)
	case l.Phase != "":
		tr.passNoReturn(&s, "本办件已批准并转入执行")
		tr.was, tr.is = tr.latest[0], tr.latest[1]
	case l.End != nil:
		s.stopped = true
	default:
		r.Go = l.Go
	}

	return s, r
}

// isAddedLater reports whether a line may have come with a migration, after the case had passed its place.
func (tr *tracer) isAddedLater(l Line) bool {
	isMigration := func(e procedure.Event) bool { return e.Type == procedure.CaseMigrated }
	return l.Ask != nil && !tr.HasEntered(l.Name) && slices.ContainsFunc(tr.Was, isMigration)
}

// noteChange adds a line that comes out differently to a list of the rework.
func (tr *tracer) noteChange(s *stretch, list *[]string, l Line) {
	if !slices.Contains(*list, l.Name) {
		*list = append(*list, l.Name)
	}
	if s.changed == "" {
		s.changed = tr.Definition.DisplayName(l.Name)
	}
}

// passNoReturn records that the path has passed a point of no return, and resets s, so that earlier displays and copies
// are not repeated. If the case is still running and the correction changes a line before this point, it refuses the
// correction with the reason why.
func (tr *tracer) passNoReturn(s *stretch, why string) {
	if s.changed != "" && tr.Closing == nil {
		tr.refuse("本次更正将影响"+s.changed+"步骤，但"+why, "此前的步骤不得重新办理", tr.describeFilingAnew())
	}
	*s = stretch{cut: true}
}

// refuseIfChanged refuses the correction if it changes one of the given fields. why, rule and
// instead go into the message.
func (tr *tracer) refuseIfChanged(fields []string, was, is Values, why, rule, instead string) {
	for _, name := range fields {
		if differIn(was, is, name) {
			tr.refuse(tr.Definition.DisplayName(name)+why, rule, instead)
		}
	}
}

func (tr *tracer) refuse(why, rule, instead string) {
	if tr.refusal == nil {
		tr.refusal = procedure.Final{
			Why:     why,
			Basis:   procedure.Basis{Text: "系统默认：" + rule, Tag: rules.Default},
			Instead: instead,
		}.Refusal()
	}
}

// isMisaddressed reports whether the assignee who stands for different units after the correction than before it.
func (tr *tracer) isMisaddressed(who Who, was, is Values) bool {
	switch procedure.Where(who.At) {
	case procedure.AtStreets:
		return tr.streets
	case procedure.AtCommunities:
		return differInUnits(was, is, tr.Definition.Concerned)
	}
	return differIn(was, is, who.At)
}

// traceStage notes a stage that must be asked again: its holders change, its answer is not offered any more, or it is
// open and has other answers or readers. It returns the last answer.
func (tr *tracer) traceStage(l Line, was, is Values, s *stretch) Result {
	d := tr.Definition
	r := tr.findLastAnswer(l.Name, d.SetAt(l.Name, was))
	s.stopped = r.Answer == procedure.NoAnswer

	s.stages = append(slices.Clip(s.stages), l.Name)
	given := l.Ask.Answer(r.Answer)
	again := tr.isMisaddressed(l.Ask.Who, was, is)
	switch {
	case s.stopped:
		isSame := func(a, b Answer) bool { return a.Answer == b.Answer }
		again = again || tr.moved || l.Ask.Lapses(was) != l.Ask.Lapses(is) ||
			!slices.EqualFunc(l.Ask.OfferedAnswers(was), l.Ask.OfferedAnswers(is), isSame)
	case r.Answer == procedure.Silent:
		again = again || (l.Ask.Lapses(was) && !l.Ask.Lapses(is))
	case given != nil:
		again = again || (was.Hold(given.When) && !is.Hold(given.When))
	}

	if again {
		tr.noteChange(s, &tr.rework.Stages, l)
	}

	if given != nil && given.Pays {
		amounts := slices.DeleteFunc(slices.Clone(d.Form), func(f Field) bool {
			return f.Type != procedure.FieldMoney || len(f.Only) > 0
		})
		tr.refuseIfChanged(
			slicex.Map(amounts, func(f Field) string { return f.Name }),
			was,
			is,
			"是发放的依据，款项已发放",
			"发放后金额不得变更",
			"少发的请另行申请补发，多发的请按财务制度追回；如需停止按原金额发放，"+askOperator,
		)
		tr.passNoReturn(s, "款项已发放")
	}

	return r
}

// findLastAnswer returns the result of a stage's last round for one unit and period. It has no answer if
// that round is open.
func (tr *tracer) findLastAnswer(stage string, set procedure.Set) Result {
	var last procedure.OpenedTask
	for _, t := range tr.Tasks {
		isAnswered := func(a procedure.TaskAnswer) bool { return a.Task == t.Task }
		if t.Stage == stage && t.Set == set && t.Added == "" &&
			(last.Task == "" || !tr.formerly || slices.ContainsFunc(tr.Answers, isAnswered)) {
			last = t
		}
	}

	if tr.assumes && last.Task == "" {
		return Result{Answer: tr.Definition.Stage(stage).Answers[0].Answer}
	}

	if set == (procedure.Set{}) {
		for _, exit := range slices.Backward(tr.Exits) {
			if exit.Stage == stage && (tr.formerly || !tr.IsUnfinished(stage)) {
				return tr.resultOf(exit)
			}
		}
		return Result{}
	}

	for _, a := range slices.Backward(tr.Answers) { // an exit does not name its set
		if a.Task == last.Task {
			return resultOfAnswer(a.Answered)
		}
	}

	isSilence := func(e procedure.Event) bool {
		var dropped procedure.Dropped
		return e.Type == procedure.TaskClosed && json.Unmarshal(e.Data, &dropped) == nil && dropped.Task == last.Task &&
			dropped.Cause == procedure.DropSilent
	}
	if slices.ContainsFunc(tr.Was, isSilence) {
		return Result{Answer: procedure.Silent}
	}

	return Result{}
}

// traceNotice notes a display that prints a corrected value, and returns how a display with objections has ended.
func (tr *tracer) traceNotice(l Line, was, is Values, s *stretch) Result {
	if l.Show.For == nil {
		return Result{}
	}

	if differIn(was, is, l.NeededNames()...) {
		s.displays = append(slices.Clip(s.displays), l.Name)
	}
	s.stopped = slices.Contains(tr.waits, DisplayClock(l.Name, was))
	if l.ObjectionStage() == "" {
		return Result{}
	}

	var posted int64
	for _, n := range tr.Notices {
		if n.What == l.Name {
			posted = n.Seq
		}
	}

	if slices.ContainsFunc(tr.Entries, func(e procedure.StageEntry) bool {
		return e.Stage == l.ObjectionStage() && e.Seq > posted
	}) {
		return Result{Answer: Opposed}
	}

	return Result{Answer: Unopposed}
}

// DisplayClock returns the name of the clock and the wait of a line's display.
func DisplayClock(line string, values Values) string { return "display:" + line + values.Get(Unit).Is }

// traceChild refuses the correction of what a linked case has taken over. Before that case is filed, its
// task is opened again.
func (tr *tracer) traceChild(l Line, was, is Values, s *stretch) Result {
	var child procedure.Child
	for _, opened := range tr.Children {
		if LineOf(opened.Key) == l.Name {
			child = opened.Child
		}
	}

	isFiling := tr.IsUnfinished(l.Name+procedure.ChildStartSuffix) ||
		tr.IsUnfinished(l.Name+procedure.ChildFailedSuffix)
	if isFiling || child.Case == "" {
		if tr.moved || differIn(was, is, l.takenNames()...) {
			tr.noteChange(s, &tr.rework.Lines, l)
		}
		s.stopped = true
		return Result{}
	}

	tr.refuseIfTaken(l, child, was, is)
	tr.passNoReturn(s, child.Title()+"已发起")
	s.stopped = !slices.ContainsFunc(tr.Outcomes, func(o procedure.ChildNews) bool { return o.Key == child.Key })
	return Result{Answer: procedure.Answer(was.Get(l.Name).Is)}
}

// takenNames returns the names of the values that the linked case of a line takes over.
func (l Line) takenNames() []string {
	//workflowcheck:ignore the values are sorted
	return slices.Concat(slices.Sorted(maps.Values(l.Open.Take)), l.NeededNames())
}

// refuseIfTaken refuses the correction if it changes a value that the linked case of a line has taken over.
func (tr *tracer) refuseIfTaken(l Line, child procedure.Child, was, is Values) {
	tr.refuseIfChanged(l.takenNames(), was, is, "已带入"+child.Title(), "已带入其他办件的内容须在该办件中更正",
		"请在 "+child.Case+" 中更正；影响本办件结果的，"+tr.describeFilingAnew())
}

// checkEarlierChildren applies refuseIfTaken to all cases that were opened since the slip, also in earlier
// passes of a loop.
func (tr *tracer) checkEarlierChildren() {
	for _, opened := range tr.Children {
		l := tr.Definition.Line(LineOf(opened.Key))
		if opened.Seq > tr.Since && opened.Case != "" && l != nil && l.Open != nil {
			tr.refuseIfTaken(*l, opened.Child, tr.was.values, tr.is.values)
		}
	}
}

// traceNested follows the lists within a line, and returns s with the lines of all of them.
func (tr *tracer) traceNested(l Line, known, was, is Values, s stretch) stretch {
	if l.Every != nil {
		return tr.tracePeriods(l, known, s)
	}

	var lanes []stretch
	for _, lane := range l.Side {
		lanes = append(lanes, tr.traceList(lane.Do, known, stretch{changed: s.changed}))
	}

	if l.Each != nil {
		if differInUnits(was, is, l.Each.Of) {
			tr.noteChange(&s, &tr.rework.Lines, l)
		}
		for _, h := range was.Get(l.Each.Of).Holders {
			lanes = append(lanes, tr.traceList(l.Each.Do, known.With(UnitValue(h)), stretch{changed: s.changed}))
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

// tracePeriods follows the periods of an `every` that have their own fields, or else the last one. Only the current
// period can be repeated.
func (tr *tracer) tracePeriods(l Line, known Values, s stretch) stretch {
	tr.passNoReturn(&s, "本办件已进入定期办理阶段")
	isWaiting := slices.Contains(tr.waits, l.Name)
	periods := slicex.CountTrue(slices.Contains(tr.waited, l.Name))
	for _, t := range tr.Tasks {
		if tr.Definition.Scope(t.Stage).Periods == l.Name && tr.Definition.SetAt(l.Name, known).Covers(t.Set) {
			n, _ := strconv.Atoi(t.Set.Period) // the workflow has written it
			periods = max(periods, n)
		}
	}

	for n := 1; n <= periods; n++ {
		period := tr.traceList(l.Every.Do, known.With(Value{Name: Round, Is: strconv.Itoa(n)}), s)
		if n == periods && !isWaiting && (period.stopped || period.out != "") {
			return period
		}
		tr.passNoReturn(&period, "该期已办理完毕")
	}

	s.stopped = isWaiting
	return s
}

// readWaits sets tr.waits and tr.waited.
func (tr *tracer) readWaits() {
	for _, e := range tr.Was {
		var w procedure.Waiting
		if (e.Type != procedure.WaitOpened && e.Type != procedure.WaitClosed) || json.Unmarshal(e.Data, &w) != nil {
			continue
		}
		if e.Type == procedure.WaitOpened {
			tr.waits = append(tr.waits, w.What)
		} else if i := slices.Index(tr.waits, w.What); i >= 0 {
			tr.waits, tr.waited = slices.Delete(tr.waits, i, i+1), append(tr.waited, w.What)
		}
	}
}
