package checker

import (
	"maps"
	"reflect"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file validates the computed fields of a form, whose values the server derives from other fields.

// maxBands is how many bands a field may have. A band is a constant that the field takes under certain conditions.
const maxBands = 12

// checkComputed checks a computed field's sources, types, settings, bands and privacy. Sources must precede it,
// which excludes cycles.
func (c *checker) checkComputed(f flow.Field) {
	if f.Computed == nil {
		return
	}

	before := len(c.flaws)
	c.checkComputedSources(f)
	if len(c.flaws) > before {
		return
	}
	if needs := typeMismatch(c.d, f); needs != "" {
		c.addFlaw("computed.kind", "%s", needs)
		return
	}

	c.checkComputedSettings(f)
	c.checkBands(f)
	c.checkStaffOnly(f)
}

// checkComputedSources checks that the fields from which f is computed exist, precede it, and may be used.
func (c *checker) checkComputedSources(f flow.Field) {
	how := f.Computed
	for i, name := range f.Sources() {
		switch source := c.d.Field(name); {
		case source == nil:
			c.addFlaw("computed.source", "计算所引用的字段不存在。分档条件也仅可引用字段，不得引用环节的答复")
		case c.d.IsLater(source.At, f.At):
			c.addFlaw("computed.source", "计算所引用的%s在%s填写。请将本字段也设在该环节",
				c.d.DisplayName(name), c.d.DisplayName(source.At))
		case !c.isEarlierField(name, f, source.Type):
			c.addFlaw("computed.source", "计算所引用的%s须排在本字段之前，且不得引用自身或循环引用",
				c.d.DisplayName(name))
		case i < len(how.Of) && slices.Contains(how.Of[:i], name):
			c.addFlaw("computed.source", "%s被重复引用", c.d.DisplayName(name))
		case source.ForStaff() && c.d.Public:
			c.addFlaw("computed.private", "%s不得向居民显示，不可用于计算其他字段", c.d.DisplayName(name))
		case c.d.HasLine(func(l *flow.Line) bool {
			return slices.Contains(l.Ask.RevisedFields(), name)
		}):
			c.addFlaw("computed.source", "%s可在答复时更正，不得用于计算。如需修改该字段，请使用补正", c.d.DisplayName(name))
		}
	}
}

// checkComputedSettings checks a computed field's cap, period and stage, and that it repeats no earlier field.
func (c *checker) checkComputedSettings(f flow.Field) {
	how := f.Computed
	mayBeCapped := how.Column == "" &&
		slices.Contains([]flow.Op{flow.OpSum, flow.OpDifference, flow.OpProduct, flow.OpQuotient}, how.Op)
	isAtOtherStage := func(name string) bool { return c.d.Field(name).At != f.At }
	isComputedAlike := func(other flow.Field) bool { return reflect.DeepEqual(other.Computed, how) }

	switch {
	case hasUnusedSetting(f):
		c.addFlaw("computed.kind", "存在不适用于当前计算方式的设置，请重新选择计算方式")
	case f.IsCapped() && !mayBeCapped:
		c.addFlaw("computed.kind",
			"仅加、减、乘、除运算可设置封顶值。其他计算方式如需封顶，请另加字段，选择「多个字段相加」并仅引用本字段")
	case f.IsCapped() && (how.AtMost < f.Least || how.AtMost > f.Limit()):
		c.addFlaw("computed.kind", "封顶值超出本字段的上下限")
	case how.Period != nil &&
		(how.Period.N < 1 || how.Period.N > maxGap[how.Period.Unit] || len(how.Period.When) > 0 || how.SameYear):
		c.addFlaw("computed.kind", "期间须按日、月或年计算，至少 1 日，最长 150 年，且不得与「同一自然年度」同时选择")
	case c.d.HasUnmodelledSource(f) && slices.ContainsFunc(how.Of, isAtOtherStage):
		c.addFlaw("computed.source", "本字段须与%s设在同一环节", phrase.Join(how.Of, c.d.DisplayName))
	case c.d.HasUnmodelledSource(f) && slicex.Locate(c.d.Form, isComputedAlike).Name != f.Name:
		c.addFlaw("computed.kind", "已有计算方式相同的字段，请直接引用")
	}
}

// hasUnusedSetting reports whether a computed field has a setting that its operation does not use.
func hasUnusedSetting(f flow.Field) bool {
	how := f.Computed
	return (how.Column != "" && how.Op != flow.OpSum) ||
		(how.SameYear && how.Op != flow.OpCases) ||
		(len(how.Bands) > 0 && how.Op != flow.OpBands) ||
		(how.Period != nil && how.Op != flow.OpAfter && how.Op != flow.OpCases) ||
		f.Ahead != nil ||
		(f.Within != "" && f.Type == procedure.FieldDate)
}

// typeMismatch returns the flaw's text if a computed field or its sources lack the types that its
// operation needs, or "".
func typeMismatch(d *flow.Definition, f flow.Field) string {
	how := f.Computed
	isWhole := f.Type == procedure.FieldNumber && f.Places == 0
	hasOneSource := func(types ...procedure.FieldType) bool {
		return len(how.Of) == 1 && isSourceOfType(d, f, 0, types...)
	}

	switch how.Op {
	case flow.OpSum, flow.OpDifference, flow.OpProduct, flow.OpQuotient:
		return arithmeticMismatch(d, f)
	case flow.OpCount:
		fits := isWhole && hasOneSource(procedure.FieldRows, procedure.FieldChoices)
		return phrase.If(!fits, "请选择需计数的表格或多选字段；本字段须为整数")
	case flow.OpDays:
		fits := isWhole && len(how.Of) == 2 &&
			isSourceOfType(d, f, 0, procedure.FieldDate) && isSourceOfType(d, f, 1, procedure.FieldDate)
		return phrase.If(!fits, "请选择起止日期字段；本字段须为整数")
	case flow.OpAge:
		fits := isWhole && hasOneSource(procedure.FieldDate, procedure.FieldID)
		return phrase.If(!fits, "请选择用于计算周岁的日期或身份证号码字段；本字段须为整数")
	case flow.OpAfter:
		fits := f.Type == procedure.FieldDate && hasOneSource(procedure.FieldDate) && how.Period != nil
		return phrase.If(!fits, "请选择起始日期和间隔时长；本字段须为日期")
	case flow.OpBands:
		fits := f.IsNumeric() && len(how.Of) == 0 && len(how.Bands) > 0 && len(how.Bands) <= maxBands
		return phrase.If(!fits, "分档须有 1 至 12 档；本字段须为金额或数字")
	case flow.OpCases:
		isNoChoice := func(name string) bool { return d.Field(name).Type != procedure.FieldChoice }
		fits := isWhole && isSourceOfType(d, f, 0, procedure.FieldID) && !slices.ContainsFunc(how.Of[1:], isNoChoice)
		return phrase.If(!fits, "请选择用于认定同一人的身份证号码字段，其他匹配字段限单选；本字段须为整数")
	}
	return "请选择计算方式"
}

// arithmeticMismatch is typeMismatch for a sum, a difference, a product or a quotient.
func arithmeticMismatch(d *flow.Definition, f flow.Field) string {
	how := f.Computed
	isAlike := func(other *flow.Field) bool { return other != nil && other.Type == f.Type && other.Places == f.Places }
	areAllAlike := !slices.ContainsFunc(how.Of, func(name string) bool { return !isAlike(d.Field(name)) })
	isNumber := func(i int) bool { return isSourceOfType(d, f, i, procedure.FieldNumber, procedure.FieldMoney) }
	hasTwoNumbers := f.IsNumeric() && len(how.Of) == 2 && isNumber(0) && isNumber(1)

	// These are 1 for money and 0 for a plain number, so that they add and subtract like the exponents of a unit.
	left := slicex.CountTrue(isSourceOfType(d, f, 0, procedure.FieldMoney))
	right := slicex.CountTrue(isSourceOfType(d, f, 1, procedure.FieldMoney))
	result := slicex.CountTrue(f.Type == procedure.FieldMoney)

	switch how.Op {
	case flow.OpDifference:
		return phrase.If(!hasTwoNumbers || !areAllAlike,
			"请选择相减的两个字段：须与本字段同为金额，或同为小数位数相同的数字")
	case flow.OpProduct:
		return phrase.If(!hasTwoNumbers || left+right != result,
			"请选择相乘的两个字段：金额乘以数字结果为金额，数字乘以数字结果为数字")
	case flow.OpQuotient:
		return phrase.If(!hasTwoNumbers || left-right != result,
			"请选择相除的两个字段：金额除以数字结果为金额，同类字段相除结果为数字")
	}

	if sumsColumn := how.Column != "" || isSourceOfType(d, f, 0, procedure.FieldRows); sumsColumn {
		return phrase.If(!f.IsNumeric() || !isAlike(d.SummedColumn(how)),
			"请选择求和列：该列须与本字段同为金额，或同为小数位数相同的数字")
	}
	return phrase.If(!f.IsNumeric() || len(how.Of) == 0 || !areAllAlike,
		"请选择相加的字段：须与本字段同为金额，或同为小数位数相同的数字")
}

// isSourceOfType reports whether the computed field f has a source with the index i, and of one of the types.
func isSourceOfType(d *flow.Definition, f flow.Field, i int, types ...procedure.FieldType) bool {
	return i < len(f.Computed.Of) && slices.Contains(types, d.Field(f.Computed.Of[i]).Type)
}

// checkBands checks the conditions of a computed field's bands, and that each band's value is within
// the field's limits.
func (c *checker) checkBands(f flow.Field) {
	for i, b := range f.Computed.Bands {
		c.checkTests(b.When)
		if least, most := f.ValueRange(); b.Value < least || b.Value > most {
			c.addFlaw("computed.band", "第 %d 档的数值超出本字段的上下限", i+1)
		}
	}
}

// checkStaffOnly adds flaws if f counts earlier cases and residents could learn its value from a text, a limit or a
// linked case. They could then enter another person's identity number and see whether that person has applied.
func (c *checker) checkStaffOnly(f flow.Field) {
	if !f.ForStaff() || !c.d.Public {
		return
	}

	texts := []string{c.d.Title}
	for _, l := range c.d.Lines() {
		if l.Copy == nil {
			texts = append(texts, l.Texts()...)
		}
		if l.Open != nil && slices.Contains(slices.Collect(maps.Values(l.Open.Take)), f.Name) {
			c.addFlaw("computed.private", "本字段不得向居民显示，不可带入其他事项")
		}
	}

	if f.Least > 0 || f.Most > 0 || f.Within != "" ||
		slices.ContainsFunc(c.d.Form, func(o flow.Field) bool { return o.Within == f.Name }) {
		c.addFlaw("computed.private",
			"居民提交的事项不得以本字段设置上下限，否则可能泄露他人的申请情况。请在办理步骤中添加条件，交工作人员核实")
	}
	if slices.ContainsFunc(texts, func(text string) bool { return slices.Contains(flow.VariablesIn(text), f.Name) }) ||
		slices.Contains(flow.NamesIn(slices.Concat(c.d.Urgent, c.d.Discreet)...), f.Name) {
		c.addFlaw("computed.private", "本字段不得向居民显示，不可用于标题、公告和办结说明")
	}
}

// canBlockStage reports whether the computed field f can leave its stage without a usable answer: values of earlier
// stages can make f invalid, and every answer of the stage needs the form. The explorer tries only values at the limits
// of conditions; this also covers those in between.
func canBlockStage(d *flow.Definition, f flow.Field) bool {
	s := d.Stage(f.At)
	if f.Computed == nil || s == nil || len(s.Back) > 0 ||
		!slices.ContainsFunc(d.WithSources([]string{f.Name, f.Within}), func(name string) bool {
			return d.Field(name) != nil && d.Field(name).At != f.At
		}) {
		return false
	}
	partial := (f.Op() == flow.OpQuotient && d.Field(f.Computed.Of[1]).Least == 0) ||
		(f.Op() == flow.OpAge && !d.HasUnmodelledSource(f)) ||
		(f.Op() == flow.OpDays && d.Field(f.Computed.Of[1]).Within != f.Computed.Of[0]) ||
		(f.Op() == flow.OpBands && len(f.Computed.Bands[len(f.Computed.Bands)-1].When) > 0)
	stage, _ := d.Procedure().Stage(f.At)
	return ((partial && !f.Optional) || f.Least > 0 || f.Most > 0 || f.Within != "") &&
		!slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return !o.TakesForm() })
}

