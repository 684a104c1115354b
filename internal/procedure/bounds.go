package procedure

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// This file checks the dates, amounts and choices in a submitted form against the values that its schema allows. Each
// problem is reported as a Finding.

// CodeChoice is the code of a finding about a text that is none of its field's choices.
const CodeChoice = "form.unknown_choice"

// findOutOfBounds returns the dates, amounts and choices in one field of a form that are outside the allowed values. A
// date has the schema format "date", and an amount the widget "money". It also applies the limits of a built-in form's
// schema; the intake of a definition applies its own. Values that the field already held are not checked again.
func (p Procedure) findOutOfBounds(schema formSchema, field string, was, sent json.RawMessage) []Finding {
	var ui struct{ Widgets map[string]string }
	_ = json.Unmarshal(p.UI, &ui) // an unreadable layout has no widgets
	old := findViolations(schema.Properties[field], ui.Widgets, field, field, decodeForComparison(was))
	var found []Finding
	for _, v := range findViolations(schema.Properties[field], ui.Widgets, field, field, decodeForComparison(sent)) {
		if !slices.Contains(old, v) && (v.Code != CodeLimit || p.Definition == "") {
			found = append(found, v.Finding)
		}
	}
	return found
}

// violation is a value outside its bounds.
type violation struct {
	Finding
	value any // a text or a number; nil for a list
}

// findViolations returns the parts of a value that break the bounds of its field f, recursively. path is the value's
// path in the form (parts.0.day), and name its key in the layout's widgets (parts.day).
func findViolations(f formField, widgets map[string]string, path, name string, value any) (found []violation) {
	refuse := func(code string, why error) {
		if why == nil || len(found) > 0 { // report only the first error of a value
			return
		}
		v := violation{
			Finding: Finding{Level: Block, Code: code, Field: path, Message: fmt.Sprintf("「%s」：%s。", f.Title, why)},
		}
		if _, list := value.([]any); !list {
			v.value = value
		}
		found = append(found, v)
	}
	switch v := value.(type) {
	case map[string]any:
		for _, inner := range slices.Sorted(maps.Keys(v)) {
			found = append(found,
				findViolations(f.Properties[inner], widgets, path+"."+inner, name+"."+inner, v[inner])...)
		}
	case []any:
		refuse(CodeLimit, f.checkItems(v))
		for i := 0; i < len(v) && f.Items != nil; i++ {
			item := *f.Items
			item.Title = cmp.Or(item.Title, f.Title)
			found = append(found, findViolations(item, widgets, path+"."+strconv.Itoa(i), name, v[i])...)
		}
	case string:
		if f.Format == "date" {
			refuse("form.date_range", calendar.CheckTyped(v))
		}
		refuse(CodeChoice, f.checkChoice(v))
		refuse(CodeLimit, f.checkLength(v))
	case json.Number:
		n, err := v.Int64()
		if err != nil { // the intake refuses non-integers
			break
		}
		money := widgets[name] == "money"
		if money {
			refuse("form.money_range", rules.CheckMoney("金额", n))
		}
		refuse(CodeLimit, f.checkRange(n, money))
	}
	return found
}

func (f formField) checkChoice(text string) error {
	var choices []string
	for _, c := range f.OneOf {
		if c.Const == text {
			return nil
		}
		choices = append(choices, fmt.Sprintf("%v（%v）", c.Const, c.Title))
	}
	if len(choices) == 0 {
		return nil
	}
	return fmt.Errorf("选项“%.30s”不存在，请从 %s 中选择", text, strings.Join(choices, "、"))
}
