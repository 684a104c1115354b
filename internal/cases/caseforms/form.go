package caseforms

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file turns the values of a case's form into text for printed documents, using the titles and the order of the
// form's JSON Schema.

type line struct {
	Title string `doc:"名称" help:"字段名称"`
	Text  string `doc:"内容,required" help:"填写的内容"`
}

// schema is the part of JSON Schema that forms use.
type schema struct {
	name          string
	Type          any
	Title, Format string
	Items         *schema
	Properties    properties
	OneOf         []struct{ Const, Title any }
	Places        int
	Unit          string
	Unprinted     bool // whether letters leave this column out
}

// properties are the fields of an object in the order of the schema.
type properties []schema

// UnmarshalJSON decodes the members of a JSON object in their order.
func (p *properties) UnmarshalJSON(data []byte) error {
	d := json.NewDecoder(bytes.NewReader(data))
	_, err := d.Token()
	for err == nil && d.More() {
		var name json.Token
		var s schema
		if name, err = d.Token(); err == nil {
			err = d.Decode(&s)
		}
		s.name = fmt.Sprint(name)
		*p = append(*p, s)
	}
	return err
}

// formFormatter writes the values of a form in words, as the console shows them.
type formFormatter struct {
	fields  properties // in the order of the form's sections
	widgets map[string]string
	names   map[string]string // by field, in place of the label of its choice
	units   record.Tree
	closed  *time.Time
}

// newFormFormatter returns a formatter for the filing's schema and layout. Units get their names as of closed, or
// today's if it is nil.
func newFormFormatter(filing cases.FilingView, units record.Tree, closed *time.Time) (formFormatter, error) {
	var root schema
	var ui struct {
		Sections []struct{ Fields []string }
		Widgets  map[string]string
	}

	for into, from := range map[any]json.RawMessage{&root: filing.Schema, &ui: filing.UI} {
		if len(from) > 0 {
			if err := json.Unmarshal(from, into); err != nil {
				return formFormatter{}, err
			}
		}
	}

	var order []string
	for _, s := range ui.Sections {
		order = append(order, s.Fields...)
	}
	place := func(s schema) uint { return uint(slices.Index(order, s.name)) } // a field of no section comes last
	slices.SortStableFunc(root.Properties, func(a, b schema) int { return cmp.Compare(place(a), place(b)) })
	root.Properties = slices.DeleteFunc(root.Properties, func(s schema) bool {
		return ui.Widgets[s.name] == procedure.WidgetHidden
	})
	return formFormatter{fields: root.Properties, widgets: ui.Widgets, units: units, closed: closed}, nil
}

// formatFields returns a line for each filled field of a form, and for each row of a table.
func (f formFormatter) formatFields(raw json.RawMessage) (all []line) {
	values, _ := jsontree.Decode(raw).(map[string]any)
	for _, s := range f.fields {
		if rows, is := values[s.name].([]any); is && s.Items != nil && f.widgets[s.name] == procedure.WidgetTable {
			all = append(all, f.formatTable(s, rows)...)
		} else if text := f.formatValue(s, values[s.name], s.name); text != "" {
			all = append(all, line{cmp.Or(s.Title, s.name), text})
		}
	}
	return all
}

// formatTable returns a line for each row of a table, and one for the totals of its amounts.
func (f formFormatter) formatTable(s schema, rows []any) (all []line) {
	totals := map[string]int64{}
	for i, row := range rows {
		all = append(all, line{fmt.Sprintf("%s（%d）", s.Title, i+1), f.formatValue(*s.Items, row, s.name)})
		cells, _ := row.(map[string]any)
		for name, cell := range cells {
			if n, is := cell.(json.Number); is {
				fen, _ := n.Int64() // the intake takes only integers
				totals[name] += fen
			}
		}
	}

	var sums []string
	for _, column := range s.Items.Properties {
		if f.widgets[s.name+"."+column.name] == "money" {
			sums = append(sums, column.Title+"："+rules.Yuan(totals[column.name])+" 元")
		} else if column.Type == "integer" && strings.HasPrefix(s.name, procedure.TablePrefix) {
			sums = append(sums, column.Title+"："+procedure.NumberText(totals[column.name], column.Places, column.Unit))
		}
	}

	if len(rows) > 0 && len(sums) > 0 {
		all = append(all, line{s.Title + "合计", strings.Join(sums, "；")})
	}
	return all
}

// only returns a formatter that leaves out all but the given fields. Without any it returns f.
func (f formFormatter) only(fields []string) formFormatter {
	if len(fields) > 0 {
		f.fields = slices.DeleteFunc(slices.Clone(f.fields), func(s schema) bool {
			return !slices.Contains(fields, s.name)
		})
	}
	return f
}