// warnAboutComputed warns of a stage that may have no usable answer, of a test that rounding can decide, and of a
// refusal that reveals earlier cases to a resident.
func (c *checker) warnAboutComputed() {
	for _, f := range c.d.Form {
		c.at = flow.Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
		if canBlockStage(c.d, f) {
			c.addWarning("computed.stuck",
				"本字段可能无法计算或超出上下限，导致%s无可用答复。请为该环节添加「无需填表」的答复",
				c.d.DisplayName(f.At))
		}

		if c.d.MayRound(f) && slices.ContainsFunc(flow.FlattenTests(c.d.AllTests()), func(t flow.Test) bool {
			return t.Of == f.Name && (t.MoreThan != nil || (t.Share != nil && t.Share.Strict))
		}) {
			c.addWarning("computed.rounded",
				"本字段的尾数已舍去，略高于限值时会被判定为「不超过」。改用「达到」或「低于」可避免该误差")
		}

		for _, l := range c.d.Order {
			if (l.Ask != nil && len(l.When) == 0) || !c.d.Public || !f.ForStaff() {
				break
			}
			if l.Ask == nil && slices.Contains(flow.NamesIn(l.When...), f.Name) {
				c.addWarning("computed.private",
					"人工办理前即按本字段分流，冒用他人身份证号码者可据此推知其申请情况。请先由工作人员核实身份")
			}
		}
	}
}
