package migration

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// To move a running case to a new version of its definition, this file replays the answers given so far on the steps
// (lines) of the new version. The move is allowed only if that leads to the step which corresponds to the case's
// current one.

// migrationWalk is the walk of a migration through one list.
type migrationWalk struct {
	*migrator
	from    []flow.Line // the list in the old version
	track   *flow.Track // the case's track through from
	before  flow.Values // the form and the answers under each version
	after   flow.Values
	walk    flow.Walk // its Known are the answers up to its line
	carried []flow.Done
}

// migrateList replays the case's track t through the old list from on the new list to; known holds the answers
// before the list. It returns the new track and the answers on its path, or sets m.Refusal if the case cannot reach
// the same position.
func (m *migrator) migrateList(from, to []flow.Line, t *flow.Track, known flow.Values) (*flow.Track, flow.Values) {
	r := &migrationWalk{
		migrator: m,
		from:     from,
		track:    t,
		before:   m.was.With(t.Walk.Known...),
		after:    m.is.With(t.Walk.Known...),
		walk:     flow.Walk{Known: known.With(t.Own...)},
	}

	out := &flow.Track{ID: t.ID, Own: t.Own}
	for _, l := range from {
		if l.ConnectionName() != "" && t.FindDone(l.Name) != nil {
			m.checkSystem(l)
		}
	}

	var current *flow.Line
	target := -1
	if t.ID != 0 {
		current = &from[min(t.Walk.At, len(from)-1)]
		if t.Walk.IsOver(from) || t.FindDone(current.Name) == nil {
			m.refuse("本办件正在流转，请稍后重试")
		}
		target = slices.IndexFunc(to, func(l flow.Line) bool { return counterpartIndex(from, to, l) == t.Walk.At })
		if target < 0 {
			target = r.findNextStage(*current, to)
		}
	}

	for m.Refusal == "" && !r.walk.IsOver(to) && r.walk.At != target {
		r.replayLine(to)
	}

	switch {
	case m.Refusal != "":
	case current == nil && r.walk.Out != t.Walk.Out:
		m.refuse("按新版，已办理步骤的流向将发生变化")
	case current == nil:
		r.checkRepeats(to, len(to)-1)
	case r.walk.IsOver(to) || !r.stillHolds(current.When, to[target].When, true):
		m.refuse("按新版，本办件不经过当前的%s", m.old.DisplayName(current.Name))
	default:
		r.checkRepeats(to, target)
		r.migrateCurrentLine(*current, to[target], out)
	}

	out.Walk, out.Done = r.walk, r.carried
	out.Walk.Known = t.Walk.Known
	for _, v := range t.Walk.Known {
		if m.next.Field(v.Name) != nil && m.old.Field(v.Name) == nil {
			m.refuse("新版字段%s的代码与已办理的环节重复", m.next.DisplayName(v.Name))
		}
	}

	return out, r.walk.Known
}

// findNextStage moves the walk to the stage with which a case goes on if the new version lacks the stage at which it
// waits, and returns its index: the first stage on its path that the case has not passed. It refuses the migration if
// anything else comes first.
func (r *migrationWalk) findNextStage(removed flow.Line, to []flow.Line) int {
	isUntouched := removed.Ask != nil && !removed.Ask.HasDetour() &&
		len(cmp.Or(r.track.Asking, &flow.Asking{}).Given) == 0
	for isUntouched && r.Refusal == "" && !r.walk.IsOver(to) {
		line := to[r.walk.At]
		isPassed := slices.Contains(r.track.PassedIndexes(), counterpartIndex(r.from, to, line))
		if isPassed || line.Go != "" || !r.is.With(r.walk.Known...).Hold(line.When) {
			r.replayLine(to)
			continue
		}
		if line.Ask == nil {
			break
		}
		r.addNote("新版已删除「%s」，本办件改从「%s」继续办理", removed.Ask.Title, line.Ask.Title)
		return r.walk.At
	}

	r.refuse("本办件当前处于%s，新版已删除该步骤，且无可继续办理的后续环节", r.old.DisplayName(removed.Name))
	return -1
}

