package definitions

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

// Computed fields: an evaluator that shares no code with the intake, and generators that put their sources on both
// sides of each limit.

// computedValue returns the value of a computed field as JSON has it; nil: it has none. possible is false
// if it has none although its sources are filled in. The form has dayOfFiling. A count of cases is taken as
// it stands in the form.
func computedValue(d *flow.Definition, f flow.Field, form sim.Object) (value any, possible bool) {
	c := f.Computed
	if c.Op == flow.OpBands {
		if i := slices.IndexFunc(c.Bands, func(b flow.Band) bool { return holds(d, b.When, form, nil) }); i >= 0 {
			return float64(c.Bands[i].Value), true
		}
		return nil, false
	}

	first := form[c.Of[0]]
	rows, _ := first.([]any)
	switch {
	case c.Op == flow.OpCount:
		return float64(len(rows)), true
	case c.Op == flow.OpSum:
		var sum float64
		for _, row := range rows {
			n, _ := row.(map[string]any)[c.Column].(float64)
			sum += n
		}
		for _, name := range c.Of {
			n, _ := form[name].(float64)
			sum += n
		}
		return capped(sum, c), true
	case first == nil:
		return nil, true
	case c.Op == flow.OpCases:
		n, _ := form[f.Name].(float64)
		return n, true
	case c.Op == flow.OpAfter:
		day, _ := calendar.ParseDate(fmt.Sprint(first)) // the generator or the intake has made sure of it
		return moved(day, c.Period.N, c.Period.Unit).String(), true
	case c.Op == flow.OpAge:
		return fullYears(fmt.Sprint(first), form[dayOfFiling])
	case form[c.Of[1]] == nil:
		return nil, true
	case c.Op == flow.OpDays:
		from, _ := time.Parse(time.DateOnly, fmt.Sprint(first))
		to, _ := time.Parse(time.DateOnly, fmt.Sprint(form[c.Of[1]]))
		return to.Sub(from).Hours()/24 + 1, !to.Before(from)
	}

	return arithmetic(d, f, form)
}

// fullYears is the age on a day, from a date or an identity number.
func fullYears(born string, on any) (years any, possible bool) {
	if len(born) > len(time.DateOnly) {
		born = born[6:10] + "-" + born[10:12] + "-" + born[12:14]
	}
	n := 0
	for gapHasPassed(born, on, flow.Gap{N: n + 1, Unit: calendar.Year}) {
		n++
	}
	if born > fmt.Sprint(on) {
		return nil, false
	}
	return float64(n), true
}

// arithmetic computes a difference, a product or a quotient with exact fractions, and rounds the result down.
func arithmetic(d *flow.Definition, f flow.Field, form sim.Object) (value any, possible bool) {
	scale := func(f *flow.Field) int64 {
		if f.Type == procedure.FieldMoney {
			return 100
		}
		return int64(math.Pow10(f.Places))
	}

	operand := func(name string) *big.Rat { return big.NewRat(int64(form[name].(float64)), scale(d.Field(name))) }
	a, b := operand(f.Computed.Of[0]), operand(f.Computed.Of[1])
	switch {
	case f.Computed.Op == flow.OpDifference:
		a.Sub(a, b)
	case f.Computed.Op == flow.OpProduct:
		a.Mul(a, b)
	case b.Sign() == 0:
		return nil, false
	default:
		a.Quo(a, b)
	}

	a.Mul(a, big.NewRat(scale(&f), 1))
	n, _ := new(big.Int).Quo(a.Num(), a.Denom()).Float64()
	return capped(max(n, 0), f.Computed), true
}

func capped(n float64, c *flow.Computed) float64 {
	if c.AtMost == 0 {
		return n
	}
	return min(n, float64(c.AtMost))
}

func moved(day calendar.Date, n int, unit calendar.Unit) calendar.Date {
	if months := map[calendar.Unit]int{calendar.Month: 1, calendar.Year: 12}[unit]; months > 0 {
		return day.AddMonths(n * months)
	}
	return day.AddDays(n)
}

// dated returns a copy of a form with the day of filing, for conditions and ages.
func (f formFiller) dated(form sim.Object) sim.Object {
	form = maps.Clone(form)
	form[dayOfFiling] = f.filed.String()
	return form
}

