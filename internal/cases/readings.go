package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/formtable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file notes for the audit log that a response shows a case's private fields, attachments or papers. It is given
// what the user gets, after the hidden fields have been removed, so only a private value counts as a private field.

// The actions of the audit entries of the kind record.AuditReading. Each is recorded once for a user, case and day.
const (
	ReadsPrivateFields = "查看保密字段"
	ReadsAttachments   = "查看或下载附件"
	ReadsOfferFiles    = "下载响应文件"
	TakesPapers        = "打印或下载文书"
)

// UnrecordedNote tells a user why a page lacks its private fields while readings cannot be recorded.
const UnrecordedNote = "操作日志暂时无法写入，本页不显示保密字段，也暂不能办理。请通知运维人员，恢复后刷新本页。"

// NoteReading notes that the response shows the user private data of a case. The entry is filed under the case's unit,
// so that its auditor sees it wherever the user works.
func NoteReading(ctx context.Context, kase record.Case, what string) {
	if who := access.From(ctx); who != nil {
		record.NoteReading(ctx, describeReading(who, kase, what))
	}
}

// NotePaper notes that the response is a paper of a case, to print or as a file.
func NotePaper(ctx context.Context, kase record.Case) {
	if who := access.From(ctx); who != nil {
		record.NotePaper(ctx, describeReading(who, kase, TakesPapers))
	}
}

func describeReading(who *access.Principal, kase record.Case, what string) record.AuditEntry {
	return record.AuditEntry{What: what, Thing: kase.Number, Name: kase.Title, Area: who.Units()[kase.Unit].Path}
}

// Reading notes the private values of one case that a response shows. Its zero value notes nothing.
type Reading struct {
	private map[string][]string // see procedure.Private
	note    func()
}

func newReading(ctx context.Context, kase record.Case, private map[string][]string) Reading {
	return Reading{private: private, note: func() { NoteReading(ctx, kase, ReadsPrivateFields) }}
}

// Reading returns what notes the case's private values for the request of ctx.
func (loaded Loaded) Reading(ctx context.Context) Reading {
	private, _ := loaded.Proc.Private() // a layout that cannot be read fails HiddenFields
	return newReading(ctx, loaded.Case, private)
}

func (r Reading) isPrivate(field string) bool {
	_, isPrivate := r.private[field]
	return isPrivate
}

// noteFields notes fields that are shown with a value.
func (r Reading) noteFields(fields ...string) {
	if slices.ContainsFunc(fields, r.isPrivate) {
		r.note()
	}
}

func (r Reading) noteValue(field string, value json.RawMessage) {
	if formtable.HasValue(value) {
		r.noteFields(field)
	}
}

// NoteForm reports whether a form has a private value.
func (r Reading) NoteForm(form json.RawMessage) bool {
	if len(r.private) == 0 || len(form) == 0 {
		return false
	}

	for field, value := range DecodeFields(form) {
		if r.isPrivate(field) && formtable.HasValue(value) {
			r.note()
			return true
		}
	}
	return false
}

// noteFiling notes a form and its earlier versions.
func (r Reading) noteFiling(filing FilingView) {
	if r.NoteForm(filing.Form) {
		return
	}
	for _, version := range filing.Versions {
		if r.NoteForm(version.Form) {
			return
		}
	}
}

// NoteChanges notes the reading if a changed value is of a private field.
func (r Reading) NoteChanges(changes []procedure.ChangedValue) {
	for _, change := range changes {
		r.noteFields(change.Field)
	}
}

// NoteEvent notes the form and the changes of an event, and the facts with which a case has started.
func (r Reading) NoteEvent(line EventView) {
	r.NoteForm(line.Fields)
	r.NoteChanges(line.Changes)

	if line.Type == procedure.CaseStarted && len(r.private) > 0 {
		r.NoteForm(DecodeFields(DecodeFields(line.Data)["filing"])["facts"])
	}
}

// noteTaken notes the values that the form of a child case takes from this case.
func (r Reading) noteTaken(prefill procedure.Prefill, child json.RawMessage) {
	values := DecodeFields(child)
	for field, ours := range prefill.Take {
		r.noteValue(ours, values[field])
	}
}