// stillHolds reports whether the new version's conditions, next, hold for the case. If they equal old and evaluate
// alike under both versions, it returns held, the result that they had when the case passed them, because values may
// have been revised since.
func (r *migrationWalk) stillHolds(old, next []flow.Test, held bool) bool {
	if slices.EqualFunc(old, next, flow.EqualJSON) && r.before.Hold(old) == r.after.Hold(next) {
		return held
	}
	return r.is.With(r.walk.Known...).Hold(next)
}

// replayLine advances the walk over one line of the new version that lies before the case's position, with the
// result that the case had there. It refuses the migration if the line is required and the case has not passed
// it in the same way.
func (r *migrationWalk) replayLine(to []flow.Line) {
	line := to[r.walk.At]
	var old *flow.Line
	var done *flow.Done

	required := r.is.With(r.walk.Known...).Hold(line.When)
	if at := counterpartIndex(r.from, to, line); slices.Contains(r.track.PassedIndexes(), at) {
		old, done = &r.from[at], r.track.FindDone(r.from[at].Name)
		required = r.stillHolds(old.When, line.When, done != nil)
	}

	var result flow.Result
	var inner []*flow.Track
	switch {
	case !required:
	case line.End != nil:
		r.refuse("按新版，本办件应已在此前的步骤结束，结果为%s", line.End.State.Ending())
	case line.Go != "":
		result.Go = line.Go
	case isIncidental(line):
		if done == nil && line.Clock == nil {
			r.addNote("新版在当前环节之前设有%s，本办件不再补办", r.next.DisplayName(line.Name))
		}
	case len(line.Lists()) > 0 && done != nil && flow.EqualJSON(comparableLine(*old), comparableLine(line)):
		inner, result = r.migrateLanes(*old, line, done.Inner)
	case done == nil:
		r.refuse("按新版须先经过%s，但本办件未经过", r.next.DisplayName(line.Name))
	case line.Ask != nil:
		result = r.pastAnswer(*old, line)
	case !flow.EqualJSON(comparableLine(*old), comparableLine(line)):
		r.refuse("本办件已经过%s，新版修改了该步骤", r.old.DisplayName(old.Name))
	default:
		r.noteUnchangedWait(*old, line)
		result = r.pastResult(*old)
	}

	if required && (done != nil || line.Go != "") {
		r.carried = append(r.carried, flow.Done{Line: line.Name, Inner: inner})
	}
	next, acts := r.walk.Next(to, result)
	if required && line.Clock != nil {
		acts = append(acts, *line.Clock)
	}

	r.recordClockActs(acts...)
	next.Known = next.Known.With(laneValues(r.next, line, r.track.Walk.Known)...)
	for _, name := range line.NamesWritten() { // Next does not know whom an answer has named
		if v := r.track.Walk.Known.Get(name); v.Name != "" && next.Known.Get(name).Name != "" {
			next.Known = next.Known.With(v)
		}
	}

	if next.Out == "" {
		next.Path = append(
			slices.Clip(r.walk.Path),
			flow.Visit{At: r.walk.At, Inputs: r.next.ChangeableInputs(to, r.walk, r.after)},
		)
		if flow.IndexOnPath(next.Path, next.At) >= 0 {
			r.refuse("按新版，本办件须返回%s重新办理", r.next.DisplayName(to[next.At].Name))
		}
	}

	r.walk = next
}