// compute puts a computed field into a form, and reports whether the intake takes it. The server ignores it, but
// steering reads it.
func (f formFiller) compute(field flow.Field, form sim.Object) (lawful bool) {
	delete(form, field.Name)
	if !holds(f.def, field.When, form, nil) {
		return true
	}
	value, possible := computedValue(f.def, field, f.dated(form))
	if value == nil {
		return possible || field.Optional
	}
	form[field.Name] = value
	n, numeric := value.(float64)
	bound, bounded := form[field.Within].(float64)
	return !numeric ||
		(n >= float64(field.Least) && n <= float64(f.schema.Properties[field.Name].Maximum) && (!bounded || n <= bound))
}

// maxFillings is how often a form is filled in anew because a computed field is out of its bounds.
const maxFillings = 500

// fill makes a form a lawful one for a stage; the empty stage is the filing.
func (f formFiller) fill(form sim.Object, stage string) {
	old := maps.Clone(form)
	for n := 0; !f.fillOnce(form, stage) && n < maxFillings; n++ {
		clear(form)
		maps.Copy(form, old)
	}
}

// tests lists the conditions of lines, answers and bands.
func (f formFiller) tests() (all []flow.Test) {
	for _, l := range f.def.Lines() {
		all = append(all, l.When...)
		for _, a := range cmp.Or(l.Ask, &flow.Stage{}).Answers {
			all = append(all, a.When...)
		}
	}
	for _, field := range f.def.Form {
		for _, b := range cmp.Or(field.Computed, &flow.Computed{}).Bands {
			all = append(all, b.When...)
		}
	}
	return withAlternatives(all)
}

// computedFrom lists the fields that are computed from one.
func (f formFiller) computedFrom(name string) []flow.Field {
	return slices.DeleteFunc(slices.Clone(f.def.Form), func(o flow.Field) bool {
		return o.Computed == nil || !slices.Contains(o.Computed.Of, name)
	})
}

// scattered is a number of any order of magnitude up to a few times the usual one, so that what is computed from it
// varies as widely.
func (f formFiller) scattered(field flow.Field, usual int) int {
	n := f.w.Between(0, max(3, 10*usual/sim.Pick(f.w, []int{1, 3, 10, 10, 30, 100, 1000})))
	return int(max(field.Least, min(int64(n), cmp.Or(field.Most, math.MaxInt64))))
}

// rows are a few rows. Where something is computed from them, their number and their figures vary.
func (f formFiller) rows(field flow.Field, most int) any {
	serial := f.w.Between(1, 800)
	varied := len(f.computedFrom(field.Name)) > 0
	if varied {
		field.Least = max(field.Least, int64(f.w.Between(1, min(most, 6))))
		field.Most = field.Least
	}

	rows := field.Sample(serial).([]any)
	for _, row := range rows {
		cells := row.(map[string]any)
		for _, column := range field.Columns {
			if usual, numeric := cells[column.Name].(float64); numeric && varied {
				cells[column.Name] = float64(f.scattered(column, 3*int(usual)))
			}
			if column.Happened != "" { // the sample's day may lie ahead
				cells[column.Name] = f.filed.String()
			}
		}
	}

	return rows
}

// criticalDays are the values of a date, or of the day of birth in an identity number, at which a condition or an
// age's bound changes.
func (f formFiller) criticalDays(field flow.Field, form sim.Object) (days []calendar.Date) {
	form = f.dated(form)
	add := func(from string, n int, unit calendar.Unit) {
		if day, err := calendar.ParseDate(fmt.Sprint(form[cmp.Or(from, dayOfFiling)])); err == nil {
			days = append(days, moved(day, n, unit))
		}
	}

	var ages []string
	for _, o := range f.computedFrom(field.Name) {
		if o.Computed.Op != flow.OpAge {
			continue
		}
		ages = append(ages, o.Name)
		add("", -int(cmp.Or(o.Least, min(cmp.Or(o.Most, 40), 40))), calendar.Year)
		if o.Most > 0 {
			add("", -int(o.Most)-1, calendar.Year)
		}
	}

	for _, t := range f.tests() {
		gap, sign := cmp.Or(t.After, t.Before, &flow.Gap{}), 1
		if t.Before != nil {
			sign = -1
		}
		switch {
		case gap.N > 0 && t.Of == field.Name:
			add(gap.Of, sign*gap.N, gap.Unit)
		case gap.Of == field.Name:
			add(t.Of, -sign*gap.N, gap.Unit)
		case !slices.Contains(ages, t.Of):
		case t.AtLeast != nil:
			add("", -int(*t.AtLeast), calendar.Year)
		case t.MoreThan != nil:
			add("", -int(*t.MoreThan)-1, calendar.Year)
		}
	}

	return days
}

