package checker

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/solver"
	"gongzhi/internal/slicex"
)

// The checker needs sample values for computed fields. It gives each such field to the solver as a variable that is
// tied to its source fields. It has no model of table rows and identity numbers, so a field that is computed from them
// is a free variable within the range that they allow.

// linkedFields returns the number and date fields that the solver must choose together with the computed field f.
func linkedFields(d *flow.Definition, f flow.Field) (names []string) {
	if f.Type == procedure.FieldDate && f.Computed != nil {
		names = append(names, flow.FiledOn)
	}
	for _, name := range f.Sources() {
		switch source := d.Field(name); source.Type {
		case procedure.FieldDate:
			names = append(names, name, flow.FiledOn)
		case procedure.FieldNumber, procedure.FieldMoney:
			names = append(names, name)
		case procedure.FieldRows:
			if rows := rowCountField(d, name); rows != nil {
				names = append(names, rows.Name)
			}
		}
	}
	return names
}

// rowCountField returns the computed field that counts the rows of a table, or nil.
func rowCountField(d *flow.Definition, rows string) *flow.Field {
	return slicex.Locate(d.Form, func(f flow.Field) bool { return f.Op() == flow.OpCount && f.Computed.Of[0] == rows })
}

// trackComputed adds computed fields and their sources to e.tested, and to e.summands the sources for
// which empty equals 0.
func (e *explorer) trackComputed() {
	var more []string
	for _, f := range e.d.Form {
		if f.Computed != nil && f.Op() != flow.OpSum {
			e.tested = append(e.tested, linkedFields(e.d, f)...)
		}
		if f.Computed != nil {
			more = append(append(more, f.Name), f.Sources()...)
		}
		if f.Computed != nil && f.Within != "" {
			e.tested = append(e.tested, f.Within)
		}
	}

	for _, name := range more {
		f := e.d.Field(name)
		bounds := slices.ContainsFunc(e.d.Form, func(o flow.Field) bool { return o.Within == name })
		if !e.isRelevant(name) && f.Least == 0 && !bounds && f.Computed == nil {
			e.summands = append(e.summands, name)
		}
	}

	e.tested = append(e.tested, more...)
}

// computedSlot returns how the solver treats a field that this or a later stage computes: as a fixed value, as empty,
// or as following from its sources. form has the choices, rows and identity numbers.
func (e *explorer) computedSlot(g *group, f flow.Field, form flow.Values, stage string) fieldSlot {
	later := e.d.IsLater(f.At, stage)
	slot := fieldSlot{
		free:      true,
		validated: true,
		later:     later,
		computed:  true,
		optional: (f.Optional &&
			slices.Contains([]flow.Op{flow.OpQuotient, flow.OpAge, flow.OpDays, flow.OpBands}, f.Op()) &&
			!e.d.HasUnmodelledSource(f)) ||
			(later && len(f.When) > 0),
	}

	for _, t := range flow.FlattenTests(f.BandTests()) {
		if source := e.d.Field(t.Of); g.index(t.Of) >= 0 || e.d.IsLater(source.At, stage) {
			slot.known += "?"
		} else {
			slot.known += strconv.Itoa(slicex.CountTrue(form.MeetsIgnoringNot(t)))
		}
	}

	if !e.d.HasUnmodelledSource(f) {
		return slot
	}

	switch source := e.d.Field(f.Computed.Of[0]); {
	case later && source.Type == procedure.FieldID:
		slot.optional = slot.optional || source.Optional || len(source.When) > 0
	case later:
		slot.computed = !source.Optional && len(source.When) == 0 // otherwise there may be no rows
	case form.Get(source.Name).Is == "" && source.Type == procedure.FieldID:
		return fieldSlot{value: flow.NoNumber}
	case form.Get(source.Name).Is == "":
		return fieldSlot{value: 0, validated: true}
	}

	return slot
}

// withoutUncomputable returns slots in which each computed field with an empty source is empty too, unless
// the field is a sum.
func (g *group) withoutUncomputable(slots []fieldSlot) []fieldSlot {
	for v, f := range g.fields {
		empty := func(name string) bool { return g.index(name) >= 0 && slots[g.index(name)].isEmpty() }
		if slots[v].computed && f.Op() != flow.OpSum && slices.ContainsFunc(f.Computed.Of, empty) {
			slots = slices.Clone(slots)
			slots[v] = fieldSlot{value: flow.NoNumber, later: slots[v].later}
		}
	}
	return slots
}

func (s fieldSlot) isEmpty() bool { return !s.free && s.value == flow.NoNumber }

