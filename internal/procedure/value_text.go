package procedure

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// ChangedValue is one value of a form before and after a correction, as people read it.
type ChangedValue struct {
	Field string `json:"field" doc:"the key of what has changed, usually a field of the form"`
	Title string `json:"title" doc:"the title of the field, with its row and column: 得票 · 王芳 · 票数"`
	Was   string `json:"was" doc:"the value before the correction, as text for display"`
	Now   string `json:"now" doc:"the value after the correction, as text for display"`
}

// DescribeChanges returns the values in which two forms differ. unitName returns the name of a unit.
func (p Procedure) DescribeChanges(before, after json.RawMessage, unitName func(code string) string) []ChangedValue {
	w := valueWriter{unitName: unitName}
	_ = json.Unmarshal(p.UI, &w) // an unreadable layout has no widgets
	root := formField{Properties: p.schema().Properties}
	var changes []ChangedValue
	for _, e := range jsontree.NewPatch(p.WithTicksStated(before), p.WithTicksStated(after)).Edits() {
		field, value := root, e.Whole
		var titles []string
		for depth, step := range e.Path {
			if rows, is := value.([]any); is {
				i, _ := strconv.Atoi(step) // Edits has numbered the row
				field, value = field.item(), rows[i]
				titles = append(titles, w.rowTitle(field, schemaPath(e.Path[:depth]), value, i))
				continue
			}
			field, value = field.Properties[step], jsontree.AsObject(value)[step]
			titles = append(titles, cmp.Or(field.Title, step))
		}

		path := schemaPath(e.Path)
		changes = append(changes, ChangedValue{
			Field: e.Field(),
			Title: strings.Join(titles, " · "),
			Was:   w.text(field, path, e.Before),
			Now:   w.text(field, path, e.After),
		})
	}

	return changes
}

// item returns the schema of the rows of a list.
func (f formField) item() formField { return *cmp.Or(f.Items, &formField{}) }

// valueWriter formats the values of a form.
type valueWriter struct {
	Widgets  map[string]string // keyed by schemaPath
	unitName func(code string) string
}

// rowTitle names the row with the index i by its name, unit, first short texts or number. f is its
// schema, at a schemaPath.
func (w valueWriter) rowTitle(f formField, path string, row any, i int) string {
	const mostTexts, longestText = 2, 40
	name, _ := jsontree.AsObject(row)["name"].(string)
	if unit, has := jsontree.AsObject(row)[UnitColumn].(string); has && name == "" {
		name = w.unitName(unit)
	}

	var texts []string
	for _, column := range f.Required { // unlike the properties, these are in order
		text, _ := jsontree.AsObject(row)[column].(string)
		isPlain := w.Widgets[path+"."+column] == "" && f.Properties[column].Format == "" &&
			len(f.Properties[column].OneOf) == 0
		if isPlain && text != "" && utf8.RuneCountInString(text) <= longestText && len(texts) < mostTexts {
			texts = append(texts, text)
		}
	}

	return cmp.Or(name, strings.Join(texts, " · "), fmt.Sprintf("第 %d 项", i+1))
}

// text formats a value whose schema is f, at a schemaPath.
func (w valueWriter) text(f formField, path string, value any) string {
	for _, choice := range f.OneOf {
		if fmt.Sprint(choice.Const) == fmt.Sprint(value) {
			return fmt.Sprint(choice.Title)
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
		if w.Widgets[path] == "money" {
			return rules.Yuan(n) + " 元"
		}
		return NumberText(n, f.Places, "")
	case string:
		if day, err := calendar.ParseDate(v); err == nil && f.Format == "date" {
			return WithoutWeekdays(day.Long())
		}
		if strings.HasPrefix(w.Widgets[path], "unit") {
			return w.unitName(v)
		}
		return cmp.Or(v, notFilled)
	case []any:
		return cmp.Or(strings.Join(slicex.Map(v, func(row any) string { return w.text(f.item(), path, row) }), "、"),
			notFilled)
	case map[string]any:
		var parts []string
		for _, name := range slices.Sorted(maps.Keys(v)) {
			if jsontree.PruneEmpty(v[name]) != nil {
				column := f.Properties[name]
				parts = append(parts, cmp.Or(column.Title, name)+"："+w.text(column, path+"."+name, v[name]))
			}
		}
		return "（" + strings.Join(parts, "，") + "）"
	}
	return notFilled
}

const notFilled = "（未填写）"
