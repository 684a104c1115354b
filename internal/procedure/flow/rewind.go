package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Correcting a wrong value (更正) can change the path of a case. The list of steps (lines) then goes back to the first
// line that is affected. Its Track keeps the results of the lines already done, and the second pass reuses those that
// still hold ("stand") without asking anybody again. They are plain data, so they can be saved in a checkpoint.

// Standing is a line of an earlier walk whose result stands.
type Standing struct {
	Line   string   `json:"line"`
	Result Result   `json:"result,omitzero"`
	Inner  []*Track `json:"inner,omitempty"` // the track with which each lane of the line begins
	// Signed are the answered tasks of a stage that was still open. It has no result, and its other
	// holders are asked again.
	Signed []string `json:"signed,omitempty"`
}

// Redo lists the steps that must be done again after a correction.
type Redo struct {
	Lines []string
	Units []string // the only units of an `each` that it concerns; none: all
	Loops []string // see procedure.Rework
}

// NewRedo returns the steps to redo after the correction made, which must have a Rework.
func (d *Definition) NewRedo(made procedure.Correction) Redo {
	redo := Redo{
		Lines: slices.Concat(made.Rework.Stages, made.Rework.Notices, made.Rework.Lines),
		Loops: made.Rework.Loops,
	}
	if !slices.ContainsFunc(made.Fields, func(name string) bool { return d.Field(name) != nil }) {
		redo.Units = made.Units
	}
	return redo
}

// Within returns the part of r that concerns a lane.
func (r Redo) Within(lane *Track) Redo {
	if unit := lane.Own.Get(Unit).Is; unit != "" && len(r.Units) > 0 && !slices.Contains(r.Units, unit) {
		return Redo{}
	}
	return r
}

// TrackToRewind returns the track on which r is done: t, or t as it was before a jump back that r undoes.
func (r Redo) TrackToRewind(t *Track, list []Line) *Track {
	if t.Looped != nil && slices.Contains(r.Loops, list[t.Looped.Walk.At].Name) {
		return t.Looped
	}
	return t
}

// Concerns reports whether the walk t through list must go back: a line that it has passed or stands at is done again.
// Lanes that are still running go back on their own.
func (r Redo) Concerns(t *Track, list []Line) bool { return r.findFirstVisit(t, list) >= 0 }

// findFirstVisit returns how many lines the walk t has passed before the first that r concerns, or -1.
func (r Redo) findFirstVisit(t *Track, list []Line) int {
	for n, at := range append(t.PassedIndexes(), t.Walk.At) {
		if at >= len(list) {
			continue
		}
		if slices.Contains(r.Lines, list[at].Name) {
			return n
		}
		done, lists := t.FindDone(list[at].Name), list[at].Lists()
		if done == nil || list[at].Every != nil {
			continue
		}
		for i, lane := range done.Inner {
			if lane.ID == 0 && r.Within(lane).Concerns(lane, lists[min(i, len(lists)-1)]) {
				return n
			}
		}
	}
	return -1
}

// Rewind returns the track with which the walk t through list goes on at the first line that redo concerns. It
// does not change t.
func (d *Definition) Rewind(t *Track, list []Line, redo Redo) *Track {
	kept := redo.findFirstVisit(t, list)
	next := d.collectStanding(t, list, kept, redo)
	next.ID, next.Walk.Path = t.ID, slices.Clip(t.Walk.Path[:kept])
	next.Walk.At = append(t.PassedIndexes(), t.Walk.At)[kept]
	for _, v := range next.Walk.Path {
		if done := t.FindDone(list[v.At].Name); done != nil {
			next.Done = append(next.Done, *done)
		}
		if list[v.At].Name == t.Walk.Aside {
			next.Walk.Aside = t.Walk.Aside
		}
	}
	return next
}

// collectStanding returns a track with the results of t that remain valid after a correction. The argument kept is the
// number of lines at the start of t's path that it leaves out.
func (d *Definition) collectStanding(t *Track, list []Line, kept int, redo Redo) *Track {
	next := &Track{Own: t.Own, Walk: Walk{Known: t.Walk.Known}}
	path := t.PassedIndexes()[kept:]
	reached := append(slices.Clip(path), t.Walk.At)
	for i, at := range reached {
		if at >= len(list) || t.FindDone(list[at].Name) == nil || next.findStanding(list[at].Name) >= 0 {
			continue
		}

		l, hasEnded := list[at], i < len(path)
		step := Standing{Line: l.Name}
		switch lists := l.Lists(); {
		case l.Every == nil && len(lists) > 0:
			for n, lane := range t.FindDone(l.Name).Inner {
				step.Inner = append(step.Inner,
					d.collectStanding(lane, lists[min(n, len(lists)-1)], 0, redo.Within(lane)))
			}
		case l.Go != "" || slices.Contains(redo.Lines, l.Name):
			continue
		case !hasEnded && t.Asking != nil && len(t.Asking.Signed) > 0:
			step.Signed = t.Asking.Signed
		case !hasEnded:
			continue
		case l.Every != nil && reached[i+1] == at:
			step.Result.Go = t.Walk.Out
		case l.Every != nil && reached[i+1] != at+1:
			step.Result.Go = list[reached[i+1]].Name
		case l.ObjectionStage() != "":
			step.Result.Answer = Unopposed
			if reached[i+1] == LineIndex(list, l.ObjectionStage()) {
				step.Result.Answer = Opposed
			}
		default:
			step.Result = d.readResult(l, t.Walk.Known)
		}

		if step.Result.Answer != procedure.Return {
			next.Standing = append(next.Standing, step)
		}
	}

	for _, step := range t.Standing { // the walk had gone back before, and has not come to these yet
		if !slices.Contains(redo.Lines, step.Line) && next.findStanding(step.Line) < 0 {
			next.Standing = append(next.Standing, step.without(redo))
		}
	}

	for _, at := range path { // the new walk learns these again, unless it skips their lines
		next.Walk.Known = d.forget(next.Walk.Known, list[at])
	}
	return next
}

