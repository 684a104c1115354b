package flow

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// A hotline's system can file cases with some required fields left empty. An official fills these in at the first
// stage, the triage (分派). The hotline can also send its own due date, which shortens a deadline (clock) of the case.

// unsortedText stands in a case's title for a value that is left to the triage.
const unsortedText = "待分派"

// triageLine returns the line that completes a filing which d.Triage marks: the first one that starts no clock. It is
// nil without Triage.
func (d *Definition) triageLine() *Line {
	if d.Triage == "" {
		return nil
	}
	return findFirst(d.Order, func(l Line) bool { return l.Clock == nil })
}

// TriagedFields returns the required fields that another system may leave empty, because the triage fills them in.
func (d *Definition) TriagedFields() []string {
	if l := d.triageLine(); l != nil {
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
func (r *formReader) leavesToTriage(f Field) bool {
	return r.who.Stage == "" && r.who.Actor.Role == procedure.Service &&
		slices.Contains(r.Definition.TriagedFields(), f.Name)
}

// markForTriage sets the mark in a filed form to whether a triaged field is empty, whatever was sent. Answers keep
// the mark as filed.
func (r *formReader) markForTriage(form map[string]json.RawMessage) {
	d := r.Definition
	if d.Triage == "" || r.who.Stage != "" || form == nil {
		return
	}
	unsorted := slices.ContainsFunc(d.TriagedFields(), func(name string) bool {
		v, _ := d.Field(name).parseValue(form[name]) // readForm refuses a malformed one
		return v.Is == ""
	})
	if unsorted || form[d.Triage] != nil {
		form[d.Triage], r.derived[d.Triage] = mustMarshal(unsorted), unsorted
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

// checkTriage checks the stage that completes a case whose Triage checkbox is ticked (待分派). It must come first and
// belong to the district, and the case may leave it only with the missing fields filled in, or by ending. This ensures
// that no other line reads an empty field, or looks for a holder in an unknown community.
func (c *checker) checkTriage() {
	d := c.d
	if d.Triage == "" {
		return
	}

	c.at = Flaw{Message: "待分派"}
	mark, l := d.Field(d.Triage), d.triageLine()
	if !d.isFiledField(d.Triage) || mark.Type != procedure.FieldYes || len(mark.When) > 0 || len(mark.Only) > 0 {
		c.addFlaw("triage", "请选择待分派标记字段：须为发起时填写、不带条件的非保密勾选字段")
		return
	}

	isTicked := func(t Test) bool { return t.Of == d.Triage && !t.Not && len(t.Or) == 0 }
	if len(d.TriagedFields()) == 0 || len(l.When) != 1 || !isTicked(l.When[0]) {
		c.addFlaw("triage", "首个环节须仅在勾选「%s」时办理，并设有更正字段的答复", mark.Title)
		return
	}

	above := d.Above
	if l.Ask.Above != nil {
		above = *l.Ask.Above
	}
	isLocal := func(w Who) bool { return procedure.Where(w.At) != procedure.AtDistrict }
	tellsLocally := func(clock Clock) bool { return clock.Late != nil && isLocal(clock.Late.Who) }
	if isLocal(l.Ask.Who) || isLocal(above) || slices.ContainsFunc(d.Clocks, tellsLocally) {
		c.addFlaw("triage", "分派前尚未确定社区，「%s」的办理人、上级及时限督办对象均须为区级岗位", l.Ask.Title)
	}

	leavesEmpty := func(a Answer) bool {
		to := d.Line(a.Then)
		return len(a.Revises) == 0 &&
			(to == nil || to.End == nil || len(to.When) > 0 || to.End.State == procedure.Completed)
	}
	if l.Ask.Silence != "" || slices.ContainsFunc(l.Ask.Answers, leavesEmpty) {
		c.addFlaw("triage", "「%s」须补填字段或不予受理，不得在字段为空时继续流转", l.Ask.Title)
	}
}
