package checker

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// checkForm checks every field of the form, and the settings that refer to fields: Title, Concerned and Discreet.
func (c *checker) checkForm() {
	d := c.d
	if !slices.ContainsFunc(d.Form, func(f flow.Field) bool { return f.At == "" }) {
		c.addFlaw("form.empty", "须至少设置一个发起时填写的字段")
	}
	for _, name := range flow.VariablesIn(d.Title) {
		if name != flow.CaseFiler && (!c.isAlwaysFiled(name) || len(d.Field(name).Only) > 0) {
			c.addFlaw("text.unknown", "办件标题仅可引用发起时必填的非保密字段")
		}
	}

	concerned := d.Field(d.Concerned)
	isLocal := d.ConcernedLevel() == procedure.Community || d.ConcernedLevel() == procedure.Street
	if d.Concerned != "" && (!c.isAlwaysFiled(d.Concerned) || !isLocal || len(concerned.Only) > 0) {
		c.addFlaw("form.concerned", "涉及的社区须为发起时必填且不保密的社区或街道字段%s",
			phrase.If(d.Street != nil, "。无需选择社区的，请删除该字段"))
	}
	if d.Public &&
		((concerned == nil && d.Street == nil) || (concerned != nil && concerned.Type != procedure.FieldUnit)) {
		c.addFlaw("form.concerned",
			"居民提交的事项须由居民选择一个社区或街道，作为涉及的社区；仅适用于单个街道的事项除外")
	}
	if len(d.Discreet) > 0 && d.Public && d.ConcernedLevel() != procedure.Community {
		c.addFlaw("form.concerned", "设有「社区回避」的事项，须由居民选择社区")
	}

	c.checkFormTests(d.Discreet)
	if slices.ContainsFunc(d.Discreet, func(t flow.Test) bool {
		return !d.Public || d.Field(t.Of) == nil || d.Field(t.Of).At != ""
	}) {
		c.addFlaw("when.value", "「社区回避」的条件仅可引用居民提交时填写的字段")
	}

	for i, f := range d.Form {
		c.at = flow.Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
		if slices.ContainsFunc(d.Form[:i], func(o flow.Field) bool { return o.Title == f.Title }) {
			c.addFlaw("name.twice", "字段名称重复")
		}
		if f.Unique {
			c.addFlaw("form.columns", "仅表格列可设为各行不得重复")
		}
		if f.Unprinted {
			c.addFlaw("form.columns", "仅表格列可设为不在文书中打印")
		}
		c.checkInvoiceColumns(f)
		c.checkField(f)
		c.checkPrivacy(f)
		c.checkComputed(f)
		c.checkAttachmentField(f)
	}
}

// isAlwaysFiled reports whether every filing has a value for a field.
func (c *checker) isAlwaysFiled(name string) bool {
	f := c.d.Field(name)
	return f != nil && f.At == "" && !f.Optional && len(f.When) == 0 && f.Type != procedure.FieldYes
}

// isEarlierField reports whether the named field has one of the types and is filled in before the field than.
func (c *checker) isEarlierField(name string, than flow.Field, types ...procedure.FieldType) bool {
	at := func(name string) int {
		return slices.IndexFunc(c.d.Form, func(f flow.Field) bool { return f.Name == name })
	}
	f := c.d.Field(name)
	return f != nil && at(name) < at(than.Name) && slices.Contains(types, f.Type) && !c.d.IsLater(f.At, than.At)
}

// checkField checks a field's name, texts, type, limits, choices, stage and the conditions under which it is asked for.
func (c *checker) checkField(f flow.Field) {
	c.checkName(f.Name)
	c.requireText(f.Title, "字段名称", 30)
	c.checkLength(f.Help, "填写说明", 200)

	c.checkFieldType(f)
	c.checkNumberSettings(f)
	c.checkPastDateSetting(f)
	c.checkColumns(f)
	hasNumbers := slices.ContainsFunc(
		f.Columns,
		func(column flow.Field) bool { return column.Type == procedure.FieldID },
	)
	if f.Lists != "" && (!hasNumbers || !c.isEarlierField(f.Lists, f, procedure.FieldID)) {
		c.addFlaw("form.lists", "如要求表格包含指定人员，表格须设有身份证号码列，且该人员的身份证号码字段须排在表格之前")
	}
	c.checkFieldChoices(f)
	c.checkFieldBounds(f)

	if f.At != "" && c.d.Stage(f.At) == nil {
		c.addFlaw("form.stage", "本字段的填写环节不存在")
	}
	c.checkFieldConditions(f)
}

