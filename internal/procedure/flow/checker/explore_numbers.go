package checker

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/solver"
	"gongzhi/internal/slicex"
)

// usualFilingDay is the number of the day on which an example is filed, if its conditions allow it.
const usualFilingDay = 249

// The checker explores a definition with sample forms. This file picks numbers and dates for them that give the
// different results of the conditions and respect the limits between fields.

// group is a set of number or date fields that limits and conditions link to each other. The solver chooses
// their values together.
type group struct {
	d      *flow.Definition
	fields []flow.Field             // the fields in the order of the form; among days, the day of filing is first
	tests  []flow.Test              // the tests without alternatives, each once
	filled map[string][]flow.Values // the cached results of sampleGroup
}

// groupFields divides the number fields, and the dates that matter, into groups linked by tests,
// limits or computations.
func groupFields(d *flow.Definition, tests []flow.Test) (all []*group) {
	fields := append([]flow.Field{{Name: flow.FiledOn, Type: procedure.FieldDate}}, d.Form...)
	leader := map[string]string{}
	find := func(name string) string {
		for leader[name] != "" {
			name = leader[name]
		}
		return name
	}

	link := func(a, b string) {
		if a, b = find(a), find(b); a != b && b != "" {
			leader[a] = b
		}
	}

	for _, f := range fields {
		for _, name := range append(linkedFields(d, f), f.Within) {
			link(f.Name, name)
		}
	}

	for _, t := range tests {
		for _, name := range flow.NamesIn(t) {
			link(t.Of, name)
		}
		if _, _, gap := t.DateOperands(); gap != nil {
			link(t.Of, flow.FiledOn)
		}
	}

	of := map[string]*group{}
	for _, f := range fields {
		name := find(f.Name)
		if !f.IsNumeric() && name != find(flow.FiledOn) {
			continue
		}
		if of[name] == nil {
			of[name] = &group{d: d, filled: map[string][]flow.Values{}}
			all = append(all, of[name])
		}
		if f.Op() == flow.OpAge && d.IsUpdatable(f.Name) { // an update can take it beyond its limit
			f.Most = 0
		}
		of[name].fields = append(of[name].fields, f)
	}

	seen := map[string]bool{}
	for _, t := range tests {
		if g := of[find(t.Of)]; g != nil && !seen[canonicalKey(t)] {
			g.tests, seen[canonicalKey(t)] = append(g.tests, t), true
		}
	}

	return slices.DeleteFunc(all, func(g *group) bool { return g.index(flow.FiledOn) == 0 && len(g.fields) == 1 })
}

// canonicalKey returns the same key for tests on numbers or days that are equivalent or opposite.
func canonicalKey(t flow.Test) string {
	if earlier, later, gap := t.DateOperands(); gap != nil {
		return fmt.Sprintln(earlier, later, gap.AddTo(solver.Epoch), gap.Months())
	}
	if t.Share != nil {
		return fmt.Sprintln(t.Of, t.Share.Of, t.Share.Ratio)
	}
	n, _ := t.Threshold()
	return fmt.Sprintln(t.Of, n)
}

// index returns the position of a field in the group, which is its variable in the solver, or -1.
func (g *group) index(name string) int {
	return slices.IndexFunc(g.fields, func(f flow.Field) bool { return f.Name == name })
}

// fieldSlot is what a stage may do with a field of a group.
type fieldSlot struct {
	value     int64  // the fixed value, or missing; unused if free
	free      bool   // the solver chooses the value
	optional  bool   // it may also be empty
	validated bool   // its bounds apply; the intake does not validate earlier values again
	later     bool   // a later stage fills it in
	computed  bool   // it follows from its sources
	known     string // one character for each test of its bands: 1, 0, or ? if the choices so far do not decide it
}

