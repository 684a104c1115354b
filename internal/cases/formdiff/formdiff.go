// Package formdiff compares two versions of a case's form. It decides which differences count as changes for a
// reviewer, and puts them into words.
//
// Begin with [Comparer.Compare].
package formdiff

import (
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Comparer compares the forms of one case.
type Comparer struct {
	Proc   procedure.Procedure
	Tasks  []record.Task
	Stages []record.Stage
	// Describe returns the values in which two forms differ, as the user may read them.
	Describe func(before, after json.RawMessage) []procedure.ChangedValue
}

// Layout is what the comparison needs to know about a form's fields. Both maps are keyed by the field's name.
type Layout struct {
	// Properties comes from the form's JSON Schema.
	Properties map[string]struct {
		Title       string // the label that users see, such as 候选人 (candidates)
		UniqueItems bool   // the field is a set, such as the communities that a purchase serves
	}
	// Widgets comes from the form's display hints, and names the control of a field, such as "file" for an upload.
	Widgets map[string]string
}

// ReadLayout decodes the schema and the display hints of a case's form. A case whose procedure is no longer offered
// has neither. The errors are ignored so that its forms can still be compared, with an empty layout.
func ReadLayout(schema, ui json.RawMessage) Layout {
	var layout Layout
	_ = json.Unmarshal(schema, &layout)
	_ = json.Unmarshal(ui, &layout)
	return layout
}

// Compare returns the values that version has replaced, each with its field's title and with the old and
// the new value in words, such as the amount with 8,000 and 6,000 yuan.
func (c Comparer) Compare(
	layout Layout, previous, version record.FormVersion,
) []procedure.ChangedValue {
	before := decodeFields(previous.Form)
	after := decodeFields(version.Form)

	var values []procedure.ChangedValue
	for _, field := range c.listReplacedFields(version, before, after) {
		values = append(values, c.DescribeReplacement(layout, field, before[field], after[field])...)
	}
	return values
}

func decodeFields(form json.RawMessage) (fields map[string]json.RawMessage) {
	_ = json.Unmarshal(form, &fields) // what is no object has no fields
	return fields
}
