package flow

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file decides where a case goes next when its form may have changed. The conditions of a step (a Line) hold only
// for the values with which they were evaluated. A Walk, the position of a case in a list of steps, therefore records
// the steps that led to it and what each of them read. It goes back to the first step whose inputs have changed since.

// Visit is a line on the path of a Walk, with the inputs it was evaluated with.
type Visit struct {
	At     int
	Inputs Values // the values that the line depends on and that can change: see ChangeableInputs
}

// Change describes the form after a line has been carried out.
type Change struct {
	Form   Values
	Filled bool // the line's answer came with a form, which drops the fields of later stages
	// Allowed is the replay check for leaving the route of Next. It returns false while a workflow history is replayed
	// that was recorded without that detour. Nil allows the detour.
	Allowed func() bool
}

// valueSource is Values, or an overlay of them.
type valueSource interface{ Get(name string) Value }

// overlay reads like form.With(known...), without making that copy.
type overlay struct{ form, known Values }

func (o overlay) Get(name string) Value {
	if i := o.known.index(name); i >= 0 {
		return o.known[i]
	}
	return o.form.Get(name)
}

// Communities encodes the codes of a case's communities as one Value, so that a walk notices when they change.
func Communities(codes []string) Value {
	return Value{Name: string(procedure.AtCommunities), Is: strings.Join(slices.Sorted(slices.Values(codes)), " ")}
}

// Advance returns the walk after its current line has ended with r, and the clock operations to apply. Unlike Walk.Next
// it allows for changed values. When the applicant corrects the form (补正), the case goes back to the first line that
// read a corrected field. A case that is to come straight back to the reviewer who returned it (直达本环节) repeats all
// lines if it would skip one whose inputs have changed. before is the form before the line.
func (d *Definition) Advance(w Walk, list []Line, r Result, before Values, change Change) (Walk, []Act) {
	allowed := func() bool { return change.Allowed == nil || change.Allowed() }
	if change.Filled {
		w.Known = d.dropLaterValues(w.Known, list[w.At].Name)
	}

	next, acts := w.Next(list, r)
	values := valueSource(overlay{change.Form, next.Known})
	path := slices.Concat(w.Path, []Visit{{w.At, d.ChangeableInputs(list, w, values)}})
	switch {
	case r.Answer == procedure.Return && next.Straight != "":
		next.Returned = w.Path
	case w.Straight != "" && next.Straight == "":
		next.Returned = nil
		rerun := w
		rerun.Straight, rerun.Returned = "", nil
		if rerun, _ = rerun.Next(list, r); rerun.At == next.At {
			break
		}
		skipped := slices.DeleteFunc(slices.Clone(w.Returned), func(v Visit) bool {
			return IndexOnPath(path, v.At) >= 0
		})
		if (!d.canSkip(list, skipped, rerun.At, values, change.Filled) ||
			d.mustReissue(list, skipped, w.At, change.Filled)) &&
			allowed() {
			next = rerun
		} else {
			path = append(path, skipped...)
		}
	}

	if next.Out != "" {
		return next, acts
	}
	if i := IndexOnPath(path, next.At); i >= 0 {
		path = path[:i]
	}

	stale := slices.IndexFunc(path, func(v Visit) bool { return d.HasChangedInputs(v, values) })
	if stale < 0 && d.correctionVoidsAnswer(list[w.At], r.Answer, w.Known, before, change.Form) {
		stale = IndexOnPath(path, w.At)
	}

	if stale >= 0 && !IsRefusal(list, next.At) && allowed() {
		for _, aside := range slices.Compact([]string{w.Aside, next.Aside}) {
			if aside != "" {
				acts = append(acts, Act{Do: Stop, Clock: aside})
			}
		}
		next, path = Walk{At: path[stale].At, Known: next.Known}, path[:stale]
	}

	next.Path = path
	return next, acts
}

// IndexOnPath returns the index in path of the first visit to the line with the index at, or -1.
func IndexOnPath(path []Visit, at int) int {
	return slices.IndexFunc(path, func(v Visit) bool { return v.At == at })
}

