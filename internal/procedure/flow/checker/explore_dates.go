package checker

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/solver"
)

// The example paths (Way) that the checker finds have dates around a fixed day. This file moves them to the present.

// ShiftToToday returns a copy of w for a case that is filed today, with its dates moved so that every test keeps its
// result. It returns w unchanged if w has no day of filing, or if the path is possible only in another month.
func ShiftToToday(d *flow.Definition, w flow.Way, today calendar.Date) flow.Way {
	filed := w.Form.Get(flow.FiledOn).Number()
	if filed == flow.NoNumber {
		return w
	}

	g := groupFields(d, flow.FlattenTests(d.AllTests()))[0]
	g.fields = slices.DeleteFunc(g.fields, func(f flow.Field) bool { return f.Type != procedure.FieldDate })
	dated := w
	dated.Form, dated.Steps = slices.Clone(w.Form), slices.Clone(w.Steps)
	forms := []flow.Values{dated.Form}
	for i := range dated.Steps {
		dated.Steps[i].Form = slices.Clone(dated.Steps[i].Form)
		forms = append(forms, dated.Steps[i].Form)
	}

	s := solver.System{Steps: new(int)}
	var days []flow.Value // one variable for each day that a field has on the way
	variable := func(v flow.Value) int {
		return slices.IndexFunc(days, func(o flow.Value) bool { return o.Name == v.Name && o.Is == v.Is })
	}
	for _, form := range forms {
		at := func(name string) int { return variable(form.Get(name)) }
		var rules []solver.Inequality
		for _, f := range g.fields {
			if v := form.Get(f.Name); v.Is != "" && variable(v) < 0 {
				least, most := f.ValueRange()
				if f.Name == flow.FiledOn {
					least, most = solver.DayNumber(today), solver.DayNumber(today)
				}
				days = append(days, v)
				s.Least = append(s.Least, least)
				s.Most = append(s.Most, most)
				rules = append(rules, boundRules(f, at)...)
			}
		}

		for _, t := range g.tests {
			if earlier, later, gap := t.DateOperands(); gap != nil && at(earlier) >= 0 && at(later) >= 0 {
				q := solver.AtLeastAfter(at(later), at(earlier), span(*gap))
				if !form.MeetsIgnoringNot(t) {
					q = q.Negate()
				}
				rules = append(rules, q)
			}
		}

		s.Rules = slices.Concat(s.Rules, rules, computedDateRules(d, form, at))
	}

	s, ok := s.Solve()
	if !ok {
		return w
	}

	moved := s.NearestSolution(func(v int, _ []int64) int64 {
		return days[v].Number() - filed + solver.DayNumber(today)
	})
	for _, form := range forms {
		for i, v := range form {
			if at := variable(v); at >= 0 {
				form[i] = g.fields[g.index(v.Name)].ValueOfNumber(moved[at])
			}
		}
	}

	return dated
}