// criticalDay is one of the critical days, or a day on either side of it.
func (f formFiller) criticalDay(field flow.Field, form sim.Object) (day calendar.Date, found bool) {
	days := f.criticalDays(field, form)
	if len(days) == 0 {
		return day, false
	}
	return sim.Pick(f.w, days).AddDays(sim.Pick(f.w, []int{-20, -1, 0, 0, 1, 20})), true
}

// card is an identity number. Where the person's cases are counted without a bound, it is often that of an
// earlier applicant.
func (f formFiller) card(field flow.Field, form sim.Object) any {
	l, key := f.w.Library(), f.def.Name+"/"+field.Name
	counted := slices.ContainsFunc(f.computedFrom(field.Name), func(o flow.Field) bool {
		return o.ForStaff() && o.Most == 0
	})
	if counted && l.Cards[key] != nil && f.w.Chance(40) {
		return l.Cards[key]
	}
	l.Cards[key] = field.Sample(f.w.Between(1, 800))
	if len(f.computedFrom(field.Name)) > 0 {
		if born, found := f.criticalDay(field, form); found && !born.After(f.filed) {
			l.Cards[key] = identity.NewCard("990101", born, f.w.Between(1, 800))
		}
	}
	return l.Cards[key]
}

// checkComputed compares the stored values of computed fields with the evaluator's, where the form shows what they
// are computed from.
func (d *definitionCase) checkComputed() {
	form := d.Form()
	form[dayOfFiling] = calendar.DateOf(d.Case.Case.StartedAt).String()
	hidden := func(name string) bool { return form[name] == nil && len(d.def.Field(name).Only) > 0 }
	for _, f := range d.def.Form {
		if f.Computed == nil || (form[f.Name] == nil && (f.At != "" || !holds(d.def, f.When, form, nil))) {
			continue
		}
		if f.Computed.Op == flow.OpAge && isUpdated(d.def, f) { // it counts to the day of its last update
			continue
		}
		want, _ := computedValue(d.def, f, form)
		if want != form[f.Name] && !hidden(f.Name) && !slices.ContainsFunc(sourcesOf(f), hidden) {
			if d.followsDueStandard(f.Name, form) {
				continue
			}
			d.Failf("definition.computed", "%s is %v, and its sources give %v", f.Name, form[f.Name], want)
		}
	}
}

// sourcesOf names the fields from which a field is computed.
func sourcesOf(f flow.Field) []string {
	sources := slices.Clone(f.Computed.Of)
	for _, b := range f.Computed.Bands {
		for _, t := range withAlternatives(b.When) {
			sources = append(sources, t.Of)
		}
	}
	return sources
}

// figuresOf returns the figures of a line's vote under the names that conditions use.
func figuresOf(line string, r *procedure.VoteResult) sim.Object {
	if r == nil {
		return nil
	}
	return sim.Object{
		line + ".all":    float64(r.All),
		line + ".cast":   float64(r.Cast),
		line + ".agreed": float64(r.Agreed),
		line + ".seated": float64(r.Seated),
	}
}

// addComputed gives a random definition the part of its amount that the items do not account for.
func (a *author) addComputed() {
	a.def.Form = append(
		a.def.Form,
		flow.Field{
			Name:     "itemised",
			Title:    "明细合计",
			Type:     procedure.FieldMoney,
			Computed: &flow.Computed{Op: flow.OpSum, Of: []string{"items"}, Column: "price"},
		},
		flow.Field{
			Name:     "rest",
			Title:    "未列明的金额",
			Type:     procedure.FieldMoney,
			Computed: &flow.Computed{Op: flow.OpDifference, Of: []string{"amount", "itemised"}},
		},
	)
}