// IsRefusal reports whether list[at], skipping lines that issue documents, unconditionally ends the case in a state
// other than Completed.
func IsRefusal(list []Line, at int) bool {
	at = SkipDocuments(list, at)
	return at < len(list) && len(list[at].When) == 0 && list[at].End != nil && list[at].End.State != procedure.Completed
}

// canSkip reports whether a direct return (直达本环节) may skip the visits in skipped. The first must be at onward, the
// index of the normal route's next line, and no visit's inputs may have changed. If the answer came with a form
// (filled), no visit may ask for fields.
func (d *Definition) canSkip(list []Line, skipped []Visit, onward int, values valueSource, filled bool) bool {
	return len(skipped) > 0 && skipped[0].At == onward && !slices.ContainsFunc(skipped, func(v Visit) bool {
		return d.HasChangedInputs(v, values) ||
			(filled && slices.ContainsFunc(FlattenLines(list[v.At:v.At+1]), func(l *Line) bool {
				return len(d.FieldsAskedAt(l.Name)) > 0
			}))
	})
}

// HasChangedInputs reports whether values differ from the inputs of the visit v. A stage's field that is empty now
// counts as unchanged.
func (d *Definition) HasChangedInputs(v Visit, values valueSource) bool {
	return slices.ContainsFunc(v.Inputs, func(was Value) bool {
		is := values.Get(was.Name)
		if f := d.Field(was.Name); f != nil && f.At != "" && is.Is == "" && !d.isComputedFromFiling(f.Name) {
			return false
		}
		if is.Is == was.Is &&
			slices.EqualFunc(is.Holders, was.Holders, func(a, b procedure.Holder) bool { return a.Unit == b.Unit }) {
			return false
		}
		// An update during the execution does not count as a change, because the line read the value that
		// was right at its time.
		return values.Get(ExecutingFlag).Is == "" || !d.IsUpdatable(was.Name)
	})
}

// correctionVoidsAnswer reports whether the correction that came with an answer makes the answer's own condition false,
// while the stage still offers some answer. before and after are the forms before and after the correction.
func (d *Definition) correctionVoidsAnswer(l Line, answer procedure.Answer, known, before, after Values) bool {
	if l.Ask == nil || before.isSameSlice(after) {
		return false
	}
	given := l.Ask.Answer(answer)
	if given == nil || len(given.When) == 0 {
		return false
	}

	after = after.With(known...)
	if after.Hold(given.When) || !l.Ask.OffersAnswer(after) {
		return false
	}

	tests := slices.DeleteFunc(slices.Clone(given.When), func(t Test) bool {
		return !d.IsFiledField(t.Of) && (!t.isExtended() || !slices.ContainsFunc(NamesIn(t), d.IsFiledField)) &&
			!slices.ContainsFunc(NamesIn(t), d.isComputedFromFiling)
	})
	return !after.Hold(tests) && before.With(known...).Hold(tests)
}

// ChangeableInputs returns the values that the walk's current line depends on and that can still change after
// it: the filing's fields if some stage corrects them, and the fields and answers of earlier stages if a return
// can skip the line.
func (d *Definition) ChangeableInputs(list []Line, w Walk, values valueSource) (inputs Values) {
	correctable := d.IsCorrectable()
	returns := slices.ContainsFunc(list, func(l Line) bool { return l.Ask != nil && len(l.Ask.Back) > 0 })
	if !correctable && !returns {
		return nil
	}

	isEarlier := func(name string) bool {
		field := d.Field(name)
		givesValue := func(l *Line) bool { return l.Name == name || (field != nil && field.At == l.Name) }
		return slices.ContainsFunc(w.Path, func(v Visit) bool { return FindLine(list[v.At:v.At+1], givesValue) != nil })
	}

	for _, name := range d.dependencies(list[w.At]) {
		filed := d.isCorrectableAt(name, list[w.At].Name) || name == string(procedure.AtCommunities)
		if ((correctable && filed) || (returns && isEarlier(name))) && inputs.Get(name).Name == "" {
			v := values.Get(name)
			v.Name = name
			inputs = append(inputs, v)
		}
	}

	return inputs
}