// without returns s without the results in its lanes that redo names.
func (s Standing) without(redo Redo) Standing {
	s.Inner = slicex.Map(s.Inner, func(lane *Track) *Track {
		kept := &Track{Own: lane.Own}
		for _, step := range lane.Standing {
			if own := redo.Within(lane); !slices.Contains(own.Lines, step.Line) {
				kept.Standing = append(kept.Standing, step.without(own))
			}
		}
		return kept
	})
	return s
}

// readResult returns the result of a line from the values that it has left.
func (d *Definition) readResult(l Line, known Values) Result {
	r := Result{Answer: procedure.Answer(known.Get(l.Name).Is)}
	if l.Ask == nil {
		return r
	}
	r.Learnt = d.Own(l.Name, known)
	if a := l.Ask.Answer(r.Answer); a != nil && a.Names != nil && len(known.Get(a.Names.As).Holders) > 0 {
		named := known.Get(a.Names.As).Holders
		r.Named, r.Also = named[0], named[1:]
	}
	return r
}

// forget returns known without the answers of the stages in the line l. It keeps the answers given within an `every`.
func (d *Definition) forget(known Values, l Line) Values {
	if l.Every != nil {
		return known
	}
	for _, inner := range slices.Concat(l.Lists()...) {
		known = d.forget(known, inner)
	}
	return slices.DeleteFunc(slices.Clone(known), func(v Value) bool { return l.Ask != nil && v.Name == l.Name })
}

func (t *Track) findStanding(line string) int {
	return slices.IndexFunc(t.Standing, func(s Standing) bool { return s.Line == line })
}

// TakeStanding removes and returns the standing result of a line, so that a loop carries the line out anew.
func (t *Track) TakeStanding(line string) (Standing, bool) {
	i := t.findStanding(line)
	if i < 0 {
		return Standing{}, false
	}
	step := t.Standing[i]
	t.Standing = slices.Delete(slices.Clone(t.Standing), i, i+1)
	return step, true
}

// OfLane returns the standing results of the lane with the index i, or of the lane of the unit in own.
func (s Standing) OfLane(i int, own Values) []Standing {
	for n, lane := range s.Inner {
		if unit := own.Get(Unit).Is; (unit == "" && n == i) || (unit != "" && unit == lane.Own.Get(Unit).Is) {
			return lane.Standing
		}
	}
	return nil
}

// LapseStanding drops the results in t.Standing that a new answer to the stage l makes outdated, which are those of the
// lines that read it. If the answer came with a form (filled), it drops all of them, because the form loses the fields
// of later stages. It also clears t.Looped, since an earlier jump back can no longer be undone.
func (d *Definition) LapseStanding(t *Track, l Line, filled bool) {
	t.Looped = nil
	if filled {
		t.Standing = nil
	}
	d.lapseReaders(t, l.NamesWritten())
}

// LapseEntries drops from t.Standing the lines that write to a register. After a new entry they are then carried out
// again, so that their values stay the latest.
func (d *Definition) LapseEntries(t *Track, register string) {
	t.Standing = slices.DeleteFunc(slices.Clone(t.Standing), func(s Standing) bool {
		later := d.Line(s.Line)
		return later != nil && later.Enter != nil && later.Enter.Register == register
	})
}

// KeepStanding returns the standing results of the lines that the version next has unchanged.
func (d *Definition) KeepStanding(standing []Standing, next *Definition) []Standing {
	return slices.DeleteFunc(slices.Clone(standing), func(s Standing) bool {
		return !EqualJSON(d.Line(s.Line), next.Line(s.Line))
	})
}

// lapseReaders drops the standing results of the lines that read one of the names.
func (d *Definition) lapseReaders(t *Track, names []string) {
	t.Standing = slices.DeleteFunc(slices.Clone(t.Standing), func(s Standing) bool {
		later := d.Line(s.Line)
		return later == nil || slices.ContainsFunc(FlattenLines([]Line{*later}), func(inner *Line) bool {
			read := d.NamesRead(*inner)
			if inner.Ask != nil &&
				slices.Contains([]procedure.Where{
					procedure.AtStreets, procedure.AtCommunities,
				}, procedure.Where(inner.Ask.Who.At)) {
				read = append(read, d.Concerned)
			}
			return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(read, name) })
		})
	})
}