// formatValue returns a value as text. path is the field's dotted path, by which its widget is looked up.
func (f formFormatter) formatValue(s schema, value any, path string) string {
	widget := f.widgets[path]
	switch v := value.(type) {
	case nil:
		return ""
	case bool:
		return map[bool]string{true: "是", false: "否"}[v]
	case []any:
		return f.formatList(s, v, path)
	case map[string]any:
		return f.formatObject(s, v, path)
	case json.Number:
		if fen, err := v.Int64(); err == nil && widget == "money" {
			return rules.Yuan(fen) + " 元"
		} else if err == nil && widget == "decimal" {
			return procedure.NumberText(fen, s.Places, s.Unit)
		}
	}

	text := fmt.Sprint(value)
	for _, option := range s.OneOf {
		if fmt.Sprint(option.Const) == text && option.Title != nil {
			return cmp.Or(f.names[path], fmt.Sprint(option.Title))
		}
	}

	if day, err := calendar.ParseDate(text); err == nil && (s.Format == "date" || widget == "date") {
		return day.Long()
	}
	if strings.HasPrefix(widget, "unit") {
		return f.unitName(text)
	}

	return text
}

// formatObject returns an object's filled properties as 标题：值, joined by ；. A missing boolean is written as 否.
// Of a group of checkboxes it names those that are ticked.
func (f formFormatter) formatObject(s schema, values map[string]any, path string) string {
	var parts []string
	if len(s.Properties) > 0 && !slices.ContainsFunc(s.Properties, func(p schema) bool { return p.Type != "boolean" }) {
		for _, p := range s.Properties {
			if values[p.name] == true {
				parts = append(parts, cmp.Or(p.Title, p.name))
			}
		}
		return cmp.Or(strings.Join(parts, "、"), "无")
	}

	for _, p := range s.Properties {
		text := f.formatValue(p, values[p.name], path+"."+p.name)
		if text == "" && p.Type == "boolean" {
			text = "否"
		}
		if text != "" && len(p.Properties) == 0 {
			text = cmp.Or(p.Title, p.name) + "：" + text
		}
		if text != "" {
			parts = append(parts, text)
		}
	}

	return strings.Join(parts, "；")
}

// formatList formats a list: files as a count, more than 12 communities grouped by street, objects as numbered lines,
// others joined by 、.
func (f formFormatter) formatList(s schema, values []any, path string) string {
	if f.widgets[path] == string(procedure.FieldFile) && len(values) > 0 {
		return fmt.Sprintf("%d 份", len(values))
	}

	const listed = 12 // more communities are written by street
	if f.widgets[path] == "units:community" && len(values) > listed {
		return f.formatByStreet(values)
	}

	item, separator := *cmp.Or(s.Items, &schema{}), "、"
	texts := make([]string, len(values))
	for i, v := range values {
		texts[i] = f.formatValue(item, v, path)
		if len(item.Properties) > 0 {
			texts[i], separator = fmt.Sprintf("%d. %s", i+1, texts[i]), "\n"
		}
	}

	return strings.Join(texts, separator)
}

// unitName returns a unit's name at f.closed, or its current name if that is nil. An unknown code is returned as it is.
func (f formFormatter) unitName(code string) string {
	if f.closed != nil {
		return cmp.Or(f.units[code].NameAt(*f.closed), code)
	}
	return cmp.Or(f.units[code].Name, code)
}

// formatByStreet returns the number of communities and a line of names for each street. All of a street's communities
// are written as 全部 N 个社区, but not in a closed case, because the street's number of them may change later.
func (f formFormatter) formatByStreet(codes []any) string {
	lines := []string{fmt.Sprintf("共 %d 个社区", len(codes))}
	for _, own := range record.GroupBy(codes, func(code any) string { return f.units[fmt.Sprint(code)].Parent }) {
		street, whole := f.units[fmt.Sprint(own[0])].Parent, len(own) > 1 && f.closed == nil
		for _, u := range f.units {
			if u.Parent == street && u.Level == procedure.Community && !u.Disabled &&
				!slices.Contains(own, any(u.Code)) {
				whole = false
			}
		}
		text := fmt.Sprintf("全部 %d 个社区", len(own))
		if !whole {
			text = strings.Join(slicex.Map(own, func(code any) string { return f.unitName(fmt.Sprint(code)) }), "、")
		}
		lines = append(lines, cmp.Or(f.unitName(street), "其他")+"："+text)
	}
	return strings.Join(lines, "\n")
}
