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

// ChildField is a field of a linked case's form, as its JSON Schema and its layout describe it.
type ChildField struct {
	Places              int
	Title, Type, Format string
	OneOf               []childChoice
	Enum                []any
	Items               *struct{ Type string }
	MaxLength, MaxItems *int64
	Minimum, Maximum    *int64

	Widget string `json:"-"` // its control in the layout
}

type childChoice struct {
	Const any
	Title string
}

// ChildFields returns the fields of a procedure's filing, by name.
func ChildFields(p procedure.Procedure) map[string]ChildField {
	var schema struct{ Properties map[string]ChildField }
	var ui struct{ Widgets map[string]string }

	// what cannot be read has no fields and no hints
	_, _ = json.Unmarshal(p.Schema, &schema), json.Unmarshal(p.UI, &ui)
	for name, f := range schema.Properties {
		f.Widget = ui.Widgets[name]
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
func (f ChildField) findChoice(value any) *childChoice {
	return cmp.Or(slicex.Locate(f.OneOf, func(c childChoice) bool { return c.Const == value }),
		slicex.Locate(f.OneOf, func(c childChoice) bool { return c.Title == value || c.hadTitle(value) }))
}

// ToChildValue converts a parent's value for a field of the child procedure p: the title of a choice becomes its code.
func ToChildValue(p procedure.Procedure, field string, value json.RawMessage) json.RawMessage {
	var title string
	if json.Unmarshal(value, &title) != nil || title == "" {
		return value
	}
	if c := ChildFields(p)[field].findChoice(title); c != nil {
		value, _ = json.Marshal(c.Const) // it was read from JSON
	}
	return value
}

// unitWidgets are the levels of the units that the widgets of a layout choose.
var unitWidgets = map[string]procedure.Level{
	"unit:department": procedure.Department, "unit:street": procedure.Street, "unit:community": procedure.Community,
	"units:department": procedure.Department, "units:street": procedure.Street, "units:community": procedure.Community,
}

// IsUnit reports whether the field chooses one or several units.
func (f ChildField) IsUnit() bool { return unitWidgets[f.Widget] != "" }

// SelectsUnitsAt reports whether the field chooses units of this level.
func (f ChildField) SelectsUnitsAt(level procedure.Level) bool { return unitWidgets[f.Widget] == level }

// Accepts reports whether the field can hold a decoded JSON value.
func (f ChildField) Accepts(value any) bool {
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
		if f.Format == "date" || f.Widget == "date" {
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

// FormatAsJSON returns a constant as it is quoted in a message.
func FormatAsJSON(value any) string { return string(MustMarshal(value)) }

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
