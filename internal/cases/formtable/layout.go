package formtable

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// fieldSchema is what a table needs of the JSON Schema of a field.
type fieldSchema struct {
	Title, Format, Unit string
	Type                any // a name, or a list of names
	Places              int // the decimal places of a fixed-point number
	Required            []string
	Properties          map[string]fieldSchema
	Items               *fieldSchema
	OneOf               []struct{ Const, Title any }
}

// members returns the names of an object's members: first those of order, then the required ones, then the others.
func (f fieldSchema) members(order []string) (names []string) {
	for _, name := range slices.Concat(order, f.Required, slices.Sorted(maps.Keys(f.Properties))) {
		if _, exists := f.Properties[name]; exists && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// layout says how the forms of one version are written.
type layout struct {
	schema, ui json.RawMessage
	widgets    map[string]string // by path
	leaves     []leaf
	unitName   func(code string) string
}

// leaf is a part of a form that takes one cell.
type leaf struct {
	steps  []string
	path   string // the steps, joined by dots
	titles []string
	schema fieldSchema
}

func (f leaf) valueIn(form map[string]any) any {
	var value any = form
	for _, step := range f.steps {
		object, _ := value.(map[string]any)
		value = object[step]
	}
	return value
}

// readLayout returns the layout of a form. A procedure that has left the catalogue has no schema, and so no fields.
func readLayout(form Form, unitName func(string) string) (*layout, error) {
	var root fieldSchema
	if err := json.Unmarshal(form.Schema, &root); len(form.Schema) > 0 && err != nil {
		return nil, fmt.Errorf("read the schema of a form: %w", err)
	}
	var hints struct {
		Sections []struct{ Fields []string }
		Widgets  map[string]string
	}
	if err := json.Unmarshal(form.UI, &hints); len(form.UI) > 0 && err != nil {
		return nil, fmt.Errorf("read the layout of a form: %w", err)
	}

	var order []string
	for _, section := range hints.Sections {
		order = append(order, section.Fields...)
	}

	l := &layout{
		schema:   form.Schema,
		ui:       form.UI,
		widgets:  hints.Widgets,
		unitName: unitName,
	}
	l.addMembers(leaf{schema: root}, order)
	return l, nil
}

// addMembers adds a leaf for each member of an object, and for the members of those that are objects themselves.
func (l *layout) addMembers(object leaf, order []string) {
	for _, name := range object.schema.members(order) {
		member := leaf{schema: object.schema.Properties[name]}
		member.steps = append(slices.Clone(object.steps), name)
		member.path = strings.Join(member.steps, ".")
		member.titles = append(slices.Clone(object.titles), cmp.Or(member.schema.Title, name))

		switch {
		case l.widgets[member.path] == procedure.WidgetHidden:
		case len(member.schema.Properties) > 0:
			l.addMembers(member, nil)
		default:
			l.leaves = append(l.leaves, member)
		}
	}
}

func (l *layout) isMoney(path string) bool { return l.widgets[path] == string(procedure.FieldMoney) }

func (l *layout) key(f leaf) columnKey {
	if l.isMoney(f.path) {
		return columnKey{path: f.path, unit: "元", isNumber: true}
	}
	return columnKey{
		path:     f.path,
		unit:     f.schema.Unit,
		isNumber: f.schema.Type == "integer",
		isDay:    f.schema.Format == "date",
	}
}

// heading returns the title of a leaf's column, with the unit of its numbers.
func (l *layout) heading(f leaf) string {
	title, unit := strings.Join(f.titles, " · "), l.key(f).unit
	if unit == "" || strings.Contains(title, "（"+unit) {
		return title
	}
	return title + "（" + unit + "）"
}

// cell returns a number as a float64, a blank as nil, and any other value as text.
func (l *layout) cell(f leaf, value any) any {
	if number, isNumber := value.(json.Number); isNumber && len(f.schema.OneOf) == 0 {
		places := f.schema.Places
		if l.isMoney(f.path) {
			places = 2
		}
		if n, err := number.Float64(); err == nil {
			return n / math.Pow10(places)
		}
	}

	if text := l.text(f.schema, f.path, value); text != "" {
		return text
	}
	return nil
}

// text returns a value in words, or "" for a blank.
func (l *layout) text(f fieldSchema, path string, value any) string {
	if value == nil {
		return ""
	}
	if len(f.OneOf) > 0 {
		code := fmt.Sprint(value)
		for _, choice := range f.OneOf {
			if fmt.Sprint(choice.Const) == code {
				return fmt.Sprint(choice.Title)
			}
		}
	}

	switch v := value.(type) {
	case bool:
		if v {
			return "是"
		}
		return "否"
	case json.Number:
		n, _ := v.Int64() // forms have only integers
		if l.isMoney(path) {
			return rules.Yuan(n) + " 元"
		}
		return procedure.NumberText(n, f.Places, f.Unit)
	case string:
		if strings.HasPrefix(l.widgets[path], string(procedure.FieldUnit)) {
			return l.unitName(v)
		}
		return v
	case []any:
		return l.listText(f, path, v)
	case map[string]any:
		return l.objectText(f, path, v)
	}
	return ""
}

// listText joins the items of a list. Rows take a line each, and files are counted.
func (l *layout) listText(f fieldSchema, path string, items []any) string {
	if len(items) > 0 && l.widgets[path] == string(procedure.FieldFile) {
		return fmt.Sprintf("%d 份", len(items))
	}

	item := *cmp.Or(f.Items, &fieldSchema{})
	texts := make([]string, len(items))
	for i, value := range items {
		texts[i] = l.text(item, path, value)
	}
	if len(item.Properties) > 0 {
		return strings.Join(texts, "\n")
	}
	return strings.Join(texts, "、")
}

// objectText names each member of an object that has a value.
func (l *layout) objectText(f fieldSchema, path string, object map[string]any) string {
	var parts []string
	for _, name := range f.members(nil) {
		member, memberPath := f.Properties[name], path+"."+name
		text := l.text(member, memberPath, object[name])
		if text != "" && l.widgets[memberPath] != procedure.WidgetHidden {
			parts = append(parts, cmp.Or(member.Title, name)+"："+text)
		}
	}
	return strings.Join(parts, "；")
}
