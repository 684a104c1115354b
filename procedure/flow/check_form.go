package flow

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// checkForm checks every field of the form, and the settings that refer to fields: Title, Concerned and Discreet.
func (c *checker) checkForm() {
	d := c.d
	if !slices.ContainsFunc(d.Form, func(f Field) bool { return f.At == "" }) {
		c.addFlaw("form.empty", "发起时至少要填一个栏目")
	}
	for _, name := range variablesIn(d.Title) {
		if name != CaseFiler && (!c.isAlwaysFiled(name) || len(d.Field(name).Only) > 0) {
			c.addFlaw("text.unknown", "办件的标题只能用发起时必填、不保密的栏目")
		}
	}

	concerned := d.Field(d.Concerned)
	isLocal := d.ConcernedLevel() == procedure.Community || d.ConcernedLevel() == procedure.Street
	if d.Concerned != "" && (!c.isAlwaysFiled(d.Concerned) || !isLocal || len(concerned.Only) > 0) {
		c.addFlaw("form.concerned", "涉及的社区须是发起时必填、不保密的社区栏目，或者街道栏目%s",
			textIf(d.Street != nil, "。不用选社区的，请删去那一栏"))
	}
	if d.Public &&
		((concerned == nil && d.Street == nil) || (concerned != nil && concerned.Type != procedure.FieldUnit)) {
		c.addFlaw("form.concerned",
			"居民提交的事项须让居民选一个社区或者街道，作为涉及的社区；一个街道自己的事项可以不选")
	}
	if len(d.Discreet) > 0 && d.Public && d.ConcernedLevel() != procedure.Community {
		c.addFlaw("form.concerned", "不让社区看到的，须让居民选一个社区")
	}

	c.checkFormTests(d.Discreet)
	if slices.ContainsFunc(d.Discreet, func(t Test) bool {
		return !d.Public || d.Field(t.Of) == nil || d.Field(t.Of).At != ""
	}) {
		c.addFlaw("when.value", "不让社区看到的条件，只能用居民提交时填的栏目")
	}

	for i, f := range d.Form {
		c.at = Flaw{Field: f.Name, Message: "栏目「" + f.Title + "」"}
		if slices.ContainsFunc(d.Form[:i], func(o Field) bool { return o.Title == f.Title }) {
			c.addFlaw("name.twice", "有两个栏目叫这个名字")
		}
		if f.Unique {
			c.addFlaw("form.columns", "表格里的一列才能要求各行不同")
		}
		if f.Unprinted {
			c.addFlaw("form.columns", "表格里的一列才能设为不印在文书上")
		}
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
func (c *checker) isEarlierField(name string, than Field, types ...procedure.FieldType) bool {
	at := func(name string) int { return slices.IndexFunc(c.d.Form, func(f Field) bool { return f.Name == name }) }
	f := c.d.Field(name)
	return f != nil && at(name) < at(than.Name) && slices.Contains(types, f.Type) && !c.d.isLater(f.At, than.At)
}

// checkField checks a field's name, texts, type, limits, choices, stage and the conditions under which it is asked for.
func (c *checker) checkField(f Field) {
	c.checkName(f.Name)
	c.requireText(f.Title, "栏目的名称", 30)
	c.checkLength(f.Help, "填写说明", 200)

	c.checkFieldType(f)
	c.checkNumberSettings(f)
	c.checkPastDateSetting(f)
	c.checkColumns(f)
	hasNumbers := slices.ContainsFunc(f.Columns, func(column Field) bool { return column.Type == procedure.FieldID })
	if f.Lists != "" && (!hasNumbers || !c.isEarlierField(f.Lists, f, procedure.FieldID)) {
		c.addFlaw("form.lists", "有身份证号码一列的表格，才能要求含有排在它前面的一个身份证号码")
	}
	c.checkFieldChoices(f)
	c.checkFieldBounds(f)

	if f.At != "" && c.d.Stage(f.At) == nil {
		c.addFlaw("form.stage", "填写它的环节不存在")
	}
	c.checkFieldConditions(f)
}

// checkFieldType checks that a field has a type, and the limit, level and number of choices that the type needs.
func (c *checker) checkFieldType(f Field) {
	units := f.Type == procedure.FieldUnit || f.Type == procedure.FieldUnits
	switch {
	case typeWords[f.Type] == "":
		c.addFlaw("form.type", "请选择栏目的类型")
	case f.Most < 0 || f.Most > f.maxLimit():
		c.addFlaw("form.most", "这种栏目的上限最大是 %s", f.formatNumber(f.maxLimit()))
	case units != slices.Contains([]procedure.Level{
		procedure.Department, procedure.Street, procedure.Community,
	}, f.Level):
		c.addFlaw("form.type", "选单位的栏目，也只有它，要写明选部门、街道还是社区")
	case f.hasChoices() != (len(f.Choices) > 0) || len(f.Choices) > maxChoices:
		c.addFlaw("form.choices", "单选和多选的栏目，也只有它们，要有 1 至 %d 个选项", maxChoices)
	case c.d.isResidentField(f) && units && f.Name != c.d.Concerned:
		c.addFlaw("form.type",
			"居民只选一个单位，就是「涉及的社区」，须必填。不用居民选的，请删去这一栏，或者改由办理的环节填写")
	}
}

// checkFieldChoices checks the title and the group of each choice of a field.
func (c *checker) checkFieldChoices(f Field) {
	for i, choice := range f.Choices {
		c.requireText(choice.Title, "每个选项", 40)
		c.checkLength(choice.Group, "选项的类别", 20)
		if choice.Title != strings.TrimSpace(choice.Title) ||
			slices.ContainsFunc(f.Choices[:i], func(o Choice) bool { return o.Title == choice.Title }) {
			c.addFlaw("form.choices", "选项「%s」重复了，或者前后有空格", choice.Title)
		}
	}
}

// checkFieldBounds checks the field that bounds f, and the period by which a date must lie ahead.
func (c *checker) checkFieldBounds(f Field) {
	bounded := f.Type == procedure.FieldNumber || f.Type == procedure.FieldMoney || f.Type == procedure.FieldDate
	if f.Within != "" && (!bounded || !c.isEarlierField(f.Within, f, f.Type)) {
		c.addFlaw("form.within", "数字、金额和日期才能以另一个栏目为限，那个栏目须同类、排在前面")
	}
	if f.Ahead != nil {
		c.checkPeriod(*f.Ahead)
		if f.Type != procedure.FieldDate || f.Ahead.Unit == calendar.Hour {
			c.addFlaw("form.ahead", "日期才能要求提前，不按小时算")
		}
	}
}

// checkFieldConditions checks the conditions under which a field is asked for. Each reads another earlier field, which
// has choices or is a checkbox. Only a required single choice may be negated.
func (c *checker) checkFieldConditions(f Field) {
	c.checkFormTests(f.When)
	for i, t := range f.When {
		isRepeated := slices.ContainsFunc(f.When[:i], func(o Test) bool { return o.Of == t.Of })
		readsFitField := c.isEarlierField(t.Of, f, procedure.FieldChoice) ||
			(!t.Not && c.isEarlierField(t.Of, f, procedure.FieldYes, procedure.FieldChoices))
		if isRepeated || !readsFitField || (t.Not && c.d.Field(t.Of).Optional) {
			c.addFlaw("when.value", "填不填它，只能看排在前面的必填单选选了什么、多选含有哪一项，或者勾选是否勾了")
		}
	}
}

// checkPrivacy checks that personal data is private, and that no line shows a private field to users
// who may not read it.
func (c *checker) checkPrivacy(f Field) {
	if len(f.Only) == 0 {
		if f.Type == procedure.FieldPhone && c.d.isResidentField(f) {
			c.addFlaw("form.private", "居民的电话须保密：请选择哪些环节能看")
		}
		if f.isIdentifying() {
			c.addFlaw("form.private", "身份证号码，和有身份证号码或电话的表格，须保密：请选择哪些环节能看")
		}
		if f.Shared != "" {
			c.addFlaw("form.private", "不保密的栏目不用再征得同意")
		}
		return
	}

	if slices.ContainsFunc(f.Only, func(stage string) bool { return c.d.Stage(stage) == nil }) {
		c.addFlaw("form.stage", "能看它的环节不存在")
	}
	tick := c.d.Field(f.Shared)
	if f.Shared != "" && (tick == nil || tick.Type != procedure.FieldYes || tick.At != f.At) {
		c.addFlaw("form.private", "同意告知须是同时填写的一个勾选栏目")
	}

	for _, l := range c.d.Lines() {
		taken := l.Open != nil && slices.Contains(slices.Collect(maps.Values(l.Open.Take)), f.Name)
		switch {
		case l.Enter != nil && slices.Contains(l.neededNames(), f.Name):
			c.addFlaw("form.private", "它是保密的，不能作台账里一行的名称。请另选一个栏目作名称，把它放在「还记」里")
		case slices.Contains(namesIn(c.d.testsOf(*l)...), f.Name):
			c.addFlaw("form.private",
				"它是保密的，%s不能用它。要按它分路，请加一个数字栏目，按它分档算出，再用那个栏目作条件",
				c.d.displayName(l.Name))
		case taken || slices.Contains(c.d.namesRead(*l), f.Name):
			c.addFlaw("form.private", "它是保密的，%s不能用它", c.d.displayName(l.Name))
		case c.d.submitsForm(*l) && !c.d.inLane(l.Name) && !slices.Contains(f.Only, l.Name):
			c.addFlaw("form.private", "%s要填表，会看到整张表，也就看到了它。请把这个环节加到「谁能看」里%s",
				c.d.displayName(l.Name), textIf(l.connectionName() != "", "：看得到的是跟进的岗位，外部系统仍然看不到"))
		}
	}
}

// submitsForm reports whether a line is a stage whose answer includes the form.
func (d *Definition) submitsForm(l Line) bool {
	return l.Ask != nil &&
		(l.Ask.Corrects || len(l.Ask.Updates) > 0 ||
			slices.ContainsFunc(d.Form, func(f Field) bool { return f.At == l.Name }))
}

// isResidentField reports whether residents may fill in f: it is a field of the filing in a public procedure.
func (d *Definition) isResidentField(f Field) bool { return d.Public && f.At == "" }