// pastResult returns the result of a display, a wait or a linked case that the case has passed. It refuses the
// migration if the new version reads a figure of a vote that was not stored.
func (r *migrationWalk) pastResult(old flow.Line) flow.Result {
	known := r.track.Walk.Known
	result := flow.Result{Answer: procedure.Answer(known.Get(old.Name).Is)}
	if stage := old.ObjectionStage(); stage != "" {
		result.Answer = flow.Unopposed
		if slices.Contains(append(r.track.PassedIndexes(), r.track.Walk.At), flow.LineIndex(r.from, stage)) {
			result.Answer = flow.Opposed // only objections lead there
		}
	}

	for _, f := range old.FigureFields() {
		v := known.Get(f.Name)
		if unread := v.Name == "" || (f.Name == old.Name+flow.FigureWinners && !r.old.ReadsWinners(old.Name)); !unread {
			result.Learnt = append(result.Learnt, v)
		} else if slices.Contains(r.next.UsedNames(), f.Name) {
			r.refuse("新版需使用「%s」，但本办件当时未记录", f.Title)
		}
	}

	return result
}

// recordClockActs notes in r.clocks whether each clock is running, paused or stopped after these operations.
func (r *migrationWalk) recordClockActs(acts ...flow.Act) {
	for _, a := range acts {
		switch was := r.clocks[a.Clock]; {
		case a.Do == flow.Start && was != flow.Pause, a.Do == flow.Resume && was == flow.Pause:
			r.clocks[a.Clock] = flow.Start
		case a.Do == flow.Stop, a.Do == flow.Pause:
			r.clocks[a.Clock] = a.Do
		}
	}
}

// pastAnswer returns a passed stage's answer, or refuses the migration if the new version forbids it. It marks the
// stage's clock as started, and adds a note if the holders have changed.
func (r *migrationWalk) pastAnswer(old, line flow.Line) flow.Result {
	result := flow.Result{Answer: procedure.Answer(r.track.Walk.Known.Get(old.Name).Is)}
	r.recordClockActs(flow.Act{Do: flow.Start, Clock: line.Ask.On})
	switch result.Answer {
	case procedure.Return: // to a line that was not on its path
		way := append(r.track.PassedIndexes(), r.track.Walk.At)
		result.ReturnTo = r.from[min(way[slices.Index(way, flow.LineIndex(r.from, old.Name))+1], len(r.from)-1)].Name
	case procedure.Silent:
		if line.Ask.Silence == "" || !r.stillHolds(old.Ask.SilenceWhen, line.Ask.SilenceWhen, true) {
			r.refuse("「%s」当时未答复，按新版必须答复", line.Ask.Title)
		}
	default:
		r.checkAnswer(old, line, result.Answer)
	}

	switch {
	case sameHolders(r.old, r.next, old.Ask, line.Ask):
	case old.Ask.Title != line.Ask.Title: // another stage under the same name
		r.refuse("按新版须先经过%s，但本办件未经过", r.next.DisplayName(line.Name))
	default:
		r.addNote("新版更换了「%s」的办理人，已有答复仍然有效", line.Ask.Title)
	}

	return result
}

// checkAnswer refuses the migration if the new line forbids the given answer, or needs an assignee or field
// that the case lacks.
func (r *migrationWalk) checkAnswer(old, line flow.Line, code procedure.Answer) {
	was, is := old.Ask.Answer(code), line.Ask.Answer(code)
	if was == nil { // the answer of an added signer
		return
	}

	naming := func(a *flow.Answer) flow.Naming {
		n := cmp.Or(a.Names, &flow.Naming{})
		return flow.Naming{As: n.As, People: min(n.People, 1)}
	}

	switch {
	case is == nil || !r.stillHolds(was.When, is.When, true):
		r.refuse("「%s」的已有答复在新版中不可用", line.Ask.Title)
	case is.Names != nil && !flow.EqualJSON(naming(was), naming(is)):
		r.refuse("按新版，「%s」答复时须指定办理人，但本办件未指定", line.Ask.Title)
	case !is.SkipsForm:
		r.requireFields(line.Name)
	}
}

// noteUnchangedWait adds a note that a begun display or wait keeps its dates, if the new version changes its period.
func (r *migrationWalk) noteUnchangedWait(old, line flow.Line) {
	if !flow.EqualJSON(r.old.PeriodsOf(old), r.next.PeriodsOf(line)) {
		r.addNote("%s已开始或已结束，起止日期不变", r.old.DisplayName(old.Name))
	}
}