// CorrectedLane is procedure.LaneFacts, decoded.
type CorrectedLane struct {
	Stage  string
	Set    procedure.Set
	Values Values
}

// Correct replaces the numbers that lanes have entered, and drops those of the units that form no longer lists.
func (s *Sets) Correct(d *Definition, lanes []CorrectedLane, form Values) {
	s.Cells = slices.DeleteFunc(s.Cells, func(c Cell) bool { return !d.listsUnit(form, c.Stage, c.Set.Unit) })
	for _, lane := range lanes {
		for _, v := range lane.Values {
			s.Cells = slices.DeleteFunc(s.Cells, func(c Cell) bool { return c.Field == v.Name && c.Set == lane.Set })
			if f := d.Field(v.Name); f.IsNumeric() && d.IsPerSet(*f) && v.Number() != NoNumber {
				s.Cells = append(s.Cells, Cell{Field: v.Name, Stage: lane.Stage, Set: lane.Set, N: v.Number()})
			}
		}
	}
}

// CorrectKnown returns known with the corrected values of the lanes whose answers it has.
func (d *Definition) CorrectKnown(known Values, lanes []CorrectedLane) Values {
	for _, lane := range lanes {
		if known.Get(lane.Stage).Is != "" && d.SetAt(lane.Stage, known) == lane.Set {
			known = known.With(lane.Values...)
		}
	}
	return known
}

// Restatement holds the corrected values of a case, which replace the copies of them in its tracks.
type Restatement struct {
	Form   Values
	Fields []string // that are corrected
	Lanes  []CorrectedLane
	Sets   *Sets
}

// Restate gives the walk t through list and its lanes the corrected values, so that Advance does not take them for a
// change. totals are those of the enclosing lists.
func (d *Definition) Restate(t *Track, list []Line, r Restatement, totals Values) {
	if t.Looped != nil {
		d.Restate(t.Looped, list, r, totals)
	}

	for _, at := range append(t.PassedIndexes(), t.Walk.At) {
		if at >= len(list) || t.FindDone(list[at].Name) == nil {
			continue
		}
		l := list[at]
		lists := l.Lists()
		for i, lane := range t.FindDone(l.Name).Inner {
			d.Restate(lane, lists[min(i, len(lists)-1)], r, totals)
		}
		if at != t.Walk.At {
			totals = totals.With(r.Sets.Totals(d, l, d.SetAt(l.Name, t.Walk.Known))...)
		}
	}

	t.Walk.Known = d.CorrectKnown(t.Walk.Known, r.Lanes).With(totals...)
	values := r.Form.With(t.Walk.Known...)
	t.Walk.Path, t.Walk.Returned = d.restateVisits(t.Walk.Path, values), d.restateVisits(t.Walk.Returned, values)
	d.lapseReaders(t, r.Fields) // the server has compared the lines only up to where the case stands
	d.restateStanding(t, r.Lanes, t.Walk.Known)
}

// restateVisits returns the visits with the corrected values of the fields that they have read.
func (d *Definition) restateVisits(visits []Visit, values Values) []Visit {
	visits = slices.Clone(visits)
	for i, visit := range visits {
		visits[i].Inputs = slicex.Map(visit.Inputs, func(was Value) Value {
			if d.Field(was.Name) == nil && was.Name != string(procedure.AtCommunities) {
				return was
			}
			is := values.Get(was.Name)
			is.Name = was.Name
			return is
		})
	}
	return visits
}

// restateStanding corrects the lanes' values in the standing results of t. known has its unit and period.
func (d *Definition) restateStanding(t *Track, lanes []CorrectedLane, known Values) {
	for i, step := range t.Standing {
		for _, lane := range lanes {
			if lane.Stage == step.Line && d.SetAt(lane.Stage, known) == lane.Set {
				t.Standing[i].Result.Learnt = t.Standing[i].Result.Learnt.With(lane.Values...)
			}
		}
		for _, inner := range step.Inner {
			d.restateStanding(inner, lanes, known.With(inner.Own...))
		}
	}
}

// LinesDecidedBy returns the lines from name on that a case can reach with only one result of that line's condition,
// without going back. A correction that changes the result takes their answers off the path.
func (d *Definition) LinesDecidedBy(name string) (names []string) {
	lines, first := d.Lines(), d.Line(name)
	if first == nil || len(first.When) == 0 {
		return nil
	}

	const holds, fails = 1, 2 // bits
	g := NewControlGraph(d, nil)
	reachedIf := map[string]int{name: holds, g.After[name]: fails}
	for _, l := range lines[slices.Index(lines, first):] {
		results := reachedIf[l.Name]
		if results == holds || results == fails {
			names = append(names, l.Name)
		}
		g.addExits(l, func(to string, _ procedure.Answer, _ bool) { reachedIf[to] |= results })
		if l != first && len(l.When) > 0 {
			reachedIf[g.After[l.Name]] |= results
		}
	}

	return names
}
