package flow

import (
	"cmp"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file has the features for problems that residents report: marking a report as an emergency, revising a choice
// that the resident got wrong, reopening a closed case, and joining cases about the same problem.

// Reopening lets a resident file a completed case again under the same lookup code. The new case has the old form and
// two more fields, which the resident's own form does not show.
type Reopening struct {
	Within Period `json:"within" doc:"the period for filing again, from the closing"`
	Mark   string `json:"mark" doc:"the checkbox that is ticked in the new case; conditions read it"`
	Reason string `json:"reason" doc:"the long text that takes the old number and what the resident says"`
}

// reopenedPrefix begins the title of a reopened case, which every list and message shows.
const reopenedPrefix = "【重办】"

// Joins reports whether some answer joins a case to another.
func (d *Definition) Joins() bool { return d.HasAnswer(func(a Answer) bool { return a.Joins }) }

// Lapses reports whether the stage ends unanswered when its period is over, in a case with these values.
func (s *Stage) Lapses(values Values) bool { return s.Silence != "" && values.Hold(s.SilenceWhen) }

// RevisedFields names the filed fields that an answer of the stage can change. A nil stage has none.
func (s *Stage) RevisedFields() (fields []string) {
	if s != nil {
		fields = slicex.FlatMap(s.Answers, func(a Answer) []string { return a.Revises })
	}
	return fields
}

// isUrgent reports whether a form describes an emergency.
func (d *Definition) isUrgent(form Values) bool { return len(d.Urgent) > 0 && form.Hold(d.Urgent) }

// SetOnReopening reports whether a field is one of the two that a reopening fills in.
func (d *Definition) SetOnReopening(field string) bool {
	return d.Reopen != nil && (field == d.Reopen.Mark || field == d.Reopen.Reason)
}

// titlePrefix returns the marks that begin the title of an urgent or a reopened case, or "".
func (d *Definition) titlePrefix(form Values) string {
	return phrase.If(d.isUrgent(form), "【紧急】") +
		phrase.If(d.Reopen != nil && form.Get(d.Reopen.Mark).Is != "", reopenedPrefix)
}

// Class holds the facts of a form that decide who sees the case and how urgent it is.
type Class struct {
	Community        string
	Discreet, Urgent bool
}

// Classify returns a stored form's community, whether the case is hidden from that community, and whether
// it is an emergency.
func (d *Definition) Classify(raw []byte) Class {
	var form map[string]json.RawMessage
	_ = json.Unmarshal(raw, &form) // the intake refuses one that cannot be read
	var values Values
	for _, f := range d.Form {
		v, _ := f.parseValue(form[f.Name])
		v.Group = cmp.Or(f.findChoice(v.Is), &Choice{}).Group
		values = append(values, v)
	}
	return Class{
		Community: values.Get(d.Concerned).Is,
		Discreet:  len(d.Discreet) > 0 && values.Hold(d.Discreet),
		Urgent:    d.isUrgent(values),
	}
}

// ReopenedForm returns the form that reopens case number: the filed fields of its form old, the reopening
// mark and the reason.
func (d *Definition) ReopenedForm(old []byte, number, reason string) (json.RawMessage, error) {
	var was map[string]json.RawMessage
	if err := json.Unmarshal(old, &was); err != nil {
		return nil, err
	}
	form := map[string]any{}
	for _, f := range d.Form {
		if f.At == "" && was[f.Name] != nil && !d.IsOfHotline(f.Name) {
			form[f.Name] = was[f.Name]
		}
	}
	form[d.Reopen.Mark], form[d.Reopen.Reason] = true, "原办件 "+number+"。"+reason
	return json.Marshal(form)
}

// obsoleteFields returns the filed fields that a revision makes obsolete, each set to nil for removal: consent to pass
// on a telephone number does not hold for a complaint.
func (r *FormReader) obsoleteFields() map[string]any {
	revised, removed := r.Definition.Stage(r.who.Stage).RevisedFields(), map[string]any{}
	for _, f := range r.Definition.Form {
		if slices.ContainsFunc(f.When, func(t Test) bool { return slices.Contains(revised, t.Of) }) &&
			!r.Values.Hold(f.When) {
			removed[f.Name] = nil
		}
	}
	return removed
}

// compileReporting adds conditional silence, revisions and joining to a compiled stage.
func (s *Stage) compileReporting(out *procedure.Stage) {
	if len(s.SilenceWhen) > 0 { // it depends on the case's values
		out.Silence = procedure.Duty
	}
	for i, a := range s.Answers {
		if len(s.RevisedFields()) > 0 {
			out.Options[i].SkipsForm = len(a.Revises) == 0
		}
		o := &out.Options[i]
		switch {
		case len(a.Revises) > 0:
			o.Revises = true
			o.Then = nil
			o.After = "按更正后的内容重新确定办理人和期限"
			out.EditsForm = true
			out.Writes = a.Revises
			out.CanTakeBack = false
		case a.Joins:
			o.Joins = true
			o.Then = nil
			o.After = "本办件不再单独办理，随所选办件一并答复居民并办结；并案有误的可撤销"
			out.CanTakeBack = false
		}
	}
}

// addReportingStatements appends the descriptions of the settings for emergencies and reopening, for Differences.
func (d *Definition) addReportingStatements(all *statements) {
	all.add("10", "紧急事项", d.DescribeTests(d.Urgent))
	words := ""
	if r := d.Reopen; r != nil {
		words = "办结后 " + r.Within.Length().String() + "内，勾选" + d.FieldDisplayName(r.Mark) + "，情况说明填入" +
			d.FieldDisplayName(r.Reason)
	}
	all.add("11", "居民要求重办", words)
	all.add("13", "待分派",
		phrase.If(d.Triage != "", "对接系统未提供的字段由首个环节补填，并勾选"+d.FieldDisplayName(d.Triage)))
}

func (d *Definition) describeRevisionOrJoin(a Answer) []string {
	switch {
	case len(a.Revises) > 0:
		return []string{"更正" + phrase.Join(a.Revises, d.FieldDisplayName)}
	case a.Joins:
		return []string{"随所并入的办件办结；撤销并案时"}
	}
	return nil
}