// migrateLanes calls migrateList for each list within a line, and returns their new tracks and the line's result. If
// one lane has jumped out of the lists, only that lane counts.
func (r *migrationWalk) migrateLanes(
	old, line flow.Line,
	tracks []*flow.Track,
) (out []*flow.Track, result flow.Result) {
	from, to := old.Lists(), line.Lists()
	left := slices.IndexFunc(tracks, func(t *flow.Track) bool { return t.Walk.Out != "" })
	for i, t := range tracks {
		if left >= 0 && i != left {
			out = append(out, &flow.Track{})
			continue
		}
		lane := min(i, len(to)-1)
		moved, known := r.migrateList(from[lane], to[lane], t, r.walk.Known)
		out, result.Go = append(out, moved), moved.Walk.Out
		if line.Each == nil || i == left {
			result.Learnt = result.Learnt.With(known.Since(r.walk.Known)...)
		}
	}

	return out, result
}

// checkRepeats refuses the migration if the new version places a line that the case has already carried out after
// the line to[upTo].
func (r *migrationWalk) checkRepeats(to []flow.Line, upTo int) {
	for _, at := range r.track.PassedIndexes() {
		old := r.from[at]
		if r.track.FindDone(old.Name) == nil || old.Go != "" || old.Clock != nil {
			continue
		}
		name := old.Name // it may have moved into another list
		if l := slicex.Locate(to, func(l flow.Line) bool { return counterpartIndex(r.from, to, l) == at }); l != nil {
			name = l.Name
		} else if l := r.next.Line(name); l == nil || kind(*l) != kind(old) || flow.LineIndex(to, name) >= 0 {
			continue
		}
		if !slices.ContainsFunc(r.carried, func(d flow.Done) bool { return d.Line == name }) &&
			r.next.IsLater(name, to[upTo].Name) {
			r.refuse("本办件已经过%s，按新版须再次办理", r.old.DisplayName(old.Name))
		}
	}
}

// migrateCurrentLine moves the waiting case from old to line or refuses. It adds to r.Stands, and sets out.Again to
// ask a stage anew.
func (r *migrationWalk) migrateCurrentLine(old, line flow.Line, out *flow.Track) {
	w, done := r.track.Walk, flow.Done{Line: line.Name}
	if slices.ContainsFunc(w.Path, func(v flow.Visit) bool { return r.old.HasChangedInputs(v, r.before) }) {
		r.refuse("表单已更正，须待本环节办理完成后调整")
	}
	if w.Aside != r.walk.Aside {
		r.refuse("本办件当前处于%s，新版修改了其流转关系", r.old.DisplayName(old.Name))
	}

	r.walk.Straight = ""
	if w.Straight != "" {
		r.addNote("退回时选择的「直达本环节」不再适用，改为逐级重审")
	}

	switch {
	case line.Ask != nil:
		out.Again = r.migrateOpenStage(old, line)
	case !flow.EqualJSON(comparableLine(old), comparableLine(line)):
		r.refuse("本办件当前处于%s，新版修改了该步骤", r.old.DisplayName(old.Name))
	case len(line.Lists()) > 0:
		tracks := r.track.FindDone(old.Name).Inner
		if line.Every != nil && (len(tracks) == 0 || tracks[0].ID == 0) { // a period that is over is not repeated
			r.Stands = append(r.Stands, Stand{Title: r.next.DescribeLine(line)})
			break
		}
		done.Inner, _ = r.migrateLanes(old, line, tracks)
	default:
		r.noteUnchangedWait(old, line)
		r.Stands = append(r.Stands, Stand{Title: r.old.DescribeLine(old)})
	}

	r.carried = append(r.carried, done)
}

