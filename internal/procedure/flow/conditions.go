package flow

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/solver"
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

// maxGap is the longest Gap in each unit: 150 years.
var maxGap = map[calendar.Unit]int{calendar.Day: 54_750, calendar.Month: 1800, calendar.Year: 150}

// months is the length of a gap in months; 0 for one in days.
func (g Gap) months() int {
	switch g.Unit {
	case calendar.Month:
		return g.N
	case calendar.Year:
		return 12 * g.N
	}
	return 0
}

// span returns the gap as the solver takes it.
func (g Gap) span() solver.Span {
	if months := g.months(); months != 0 {
		return solver.Span{Months: months}
	}
	return solver.Span{Days: g.N}
}

// addTo returns the day that lies the gap after day.
func (g Gap) addTo(day calendar.Date) calendar.Date {
	if n := g.months(); n != 0 {
		return day.AddMonths(n)
	}
	return day.AddDays(g.N)
}

// dateOperands returns the names of the earlier and the later day of a test on dates. gap is nil for any other test.
func (t Test) dateOperands() (earlier, later string, gap *Gap) {
	switch {
	case t.Before != nil:
		return t.Of, cmp.Or(t.Before.Of, FiledOn), t.Before
	case t.After != nil:
		return cmp.Or(t.After.Of, FiledOn), t.Of, t.After
	}
	return "", "", nil
}

// threshold returns the smallest number that meets a test against a constant; ok is false for any other test.
func (t Test) threshold() (n int64, ok bool) {
	switch {
	case t.AtLeast != nil:
		return *t.AtLeast, true
	case t.MoreThan != nil:
		return *t.MoreThan + 1, true
	}
	return 0, false
}

// flattenTests returns the tests and their alternatives as one list, without nesting.
func flattenTests(tests []Test) (all []Test) {
	for _, t := range tests {
		alternatives := t.Or
		t.Or = nil
		all = append(append(all, t), flattenTests(alternatives)...)
	}
	return all
}