// withComputed returns the system with the constraints between computed fields and their sources, except for bands.
func (g *group) withComputed(system solver.System, slots []fieldSlot, at func(name string) int) solver.System {
	for v, f := range g.fields {
		if !slots[v].computed || f.Op() == flow.OpBands {
			continue
		}

		var in []int
		for _, name := range f.Computed.Of {
			if at(name) >= 0 {
				in = append(in, at(name))
			}
		}

		switch {
		case g.d.HasUnmodelledSource(f):
			system = g.withRows(system, f, at)
		case slots[v].isEmpty() && f.Op() == flow.OpQuotient:
			system = system.WithBounds(in[1], 0, 0)
		case slots[v].isEmpty() && f.Op() == flow.OpDays:
			system = system.WithRule(solver.AtLeastAfter(in[0], in[1], solver.Span{Days: 1}))
		case f.Op() == flow.OpDays:
			system = system.WithRule(solver.AtLeastAfter(in[1], in[0], solver.Span{}))
			system.Formulas = append(system.Formulas, solver.Formula{
				Op:    solver.Days,
				Out:   v,
				In:    []int{in[1], in[0]},
				Apply: func(of []int64) int64 { return flow.CountDays(of[1], of[0]) },
			})
		case slots[v].isEmpty():
			system = system.WithRule(solver.AtLeastAfter(in[0], at(flow.FiledOn), solver.Span{Days: 1}))
		case f.Op() == flow.OpAfter:
			system.Rules = slices.Concat(system.Rules, solver.ExactlyAfter(v, in[0], span(f.Computed.Period.ToGap())))
		case f.Op() == flow.OpAge:
			system.Formulas = append(system.Formulas, solver.Formula{
				Op:    solver.Age,
				Out:   v,
				In:    []int{at(flow.FiledOn), in[0]},
				Apply: func(of []int64) int64 { return flow.AgeOn(solver.DayOf(of[1]), solver.DayOf(of[0])) },
			})
		default:
			if f.Op() == flow.OpQuotient {
				system = system.WithBounds(in[1], 1, math.MaxInt64)
			}
			apply := g.d.ArithmeticFunc(f)
			system.Formulas = append(system.Formulas, solver.Formula{
				Op:    solverOperator(f.Op()),
				Out:   v,
				In:    in,
				Apply: func(of []int64) int64 { n, _ := apply(of); return f.Computed.CapResult(n) },
				Limit: f.Computed.AtMost,
			})
		}
	}
	return system
}

// solverOperator returns what the solver needs to know of an arithmetic operation.
func solverOperator(op flow.Op) solver.Operator {
	switch op {
	case flow.OpSum:
		return solver.Sum
	case flow.OpDifference:
		return solver.Difference
	case flow.OpQuotient:
		return solver.Quotient
	}
	return solver.Rising
}

// withRows returns s with the bounds that a table puts on f, which counts the table's rows or adds up
// one of its columns.
func (g *group) withRows(s solver.System, f flow.Field, at func(name string) int) solver.System {
	rows, v := g.d.Field(f.Computed.Of[0]), at(f.Name)
	if rows.Type == procedure.FieldChoices {
		return s.WithBounds(v, max(rows.Least, 1), min(rows.Limit(), int64(len(rows.Choices))))
	}
	if rows.Type != procedure.FieldRows {
		return s
	}

	fewest, column := max(rows.Least, 1), g.d.SummedColumn(f.Computed)
	if column == nil {
		return s.WithBounds(v, fewest, rows.Limit())
	}
	least, most := column.ValueRange()
	if column.Optional {
		least = 0
	}

	if n := rowCountField(g.d, rows.Name); n != nil && at(n.Name) >= 0 {
		s = s.WithRule(solver.AtLeastShare(at(n.Name), v, 1, most, false))
		if least > 0 {
			s = s.WithRule(solver.AtLeastShare(v, at(n.Name), least, 1, false))
		}
	}

	return s.WithBounds(v, fewest*least, rows.Limit()*most)
}

// forEachBand tries every combination of bands for the banded fields from index v on, and calls the function each for
// each solvable one. outcome has one digit for each field and test (see forEachOutcome); the callback gets it with the
// chosen bands appended.
func (g *group) forEachBand(
	s solver.System, slots []fieldSlot, outcome string, v int, each func(outcome string, s solver.System),
) {
	for v < len(slots) && (!slots[v].computed || g.fields[v].Op() != flow.OpBands) {
		v++
	}

	if v == len(slots) {
		if len(s.Formulas) == 0 || s.FindSolution(g.usualValue) != nil {
			each(outcome, s)
		}
		return
	}

	known := slots[v].known
	for i, b := range g.fields[v].Computed.Bands {
		may, must := true, true
		for _, t := range b.When {
			some, surely := false, false
			for _, leaf := range flow.FlattenTests([]flow.Test{t}) {
				met := known[0]
				known = known[1:]
				if g.index(leaf.Of) >= 0 {
					isLeaf := func(o flow.Test) bool { return canonicalKey(o) == canonicalKey(leaf) }
					met = outcome[len(slots)+slices.IndexFunc(g.tests, isLeaf)]
				}
				holds := met != '?' && (met == '1') != leaf.Not
				some, surely = some || holds || met == '?', surely || holds
			}
			may, must = may && some, must && surely
		}

		if may && !slots[v].isEmpty() {
			if next, ok := s.WithBounds(v, b.Value, b.Value).Solve(); ok {
				g.forEachBand(next, slots, fmt.Sprint(outcome, ",", i), v+1, each)
			}
		}

		if must {
			return
		}
	}

	if slots[v].isEmpty() {
		g.forEachBand(s, slots, outcome, v+1, each)
	}
}

