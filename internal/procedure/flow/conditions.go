package flow

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// This file has helpers for the conditions (Test) in a definition, such as "the date is at least 30 days after the
// filing".

// FiledOn names the value that holds the day of filing. The server adds it to the values that the workflow receives, so
// the workflow reads no clock to evaluate a condition. No field can have this name.
const FiledOn = "@filed"

// Gap is the minimum time between two dates in a condition, such as "at least 30 days after the filing". A month from
// 31 January ends on the last day of February.
type Gap struct {
	N    int           `json:"n" doc:"the number of units"`
	Unit calendar.Unit `json:"unit" enum:"day,month,year" doc:"the unit, counted by the calendar"`
	Of   string        `json:"of,omitempty" doc:"the other date field; absent: the day of filing"`
}

// Months is the length of a gap in months; 0 for one in days.
func (g Gap) Months() int {
	switch g.Unit {
	case calendar.Month:
		return g.N
	case calendar.Year:
		return 12 * g.N
	}
	return 0
}

// AddTo returns the day that lies the gap after day.
func (g Gap) AddTo(day calendar.Date) calendar.Date {
	if n := g.Months(); n != 0 {
		return day.AddMonths(n)
	}
	return day.AddDays(g.N)
}

// DateOperands returns the names of the earlier and the later day of a test on dates. gap is nil for any other test.
func (t Test) DateOperands() (earlier, later string, gap *Gap) {
	switch {
	case t.Before != nil:
		return t.Of, cmp.Or(t.Before.Of, FiledOn), t.Before
	case t.After != nil:
		return cmp.Or(t.After.Of, FiledOn), t.Of, t.After
	}
	return "", "", nil
}

// Threshold returns the smallest number that meets a test against a constant; ok is false for any other test.
func (t Test) Threshold() (n int64, ok bool) {
	switch {
	case t.AtLeast != nil:
		return *t.AtLeast, true
	case t.MoreThan != nil:
		return *t.MoreThan + 1, true
	}
	return 0, false
}

// FlattenTests returns the tests and their alternatives as one list, without nesting.
func FlattenTests(tests []Test) (all []Test) {
	for _, t := range tests {
		alternatives := t.Or
		t.Or = nil
		all = append(append(all, t), FlattenTests(alternatives)...)
	}
	return all
}

// NamesIn returns the names that tests read.
func NamesIn(tests ...Test) (names []string) {
	for _, t := range FlattenTests(tests) {
		switch earlier, later, gap := t.DateOperands(); {
		case gap != nil:
			names = append(names, earlier, later)
		case t.Share != nil:
			names = append(names, t.Of, t.Share.Of)
		default:
			names = append(names, t.Of)
		}
	}
	return names
}

// isExtended reports whether the test has a strict limit, compares dates or has alternatives.
func (t Test) isExtended() bool {
	return t.MoreThan != nil || t.Before != nil || t.After != nil || len(t.Or) > 0
}

// AllTests returns the tests of all conditions in d.
func (d *Definition) AllTests() []Test {
	all := slices.Concat(d.Discreet, d.Urgent)
	for _, f := range d.Form {
		all = slices.Concat(all, f.When, f.BandTests())
	}
	for _, clock := range d.Clocks {
		for _, p := range clock.Within {
			all = append(all, p.When...)
		}
	}
	for _, l := range d.Lines() {
		all = append(all, d.TestsOf(*l)...)
	}
	return all
}

// determines reports whether the result of a test is certain when only the values of the names for which known
// is true are given.
func (vs Values) determines(t Test, known func(name string) bool) bool {
	readable := func(t Test) bool {
		return !slices.ContainsFunc(NamesIn(t), func(name string) bool { return name != FiledOn && !known(name) })
	}
	return readable(t) || slices.ContainsFunc(FlattenTests([]Test{t}), func(one Test) bool {
		return readable(one) && vs.Hold([]Test{one})
	})
}

// describeWithAlternatives describes a test and its alternatives, in brackets unless it is the only test.
func (d *Definition) describeWithAlternatives(t Test, alone bool) string {
	words := d.describeTest(t)
	for _, o := range t.Or {
		words += "，或者" + d.describeTest(o)
	}
	if len(t.Or) > 0 && !alone {
		return "（" + words + "）"
	}
	return words
}

// describeThreshold describes a test against a constant. An amount one fen above whole yuan reads as «more
// than» those yuan.
func describeThreshold(t Test, f Field) string {
	n, _ := t.Threshold()
	exceeds := t.MoreThan != nil || (f.Type == procedure.FieldMoney && n%100 == 1)
	if exceeds {
		n--
	}

	figure := f.FormatNumber(n)
	switch {
	case exceeds && t.Not:
		return "不超过 " + figure + "（含）"
	case exceeds:
		return "超过 " + figure
	case t.Not:
		return "低于 " + figure
	}

	return "达到 " + figure
}

func (d *Definition) describeDateTest(t Test) string {
	_, _, gap := t.DateOperands()
	words := "晚于"
	if t.Before != nil {
		words = "早于"
	}
	if gap.Of == "" {
		words += "发起当天"
	} else {
		words += d.FieldDisplayName(gap.Of)
	}
	if gap.N == 1 && gap.Unit == calendar.Day {
		return phrase.If(t.Not, "不") + words
	}
	return words + phrase.If(t.Not, "不") + "满 " + calendar.Period{N: gap.N, Unit: gap.Unit}.String()
}

// EmptyText returns what a notice or document prints for f when f is left empty, or "" if f must have a value.
func (f Field) EmptyText() string {
	switch {
	case f.Type == procedure.FieldYes:
		return "否"
	case f.Optional:
		return "（未填）"
	}
	return ""
}

// emptyFieldTexts returns display texts for the empty fields that texts quote. Tests still see these fields as empty.
func (d *Definition) emptyFieldTexts(form Values) (all Values) {
	for _, l := range d.Lines() {
		for _, text := range l.Texts() {
			for _, name := range VariablesIn(text) {
				if f := d.Field(name); f != nil && f.EmptyText() != "" && form.Get(name).Is == "" {
					all = all.With(Value{Name: name, Text: f.EmptyText()})
				}
			}
		}
	}
	return all
}
