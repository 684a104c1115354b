package checker

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/solver"
	"gongzhi/internal/slicex"
)

// maxGap is the longest Gap in each unit: 150 years.
var maxGap = map[calendar.Unit]int{calendar.Day: 54_750, calendar.Month: 1800, calendar.Year: 150}

// span returns the gap as the solver takes it.
func span(g flow.Gap) solver.Span {
	if months := g.Months(); months != 0 {
		return solver.Span{Months: months}
	}
	return solver.Span{Days: g.N}
}

// checkTests adds a flaw for each condition that is malformed, reads an unknown field or line, or does not fit that
// field's type or values.
func (c *checker) checkTests(all []flow.Test) {
	for _, t := range all {
		if slices.ContainsFunc(t.Or, func(o flow.Test) bool { return len(o.Or) > 0 }) {
			c.addFlaw("when.value", "「或」条件不得嵌套，请并列设置")
		}
	}

	for _, t := range flow.FlattenTests(all) {
		if t.Of == flow.CaseFiler {
			c.checkFilerTest(t)
			continue
		}
		c.checkComparison(t)
		for _, is := range t.Is {
			if !slices.Contains(possibleValues(c.d, t.Of), is) {
				c.addFlaw("when.value", "%s的取值不包含 %.40q", c.d.DisplayName(t.Of), is)
			}
		}
	}
}

// checkComparison checks that a condition reads an existing field or line, and makes one comparison that fits it.
func (c *checker) checkComparison(t flow.Test) {
	f, l := cmp.Or(c.d.Field(t.Of), c.d.FindFigure(t.Of)), c.d.Line(t.Of)
	numeric := f != nil && f.IsNumeric()
	_, _, gap := t.DateOperands()

	switch {
	case f == nil && (l == nil || (l.Ask == nil && l.Open == nil)):
		c.addFlaw("when.value", "条件引用的字段或环节不存在")
	case slicex.CountTrue(
		len(t.Is) > 0, t.AtLeast != nil, t.MoreThan != nil, t.Share != nil, t.Before != nil, t.After != nil,
	) != 1:
		c.addFlaw("when.value", "请设置%s的判断条件", c.d.DisplayName(t.Of))
	case gap != nil:
		c.checkDateComparison(t, gap)
	case len(t.Is) == 0 && !numeric:
		c.addFlaw("when.value", "%s不是数字，无法比较大小", c.d.DisplayName(t.Of))
	case t.MoreThan != nil && (*t.MoreThan < 0 || *t.MoreThan > maxLimit(*f)):
		c.addFlaw("when.value", "与%s比较的数值超出其取值范围", c.d.DisplayName(t.Of))
	case t.Share != nil && !c.isValidShare(t, f):
		c.addFlaw("when.value", "比例的分子和分母须为 1 至 1000，且须以排序在前的同类字段为基数")
	case t.Share != nil && !hasSamePlaces(c.d, *f, t.Share.Of):
		c.addFlaw("when.value", "计算比例时，%s和%s的小数位数须一致",
			c.d.DisplayName(t.Of), c.d.DisplayName(t.Share.Of))
	}
}

// checkDateComparison checks that a condition compares a date with the filing day or another date, by a valid gap.
func (c *checker) checkDateComparison(t flow.Test, gap *flow.Gap) {
	switch {
	case !c.isDateField(t.Of):
		c.addFlaw("when.value", "%s不是日期，无法比较先后", c.d.DisplayName(t.Of))
	case gap.Of != "" && (gap.Of == t.Of || !c.isDateField(gap.Of)):
		c.addFlaw("when.value", "%s仅可与发起当天或其他日期字段比较", c.d.DisplayName(t.Of))
	case gap.N < 1 || gap.N > maxGap[gap.Unit]:
		c.addFlaw("when.value", "日期间隔须按日、月或年计算，至少 1 日，最长 150 年")
	}
}

// isValidShare reports whether the share that t asks of the field f has terms from 1 to 1000, and an earlier field or a
// figure as its base.
func (c *checker) isValidShare(t flow.Test, f *flow.Field) bool {
	s := t.Share
	termsFit := s.Num >= 1 && s.Num <= 1000 && s.Den >= 1 && s.Den <= 1000
	return termsFit && (c.isEarlierField(s.Of, *f, f.Type) || isShareOfFigure(c.d, t))
}

// checkFormTests checks tests that the form's page evaluates too. The page supports neither alternatives nor dates.
func (c *checker) checkFormTests(all []flow.Test) {
	c.checkTests(all)
	if slices.ContainsFunc(all, func(t flow.Test) bool { return len(t.Or) > 0 || t.Before != nil || t.After != nil }) {
		c.addFlaw("when.value", "此处的条件不支持「或」和日期；同一单选字段可选择多个选项")
	}
}

// requiredNames returns the names that must have a value when l is reached. For a checkbox or optional field that a
// text only quotes, it returns instead the stage that asks for the field, if any: the field may be empty, but that
// stage must have been answered.
func requiredNames(d *flow.Definition, l flow.Line) (names []string) {
	for _, name := range append(l.NeededNames(), documentRequirements(d, l)...) {
		shown := l.Show != nil ||
			l.Issue != nil ||
			l.End != nil ||
			l.Phase != "" ||
			(l.Copy != nil && l.Copy.Who.At != name)
		switch f := d.Field(name); {
		case f == nil || !shown || f.EmptyText() == "" || d.IsTotal(*f, l.Name):
			names = append(names, name)
		case f.At != "":
			names = append(names, f.At)
		}
	}
	return names
}
