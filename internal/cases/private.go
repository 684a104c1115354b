package cases

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Some fields of a form are not for everybody who sees the case (see procedure.Private). This file removes them from
// everything that leaves the server: the form, its schema, its earlier versions, and the events that contain it. It
// also removes the hashes that cover them, because a reader who knows everything else could find a telephone number
// by brute force.

// ExaminerRoles may read every field of a case, because it is their duty to check how it was handled.
var ExaminerRoles = []procedure.Role{procedure.Auditor, procedure.Supervision}

// IsExaminer reports whether the user is an auditor or supervisor, who may read all private fields.
func IsExaminer(ctx context.Context) bool {
	return access.From(ctx).Has(ExaminerRoles...)
}

// HiddenFields returns the form fields that the user may not read. Auditors and supervisors read all fields, and the
// applicant all entered ones. Others read the private fields of the stages that they hold. A computed field is hidden
// only once it has a value. A caller that shows the user the other fields must note that: see Loaded.reading.
func (loaded Loaded) HiddenFields() ([]string, error) {
	if loaded.IsUnrecorded {
		return loaded.Proc.Hidden(nil)
	}

	_, applicant := loaded.applicantActor()
	applicant = applicant && !loaded.isPartyToCase()
	if (applicant && len(loaded.Proc.Computed) == 0) || loaded.Who.Has(ExaminerRoles...) {
		return nil, nil
	}

	var stages, entered []string
	for _, t := range loaded.Tasks {
		stage, _ := loaded.Proc.Stage(t.Stage)
		switch {
		case loaded.checkTaskRecusal(t) != nil:
		case loaded.holdsAssignedPost(t):
			stages = append(stages, t.Stage)
		case t.Unfinished() && loaded.HoldsTask(t) && loaded.takesForm(t):
			// the user was handed a task that asks for these fields
			entered = append(entered, stage.Asks...)
		}
	}

	hidden, err := loaded.Proc.Hidden(stages)
	return slices.DeleteFunc(hidden, func(field string) bool {
		if slices.Contains(loaded.Proc.Computed, field) && loaded.Proc.Definition == "" {
			return slices.Contains(loaded.uncomputed, field)
		}
		return applicant || slices.Contains(entered, field)
	}), err
}

// uncomputedFields returns the procedure's computed fields that have no value in the form yet. read returns the form.
func uncomputedFields(p procedure.Procedure, read func() (json.RawMessage, error)) ([]string, error) {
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

// isPartyToCase reports whether the form names the user, or a unit of the user, as a party. It is always false for
// the case's filer.
func (loaded Loaded) isPartyToCase() bool {
	if len(loaded.Parties) == 0 || loaded.Who.User.ID == loaded.Case.Initiator {
		return false
	}
	return procedure.Recusal{Parties: loaded.Parties}.Reason(
		newPerson(loaded.Who.User.ID, loaded.Who.User.Name, loaded.Who.Posts), "",
	) != ""
}

// holdsAssignedPost reports whether the session acts for the post to which a stage gave a task. Being handed the task,
// or asked to sign it, is not enough.
func (loaded Loaded) holdsAssignedPost(t record.Task) bool {
	if loaded.wasForCommunity(t) {
		return loaded.holdsCommunityPost(t.Stage) || loaded.isAbleClerk()
	}

	stage, known := loaded.Proc.Stage(t.Stage)
	post := t.Post()
	if post.IsMissing() {
		post = t.Holder
	}

	// The task was opened for a named holder of a post and then transferred to the user, who may hold that post too.
	if post.User != "" && post.Role != "" && loaded.HoldsTask(t) {
		if _, successor := loaded.Who.ActorFor(procedure.Holder{
			Unit: post.Unit,
			Role: post.Role,
		}, loaded.Case.Kind); successor {
			post.User = ""
		}
	}

	by, acts := loaded.Who.ActorFor(post, loaded.Case.Kind)
	// Rows of earlier releases do not record who transferred a task, so check that the stage could have assigned it to
	// this kind of post.
	named := !known ||
		by.Role == loaded.nextSteps().SeatRole(stage.Seat) ||
		t.Recused != nil ||
		stage.Amends != nil ||
		stage.Seat.Where == procedure.AtTarget ||
		by.Role == stage.Fallback ||
		post.Role == procedure.PurchaseAgent ||
		stage.Seat.Everyone ||
		stage.Seat.User != "" ||
		stage.Seat.Leader != "" ||
		stage.Seat.Role.IsOffice() ||
		(stage.FallsToHead() && slices.Contains(stage.Seat.Role.Heads(), by.Role))

		// A service account gets private fields only when the workflow calls its system.
	return acts && named && t.Added == "" && by.Role != procedure.Service
}

// privateFieldNotes returns two hints that name the private fields which t's post reads and a recipient of t
// would not: transferred is for a transfer, and shared for asking a helper or an added signer. A hint is "" if
// there is no such field.
func (loaded Loaded) privateFieldNotes(t record.Task) (transferred, shared string) {
	all, _ := loaded.Proc.Hidden(nil) // a layout that cannot be read fails the page of the case
	all = slices.DeleteFunc(all, func(field string) bool { return slices.Contains(loaded.uncomputed, field) })
	if len(all) == 0 {
		return "", ""
	}
	if t.Stage == procedure.ConfirmationStage {
		return "接收人也可查看本次更正涉及的保密内容。", "接收人无法查看保密字段的修改内容。"
	}

	named, _ := loaded.Proc.Fields()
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
		return "「" + strings.Join(titles, "」「") + "」仅本环节的岗位可查看，接收人无法查看。"
	}

	hidden, _ := loaded.Proc.Hidden([]string{t.Stage})
	stage, _ := loaded.Proc.Stage(t.Stage)
	return note(slices.Concat(hidden, stage.Asks)), note(hidden)
}