func (g *group) hasComputedField() bool {
	return slices.ContainsFunc(g.fields, func(f flow.Field) bool { return f.Computed != nil })
}

// sampleComputedValues returns sample values for a group with computed fields: one solution for each outcome (see
// forEachOutcome) of the fields filled in now. If later stages depend on them, it adds solutions with each such field
// at and next to its limits, and the others as low and as high as possible. steps counts the solver's work.
func (g *group) sampleComputedValues(slots []fieldSlot, steps *int) (all [][]int64) {
	now := g.withEmptySlots(slots, func(v int) bool { return slots[v].later })
	later := slices.ContainsFunc(slots, func(s fieldSlot) bool { return s.later })
	tried, seen := map[string]bool{}, map[string]bool{}

	add := func(outcome string, s solver.System, chosen []fieldSlot, wanted func(int, []int64) int64) {
		values := s.FindSolution(wanted)
		for v := range values {
			if chosen[v].isEmpty() {
				values[v] = flow.NoNumber
			}
		}
		if values == nil || tried[fmt.Sprint(values)] {
			return
		}
		tried[fmt.Sprint(values)] = true
		if later {
			outcome += g.feasibleOutcomesByStage(slots, values, steps)
		}
		if !seen[outcome] {
			all, seen[outcome] = append(all, values), true
		}
	}

	g.forEachOutcome(now, steps, func(outcome string, s solver.System, chosen []fieldSlot) {
		add(outcome, s, chosen, g.usualValue)
	})

	if later {
		limits := g.limitsForLater(slots, steps, func(values []int64) {
			g.forEachOutcome(now, steps, func(outcome string, s solver.System, chosen []fieldSlot) {
				for v, n := range values {
					if n != flow.NoNumber && !chosen[v].isEmpty() {
						s = s.WithBounds(v, n, n)
					}
				}
				add(outcome, s, chosen, g.usualValue)
			})
		})
		g.forEachOutcome(now, steps, func(outcome string, s solver.System, chosen []fieldSlot) {
			for _, wanted := range []func(int, []int64) int64{g.lowestValue, g.highestValue} {
				add(outcome, s, chosen, wanted)
				for _, l := range limits {
					add(outcome, s.WithBounds(int(l[0]), l[1], l[1]), chosen, wanted)
				}
			}
		})
	}

	slices.SortStableFunc(all, func(a, b []int64) int { return g.unusualnessScore(a) - g.unusualnessScore(b) })
	return all
}

// withEmptySlots returns a copy of slots in which the slot at index v has no value if empty(v) is true.
func (g *group) withEmptySlots(slots []fieldSlot, empty func(v int) bool) []fieldSlot {
	cut := slices.Clone(slots)
	for v := range cut {
		if empty(v) {
			cut[v] = fieldSlot{value: flow.NoNumber}
		}
	}
	return cut
}

// slotsAfterLaterStages returns the slots as each later stage would leave them.
func (g *group) slotsAfterLaterStages(slots []fieldSlot) (all [][]fieldSlot) {
	var stages []string
	for v, f := range g.fields {
		if slots[v].later && !slices.Contains(stages, f.At) {
			stages = append(stages, f.At)
			all = append(all, g.withEmptySlots(slots, func(o int) bool {
				return slots[o].later && g.d.IsLater(g.fields[o].At, f.At)
			}))
		}
	}
	return all
}

// feasibleOutcomesByStage concatenates the results of feasibleOutcomes after each later stage.
func (g *group) feasibleOutcomesByStage(slots []fieldSlot, values []int64, steps *int) (open string) {
	for _, cut := range g.slotsAfterLaterStages(slots) {
		open += "|" + g.feasibleOutcomes(cut, values, steps)
	}
	return open
}