// migrateOpenStage plans the migration of the stage at which the case waits, or refuses it. It reports whether
// the stage must be asked again. If only its texts, answers or period have changed, its tasks stay open and its
// clock may be extended.
func (r *migrationWalk) migrateOpenStage(old, line flow.Line) (again bool) {
	s, asking := line.Ask, cmp.Or(r.track.Asking, &flow.Asking{})
	r.recordClockActs(flow.Act{Do: flow.Start, Clock: s.On})
	for _, code := range asking.Given {
		r.checkAnswer(old, line, code)
	}

	if len(s.OfferedAnswers(r.after)) == 0 {
		r.refuse("按新版，「%s」对本办件无可用的答复", s.Title)
	}
	stand := Stand{Title: s.Title, Who: r.next.DescribeWho(s.Who) + s.DescribeSigning(), Clock: asking.Clock}

	running := r.at.Clock(asking.Clock)
	if old.Name == line.Name && sameHolders(r.old, r.next, old.Ask, s) &&
		flow.EqualJSON(comparableStage(*old.Ask), comparableStage(*s)) {
		if len(s.Within) > 0 {
			r.extendClock(running, s.Title, r.before.Period(old.Ask.Within), r.after.Period(s.Within))
		}
		r.Stands = append(r.Stands, stand)
		return false
	}

	missed := false
	stand.Clock = s.On
	switch {
	case s.On != "" && r.at.Clock(s.On) != nil:
		missed = isOverdue(r.at, r.at.Clock(s.On))
	case s.On != "":
		stand.Period = new(r.after.Period(r.next.Clock(s.On).Within))
	case len(s.Within) > 0:
		stand.Period = new(r.after.Period(s.Within))
	case s.Due != "":
		stand.Day = r.after.Get(s.Due).Is
		missed = stand.Day < calendar.DateOf(r.at.Now).String()
	}

	switch {
	case asking.Signers:
		r.refuse("新版修改了「%s」，但加签或受委派的人员尚未答复", s.Title)
	case missed && (s.Lapses(r.after) || s.On != old.Ask.On || s.Due != old.Ask.Due):
		r.refuse("按新版，「%s」的期限已届满", s.Title)
	case !r.after.Hold(line.When) ||
		slices.ContainsFunc(line.NeededNames(), func(name string) bool { return r.after.Get(name).Is == "" }):
		r.refuse("按新版，「%s」无法重新交办", s.Title)
	}

	r.addNote("「%s」按新版重新交给%s%s%s", s.Title, stand.Who, phrase.If(stand.Period != nil, "，期限重新起算"),
		phrase.If(len(asking.Given) > 0, "；已答复的人员无需再次答复"))
	r.Stands = append(r.Stands, stand)
	return true
}

// sameHolders reports whether a stage is assigned to the same holders, who sign in the same way, in both versions.
func sameHolders(old, next *flow.Definition, was, is *flow.Stage) bool {
	return flow.EqualJSON(was.Who, is.Who) &&
		flow.EqualJSON(old.Seat(was.Who), next.Seat(is.Who)) &&
		was.Sign == is.Sign &&
		flow.EqualJSON(was.Quorum, is.Quorum)
}

// counterpartIndex returns the index of the old line that a new one continues, or -1. Stages, linked cases and calls
// match by name. Other lines are often numbered automatically, so they match by content first.
func counterpartIndex(from, to []flow.Line, l flow.Line) int {
	alike := func(a, b flow.Line) bool {
		if len(a.Lists()) > 0 {
			return kind(a) == kind(b) &&
				slices.ContainsFunc(flow.FlattenLines(slices.Concat(a.Lists()...)), func(in *flow.Line) bool {
					return in.Ask != nil && (&flow.Definition{Order: []flow.Line{b}}).Stage(in.Name) != nil
				})
		}
		a.Name = ""
		a.When = nil
		b.Name = ""
		b.When = nil
		if a.Issue != nil && b.Issue != nil { // it is the same letter, whatever it declares
			a.Issue = new(*a.Issue)
			a.Issue.Means = b.Issue.Means
		}
		return a.Ask == nil && a.Open == nil && a.Call == nil && kind(a) == kind(b) && flow.EqualJSON(a, b)
	}

	named := slices.IndexFunc(from, func(o flow.Line) bool { return o.Name == l.Name && kind(o) == kind(l) })
	if named >= 0 && (l.Ask != nil || l.Open != nil || l.Call != nil || alike(from[named], l)) {
		return named
	}

	// A line that both versions have under one name is nobody else's counterpart.
	free := func(o flow.Line) bool { i := flow.LineIndex(to, o.Name); return i < 0 || !alike(o, to[i]) }
	if at := slices.IndexFunc(from, func(o flow.Line) bool { return alike(o, l) && free(o) }); at >= 0 {
		return at
	}
	if named >= 0 && slices.ContainsFunc(to, func(o flow.Line) bool { return alike(from[named], o) }) {
		return -1
	}

	return named
}

