package procedure

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

// Written is a form after an answer has been applied to it.
type Written struct {
	Form    json.RawMessage
	Changed bool
	Filled  bool      // the stage asks for fields, and nothing that the form said before has changed
	Refused []Finding // values out of bounds, and forbidden changes, which Form does not contain
}

// Write merges sent, the form that comes with an answer to a stage, into old, the current form. It stores nothing. A
// field that the stage may edit takes the sent value, or is cleared if none was sent. Other fields keep their values,
// and attempts to change them are listed in Refused; but an omitted field of a later stage is cleared if that stage is
// Anew or p is defined as data. An unknown field with a new value is an error. A field that the stage adopts takes
// its reported value.
func (p Procedure) Write(stage string, old, sent json.RawMessage) (Written, error) {
	var was, form map[string]json.RawMessage
	if err := json.Unmarshal(old, &was); err != nil {
		return Written{}, fmt.Errorf("the form in force: %w", err)
	}
	if json.Unmarshal(p.Normalized(sent), &form) != nil || form == nil {
		return Written{}, Errorf(Invalid, "form.malformed", "申请表格式有误。")
	}

	schema := p.schema()
	merge := formMerge{
		procedure: p,
		schema:    schema,
		fields:    p.classifyFields(schema, stage),
		was:       was,
		form:      form,
	}

	merge.restoreIgnored()
	written := Written{Refused: merge.restoreLocked()}
	if err := merge.checkUnknown(); err != nil {
		return Written{}, err
	}
	for _, field := range merge.fields.writable {
		written.Refused = append(written.Refused, p.findOutOfBounds(schema, field, was[field], form[field])...)
	}

	at, _ := p.Stage(stage)
	merge.adopt(at)
	written.Changed, written.Filled = merge.compare(at)

	var err error
	written.Form, err = json.Marshal(form)
	return written, err
}

// formMerge holds the two forms of Write. Its methods edit form, which begins as the form that was sent.
type formMerge struct {
	procedure Procedure
	schema    formSchema
	fields    fieldAccess
	was, form map[string]json.RawMessage
}

// restore gives a field its stored value, or removes it if it has none.
func (m formMerge) restore(field string) {
	delete(m.form, field)
	if m.was[field] != nil {
		m.form[field] = m.was[field]
	}
}

// restoreIgnored drops what was sent for the ignored fields.
func (m formMerge) restoreIgnored() {
	for _, field := range m.procedure.ignoredFields() {
		if slices.Contains(m.fields.later, field) {
			delete(m.form, field)
		} else {
			m.restore(field)
		}
	}
}

// restoreLocked restores the fields that the stage may not edit. It returns a finding for each attempt to change one.
func (m formMerge) restoreLocked() (refused []Finding) {
	p := m.procedure
	for _, field := range slices.Concat(m.fields.readOnly, m.fields.later) {
		value, isGiven := m.form[field]
		isLater := slices.Contains(m.fields.later, field)
		isLeftForLater := isLater && decodeForComparison(value) == nil
		if isLeftForLater && (p.Definition != "" || p.Stages[p.firstAskingStage(field)].Anew) {
			delete(m.form, field)
			continue
		}

		stored := m.was[field]
		isLaterDefault := isLater && m.schema.Properties[field].isSameValue(stored, value) // as a filing may have it
		isResent := isLaterDefault || p.SaysTheSame(field, stored, value)
		if isGiven && !isResent && !isLeftForLater {
			refused = append(refused, p.readOnlyFinding(m.schema, field, isLater))
		}
		m.restore(field)
	}
	return refused
}

// adopt gives the fields that a stage adopts their reported values. One for which nothing is reported keeps its value.
func (m formMerge) adopt(stage Stage) {
	for _, field := range stage.adoptedFields() {
		if reported := m.was[stage.Adopts[field]]; decodeForComparison(reported) != nil {
			m.form[field] = reported
		}
	}
}

func (s Stage) adoptedFields() []string {
	return slicex.Filter(s.Writes, func(field string) bool { return s.Adopts[field] != "" })
}