// namesIn returns the names that tests read.
func namesIn(tests ...Test) (names []string) {
	for _, t := range flattenTests(tests) {
		switch earlier, later, gap := t.dateOperands(); {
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

func (d *Definition) allTests() []Test {
	all := slices.Concat(d.Discreet, d.Urgent)
	for _, f := range d.Form {
		all = slices.Concat(all, f.When, f.bandTests())
	}
	for _, clock := range d.Clocks {
		for _, p := range clock.Within {
			all = append(all, p.When...)
		}
	}
	for _, l := range d.Lines() {
		all = append(all, d.testsOf(*l)...)
	}
	return all
}

// determines reports whether the result of a test is certain when only the values of the names for which known
// is true are given.
func (vs Values) determines(t Test, known func(name string) bool) bool {
	readable := func(t Test) bool {
		return !slices.ContainsFunc(namesIn(t), func(name string) bool { return name != FiledOn && !known(name) })
	}
	return readable(t) || slices.ContainsFunc(flattenTests([]Test{t}), func(one Test) bool {
		return readable(one) && vs.Hold([]Test{one})
	})
}

// checkTests adds a flaw for each condition that is malformed, reads an unknown field or line, or does not fit that
// field's type or values.
func (c *checker) checkTests(all []Test) {
	for _, t := range all {
		if slices.ContainsFunc(t.Or, func(o Test) bool { return len(o.Or) > 0 }) {
			c.addFlaw("when.value", "「或」条件不得嵌套，请并列设置")
		}
	}

	for _, t := range flattenTests(all) {
		if t.Of == CaseFiler {
			c.checkFilerTest(t)
			continue
		}
		c.checkComparison(t)
		for _, is := range t.Is {
			if !slices.Contains(c.d.possibleValues(t.Of), is) {
				c.addFlaw("when.value", "%s的取值不包含 %.40q", c.d.displayName(t.Of), is)
			}
		}
	}
}

// checkComparison checks that a condition reads an existing field or line, and makes one comparison that fits it.
func (c *checker) checkComparison(t Test) {
	f, l := cmp.Or(c.d.Field(t.Of), c.d.findFigure(t.Of)), c.d.Line(t.Of)
	numeric := f != nil && f.isNumeric()
	_, _, gap := t.dateOperands()

	switch {
	case f == nil && (l == nil || (l.Ask == nil && l.Open == nil)):
		c.addFlaw("when.value", "条件引用的字段或环节不存在")
	case countTrue(
		len(t.Is) > 0, t.AtLeast != nil, t.MoreThan != nil, t.Share != nil, t.Before != nil, t.After != nil,
	) != 1:
		c.addFlaw("when.value", "请设置%s的判断条件", c.d.displayName(t.Of))
	case gap != nil:
		c.checkDateComparison(t, gap)
	case len(t.Is) == 0 && !numeric:
		c.addFlaw("when.value", "%s不是数字，无法比较大小", c.d.displayName(t.Of))
	case t.MoreThan != nil && (*t.MoreThan < 0 || *t.MoreThan > f.maxLimit()):
		c.addFlaw("when.value", "与%s比较的数值超出其取值范围", c.d.displayName(t.Of))
	case t.Share != nil && !c.isValidShare(t, f):
		c.addFlaw("when.value", "比例的分子和分母须为 1 至 1000，且须以排序在前的同类字段为基数")
	case t.Share != nil && !c.d.hasSamePlaces(*f, t.Share.Of):
		c.addFlaw("when.value", "计算比例时，%s和%s的小数位数须一致",
			c.d.displayName(t.Of), c.d.displayName(t.Share.Of))
	}
}

// checkDateComparison checks that a condition compares a date with the filing day or another date, by a valid gap.
func (c *checker) checkDateComparison(t Test, gap *Gap) {
	switch {
	case !c.isDateField(t.Of):
		c.addFlaw("when.value", "%s不是日期，无法比较先后", c.d.displayName(t.Of))
	case gap.Of != "" && (gap.Of == t.Of || !c.isDateField(gap.Of)):
		c.addFlaw("when.value", "%s仅可与发起当天或其他日期字段比较", c.d.displayName(t.Of))
	case gap.N < 1 || gap.N > maxGap[gap.Unit]:
		c.addFlaw("when.value", "日期间隔须按日、月或年计算，至少 1 日，最长 150 年")
	}
}

// isValidShare reports whether the share that t asks of the field f has terms from 1 to 1000, and an earlier field or a
// figure as its base.
func (c *checker) isValidShare(t Test, f *Field) bool {
	s := t.Share
	termsFit := s.Num >= 1 && s.Num <= 1000 && s.Den >= 1 && s.Den <= 1000
	return termsFit && (c.isEarlierField(s.Of, *f, f.Type) || c.d.isShareOfFigure(t))
}

// checkFormTests checks tests that the form's page evaluates too. The page supports neither alternatives nor dates.
func (c *checker) checkFormTests(all []Test) {
	c.checkTests(all)
	if slices.ContainsFunc(all, func(t Test) bool { return len(t.Or) > 0 || t.Before != nil || t.After != nil }) {
		c.addFlaw("when.value", "此处的条件不支持「或」和日期；同一单选字段可选择多个选项")
	}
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
	n, _ := t.threshold()
	exceeds := t.MoreThan != nil || (f.Type == procedure.FieldMoney && n%100 == 1)
	if exceeds {
		n--
	}

	figure := f.formatNumber(n)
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
	_, _, gap := t.dateOperands()
	words := "晚于"
	if t.Before != nil {
		words = "早于"
	}
	if gap.Of == "" {
		words += "发起当天"
	} else {
		words += d.fieldDisplayName(gap.Of)
	}
	if gap.N == 1 && gap.Unit == calendar.Day {
		return textIf(t.Not, "不") + words
	}
	return words + textIf(t.Not, "不") + "满 " + calendar.Period{N: gap.N, Unit: gap.Unit}.String()
}

// emptyText returns what a notice or document prints for f when f is left empty, or "" if f must have a value.
func (f Field) emptyText() string {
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
		for _, text := range l.texts() {
			for _, name := range variablesIn(text) {
				if f := d.Field(name); f != nil && f.emptyText() != "" && form.Get(name).Is == "" {
					all = all.With(Value{Name: name, Text: f.emptyText()})
				}
			}
		}
	}
	return all
}

// requiredNames returns the names that must have a value when l is reached. For a checkbox or optional field that a
// text only quotes, it returns instead the stage that asks for the field, if any: the field may be empty, but that
// stage must have been answered.
func (d *Definition) requiredNames(l Line) (names []string) {
	for _, name := range append(l.neededNames(), d.documentRequirements(l)...) {
		shown := l.Show != nil ||
			l.Issue != nil ||
			l.End != nil ||
			l.Phase != "" ||
			(l.Copy != nil && l.Copy.Who.At != name)
		switch f := d.Field(name); {
		case f == nil || !shown || f.emptyText() == "" || d.isTotal(*f, l.Name):
			names = append(names, name)
		case f.At != "":
			names = append(names, f.At)
		}
	}
	return names
}