// kind returns a key that is equal for lines with the same verb, such as ask or show.
func kind(l flow.Line) string {
	if l.Ask != nil {
		return "ask"
	}
	l.Name = ""
	l.When = nil
	l.Nonbinding = ""
	l.Unapproved = ""
	text := flow.MustMarshal(l)
	return string(text[:max(0, slices.Index(text, ':'))])
}

// isIncidental reports whether a line neither decides anything nor has a period. A migration does not
// require that it was run.
func isIncidental(l flow.Line) bool {
	return l.IsAutomaticStep() || l.ShowsWithoutPeriod()
}

// comparableLine returns l with only what must be equal in both versions of a migration when a case is at or past l. It
// clears the name, conditions, texts, periods and nested lists.
func comparableLine(l flow.Line) flow.Line {
	l.Name = ""
	l.When = nil
	l.Side = slices.Clone(l.Side)
	l.Nonbinding, l.Unapproved = "", ""
	for i := range l.Side {
		l.Side[i].Do = nil
	}

	switch {
	case l.Each != nil:
		l.Each = new(*l.Each)
		l.Each.Do = nil
	case l.Every != nil:
		l.Every = new(*l.Every)
		l.Every.Do, l.Every.Basis = nil, procedure.Basis{}
	case l.Show != nil && l.Show.For != nil:
		n := *l.Show
		n.Title = ""
		n.Text = ""
		n.Signed = ""
		n.Basis = procedure.Basis{}
		n.For = &flow.Period{}
		l.Show = &n
	case l.Wait != nil:
		w := *l.Wait
		w.Title = ""
		w.Basis = procedure.Basis{}
		w.For = nil
		l.Wait = &w
	}

	return l
}

// comparableStage returns s with only what must be equal in both versions of a migration for its tasks to stay open.
func comparableStage(s flow.Stage) flow.Stage {
	s.Answers = []flow.Answer{{Aside: s.HasDetour()}}
	s.Within, s.Silence = make([]flow.Period, min(len(s.Within), 1)), phrase.If(s.Silence != "", flow.Onward)
	s.Title = ""
	s.Does = ""
	s.Segment = ""
	s.Undated = ""
	s.Basis = procedure.Basis{}
	s.Above = nil
	s.Back = nil
	s.Binding = false
	s.Internal = false
	s.Payment = nil // the server reads it when the task is shown or answered
	return s
}

// checkSystem refuses the migration if the new version replaces the external system of the line reached, or no longer
// accepts the answers and fields that this system was told to send.
func (m *migrator) checkSystem(reached flow.Line) {
	system := reached.ConnectionName()
	for _, old := range m.old.Lines() {
		next := m.next.Line(old.Name)
		switch {
		case old.ConnectionName() != system || next == nil || (old.Call != nil && old.Name != reached.Name):
		case next.ConnectionName() != system && next.ConnectionName() != "":
			m.refuse("本办件已交「%s」处理，新版已改为「%s」", system, next.ConnectionName())
		case old.Ask != nil && next.Ask != nil && next.ConnectionName() == system &&
			!m.next.CompileAwaited(*next).Accepts(m.old.CompileAwaited(*old)):
			m.refuse("本办件已交「%s」处理，新版修改了其答复「%s」所用的代码", system, old.Ask.Title)
		}
	}
}