// boundRules returns the inequalities that the intake enforces on a field. at returns a name's variable, or
// -1 if it is empty.
func boundRules(f flow.Field, at func(name string) int) (all []solver.Inequality) {
	own := at(f.Name)
	switch bound := at(f.Within); {
	case bound >= 0 && f.Type == procedure.FieldDate:
		all = append(all, solver.AtLeastAfter(own, bound, solver.Span{}))
	case bound >= 0:
		all = append(all, solver.AtLeastShare(bound, own, 1, 1, false))
	}

	if f.Ahead != nil { // working days count as days, which they are at least
		all = append(all, solver.AtLeastAfter(own, at(flow.FiledOn), span(flow.Gap{N: f.Ahead.N, Unit: f.Ahead.Unit})))
	}

	switch filed := at(flow.FiledOn); {
	case filed < 0:
	case f.Happened == flow.DuringStage: // no stage opens before the filing
		all = append(all, solver.AtLeastAfter(own, filed, solver.Span{}))
	case f.Happened == flow.ByToday && f.At == "":
		all = append(all, solver.AtLeastAfter(filed, own, solver.Span{}))
	}

	return all
}

// forEachOutcome calls the function each for every feasible outcome: a combination of which fields have values and
// which conditions hold. It passes the outcome as a string of digits, with the solved system.
func (g *group) forEachOutcome(
	slots []fieldSlot, steps *int, each func(outcome string, s solver.System, slots []fieldSlot),
) {
	slots = g.withoutUncomputable(slots)
	if v := slices.IndexFunc(slots, func(s fieldSlot) bool { return s.optional }); v >= 0 {
		slots = slices.Clone(slots)
		slots[v].optional = false
		g.forEachOutcome(slots, steps, each)
		if *steps <= solver.MaxSteps {
			slots[v] = fieldSlot{
				value:    flow.NoNumber,
				later:    slots[v].later,
				computed: slots[v].computed && !slots[v].later,
				known:    slots[v].known,
			}
			g.forEachOutcome(slots, steps, each)
		}
		return
	}

	at := func(name string) int {
		if v := g.index(name); v >= 0 && (slots[v].free || slots[v].value != flow.NoNumber) {
			return v
		}
		return -1
	}

	s, present := solver.System{Least: make([]int64, len(slots)), Most: make([]int64, len(slots)), Steps: steps}, ""
	for v, f := range g.fields {
		present += strconv.Itoa(slicex.CountTrue(at(f.Name) >= 0))
		if at(f.Name) < 0 {
			continue
		}
		s.Least[v], s.Most[v] = f.ValueRange()
		if !slots[v].free {
			s = s.WithBounds(v, slots[v].value, slots[v].value)
		}
		if slots[v].validated {
			s.Rules = append(s.Rules, boundRules(f, at)...)
		}
	}

	var decide func(s solver.System, outcome string, tests []flow.Test)
	decide = func(s solver.System, outcome string, tests []flow.Test) {
		s, ok := s.Solve()
		switch {
		case !ok:
		case len(tests) == 0:
			g.forEachBand(s, slots, outcome, 0, func(outcome string, s solver.System) { each(outcome, s, slots) })
		default:
			for _, c := range splitByTest(s, tests[0], at) {
				decide(c.System, outcome+strconv.Itoa(slicex.CountTrue(c.met)), tests[1:])
			}
		}
	}

	decide(g.withComputed(s, slots, at), present, g.tests)
}

// testBranch is a system in which a test is met, or is not.
type testBranch struct {
	solver.System
	met bool
}

// splitByTest returns variants of s in which the test t is met or not met, ignoring t.Not. A test on an empty field is
// never met. at returns a name's variable, or -1 if the field is empty.
func splitByTest(s solver.System, t flow.Test, at func(name string) int) []testBranch {
	if slices.ContainsFunc(flow.NamesIn(t), func(name string) bool { return at(name) < 0 }) {
		return []testBranch{{s, false}}
	}
	if earlier, later, gap := t.DateOperands(); gap != nil {
		q := solver.AtLeastAfter(at(later), at(earlier), span(*gap))
		return []testBranch{{s.WithRule(q), true}, {s.WithRule(q.Negate()), false}}
	}

	v := at(t.Of)
	if n, ok := t.Threshold(); ok {
		return []testBranch{{s.WithBounds(v, n, math.MaxInt64), true}, {s.WithBounds(v, 0, max(n, 0)-1), false}}
	}
	base := at(t.Share.Of)
	q := solver.AtLeastShare(v, base, t.Share.Num, t.Share.Den, t.Share.Strict)
	some := s.WithBounds(base, 1, math.MaxInt64)

	// If the base is zero, the test of a share is not met.
	return []testBranch{{some.WithRule(q), true}, {some.WithRule(q.Negate()), false}, {s.WithBounds(base, 0, 0), false}}
}