// checkFieldType checks that a field has a type, and the limit, level and number of choices that the type needs.
func (c *checker) checkFieldType(f flow.Field) {
	units := f.Type == procedure.FieldUnit || f.Type == procedure.FieldUnits
	switch {
	case flow.TypeWords[f.Type] == "":
		c.addFlaw("form.type", "请选择字段类型")
	case f.Most < 0 || f.Most > maxLimit(f):
		c.addFlaw("form.most", "该类型字段的上限最大为 %s", f.FormatNumber(maxLimit(f)))
	case units != slices.Contains([]procedure.Level{
		procedure.Department, procedure.Street, procedure.Community,
	}, f.Level):
		c.addFlaw("form.type", "单位字段须指定层级（部门、街道或社区），其他字段不得指定")
	case f.HasChoices() != (len(f.Choices) > 0) || len(f.Choices) > flow.MaxChoices:
		c.addFlaw("form.choices", "单选和多选字段须有 1 至 %d 个选项，其他字段不得设置选项", flow.MaxChoices)
	case c.d.IsResidentField(f) && units && f.Name != c.d.Concerned:
		c.addFlaw("form.type",
			"居民仅可填写「涉及的社区」一个单位字段，且须为必填。其他单位字段请删除，或改在办理环节填写")
	}
}

// checkFieldChoices checks the title and the group of each choice of a field.
func (c *checker) checkFieldChoices(f flow.Field) {
	for i, choice := range f.Choices {
		c.requireText(choice.Title, "每个选项", 40)
		c.checkLength(choice.Group, "选项的类别", 20)
		if choice.Title != strings.TrimSpace(choice.Title) ||
			slices.ContainsFunc(f.Choices[:i], func(o flow.Choice) bool { return o.Title == choice.Title }) {
			c.addFlaw("form.choices", "选项「%s」重复或首尾含有空格", choice.Title)
		}
	}
}

// checkFieldBounds checks the field that bounds f, and the period by which a date must lie ahead.
func (c *checker) checkFieldBounds(f flow.Field) {
	bounded := f.Type == procedure.FieldNumber || f.Type == procedure.FieldMoney || f.Type == procedure.FieldDate
	if f.Within != "" && (!bounded || !c.isEarlierField(f.Within, f, f.Type)) {
		c.addFlaw("form.within", "仅数字、金额和日期字段可引用其他字段作为限值，所引用的字段须类型相同且排序在前")
	}
	if f.Ahead != nil {
		c.checkPeriod(*f.Ahead)
		if f.Type != procedure.FieldDate || f.Ahead.Unit == calendar.Hour {
			c.addFlaw("form.ahead", "仅日期字段可设置提前时长，且不得按小时计算")
		}
	}
}

// checkFieldConditions checks the conditions under which a field is asked for. Each reads another earlier field, which
// has choices or is a checkbox. Only a required single choice may be negated.
func (c *checker) checkFieldConditions(f flow.Field) {
	c.checkFormTests(f.When)
	for i, t := range f.When {
		isRepeated := slices.ContainsFunc(f.When[:i], func(o flow.Test) bool { return o.Of == t.Of })
		readsFitField := c.isEarlierField(t.Of, f, procedure.FieldChoice) ||
			(!t.Not && c.isEarlierField(t.Of, f, procedure.FieldYes, procedure.FieldChoices))
		if isRepeated || !readsFitField || (t.Not && c.d.Field(t.Of).Optional) {
			c.addFlaw("when.value", "填写条件仅可引用排序在前的必填单选、多选或勾选字段")
		}
	}
}