// limitsForLater returns pairs of a field's index and a value to try now, at or next to a limit that later stages put
// on that field. For each outcome of a later stage, it also calls witness with values that lead there; fields that no
// later stage reads are missing.
func (g *group) limitsForLater(slots []fieldSlot, steps *int, witness func([]int64)) (all [][2]int64) {
	var read []string
	isLater := func(name string) bool { return g.index(name) >= 0 && slots[g.index(name)].later }
	for _, f := range g.fields {
		if isLater(f.Name) {
			read = append(append(read, f.Within), linkedFields(g.d, f)...)
		}
	}

	for _, t := range g.tests {
		if slices.ContainsFunc(flow.NamesIn(t), isLater) {
			read = append(read, flow.NamesIn(t)...)
		}
	}

	told := map[string]bool{}
	for _, cut := range g.slotsAfterLaterStages(slots) {
		g.forEachOutcome(cut, steps, func(_ string, s solver.System, chosen []fieldSlot) {
			values := s.FindSolution(g.usualValue)
			for v := range values {
				if f := g.fields[v]; !chosen[v].free || chosen[v].later || !slices.Contains(read, f.Name) {
					values[v] = flow.NoNumber
					continue
				}
				for _, n := range []int64{s.Least[v], s.Least[v] - 1, s.Most[v], s.Most[v] + 1} {
					if pair := [2]int64{
						int64(v),
						n,
					}; !isArtificialLimit(g.fields[v], n) &&
						!slices.Contains(all, pair) {
						all = append(all, pair)
					}
				}
			}
			if !told[fmt.Sprint(values)] {
				told[fmt.Sprint(values)] = true
				witness(values)
			}
		})
	}

	return all
}

// lowestValue returns the lowest value to try for the variable v: 0 for a number, and usualValue for a date.
func (g *group) lowestValue(v int, earlier []int64) int64 {
	if g.fields[v].Type == procedure.FieldDate {
		return g.usualValue(v, earlier)
	}
	return 0
}

// highestValue returns the highest value to try for the variable v: its field's limit, or its usual value
// if that is higher.
func (g *group) highestValue(v int, earlier []int64) int64 {
	return max(g.fields[v].Most, g.usualValue(v, earlier))
}

// usualComputedValue is usualValue for a count of cases or rows, or for a date that an age is computed from; ok
// is false otherwise.
func (g *group) usualComputedValue(f flow.Field, earlier []int64) (n int64, ok bool) {
	isItsAge := func(o flow.Field) bool { return o.Op() == flow.OpAge && o.Computed.Of[0] == f.Name }
	switch {
	case f.Op() == flow.OpCases:
		return 0, true
	case f.Op() == flow.OpCount:
		return 3, true
	case slices.ContainsFunc(g.fields, isItsAge):
		return earlier[0] - flow.CenturyDays*3/5 - 100, true
	}
	return 0, false
}

// markBands returns the coverage marks of the bands that apply in a stage's form, and records them as reached.
func (e *explorer) markBands(form flow.Values, stage string) (marks []string) {
	for _, f := range e.d.Form {
		if f.Op() == flow.OpBands && f.At == stage && form.Get(f.Name).Is != "" {
			marks = append(marks, bandMark(f, f.Computed.MatchingBand(form)))
			e.reached[marks[len(marks)-1]] = true
		}
	}
	return marks
}

// bandMark returns the coverage mark of a field's ith band.
func bandMark(f flow.Field, i int) string { return fmt.Sprint(f.Name, " band ", i) }

func (e *explorer) reportUnreachableBands() {
	for _, f := range e.d.Form {
		if f.Op() != flow.OpBands || (f.At != "" && !e.reached[f.At]) {
			continue
		}
		e.at = flow.Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
		for i, b := range f.Computed.Bands {
			if !e.reached[bandMark(f, i)] {
				e.addFlaw("computed.band", "第 %d 档（%s）始终不会适用：其条件无法满足，或已被前面的档次覆盖",
					i+1, f.FormatValue(b.Value))
			}
		}
	}
}

// computedDateRules returns the inequalities that preserve the ages and computed dates of a form when
// its days are moved.
func computedDateRules(d *flow.Definition, form flow.Values, at func(name string) int) (all []solver.Inequality) {
	for _, f := range d.Form {
		if (f.Op() != flow.OpAge && f.Op() != flow.OpAfter && f.Op() != flow.OpDays) || at(f.Computed.Of[0]) < 0 {
			continue
		}
		switch source, years := at(f.Computed.Of[0]), form.Get(f.Name).Number(); {
		case years == flow.NoNumber:
		case f.Op() == flow.OpDays:
			all = append(all, solver.ExactlyAfter(at(f.Computed.Of[1]), source, solver.Span{Days: int(years) - 1})...)
		case f.Op() == flow.OpAfter:
			all = append(all, solver.ExactlyAfter(at(f.Name), source, span(f.Computed.Period.ToGap()))...)
		default:
			all = append(
				all,
				solver.AtLeastAfter(at(flow.FiledOn), source, span(flow.Gap{N: int(years), Unit: calendar.Year})),
				solver.AtLeastAfter(at(flow.FiledOn), source, span(flow.Gap{N: int(years) + 1, Unit: calendar.Year})).
					Negate(),
			)
		}
	}
	return all
}
