package flow

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

func (c *checker) form() {
	d := c.d
	if !slices.ContainsFunc(d.Form, func(f Field) bool { return f.At == "" }) {
		c.flaw("form.empty", "发起时至少要填一个栏目")
	}
	for _, name := range variables(d.Title) {
		if !c.always(name) || len(d.Field(name).Only) > 0 {
			c.flaw("text.unknown", "办件的标题只能用发起时必填、不保密的栏目")
		}
	}
	concerned := d.Field(d.Concerned)
	if d.Concerned != "" && (!c.always(d.Concerned) || concerned.Level != procedure.Community || len(concerned.Only) > 0) {
		c.flaw("form.concerned", "涉及的社区须是发起时必填、不保密的社区栏目")
	}
	if d.Public && (concerned == nil || concerned.Type != procedure.FieldUnit) {
		c.flaw("form.concerned", "居民提交的事项须让居民选一个社区，作为涉及的社区")
	}
	c.formTests(d.Discreet)
	if slices.ContainsFunc(d.Discreet, func(t Test) bool { return !d.Public || d.Field(t.Of) == nil || d.Field(t.Of).At != "" }) {
		c.flaw("when.value", "不让社区看到的条件，只能用居民提交时填的栏目")
	}
	for i, f := range d.Form {
		c.at = Flaw{Field: f.Name, Message: "栏目「" + f.Title + "」"}
		if slices.ContainsFunc(d.Form[:i], func(o Field) bool { return o.Title == f.Title }) {
			c.flaw("name.twice", "有两个栏目叫这个名字")
		}
		c.field(f)
		c.private(f)
		c.computed(f)
		c.paper(f)
	}
}

// isAlwaysFiled reports whether every filing has a value for a field.
func (c *checker) always(name string) bool {
	f := c.d.Field(name)
	return f != nil && f.At == "" && !f.Optional && len(f.When) == 0 && f.Type != procedure.FieldYes
}

// isEarlierField reports whether the named field has one of the types and is filled in before the field than.
func (c *checker) earlier(name string, than Field, types ...procedure.FieldType) bool {
	at := func(name string) int { return slices.IndexFunc(c.d.Form, func(f Field) bool { return f.Name == name }) }
	f := c.d.Field(name)
	return f != nil && at(name) < at(than.Name) && slices.Contains(types, f.Type) && !c.d.later(f.At, than.At)
}

func (c *checker) field(f Field) {
	c.name(f.Name)
	c.said(f.Title, "栏目的名称", 30)
	c.short(f.Help, "填写说明", 200)
	units := f.Type == procedure.FieldUnit || f.Type == procedure.FieldUnits
	switch {
	case typeWords[f.Type] == "":
		c.flaw("form.type", "请选择栏目的类型")
	case f.Most < 0 || f.Most > f.ceiling():
		c.flaw("form.most", "这种栏目的上限最大是 %s", f.figure(f.ceiling()))
	case units != slices.Contains([]procedure.Level{procedure.Department, procedure.Street, procedure.Community}, f.Level):
		c.flaw("form.type", "选单位的栏目，也只有它，要写明选部门、街道还是社区")
	case f.hasChoices() != (len(f.Choices) > 0) || len(f.Choices) > maxChoices:
		c.flaw("form.choices", "单选和多选的栏目，也只有它们，要有 1 至 %d 个选项", maxChoices)
	case c.d.ofResident(f) && units && f.Name != c.d.Concerned:
		c.flaw("form.type", "居民只选所在的社区，不选别的单位")
	}
	c.measures(f)
	c.happened(f)
	c.columns(f)
	for i, choice := range f.Choices {
		c.said(choice.Title, "每个选项", 40)
		c.short(choice.Group, "选项的类别", 20)
		if choice.Title != strings.TrimSpace(choice.Title) || slices.ContainsFunc(f.Choices[:i], func(o Choice) bool { return o.Title == choice.Title }) {
			c.flaw("form.choices", "选项「%s」重复了，或者前后有空格", choice.Title)
		}
	}
	bounded := f.Type == procedure.FieldNumber || f.Type == procedure.FieldMoney || f.Type == procedure.FieldDate
	if f.Within != "" && (!bounded || !c.earlier(f.Within, f, f.Type)) {
		c.flaw("form.within", "数字、金额和日期才能以另一个栏目为限，那个栏目须同类、排在前面")
	}
	if f.Ahead != nil {
		c.period(*f.Ahead)
		if f.Type != procedure.FieldDate || f.Ahead.Unit == calendar.Hour {
			c.flaw("form.ahead", "日期才能要求提前，不按小时算")
		}
	}
	if f.At != "" && c.d.Stage(f.At) == nil {
		c.flaw("form.stage", "填写它的环节不存在")
	}
	c.formTests(f.When)
	for i, t := range f.When {
		twice := slices.ContainsFunc(f.When[:i], func(o Test) bool { return o.Of == t.Of })
		if twice || !c.earlier(t.Of, f, procedure.FieldChoice) && (t.Not || !c.earlier(t.Of, f, procedure.FieldYes, procedure.FieldChoices)) ||
			t.Not && c.d.Field(t.Of).Optional {
			c.flaw("when.value", "填不填它，只能看排在前面的必填单选选了什么、多选含有哪一项，或者勾选是否勾了")
		}
	}
}

// checkPrivacy checks that personal data is private, and that no line shows a private field to users who may not read it.
func (c *checker) private(f Field) {
	if len(f.Only) == 0 {
		if f.Type == procedure.FieldPhone && c.d.ofResident(f) {
			c.flaw("form.private", "居民的电话须保密：请选择哪些环节能看")
		}
		if f.identifying() {
			c.flaw("form.private", "身份证号码，和有身份证号码或电话的表格，须保密：请选择哪些环节能看")
		}
		if f.Shared != "" {
			c.flaw("form.private", "不保密的栏目不用再征得同意")
		}
		return
	}
	if slices.ContainsFunc(f.Only, func(stage string) bool { return c.d.Stage(stage) == nil }) {
		c.flaw("form.stage", "能看它的环节不存在")
	}
	if tick := c.d.Field(f.Shared); f.Shared != "" && (tick == nil || tick.Type != procedure.FieldYes || tick.At != f.At) {
		c.flaw("form.private", "同意告知须是同时填写的一个勾选栏目")
	}
	for _, l := range c.d.Lines() {
		taken := l.Open != nil && slices.Contains(slices.Collect(maps.Values(l.Open.Take)), f.Name)
		switch {
		case l.Enter != nil && slices.Contains(l.needs(), f.Name):
			c.flaw("form.private", "它是保密的，不能作台账里一行的名称。请另选一个栏目作名称，把它放在「还记」里")
		case taken || slices.Contains(c.d.reads(*l), f.Name):
			c.flaw("form.private", "它是保密的，%s不能用它", c.d.called(l.Name))
		case c.d.fills(*l) && !c.d.inLane(l.Name) && !slices.Contains(f.Only, l.Name):
			c.flaw("form.private", "%s要填表，会看到整张表，也就看到了它。请把这个环节加到「谁能看」里%s", c.d.called(l.Name),
				when(l.connection() != "", "：看得到的是跟进的岗位，外部系统仍然看不到"))
		}
	}
}

// submitsForm reports whether a line is a stage whose answer includes the form.
func (d *Definition) fills(l Line) bool {
	return l.Ask != nil && (l.Ask.Corrects || slices.ContainsFunc(d.Form, func(f Field) bool { return f.At == l.Name }))
}

func (d *Definition) ofResident(f Field) bool { return d.Public && f.At == "" }