// usualValue returns the value that a rehearsal shows for the variable v where no condition needs another. earlier are
// the values of the variables before it.
func (g *group) usualValue(v int, earlier []int64) int64 {
	if n, ok := g.usualComputedValue(g.fields[v], earlier); ok {
		return n
	}

	switch f := g.fields[v]; {
	case f.Type == procedure.FieldNumber:
		return 60 * f.Scale()
	case f.Type == procedure.FieldMoney:
		return 600_000
	case f.Name == flow.FiledOn:
		return usualFilingDay
	case f.Within != "" && earlier[g.index(f.Within)] != flow.NoNumber:
		return g.afterLegalPeriods(v, earlier, earlier[g.index(f.Within)]+30)
	}

	for _, t := range g.tests {
		if from, to, gap := t.DateOperands(); from == g.fields[v].Name && to == flow.FiledOn {
			return solver.AtLeastAfter(0, v, span(*gap)).Down(earlier[0])
		}
	}

	return earlier[0] + 30
}

// afterLegalPeriods returns day, or the end of a legal period if that is later and a test asks whether the date field v
// lies before it. So the usual way keeps the law.
func (g *group) afterLegalPeriods(v int, earlier []int64, day int64) int64 {
	for _, t := range g.tests {
		from, to, _ := t.DateOperands()
		end := g.index(to)
		if from == g.fields[v].Name && end >= 0 && end < v && endsFixedPeriod(g.fields[end]) {
			day = max(day, earlier[end])
		}
	}
	return day
}

// isArtificialLimit reports whether the bound n on f is so extreme that it stems from the program's default range, not
// from the definition.
func isArtificialLimit(f flow.Field, n int64) bool {
	if f.Type == procedure.FieldDate {
		return n != flow.NoNumber && (n < -2*flow.CenturyDays || n > 2*flow.CenturyDays)
	}
	return f.Most == 0 && n > f.Limit()/10
}

// sampleValues returns sets of values for the fields that the current stage fills in: one set for each outcome of the
// tests, including tests on later fields. If later stages depend on the values, it adds sets at and next to each
// outcome's limits. Of the sets that leave the same outcomes feasible it keeps one. The most usual set comes first.
// steps counts the solver's work.
func (g *group) sampleValues(slots []fieldSlot, steps *int) (all [][]int64) {
	if g.hasComputedField() {
		return g.sampleComputedValues(slots, steps)
	}

	var usual, limits [][]int64
	var outcomes []string
	later := slices.ContainsFunc(slots, func(s fieldSlot) bool { return s.later })

	g.forEachOutcome(slots, steps, func(outcome string, s solver.System, chosen []fieldSlot) {
		now := func(values []int64) []int64 {
			values = slices.Clone(values)
			for v, c := range chosen {
				if c.later || (!c.free && c.value == flow.NoNumber) {
					values[v] = flow.NoNumber
				}
			}
			return values
		}

		witness := now(s.NearestSolution(g.usualValue))
		usual, outcomes = append(usual, witness), append(outcomes, outcome)
		for v, f := range g.fields {
			if !later || !chosen[v].free || chosen[v].later {
				continue
			}
			for _, n := range []int64{s.Least[v], s.Most[v]} {
				if at, ok := s.WithBounds(v, n, n).Solve(); ok && !isArtificialLimit(f, n) {
					for _, beside := range []int64{0, -1, 1} {
						values := now(at.NearestSolution(g.usualValue))
						values[v] += beside
						limits = append(limits, values)
					}
				}
			}
		}
	})

	tried, seen := map[string]bool{}, map[string]bool{"": true} // values without any outcome break a bound
	for i, values := range slices.Concat(usual, limits) {
		if tried[fmt.Sprint(values)] {
			continue
		}
		tried[fmt.Sprint(values)] = true
		var open string
		if later {
			open = g.feasibleOutcomes(slots, values, steps)
		} else {
			open = outcomes[i]
		}
		if !seen[open] {
			all, seen[open] = append(all, values), true
		}
	}

	slices.SortStableFunc(all, func(a, b []int64) int { return g.unusualnessScore(a) - g.unusualnessScore(b) })
	return all
}