// checkUnknown refuses a new value in a field that the schema lacks. It accepts the stored value, since several
// procedures may share one type of form, each with a part of its fields.
func (m formMerge) checkUnknown() error {
	for field, value := range m.form {
		if _, isKnown := m.schema.Properties[field]; isKnown {
			continue
		}

		isNewValue := decodeForComparison(value) != nil && !(formField{}).isSameValue(m.was[field], value)
		if isNewValue {
			return errMalformed
		}
		if m.procedure.Definition != "" && m.was[field] != nil {
			delete(m.form, field) // an empty field of the version before a migration
		}
	}
	return nil
}

// compare returns Written.Changed and Written.Filled.
func (m formMerge) compare(stage Stage) (isChanged, isFilled bool) {
	isFilled = len(stage.Asks) > 0 && stage.Amends == nil
	for _, field := range slices.Concat(slices.Collect(maps.Keys(m.was)), slices.Collect(maps.Keys(m.form))) {
		if m.procedure.SaysTheSame(field, m.was[field], m.form[field]) {
			continue
		}

		isChanged = true
		wasEmpty := decodeForComparison(m.was[field]) == nil
		isFresh := wasEmpty || (stage.Anew && slices.Contains(stage.Asks, field))
		isFilled = isFilled && isFresh
	}
	return isChanged, isFilled
}

// CheckFiledForm returns the findings that block any filing: a field that only a later stage fills in, and a
// value out of bounds.
func (p Procedure) CheckFiledForm(filed json.RawMessage) (found []Finding) {
	var form map[string]json.RawMessage
	_ = json.Unmarshal(filed, &form) // the intake refuses one that cannot be read
	schema := p.schema()
	later := p.classifyFields(schema, "").later
	for _, field := range p.ignoredFields() {
		delete(form, field)
	}

	for _, field := range slices.Sorted(maps.Keys(form)) {
		if slices.Contains(later, field) && !slices.Contains(p.Early, field) &&
			!schema.Properties[field].isSameValue(nil, form[field]) {
			found = append(found, p.readOnlyFinding(schema, field, true))
		} else {
			found = append(found, p.findOutOfBounds(schema, field, nil, form[field])...)
		}
	}

	return found
}

// ignoredFields returns the fields whose submitted values are dropped, not refused: the computed
// fields of a definition.
func (p Procedure) ignoredFields() []string {
	if p.Definition == "" {
		return nil
	}
	return p.Computed
}

// readOnlyFinding returns the finding that refuses a change to field, and says why. later means that a later
// stage fills it in.
func (p Procedure) readOnlyFinding(schema formSchema, field string, later bool) Finding {
	title := schema.Properties[field].Title
	f := Finding{Level: Block, Code: "form.fixed", Field: field}
	amendments := p.Amendments()
	i := slices.IndexFunc(amendments, func(s Stage) bool {
		return slices.Contains(p.classifyFields(schema, s.Name).writable, field)
	})
	switch {
	case slices.Contains(p.Computed, field):
		f.Message = fmt.Sprintf("「%s」由系统记录，不得填写或更改。", title)
	case later:
		f.Code = "form.later"
		f.Message = fmt.Sprintf("「%s」在「%s」环节填写，此处请留空。",
			title, p.Stages[p.firstAskingStage(field)].Title)
	case i >= 0:
		f.Message = fmt.Sprintf("「%s」已确定，此处不得更改。如需更改，请办理「%s」。", title, amendments[i].Title)
	case slices.Contains(p.Fixed, field):
		f.Message = fmt.Sprintf("「%s」自申请时起已生效，补正时不得更改。如填写有误，请在办件页点击「更正」。", title)
	default:
		f.Message = fmt.Sprintf("「%s」已在前序环节确定，此处不得更改。", title)
	}

	return f
}

// isSameValue reports whether sent equals the stored value, was. If was is empty, the field's default
// counts as equal too.
func (f formField) isSameValue(was, sent json.RawMessage) bool {
	old, value := decodeForComparison(was), decodeForComparison(sent)
	return reflect.DeepEqual(old, value) || (old == nil && reflect.DeepEqual(decodeForComparison(f.Default), value))
}

// decodeForComparison decodes JSON with normalised texts. Absent, null, false, zero and empty values become
// nil, at any depth.
func decodeForComparison(raw json.RawMessage) any {
	return jsontree.PruneEmpty(jsontree.Decode(raw))
}