// copyFields returns the form sent, with the given fields overwritten from the form stored. It removes those
// that stored lacks.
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

// FilterFiling removes the hidden fields, and the names and attachments that the user may not read from a filing.
func (s *Service) FilterFiling(ctx context.Context, loaded Loaded, v FilingView, hidden []string) (FilingView, error) {
	withheld, err := s.withheldFiles(ctx, loaded, hidden, v.Attachments...)
	if err != nil {
		return v, err
	}

	v.Attachments = slices.DeleteFunc(slices.Clone(v.Attachments), func(a record.Attachment) bool {
		return IsAttachmentHidden(a, withheld, hidden)
	})
	v.Form, v.FormHash = hashedWithoutNames(v.Form, v.FormHash, loaded.Withheld.Names)
	v.Versions = versionsWithoutNames(v.Versions, loaded.Withheld.Names)
	filtered, err := v.withoutFields(hidden)
	wholly := loaded.whollyHidden(hidden)
	if err != nil {
		return filtered, err
	}

	if len(wholly) < len(hidden) {
		if filtered.Form, err = loaded.withOwnRows(v.Form, hidden); err != nil {
			return filtered, err
		}
		filtered.Schema, err = schemaWithout(v.Schema, wholly)
	}

	loaded.Reading(ctx).noteFiling(filtered)
	return filtered, err
}

// withoutFields returns the view without the fields in its form, schema, warnings and versions, and without the
// hashes that cover them.
func (v FilingView) withoutFields(fields []string) (FilingView, error) {
	if len(fields) == 0 {
		return v, nil
	}

	var err error
	if v.Form, err = omitMembers(v.Form, fields); err != nil {
		return v, err
	}
	if v.Schema, err = schemaWithout(v.Schema, fields); err != nil {
		return v, err
	}

	v.Warnings = slices.DeleteFunc(slices.Clone(v.Warnings), func(f procedure.Finding) bool {
		return slices.Contains(fields, f.RootField())
	})
	v.FormHash = ""
	v.Versions, err = versionsWithout(v.Versions, fields)
	return v, err
}

// versionsWithout returns copies of a form's versions without the fields and without their hashes.
func versionsWithout(versions []record.FormVersion, fields []string) (_ []record.FormVersion, err error) {
	versions = slices.Clone(versions)
	for i := range versions {
		old := &versions[i]
		old.FormHash = ""
		if old.Form, err = omitMembers(old.Form, fields); err != nil {
			return nil, err
		}
	}
	return versions, nil
}

// schemaWithout returns a JSON Schema without the given fields in its properties and its required list.
func schemaWithout(schema json.RawMessage, fields []string) (json.RawMessage, error) {
	return editMembers(schema, func(name string, v json.RawMessage) (json.RawMessage, error) {
		var required []string
		switch {
		case name == "properties":
			return omitMembers(v, fields)
		case name == "required" && json.Unmarshal(v, &required) == nil:
			return json.Marshal(slices.DeleteFunc(required, func(field string) bool {
				return slices.Contains(fields, field)
			}))
		}
		return v, nil
	})
}