// checkPrivacy checks that personal data is private, and that no line shows a private field to users
// who may not read it.
func (c *checker) checkPrivacy(f flow.Field) {
	if len(f.Only) == 0 {
		if f.Type == procedure.FieldPhone && c.d.IsResidentField(f) {
			c.addFlaw("form.private", "居民的电话须保密，请选择可查看的环节")
		}
		if isIdentifying(f) {
			c.addFlaw("form.private", "身份证号码、银行账号，以及含有这两项或电话的表格须保密，请选择可查看的环节")
		}
		if f.Shared != "" {
			c.addFlaw("form.private", "非保密字段无需设置「当事人同意」")
		}
		return
	}

	if slices.ContainsFunc(f.Only, func(stage string) bool { return c.d.Stage(stage) == nil }) {
		c.addFlaw("form.stage", "查看范围中的环节不存在")
	}
	tick := c.d.Field(f.Shared)
	if f.Shared != "" && (tick == nil || tick.Type != procedure.FieldYes || tick.At != f.At) {
		c.addFlaw("form.private", "用于征得当事人同意的字段须为勾选字段，且在同一环节填写")
	}

	for _, l := range c.d.Lines() {
		taken := l.Open != nil && slices.Contains(slices.Collect(maps.Values(l.Open.Take)), f.Name)
		switch {
		case l.Enter != nil && slices.Contains(l.NeededNames(), f.Name):
			c.addFlaw("form.private", "保密字段不得用作台账的记录名称。请另选名称字段，并将本字段列入「其他字段」")
		case slices.Contains(flow.NamesIn(c.d.TestsOf(*l)...), f.Name):
			c.addFlaw("form.private",
				"本字段为保密字段，%s不得引用。如需据此分流，请添加按本字段分档计算的数字字段，并以其作为条件",
				c.d.DisplayName(l.Name))
		case taken || slices.Contains(c.d.NamesRead(*l), f.Name):
			c.addFlaw("form.private", "本字段为保密字段，%s不得引用", c.d.DisplayName(l.Name))
		case c.d.SubmitsForm(*l) && (!c.d.InLane(l.Name) || len(l.Ask.Updates) > 0) && !slices.Contains(f.Only, l.Name):
			c.addFlaw("form.private", "%s需填表，可查看包括本字段在内的整张表单。请将该环节加入「查看范围」%s",
				c.d.DisplayName(l.Name), phrase.If(l.ConnectionName() != "", "，加入后仅向跟进岗位开放，外部系统仍无法查看"))
		}
	}
}

// checkAdoptions checks that a stage adopts only fields that it updates, each from a like field of an earlier stage.
func (c *checker) checkAdoptions(l flow.Line) {
	d := c.d
	for _, name := range slices.Sorted(maps.Keys(l.Ask.Adopts)) {
		f, reported := d.Field(name), d.Field(l.Ask.Adopts[name])
		switch {
		case f == nil || !slices.Contains(l.Ask.Updates, name):
			c.addFlaw("change.adopts", "仅本环节更新的字段可采用报告的内容")
		case reported == nil || reported.At == "" || !d.IsLater(l.Name, reported.At) || d.InLane(reported.At):
			c.addFlaw("change.adopts", "「%s」仅可采用此前环节填写的字段，分支内填写的字段除外", f.Title)
		case !canAdopt(*f, *reported):
			c.addFlaw("change.adopts", "「%s」仅可采用类型相同的文字、电话或银行账号字段，且两者须同为保密或同为不保密", f.Title)
		}
	}
}

// canAdopt reports whether f can take the value of another field. No condition compares fields of these types, so the
// paths of a case do not depend on the value.
func canAdopt(f flow.Field, reported flow.Field) bool {
	types := []procedure.FieldType{procedure.FieldText, procedure.FieldPhone, procedure.FieldAccount}
	return slices.Contains(types, f.Type) && f.Type == reported.Type && (len(f.Only) > 0) == (len(reported.Only) > 0)
}
