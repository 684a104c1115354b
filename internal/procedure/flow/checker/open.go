package checker

import (
	"maps"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// An `open` step files another case (the child) and passes values into its form. This file checks those values against
// the form of the child's procedure.

// CheckOpen validates a line that opens a case of the procedure child. Flaws would prevent some form from ever being
// filed; warnings concern values that only some applicants will enter.
func CheckOpen(d *flow.Definition, l flow.Line, child procedure.Procedure) (flaws, warnings []flow.Flaw) {
	c := &checker{d: d}
	o := l.Open
	fields := flow.ChildFields(child)
	c.locateAtLine(l)
	if r := slicex.Locate(d.Openers(*o), func(r procedure.Role) bool { return !child.CanBeOpenedFor(r) }); r != nil {
		c.addFlaw("order.open", "%s无权发起「%s」", r.Title(), child.Name)
	}
	if d.Confined && !child.Confined {
		c.addWarning("open.unconfined",
			"本事项仅限参与办理的人员查看，但「%s」无此限制，同单位及上级单位的其他人员也可查看带入的内容", child.Name)
	}

	_, required := child.Fields()
	for _, name := range required {
		typed := o.Who != nil && !slices.Contains(flow.UntypableFields(child), name)
		if !typed && !o.Gives(name) {
			c.addFlaw("order.open", "「%s」的必填字段「%s」未带入，请选择来源字段或填写固定值",
				child.Name, fields[name].Title)
		}
	}

	for _, name := range slices.Concat(
		slices.Sorted(maps.Keys(o.Take)), slices.Sorted(maps.Keys(o.Set)), o.WrittenFields(),
	) {
		theirs, known := fields[name]
		switch {
		case !known:
			c.addFlaw("order.open", "「%s」的发起表单中不存在需带入的字段", child.Name)
		case o.Who != nil && slices.Contains(flow.UntypableFields(child), name):
			c.addFlaw("order.open", "子办件的「%s」为保密字段或材料，由岗位发起时不得带入", theirs.Title)
		case o.Write[name] != "" && (o.Take[name] != "" || o.Set[name] != nil):
			c.addFlaw("order.open", "子办件的「%s」已设置自定义文本，不得同时设置来源字段或固定值", theirs.Title)
		case o.Write[name] != "":
			c.checkWrittenText(o.Write[name], theirs)
		case o.Take[name] == "":
			c.checkConstant(o.Set[name], theirs)
		case o.Set[name] != nil:
			c.addFlaw("order.open", "子办件的「%s」不得同时设置来源字段和固定值", theirs.Title)
		default:
			c.checkCopiedField(*d.Field(o.Take[name]), theirs, o.Who != nil)
			if o.Who == nil && slices.Contains(required, name) && canBeEmptyAt(d, l.Name, o.Take[name]) {
				c.addFlaw("order.open", "子办件的「%s」为必填，但到达本步骤时%s可能未填写",
					theirs.Title, d.DisplayName(o.Take[name]))
			}
		}
	}

	return c.flaws, c.warnings
}

// checkCopiedField adds a flaw if the child's field, theirs, differs in type or choices from the parent's field, ours.
// It warns if theirs has a lower limit, except for a text if byPost is true: an official then files the child case, and
// can shorten the text.
func (c *checker) checkCopiedField(ours flow.Field, theirs flow.ChildField, byPost bool) {
	plain := theirs.Type == "string" && theirs.Format == "" && !theirs.IsUnit() && theirs.Widget != "date"
	fits, limit := false, theirs.MaxLength
	switch ours.Type {
	case procedure.FieldChoice:
		fits = plain
		for _, choice := range ours.Choices {
			if plain && !theirs.Accepts(choice.Title) {
				c.addFlaw("order.open", "子办件的「%s」无「%s」选项，请统一双方选项或改填固定值",
					theirs.Title, choice.Title)
			}
		}
	case procedure.FieldText, procedure.FieldPhone:
		fits = plain && len(theirs.OneOf) == 0
	case procedure.FieldLong:
		fits = plain && len(theirs.OneOf) == 0 && theirs.Widget == "textarea"
	case procedure.FieldNumber, procedure.FieldMoney:
		fits = theirs.Type == "integer" && (ours.Type == procedure.FieldMoney) == (theirs.Widget == "money")
		limit = theirs.Maximum
		if fits && ours.Places != theirs.Places {
			c.addFlaw("order.open", "子办件的「%s」无法取自%s：小数位数须一致", theirs.Title, c.d.DisplayName(ours.Name))
		}
	case procedure.FieldDate:
		fits = theirs.Format == "date" || theirs.Widget == "date"
	case procedure.FieldYes:
		fits = theirs.Type == "boolean"
	case procedure.FieldUnit:
		fits = theirs.Type == "string" && theirs.SelectsUnitsAt(ours.Level)
	case procedure.FieldUnits:
		fits = theirs.Items != nil && theirs.Items.Type == "string" && theirs.SelectsUnitsAt(ours.Level)
		limit = theirs.MaxItems
	}

	switch {
	case !fits:
		c.addFlaw("order.open", "子办件的「%s」无法取自%s：类型不同。请更换字段或改填固定值",
			theirs.Title, c.d.DisplayName(ours.Name))
	case limit != nil && ours.Limit() > *limit && !(byPost && plain):
		c.addWarning("open.limit", "%s的上限高于子办件中「%s」的上限，超出时将无法发起。请统一两者的上限",
			c.d.DisplayName(ours.Name), theirs.Title)
	}
}

// checkConstant adds a flaw if a field of the child case does not accept a constant.
func (c *checker) checkConstant(value any, theirs flow.ChildField) {
	if !theirs.Accepts(value) {
		c.addFlaw("order.open", "子办件的「%s」无法使用固定值 %.40s：类型、选项或取值范围不符",
			theirs.Title, flow.FormatAsJSON(value))
	}
}

// canBeEmptyAt explores the whole definition and reports whether a path reaches line while field is empty. A
// checkbox is never empty.
func canBeEmptyAt(d *flow.Definition, line, field string) (lacks bool) {
	if d.Field(field).Type == procedure.FieldYes {
		return false
	}
	e := newExplorer(&checker{d: d})
	e.needed = append(e.needed, field)
	e.visit = func(l flow.Line, values flow.Values) { lacks = lacks || (l.Name == line && values.Get(field).Is == "") }
	e.exploreAllFilings()
	return lacks
}

// checkOpenLine checks a line that opens a case, apart from the child's form: see CheckOpen.
func (c *checker) checkOpenLine(o flow.Open, in listContext) {
	c.checkLength(o.Title, "步骤名称", 12)
	if o.Kind == "" ||
		slices.ContainsFunc(slices.Collect(maps.Values(o.Take)), func(name string) bool {
			return c.d.Field(name) == nil
		}) {
		c.addFlaw("order.open", "请选择需发起的事项和带入字段")
	}

	if in.each != nil {
		c.addFlaw("order.open", "分单位办理的步骤内不得发起其他事项")
	}
	for _, text := range o.WrittenTexts() {
		c.requireText(text, "带入的文本", 500)
	}

	if o.Within != nil {
		c.checkPeriod(*o.Within)
	}

	switch {
	case o.Who != nil:
		c.checkPlacedWho(*o.Who)
	case c.d.Public || c.d.Schedule != nil:
		c.addFlaw("order.open", "居民提交或定期自动发起的办件无经办人，请指定子办件的发起岗位")
	case o.Within != nil:
		c.addFlaw("order.open", "仅由岗位发起时可设置发起期限")
	}
}

// checkWrittenText checks that a field of the child accepts a composed text.
func (c *checker) checkWrittenText(text string, theirs flow.ChildField) {
	if theirs.Type != "string" || len(theirs.OneOf) > 0 || theirs.Format != "" ||
		(theirs.Widget != "" && theirs.Widget != "textarea") {
		c.addFlaw("order.open", "子办件的「%s」不是文字字段，无法带入自定义文本", theirs.Title)
	} else if least := flow.ReplaceVariables(text, func(string) string { return "某" }); !theirs.Accepts(least) {
		c.addFlaw("order.open", "带入子办件「%s」的文本过长", theirs.Title)
	}
}

// isKeptBy reports whether mine, a copy of the template's o, has o's Kind and Set values. It is always true if o is
// nil or not Fixed.
func isKeptBy(o *flow.Open, mine *flow.Open) bool {
	if o == nil || !o.Fixed {
		return true
	}
	return mine != nil && mine.Kind == o.Kind &&
		!slices.ContainsFunc(slices.Collect(maps.Keys(o.Set)), func(field string) bool {
			return flow.FormatAsJSON(mine.Set[field]) != flow.FormatAsJSON(o.Set[field])
		})
}