// feasibleOutcomes returns, joined into one key, the outcomes still reachable when all fields but those of later stages
// are set to values.
func (g *group) feasibleOutcomes(slots []fieldSlot, values []int64, steps *int) string {
	slots = slices.Clone(slots)
	for v, s := range slots {
		if !s.later {
			slots[v] = fieldSlot{value: values[v], validated: s.validated}
		}
	}
	var open []string
	g.forEachOutcome(slots, steps, func(outcome string, _ solver.System, _ []fieldSlot) {
		open = append(open, outcome)
	})
	slices.Sort(open)
	return strings.Join(slices.Compact(open), " ")
}

// unusualnessScore adds 1 for each value other than usualValue, and more for a zero or an empty field. Values derived
// by formula add 0.
func (g *group) unusualnessScore(values []int64) (n int) {
	for v, value := range values {
		if f := g.fields[v]; f.Computed == nil || g.d.HasUnmodelledSource(f) {
			n += slicex.CountTrue(value == flow.NoNumber, value == flow.NoNumber || (value == 0 && !f.ForStaff()),
				value != g.usualValue(v, values))
		}
	}
	return n
}

// sampleGroup returns, cached, one set of values of g's fields for each way of filling in stage that the tests can tell
// apart. old is the form before the stage; form has the choices and checkboxes after it.
func (e *explorer) sampleGroup(g *group, form, old flow.Values, stage string) []flow.Values {
	slots := make([]fieldSlot, len(g.fields))
	for v, f := range g.fields {
		slots[v].value = flow.NoNumber
		switch {
		case f.Computed != nil && (e.d.IsLater(f.At, stage) || (e.d.IsComputedAt(f, stage) && form.Hold(f.When))):
			slots[v] = e.computedSlot(g, f, form, stage)
		case e.d.IsLater(f.At, stage):
			if slices.Contains(e.tested, f.Name) {
				skippable := slices.ContainsFunc(g.fields, func(o flow.Field) bool {
					return o.Within == f.Name && o.At != f.At
				})
				slots[v] = fieldSlot{
					free:      true,
					validated: true,
					later:     true,
					optional: (f.Optional || len(f.When) > 0 || skippable) &&
						(!slices.Contains(e.summands, f.Name) || len(f.When) > 0),
				}
			}
		case !form.Hold(f.When):
		case f.At == stage || (f.At == "" && f.Name != flow.FiledOn && e.d.Stage(stage).Corrects) ||
			e.d.Stage(stage).Rewrites(f.Name):
			slots[v] = fieldSlot{
				free:      true,
				validated: true,
				optional:  f.Optional && e.isRelevant(f.Name) && !slices.Contains(e.summands, f.Name),
			}
		default:
			slots[v].value = old.Get(f.Name).Number()
		}
	}

	key := fmt.Sprint(slots)
	if g.filled[key] == nil {
		for _, numbers := range g.sampleValues(slots, &e.steps) {
			var values flow.Values
			for v, n := range numbers {
				if n != flow.NoNumber {
					values = append(values, g.fields[v].ValueOfNumber(n))
				}
			}
			g.filled[key] = append(g.filled[key], values)
		}
	}

	return g.filled[key]
}
