package flow

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// A hotline's system can file cases with some required fields left empty. An official fills these in at the first
// stage, the triage (分派). The hotline can also send its own due date, which shortens a deadline (clock) of the case.

// unsortedText stands in a case's title for a value that is left to the triage.
const unsortedText = "待分派"

// TriageLine returns the line that completes a filing which d.Triage marks: the first one that starts no clock. It is
// nil without Triage.
func (d *Definition) TriageLine() *Line {
	if d.Triage == "" {
		return nil
	}
	return slicex.Locate(d.Order, func(l Line) bool { return l.Clock == nil })
}

// TriagedFields returns the required fields that another system may leave empty, because the triage fills them in.
func (d *Definition) TriagedFields() []string {
	if l := d.TriageLine(); l != nil {
		return l.Ask.RevisedFields()
	}
	return nil
}

// IsOfHotline reports whether a field exists only for the orders of a hotline: the mark of the triage, or a day
// that limits a clock.
func (d *Definition) IsOfHotline(field string) bool {
	return field == d.Triage || slices.ContainsFunc(d.Clocks, func(clock Clock) bool { return clock.Until == field })
}

// leavesToTriage reports whether the filer may leave the field empty.
func (r *FormReader) leavesToTriage(f Field) bool {
	return r.who.Stage == "" && r.who.Actor.Role == procedure.Service &&
		slices.Contains(r.Definition.TriagedFields(), f.Name)
}

// markForTriage sets the mark in a filed form to whether a triaged field is empty, whatever was sent. Answers keep
// the mark as filed.
func (r *FormReader) markForTriage(form map[string]json.RawMessage) {
	d := r.Definition
	if d.Triage == "" || r.who.Stage != "" || form == nil {
		return
	}
	unsorted := slices.ContainsFunc(d.TriagedFields(), func(name string) bool {
		v, _ := d.Field(name).parseValue(form[name]) // ReadForm refuses a malformed one
		return v.Is == ""
	})
	if unsorted || form[d.Triage] != nil {
		form[d.Triage], r.Derived[d.Triage] = MustMarshal(unsorted), unsorted
	}
}

// withUnsortedTexts returns the form with a text for each triaged field that is still empty.
func (d *Definition) withUnsortedTexts(form Values) Values {
	for _, name := range d.TriagedFields() {
		if form.Get(name).Is == "" {
			form = form.With(Value{Name: name, Text: unsortedText})
		}
	}
	return form
}
