package cases

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Some fields of a form are not for everybody who sees the case (procedure.Private). They are taken out of all that leaves the server:
// the form with its schema and its former wordings, and the events that carry it. With them go the hashes that cover them: who knows
// everything else could find a telephone number by trying all there are.

// examiners read the whole of a case: it is their duty to check how it was handled.
var examiners = []procedure.Role{procedure.Auditor, procedure.Supervision}

// Examines reports whether the session reads the private fields of the case that its route names.
func Examines(ctx context.Context) bool {
	return access.From(ctx).Has(examiners...)
}

// hidden are the fields of the form that the session may not read. The applicant reads what he wrote. A computed field hides nothing
// until it has a value.
func (m Loaded) hidden() ([]string, error) {
	_, applicant := m.initiator()
	if applicant = applicant && !m.party(); applicant && len(m.proc.Computed) == 0 || m.who.Has(examiners...) {
		return nil, nil
	}
	var stages, entered []string
	for _, t := range m.Tasks {
		stage, _ := m.proc.Stage(t.Stage)
		switch {
		case m.recusedFrom(t) != nil:
		case m.inPostOf(t):
			stages = append(stages, t.Stage)
		case t.Unfinished() && m.mine(t) && m.corrects(t): // he was handed a task in which he enters these
			entered = append(entered, stage.Asks...)
		}
	}
	hidden, err := m.proc.Hidden(stages)
	return slices.DeleteFunc(hidden, func(field string) bool {
		if slices.Contains(m.proc.Computed, field) && m.proc.Definition == "" {
			return slices.Contains(m.uncomputed, field)
		}
		return applicant || slices.Contains(entered, field)
	}), err
}

// uncomputed returns the computed fields of a case's form that have no value yet.
func uncomputed(p procedure.Procedure, read func() (json.RawMessage, error)) ([]string, error) {
	if len(p.Computed) == 0 {
		return nil, nil
	}
	current, err := read()
	if err != nil {
		return nil, err
	}
	var form map[string]json.RawMessage
	err = json.Unmarshal(current, &form)
	return slices.DeleteFunc(slices.Clone(p.Computed), func(field string) bool { return form[field] != nil }), err
}

// party reports whether the form names the session's person, or his unit, as a party. Who has filed the case himself is none.
func (m Loaded) party() bool {
	if len(m.parties) == 0 || m.who.User.ID == m.Case.Initiator {
		return false
	}
	return procedure.Recusal{Parties: m.parties}.Reason(personIn(m.who.User.ID, m.who.User.Name, m.who.Posts), "") != ""
}

// inPostOf reports whether the session acts for the post to which a stage gave a task. Being handed the task, or asked to sign it, is not enough.
func (m Loaded) inPostOf(t record.Task) bool {
	stage, known := m.proc.Stage(t.Stage)
	post := t.Post()
	if post.Missing() {
		post = t.Holder
	}
	if post.User != "" && post.Role != "" && m.mine(t) { // he has it from a person who was asked for his post, and may hold that too
		if _, successor := m.who.ActorFor(procedure.Holder{Unit: post.Unit, Role: post.Role}, m.Case.Kind); successor {
			post.User = ""
		}
	}
	by, acts := m.who.ActorFor(post, m.Case.Kind)
	// Rows of earlier releases do not say from whom a task was handed on: the kind of post has to tell.
	named := !known || by.Role == m.post(stage.Seat) || t.Recused != nil || stage.Amends != nil || stage.Seat.Where == procedure.AtTarget ||
		post.Role == procedure.PurchaseAgent || stage.Seat.Everyone || stage.Seat.User != ""
	return acts && named && t.Added == "" && by.Role != procedure.Service // a system gets private fields only through a call
}

// staysPrivate tells whoever transfers a task, and whoever asks for help or a signature, which fields do not go with it; empty: its post
// reads none that others do not.
func (m Loaded) staysPrivate(t record.Task) (transferred, shared string) {
	all, _ := m.proc.Hidden(nil) // a layout that cannot be read fails the page of the case
	if all = slices.DeleteFunc(all, func(field string) bool { return slices.Contains(m.uncomputed, field) }); len(all) == 0 {
		return "", ""
	}
	named, _ := m.proc.Fields()
	note := func(except []string) string {
		var titles []string
		for _, field := range all {
			if !slices.Contains(except, field) {
				titles = append(titles, cmp.Or(named[field], field))
			}
		}
		if len(titles) == 0 {
			return ""
		}
		return "「" + strings.Join(titles, "」「") + "」只有本环节的岗位能看，不随待办交给对方。"
	}
	hidden, _ := m.proc.Hidden([]string{t.Stage})
	stage, _ := m.proc.Stage(t.Stage)
	return note(slices.Concat(hidden, stage.Asks)), note(hidden)
}

// keepHidden gives a form that was sent the stored values of the fields that its sender may not read: he neither clears them by leaving
// them out, nor learns from a refusal whether a guess was right.
func (m Loaded) keepHidden(stored, sent json.RawMessage) (json.RawMessage, error) {
	hidden, err := m.hidden()
	if err != nil {
		return sent, err
	}
	return copyFields(stored, sent, hidden)
}

// copyFields gives a form that was sent the stored values of some fields.
func copyFields(stored, sent json.RawMessage, fields []string) (json.RawMessage, error) {
	var was, form map[string]json.RawMessage
	if len(fields) == 0 || json.Unmarshal(stored, &was) != nil || json.Unmarshal(sent, &form) != nil || form == nil {
		return sent, nil // Write refuses what is no form
	}
	for _, field := range fields {
		delete(form, field)
		if was[field] != nil {
			form[field] = was[field]
		}
	}
	return json.Marshal(form)
}