// WithheldEventFiles returns the attachments of a correction of a hidden field, or of an answer whose stage asks for
// one, such as the report on the offers. It also returns those of a withheld opinion.
func (loaded Loaded) WithheldEventFiles(e procedure.Event, hidden []string) []string {
	if loaded.withholdsFiles(e) {
		return e.Files
	}

	var corrected procedure.CorrectedFields
	isHidden := func(field string) bool { return slices.Contains(hidden, field) }
	asksForHidden := func(name string) bool {
		stage, _ := loaded.Proc.Stage(name)
		return slices.ContainsFunc(stage.Asks, isHidden)
	}

	if e.Type == procedure.CorrectionProposed || e.Type == procedure.CaseCorrected {
		_ = json.Unmarshal(e.Data, &corrected) // the store refuses an unreadable payload
		isOfHiddenAnswer := func(o procedure.CorrectedOpinion) bool { return asksForHidden(o.Stage) }
		// A bank's slip shows the account. Whoever confirms the return must see it.
		showsHiddenPayee := corrected.Transfer != nil && slices.ContainsFunc(loaded.Proc.Payees, isHidden) &&
			!(loaded.IsConfirming() && loaded.Case.Correction.Seq == e.Seq)
		if showsHiddenPayee || slices.ContainsFunc(corrected.Fields, isHidden) ||
			slices.ContainsFunc(corrected.Opinions, isOfHiddenAnswer) {
			return e.Files
		}
	}

	var p procedure.Answered
	if len(hidden) == 0 || e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &p) != nil ||
		!asksForHidden(p.Stage) {
		return nil
	}

	return e.Files
}

// withheldFiles returns the result of WithheldEventFiles for the events that have any of files.
func (s *Service) withheldFiles(
	ctx context.Context, loaded Loaded, hidden []string, files ...record.Attachment,
) (ids []string, err error) {
	mayHideEvent := loaded.mayBeAccused() || loaded.mayNotReadMinutes()
	if len(hidden) == 0 && len(loaded.Withheld.Opinions) == 0 && !mayHideEvent {
		return nil, nil
	}
	sought := slicex.Map(files, func(a record.Attachment) string { return a.ID })
	events, err := s.Reader.EventsWithFiles(ctx, loaded.Case.Number, sought)
	// Who may read an opinion depends on its task. Load that task too, since it may be superseded.
	if err == nil && len(loaded.Withheld.Opinions) > 0 {
		loaded.Tasks, err = s.AddNamedTasks(ctx, loaded, events)
	}
	for _, e := range events {
		ids = append(ids, loaded.WithheldEventFiles(e, hidden)...)
	}
	return ids, err
}

// RedactEvent returns e without its hashes, and without the given fields in a start event's facts or an answer's form.
// If fields is empty, it returns e unchanged, with its hashes.
func RedactEvent(e procedure.Event, fields []string) (procedure.Event, error) {
	if len(fields) == 0 {
		return e, nil
	}
	e.Hash, e.Prev = "", ""
	var err error
	switch e.Type {
	case procedure.CaseStarted:
		e.Data, err = omitMembers(e.Data, fields, "filing", "facts")
	case procedure.TaskAnswered, procedure.CorrectionProposed, procedure.CaseCorrected, procedure.CaseMigrated:
		e.Fields, err = omitMembers(e.Fields, fields)
	}
	return e, err
}

// omitMembers removes members from a JSON object, or from the nested object at path.
func omitMembers(object json.RawMessage, names []string, path ...string) (json.RawMessage, error) {
	return editMembers(object, func(name string, v json.RawMessage) (json.RawMessage, error) {
		switch {
		case len(path) == 0 && slices.Contains(names, name):
			return nil, nil
		case len(path) > 0 && name == path[0]:
			return omitMembers(v, names, path[1:]...)
		}
		return v, nil
	})
}

// editMembers rewrites the members of a JSON object and keeps their order, on which the form's layout depends. A member
// that becomes nil is omitted. A value that is no object is returned unchanged.
func editMembers(
	object json.RawMessage, change func(name string, v json.RawMessage) (json.RawMessage, error),
) (json.RawMessage, error) {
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

// HiddenFields returns a case that the user sees, and the names of the form fields that the user may not read.
func (s *Service) HiddenFields(ctx context.Context, number string) (record.Case, []string, error) {
	loaded, err := s.LoadCurrent(ctx, number)
	if err != nil {
		return record.Case{}, nil, err
	}
	hidden, err := loaded.HiddenFields()
	return loaded.Case, hidden, err
}

// AddNamedTasks returns the current tasks of a case together with the superseded ones that some of its events name.
func (s *Service) AddNamedTasks(ctx context.Context, loaded Loaded, events []procedure.Event) ([]record.Task, error) {
	for _, e := range events {
		var p procedure.Tasked
		if json.Unmarshal(e.Data, &p) != nil || p.Task == "" || loaded.FindTask(p.Task).ID != "" {
			continue
		}
		t, err := s.Reader.Task(ctx, loaded.Who.Scope, p.Task)
		if err == nil {
			loaded.Tasks = append(loaded.Tasks, loaded.redactTask(t))
		} else if !procedure.IsNotFound(err) { // the id may be that of a copy
			return nil, err
		}
	}
	return loaded.Tasks, nil
}
