// Package required finds out which fields of a form are required, given its other values. It knows no rule of any
// form. Instead it leaves a field out, runs the form's own validation, and sees whether a new error appears.
package required

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

// CodeMissing is the code of the findings in FieldMarks.Missing.
const CodeMissing = "form.missing"

// maxChecks bounds the work for one form. The cells of rows are tried last, and those beyond the bound get no mark.
const maxChecks = 120

// FieldMarks says which fields of a form are required, given its other values.
type FieldMarks struct {
	Required []string            `json:"required" doc:"the paths without which the form is refused, such as people.0.sex"`
	Missing  []procedure.Finding `json:"missing" doc:"the findings, one for each required field that is empty"`
}

// Form is a form as it is typed, with the check that judges it.
type Form struct {
	Schema json.RawMessage
	Values json.RawMessage
	Today  string // the sample for a date
	// Check returns the findings about other values of the form. It may also refuse them with a procedure.Error.
	Check func(values json.RawMessage) ([]procedure.Finding, error)
}

// Mark returns the marks of some top-level fields, and of the members and cells inside them.
func (f Form) Mark(fields []string) (*FieldMarks, error) {
	var schema fieldSchema
	if err := json.Unmarshal(f.Schema, &schema); err != nil {
		return nil, err
	}

	values, _ := jsontree.Decode(f.Values).(map[string]any)
	s := search{form: f}
	s.current = s.try(values)
	typed := s.current.blocks
	places := listPlaces(schema, fields, values)

	var missing []place
	for _, p := range places {
		if p.path == p.field() {
			missing = append(missing, s.findMissing(p.path, places, typed)...)
		}
	}

	required := slices.Clone(missing)
	filled := slicex.Filter(places, func(p place) bool { return !p.isEmpty })
	for _, column := range groupByColumn(filled) {
		required = append(required, s.findRequired(column)...)
	}

	marks := &FieldMarks{Required: []string{}, Missing: describeMissing(missing, typed)}
	for _, p := range required {
		marks.Required = append(marks.Required, p.path)
	}
	slices.Sort(marks.Required)
	return marks, s.err
}

// describeMissing returns a finding for each missing place. An object does not count beside its members.
func describeMissing(missing []place, typed refusals) []procedure.Finding {
	found := procedure.Findings{}
	for _, p := range missing {
		if slices.ContainsFunc(missing, func(other place) bool { return isBelow(other.path, p.path) }) {
			continue
		}

		message := "请填写" + p.title
		if own, isNamed := typed.about(p.path); isNamed {
			message = own.Message
		}
		found.Block(CodeMissing, p.path, "%s", message)
	}
	return found
}
