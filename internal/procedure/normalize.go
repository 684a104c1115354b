package procedure

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"

	"gongzhi/internal/procedure/finance"
	"gongzhi/rules/identity"
)

// WidgetTable marks rows in the layout of a defined procedure. Their columns are named with a dot: members.income.
const WidgetTable = "table"

// Normalized returns a defined procedure's form as it is stored and compared: identity and account numbers in their
// standard spelling, and tables without empty rows at the end. What cannot be read stays as it is, for the intake to
// refuse.
func (p Procedure) Normalized(form json.RawMessage) json.RawMessage {
	var ui struct{ Widgets map[string]string }
	if p.Definition == "" || json.Unmarshal(p.UI, &ui) != nil || !json.Valid(form) {
		return form
	}

	decode := func() (value any) {
		d := json.NewDecoder(bytes.NewReader(form))
		d.UseNumber()
		_ = d.Decode(&value) // it is valid
		return value
	}

	value := normalizeValue(decode(), "", ui.Widgets)
	if reflect.DeepEqual(value, decode()) {
		return form
	}
	out, _ := json.Marshal(value) // it was decoded from JSON
	return out
}

// normalizeValue standardises the numbers in a decoded value and drops the empty rows at the end of its
// tables. It may change value in place. path is the value's key in the layout's widgets: members.card.
func normalizeValue(value any, path string, widgets map[string]string) any {
	switch v := value.(type) {
	case map[string]any:
		for name, inner := range v {
			v[name] = normalizeValue(inner, strings.TrimPrefix(path+"."+name, "."), widgets)
		}
	case []any:
		for widgets[path] == WidgetTable && len(v) > 0 && isEmptyRow(v[len(v)-1]) {
			v = v[:len(v)-1]
		}
		for i, inner := range v {
			v[i] = normalizeValue(inner, path, widgets)
		}
		return v
	case string:
		switch FieldType(widgets[path]) {
		case FieldID:
			if card, why := identity.ParseCard(v); why == "" {
				return card.Number
			}
		case FieldAccount:
			if number, why := finance.ParseAccount(v); why == "" {
				return number
			}
		}
	}
	return value
}

// isEmptyRow reports whether nothing was entered in a row. Zero is an entry.
func isEmptyRow(row any) bool {
	cells, is := row.(map[string]any)
	for _, cell := range cells {
		if text, isText := cell.(string); cell != nil && cell != false && (!isText || strings.TrimSpace(text) != "") {
			return false
		}
	}
	return is || row == nil
}