// readable is what the session may read of an application and its files.
func (s *Service) readable(ctx context.Context, m Loaded, v FilingView, hidden []string) (FilingView, error) {
	withheld, err := s.withheldFiles(ctx, m, hidden)
	if err != nil {
		return v, err
	}
	v.Attachments = slices.DeleteFunc(slices.Clone(v.Attachments), func(a record.Attachment) bool { return unreadable(a, withheld, hidden) })
	return v.without(hidden)
}

// without takes fields out of an application.
func (v FilingView) without(fields []string) (FilingView, error) {
	if len(fields) == 0 {
		return v, nil
	}
	var err error
	if v.Form, err = omit(v.Form, fields); err != nil {
		return v, err
	}
	if v.Schema, err = schemaWithout(v.Schema, fields); err != nil {
		return v, err
	}
	v.FormHash = ""
	v.Versions, err = versionsWithout(v.Versions, fields)
	return v, err
}

// versionsWithout takes fields and the hash out of each version of a form.
func versionsWithout(versions []record.FormVersion, fields []string) (_ []record.FormVersion, err error) {
	versions = slices.Clone(versions)
	for i := range versions {
		old := &versions[i]
		old.FormHash = ""
		if old.Form, err = omit(old.Form, fields); err != nil {
			return nil, err
		}
	}
	return versions, nil
}

// schemaWithout takes fields out of the schema of a form: whoever fills in the rest is not asked for them.
func schemaWithout(schema json.RawMessage, fields []string) (json.RawMessage, error) {
	return edit(schema, func(name string, v json.RawMessage) (json.RawMessage, error) {
		var required []string
		switch {
		case name == "properties":
			return omit(v, fields)
		case name == "required" && json.Unmarshal(v, &required) == nil:
			return json.Marshal(slices.DeleteFunc(required, func(field string) bool { return slices.Contains(fields, field) }))
		}
		return v, nil
	})
}

// withheld are the files of an event that the session may not read: those that came in with fields that are hidden from it, as the report of
// those who judge offers does.
func (m Loaded) withheld(e procedure.Event, hidden []string) []string {
	var p procedure.Answered
	if len(hidden) == 0 || e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &p) != nil {
		return nil
	}
	stage, _ := m.proc.Stage(p.Stage)
	if !slices.ContainsFunc(stage.Asks, func(field string) bool { return slices.Contains(hidden, field) }) {
		return nil
	}
	return e.Files
}

// withheldFiles are those of the whole case.
func (s *Service) withheldFiles(ctx context.Context, m Loaded, hidden []string) (ids []string, err error) {
	if len(hidden) == 0 {
		return nil, nil
	}
	events, err := s.Reader.Events(ctx, m.Case.Number, 0, 0)
	for _, e := range events {
		ids = append(ids, m.withheld(e, hidden)...)
	}
	return ids, err
}

// eventWithout takes fields of the form out of an event: the first holds what the workflow knows of them, an answer the form as corrected
// or the names of fields that are wrong.
func eventWithout(e procedure.Event, fields []string) (procedure.Event, error) {
	if len(fields) == 0 {
		return e, nil
	}
	e.Hash, e.Prev = "", ""
	var err error
	switch e.Type {
	case procedure.CaseStarted:
		e.Data, err = edit(e.Data, func(name string, v json.RawMessage) (json.RawMessage, error) {
			if name == "filing" {
				return omitWithin(v, "facts", fields)
			}
			return v, nil
		})
	case procedure.TaskAnswered:
		e.Fields, err = omit(e.Fields, fields)
	}
	return e, err
}

// omit leaves members out of a JSON object.
func omit(object json.RawMessage, names []string) (json.RawMessage, error) {
	return edit(object, func(name string, v json.RawMessage) (json.RawMessage, error) {
		if slices.Contains(names, name) {
			return nil, nil
		}
		return v, nil
	})
}

// omitWithin leaves members out of an object within another.
func omitWithin(object json.RawMessage, of string, names []string) (json.RawMessage, error) {
	return edit(object, func(name string, v json.RawMessage) (json.RawMessage, error) {
		if name == of {
			return omit(v, names)
		}
		return v, nil
	})
}

// edit rewrites the members of a JSON object in their order, on which the page of a form rests; a member that becomes nil is left out.
// What is no object stays as it is.
func edit(object json.RawMessage, change func(name string, v json.RawMessage) (json.RawMessage, error)) (json.RawMessage, error) {
	if !bytes.HasPrefix(bytes.TrimSpace(object), []byte("{")) {
		return object, nil
	}
	d := json.NewDecoder(bytes.NewReader(object))
	if _, err := d.Token(); err != nil {
		return nil, err
	}
	out := []byte("{")
	for d.More() {
		name, err := d.Token()
		if err != nil {
			return nil, err
		}
		var v json.RawMessage
		if err := d.Decode(&v); err != nil {
			return nil, err
		}
		if v, err = change(name.(string), v); err != nil { // the name of a member is a string
			return nil, err
		}
		if v == nil {
			continue
		}
		quoted, err := json.Marshal(name)
		if err != nil {
			return nil, err
		}
		if len(out) > 1 {
			out = append(out, ',')
		}
		out = append(append(append(out, quoted...), ':'), v...)
	}
	return append(out, '}'), nil
}

// HiddenFields returns a case with the fields of its form that the session may not read.
func (s *Service) HiddenFields(ctx context.Context, number string) (record.Case, []string, error) {
	m, err := s.loadForReading(ctx, number)
	if err != nil {
		return record.Case{}, nil, err
	}
	hidden, err := m.hidden()
	return m.Case, hidden, err
}
