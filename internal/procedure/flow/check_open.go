package flow

import (
	"cmp"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// An `open` step files another case (the child) and passes values into its form. This file checks those values against
// the form of the child's procedure.

// childField is a field of a linked case's form, as its JSON Schema and its layout describe it.
type childField struct {
	Places              int
	Title, Type, Format string
	OneOf               []childChoice
	Enum                []any
	Items               *struct{ Type string }
	MaxLength, MaxItems *int64
	Minimum, Maximum    *int64

	widget string
}

type childChoice struct {
	Const any
	Title string
}

// childFields returns the fields of a procedure's filing, by name.
func childFields(p procedure.Procedure) map[string]childField {
	var schema struct{ Properties map[string]childField }
	var ui struct{ Widgets map[string]string }

	// what cannot be read has no fields and no hints
	_, _ = json.Unmarshal(p.Schema, &schema), json.Unmarshal(p.UI, &ui)
	for name, f := range schema.Properties {
		f.widget = ui.Widgets[name]
		for _, value := range f.Enum {
			f.OneOf = append(f.OneOf, childChoice{Const: value})
		}
		schema.Properties[name] = f
		asksIt := func(s procedure.Stage) bool { return slices.Contains(s.Asks, name) }
		if slices.ContainsFunc(p.Stages, asksIt) || p.IsOutdated(name) {
			delete(schema.Properties, name)
		}
	}

	return schema.Properties
}

// findChoice returns the choice with this code or else this title, or nil.
func (f childField) findChoice(value any) *childChoice {
	return cmp.Or(findFirst(f.OneOf, func(c childChoice) bool { return c.Const == value }),
		findFirst(f.OneOf, func(c childChoice) bool { return c.Title == value || c.hadTitle(value) }))
}

// ToChildValue converts a parent's value for a field of the child procedure p: the title of a choice becomes its code.
func ToChildValue(p procedure.Procedure, field string, value json.RawMessage) json.RawMessage {
	var title string
	if json.Unmarshal(value, &title) != nil || title == "" {
		return value
	}
	if c := childFields(p)[field].findChoice(title); c != nil {
		value, _ = json.Marshal(c.Const) // it was read from JSON
	}
	return value
}

// CheckOpen validates a line that opens a case of the procedure child. Flaws would prevent some form from ever being
// filed; warnings concern values that only some applicants will enter.
func (d *Definition) CheckOpen(l Line, child procedure.Procedure) (flaws, warnings []Flaw) {
	c := &checker{d: d}
	o := l.Open
	fields := childFields(child)
	c.locateAtLine(l)
	if r := findFirst(d.Openers(*o), func(r procedure.Role) bool { return !child.CanBeOpenedFor(r) }); r != nil {
		c.addFlaw("order.open", "%s无权发起「%s」", r.Title(), child.Name)
	}
	if d.Confined && !child.Confined {
		c.addWarning("open.unconfined",
			"本事项仅限参与办理的人员查看，但「%s」无此限制，同单位及上级单位的其他人员也可查看带入的内容", child.Name)
	}

	_, required := child.Fields()
	for _, name := range required {
		typed := o.Who != nil && !slices.Contains(UntypableFields(child), name)
		if !typed && !o.Gives(name) {
			c.addFlaw("order.open", "「%s」的必填字段「%s」未带入，请选择来源字段或填写固定值",
				child.Name, fields[name].Title)
		}
	}

	for _, name := range slices.Concat(
		slices.Sorted(maps.Keys(o.Take)), slices.Sorted(maps.Keys(o.Set)), o.writtenFields(),
	) {
		theirs, known := fields[name]
		switch {
		case !known:
			c.addFlaw("order.open", "「%s」的发起表单中不存在需带入的字段", child.Name)
		case o.Who != nil && slices.Contains(UntypableFields(child), name):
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
			if o.Who == nil && slices.Contains(required, name) && d.canBeEmptyAt(l.Name, o.Take[name]) {
				c.addFlaw("order.open", "子办件的「%s」为必填，但到达本步骤时%s可能未填写",
					theirs.Title, d.displayName(o.Take[name]))
			}
		}
	}

	return c.flaws, c.warnings
}

// checkCopiedField adds a flaw if the child's field, theirs, differs in type or choices from the parent's field, ours.
// It warns if theirs has a lower limit, except for a text if byPost is true: an official then files the child case, and
// can shorten the text.
func (c *checker) checkCopiedField(ours Field, theirs childField, byPost bool) {
	plain := theirs.Type == "string" && theirs.Format == "" && !theirs.isUnit() && theirs.widget != "date"
	fits, limit := false, theirs.MaxLength
	switch ours.Type {
	case procedure.FieldChoice:
		fits = plain
		for _, choice := range ours.Choices {
			if plain && !theirs.accepts(choice.Title) {
				c.addFlaw("order.open", "子办件的「%s」无「%s」选项，请统一双方选项或改填固定值",
					theirs.Title, choice.Title)
			}
		}
	case procedure.FieldText, procedure.FieldPhone:
		fits = plain && len(theirs.OneOf) == 0
	case procedure.FieldLong:
		fits = plain && len(theirs.OneOf) == 0 && theirs.widget == "textarea"
	case procedure.FieldNumber, procedure.FieldMoney:
		fits = theirs.Type == "integer" && (ours.Type == procedure.FieldMoney) == (theirs.widget == "money")
		limit = theirs.Maximum
		if fits && ours.Places != theirs.Places {
			c.addFlaw("order.open", "子办件的「%s」无法取自%s：小数位数须一致", theirs.Title, c.d.displayName(ours.Name))
		}
	case procedure.FieldDate:
		fits = theirs.Format == "date" || theirs.widget == "date"
	case procedure.FieldYes:
		fits = theirs.Type == "boolean"
	case procedure.FieldUnit:
		fits = theirs.Type == "string" && theirs.selectsUnitsAt(ours.Level)
	case procedure.FieldUnits:
		fits = theirs.Items != nil && theirs.Items.Type == "string" && theirs.selectsUnitsAt(ours.Level)
		limit = theirs.MaxItems
	}

	switch {
	case !fits:
		c.addFlaw("order.open", "子办件的「%s」无法取自%s：类型不同。请更换字段或改填固定值",
			theirs.Title, c.d.displayName(ours.Name))
	case limit != nil && ours.limit() > *limit && !(byPost && plain):
		c.addWarning("open.limit", "%s的上限高于子办件中「%s」的上限，超出时将无法发起。请统一两者的上限",
			c.d.displayName(ours.Name), theirs.Title)
	}
}

// unitWidgets are the levels of the units that the widgets of a layout choose.
var unitWidgets = map[string]procedure.Level{
	"unit:department": procedure.Department, "unit:street": procedure.Street, "unit:community": procedure.Community,
	"units:department": procedure.Department, "units:street": procedure.Street, "units:community": procedure.Community,
}

func (f childField) isUnit() bool { return unitWidgets[f.widget] != "" }

func (f childField) selectsUnitsAt(level procedure.Level) bool { return unitWidgets[f.widget] == level }

// checkConstant adds a flaw if a field of the child case does not accept a constant.
func (c *checker) checkConstant(value any, theirs childField) {
	if !theirs.accepts(value) {
		c.addFlaw("order.open", "子办件的「%s」无法使用固定值 %.40s：类型、选项或取值范围不符",
			theirs.Title, formatAsJSON(value))
	}
}

// accepts reports whether the field can hold a decoded JSON value.
func (f childField) accepts(value any) bool {
	within := func(n float64, least, most *int64) bool {
		return (least == nil || n >= float64(*least)) && (most == nil || n <= float64(*most))
	}
	switch v := value.(type) {
	case bool:
		return f.Type == "boolean"
	case float64:
		return f.Type == "integer" &&
			v == math.Trunc(v) &&
			within(v, f.Minimum, f.Maximum) &&
			(len(f.OneOf) == 0 || f.findChoice(v) != nil)
	case string:
		if f.Format == "date" || f.widget == "date" {
			_, err := calendar.ParseDate(v)
			return err == nil
		}
		if len(f.OneOf) > 0 {
			return v != "" && f.findChoice(v) != nil
		}
		return f.Type == "string" && v != "" && within(float64(utf8.RuneCountInString(v)), nil, f.MaxLength)
	}
	return false
}

func formatAsJSON(value any) string { return string(mustMarshal(value)) }

// canBeEmptyAt explores the whole definition and reports whether a path reaches line while field is empty. A
// checkbox is never empty.
func (d *Definition) canBeEmptyAt(line, field string) (lacks bool) {
	if d.Field(field).Type == procedure.FieldYes {
		return false
	}
	e := newExplorer(&checker{d: d})
	e.needed = append(e.needed, field)
	e.visit = func(l Line, values Values) { lacks = lacks || (l.Name == line && values.Get(field).Is == "") }
	e.exploreAllFilings()
	return lacks
}

// maxSamples bounds the forms that ChildSamples makes.
const maxSamples = 64

// ChildSamples returns up to maxSamples partial forms of the linked case that o opens: its constants with each
// combination of copied choices and checkboxes; a field that would exceed the limit is left out. The child's own Check
// can then test rules that no schema states.
func (d *Definition) ChildSamples(o Open) []map[string]any {
	samples := []map[string]any{{}}
	maps.Copy(samples[0], o.Set)
	for _, theirs := range slices.Sorted(maps.Keys(o.Take)) {
		ours := d.Field(o.Take[theirs])
		values := slicex.Map(ours.Choices, func(choice Choice) any { return choice.Title })
		if ours.Type == procedure.FieldYes {
			values = []any{false, true}
		}
		if len(values) == 0 || len(values)*len(samples) > maxSamples {
			continue
		}
		var next []map[string]any
		for _, sample := range samples {
			for _, value := range values {
				next = append(next, maps.Clone(sample))
				next[len(next)-1][theirs] = value
			}
		}
		samples = next
	}

	return samples
}
