package checker

import (
	"maps"
	"slices"
	"strconv"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// Steps (lines) can run in parallel branches (lanes), or be repeated for each unit or period. A field that is filled in
// there may have several values or none yet, so this file checks which steps may read it or fill it in.

// fieldsRead returns the names whose values l uses in any way, including the fields on which l's own fields
// depend. Some may be "".
func fieldsRead(d *flow.Definition, l flow.Line) []string {
	names := d.NamesRead(l)
	switch {
	case l.Enter != nil:
		names = append(append(names, l.Enter.Fields...), l.Enter.KeyField)
	case l.Call != nil:
		names = append(names, l.Call.SentFields()...)
	case l.Open != nil:
		names = append(names, slices.Sorted(maps.Values(l.Open.Take))...)
	}
	return append(names, formDependencies(d, l.Name)...)
}

// formDependencies returns the fields on which the fields of a stage depend; the empty stage is the filing.
func formDependencies(d *flow.Definition, stage string) (names []string) {
	for _, name := range d.FieldsAskedAt(stage) {
		f := d.Field(name)
		names = slices.Concat(names, []string{f.Within}, flow.NamesIn(f.When...), f.Sources())
	}
	return names
}

// checkLaneFields checks a line's use of fields in parallel or repeated lists. A line may not read a field of a
// parallel lane. Of a field that is filled in for each unit or period, a line outside the repetition may read only the
// total. A stage whose answers could conflict may not submit the form.
func (c *checker) checkLaneFields(l flow.Line, in listContext) {
	c.checkFieldsReadInLane(l)
	if l.Enter != nil && l.Enter.Otherwise != "" && c.d.Scope(l.Name) != (procedure.Scope{}) {
		c.addFlaw("side.sets", "按单位或按期次分别登记的台账，不得设置中途结束时的状态")
	}
	if l.Ask != nil {
		c.checkFieldsAskedInLane(l, in)
	}
}

// checkFieldsReadInLane checks that each field that a line reads has one value there, which the line may know.
func (c *checker) checkFieldsReadInLane(l flow.Line) {
	d := c.d
	whole := fieldsNeededWhole(d, l)
	for _, name := range fieldsRead(d, l) {
		switch f := d.Field(name); {
		case f == nil:
		case d.AreParallel(l.Name, f.At):
			c.addFlaw("side.shared", "本步骤与%s同时办理，无法引用对方填写的「%s」。请将本步骤移至各分支结束之后",
				d.DisplayName(f.At), f.Title)
		case len(f.Only) > 0 && d.IsCorrectable() && slices.Contains(d.LaneSourceFields(l.Name), name):
			c.addFlaw("side.shared", "「%s」为保密字段且可能在补正时变更，不得在本环节用于计算。请改为发起时计算",
				f.Title)
		case d.InLane(l.Name) && len(f.Only) > 0 && f.At != l.Name && !slices.Contains(f.Only, l.Name) &&
			controlsStageFields(d, l.Name, name):
			c.addFlaw("form.private", "本环节部分字段的填写条件引用了保密字段「%s」。请将本环节加入该字段的「查看范围」",
				f.Title)
		case !d.IsPerSet(*f):
		case l.Enter != nil && len(f.Only) > 0 && slices.Contains(l.Enter.Fields, name):
			c.addFlaw("form.private", "「%s」为保密字段，且是%s，不得记入台账", f.Title, d.DescribeSets(f.At))
		case l.Open != nil && slices.Contains(whole, name):
			c.addFlaw("side.sets", "「%s」是%s，无法带入其他事项", f.Title, d.DescribeSets(f.At))
		case !d.IsTotal(*f, l.Name):
		case !f.IsNumeric():
			c.addFlaw("side.sets", "「%s」是%s，此处无法确定引用哪一份。请将本步骤移入相应分支；分支外仅可引用数字和金额的合计",
				f.Title, d.DescribeSets(f.At))
		case slices.Contains(whole, name):
			c.addFlaw("side.sets", "「%s」在此处为合计值，不得用于计算比例、计算其他字段或作为其他字段的上限",
				f.Title)
		}
	}
}

// fieldsNeededWhole returns the fields whose own value the line l needs, so that a total over units or
// periods cannot replace it.
func fieldsNeededWhole(d *flow.Definition, l flow.Line) []string {
	var whole []string
	for _, t := range flow.FlattenTests(d.TestsOf(l)) {
		if t.Share != nil {
			whole = append(whole, flow.NamesIn(t)...)
		}
	}
	whole = append(whole, formDependencies(d, l.Name)...)
	if l.Open != nil {
		whole = append(whole, slices.Sorted(maps.Values(l.Open.Take))...)
	}
	return whole
}

// checkFieldsAskedInLane checks that the answers to a stage cannot conflict in the form, and that its confidential
// fields can stay confidential.
func (c *checker) checkFieldsAskedInLane(l flow.Line, in listContext) {
	d := c.d
	asks := d.FieldsAskedAt(l.Name)
	isSharedPerSet := func(name string) bool { return d.Field(name).Shared != "" && d.IsPerSet(*d.Field(name)) }
	isConfidentialFile := func(name string) bool {
		return d.Field(name).Type == procedure.FieldFile && len(d.Field(name).Only) > 0
	}

	switch {
	case d.SubmitsForm(l) && l.Ask.Sign != procedure.Single && l.Ask.Sign != procedure.Any:
		c.addFlaw("side.shared", "多方办理的环节不得填表。如需分别填写，请改用同时办理或分单位办理")
	case l.Ask.Corrects && (in.parallel || (len(asks) > 0 && d.InLane(l.Name))):
		c.addFlaw("side.shared", "补正环节不得与其他环节同时办理，也不得设为「每期分别填写」")
	case slices.ContainsFunc(asks, isSharedPerSet):
		c.addFlaw("form.private", "%s的保密字段不得设为经同意后解除保密", d.DescribeSets(l.Name))
	case d.Scope(l.Name).Units != "" && slices.ContainsFunc(asks, isConfidentialFile):
		c.addFlaw("form.private", "各单位上传的材料对其他单位可见，不得设为保密")
	}
}

// controlsStageFields reports whether a field decides which fields a stage asks for.
func controlsStageFields(d *flow.Definition, stage, field string) bool {
	return slices.ContainsFunc(d.FieldsAskedAt(stage), func(name string) bool {
		return slices.Contains(flow.NamesIn(d.Field(name).When...), field)
	})
}

// The explorer keeps the fields of lanes in the form of a state, and totals among its known values.

// without returns vs without the values whose names occur in names.
func without(vs flow.Values, names flow.Values) flow.Values {
	if len(names) == 0 {
		return vs
	}
	return slices.DeleteFunc(slices.Clone(vs), func(v flow.Value) bool { return names.Get(v.Name).Name != "" })
}

// withoutFields returns a state in which some fields have neither a value nor a total.
func (s state) withoutFields(fields flow.Values) state {
	s.form, s.Known = without(s.form, fields), without(s.Known, fields)
	return s
}

// joinLanes returns variants of inner, a trail through the nested lists of l, each with its result: one for each
// distinguishable total of the lists' fields. before is the state ahead of l. Only one unit is explored, so a total may
// be any number up to its limit, or 0 if nothing was entered. With too many totals it returns nil and uses up the
// budget of states.
func (e *explorer) joinLanes(l flow.Line, before state, inner trail) (all []trail, results []flow.Result) {
	r := flow.Result{Go: inner.Out, Learnt: inner.Known}
	if l.Each != nil && inner.Out == "" { // every unit has answers of its own
		r.Learnt = nil
	}
	for _, v := range e.d.InitialLaneValues(l) {
		if before.Known.Get(v.Name).Name != "" && r.Learnt.Get(v.Name).Name == "" {
			r.Learnt = r.Learnt.With(v)
		}
	}

	last := -1 // the last step that fills in a form
	for i, step := range inner.steps {
		if step.Form != nil {
			last = i
		}
	}

	all, results = []trail{inner}, []flow.Result{r}
	for _, f := range e.d.TotalledFields(l) {
		if !e.isRelevant(f.Name) {
			continue
		}

		var ways []trail
		var ends []flow.Result
		for i, t := range all {
			for _, n := range e.sampleTotals(f, l, last >= 0 || before.Known.Get(f.Name).Is != "") {
				t, r := t, results[i]
				r.Learnt = r.Learnt.With(f.ValueOfNumber(n))
				t.steps = slices.Clone(t.steps)
				if last >= 0 {
					t.steps[last].Totals = t.steps[last].Totals.With(flow.Value{
						Name: flow.TotalName(l, f),
						Is:   strconv.FormatInt(n, 10),
					})
				}
				t.raced = t.raced || (last < 0 && before.Known.Get(f.Name).Is != "") ||
					(inner.Out != "" && l.Each != nil)
				ways, ends = append(ways, t), append(ends, r)
			}
		}

		all, results = ways, ends
		if len(all) > maxStates/20 {
			e.states += maxStates + 1
			return nil, nil
		}
	}

	return all, results
}

// sampleTotals returns one total of the field f for each outcome of the conditions on f outside the line l; only 0 if
// entered is false.
func (e *explorer) sampleTotals(f flow.Field, l flow.Line, entered bool) []int64 {
	if !entered {
		return []int64{0}
	}

	most := f.Limit()
	for _, frame := range e.d.EnclosingLists(f.At) {
		switch {
		case frame.Line.Each != nil:
			most *= e.d.Field(frame.Line.Each.Of).Limit()
		case e.d.HasSets(*frame.Line):
			most *= int64(frame.Line.Every.Times)
		}
	}

	var figures []int64
	inside := flow.FlattenLines([]flow.Line{l})[1:]
	for _, o := range e.d.Lines() {
		for _, t := range flow.FlattenTests(e.d.TestsOf(*o)) {
			if n, ok := t.Threshold(); ok && t.Of == f.Name && n > 0 && n <= most && !slices.Contains(inside, o) {
				figures = append(figures, n)
			}
		}
	}

	slices.Sort(figures)
	if len(figures) == 0 {
		return []int64{min(most, (&group{fields: []flow.Field{f}}).usualValue(0, nil))}
	}
	return append([]int64{figures[0] - 1}, slices.Compact(figures)...)
}