// dependencies returns the names of the values that decide whether l runs, who acts, and which answers and fields it
// has. It adds the amounts that l approves, the values in its notice, document, linked case, call or wait, and the
// dependencies of its nested lines. It leaves out the lines of a periodic repetition: each period evaluates them anew,
// and a past period cannot be repeated.
func (d *Definition) dependencies(l Line) (names []string) {
	tests := slices.Clone(l.When)
	switch {
	case l.Ask != nil:
		for _, a := range l.Ask.Answers {
			tests = append(tests, a.When...)
		}
		switch at := l.Ask.Who.At; {
		case procedure.Where(at) == procedure.AtStreets || procedure.Where(at) == procedure.AtCommunities:
			names = append(names, string(procedure.AtCommunities))
		case d.Field(at) != nil:
			names = append(names, at)
		}
		names = slices.Concat(names, d.shapingFields(l.Name), d.approvedAmounts(l))
	case l.Issue != nil:
		names = append(l.NeededNames(), d.DocumentInputs(l)...)
	case l.Call != nil: // private fields never reach the workflow
		names = slices.Clone(l.Call.Fields)
	case l.Open != nil:
		names = append(d.fieldsPassedToChild(l),
			slices.DeleteFunc(l.NeededNames(), func(name string) bool { return d.Field(name) == nil })...)
	case l.Each != nil, l.Show != nil, l.Wait != nil:
		names = slices.DeleteFunc(l.NeededNames(), func(name string) bool { return d.Field(name) == nil })
	}

	names = append(names, NamesIn(tests...)...)
	if l.Every == nil {
		for _, inner := range slices.Concat(l.Lists()...) {
			names = append(names, d.dependencies(inner)...)
		}
	}

	return names
}

// shapingFields returns the filing's fields that decide which fields a stage asks for, limit their values or are the
// sources of its lane's computed fields. It omits private ones, which never reach the workflow.
func (d *Definition) shapingFields(stage string) []string {
	names := d.LaneSourceFields(stage)
	for _, name := range d.FieldsAskedAt(stage) {
		names = append(names, d.Field(name).Within)
		for _, t := range d.Field(name).When {
			names = append(names, t.Of)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool {
		return !d.IsFiledField(name) || len(d.Field(name).Only) > 0
	})
}

// approvedAmounts returns the filed money fields that a stage can approve, except private ones, which never
// reach the workflow.
func (d *Definition) approvedAmounts(l Line) []string {
	if l.Ask == nil || l.Ask.Corrects || !l.Ask.canAgree() {
		return nil
	}
	return slicex.FilterMap(d.Form, func(f Field) (string, bool) {
		return f.Name, f.Type == procedure.FieldMoney && d.isCorrectableAt(f.Name, l.Name) && len(f.Only) == 0
	})
}

// fieldsPassedToChild returns the filed fields that a line copies to its linked case, except private ones, which the
// workflow never sees.
func (d *Definition) fieldsPassedToChild(l Line) []string {
	if l.Open == nil {
		return nil
	}
	//workflowcheck:ignore the values are sorted
	names := slices.Sorted(maps.Values(l.Open.Take))
	return slices.DeleteFunc(names, func(name string) bool {
		return !d.IsFiledField(name) || len(d.Field(name).Only) > 0
	})
}

// FieldsAskedAt returns the names of the fields that a stage fills in; the empty stage is the filing.
func (d *Definition) FieldsAskedAt(stage string) []string {
	return slicex.FilterMap(d.Form, func(f Field) (string, bool) { return f.Name, f.At == stage })
}

// IsFiledField reports whether name is a field that is filled in when the case is filed.
func (d *Definition) IsFiledField(name string) bool {
	f := d.Field(name)
	return f != nil && f.At == ""
}

// IsCorrectable reports whether some stage can change the fields of the filing.
func (d *Definition) IsCorrectable() bool {
	return d.HasLine(func(l *Line) bool { return l.Ask != nil && l.Ask.Corrects })
}
