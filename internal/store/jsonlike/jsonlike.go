// Package jsonlike names the patterns with which the core's stores search stored JSON text by LIKE, and the Go field
// that each stands for. The compiler sees no link between the two, so the tests encode a value of each field and
// compare it with its pattern in both databases.
//
// A constant is an SQL literal, with its quotes, and becomes part of a query's text. If its comment names a partial
// index, it must stay exactly as in that index's migration, or the database cannot use the index. A function returns
// the argument for the placeholder in "LIKE ?".
//
// A pattern knows nothing of the structure of JSON, and matches a member of that name at any depth. For example,
// CaseHeld would also match a case with "holds":true outside its pending correction.
package jsonlike

import (
	"encoding/json"
	"strings"

	"gongzhi/internal/procedure"
)

// Patterns for cases.body, which has a record.Case and the store's own fields.
const (
	// CaseSuspended stands for record.Case.Suspended being set. The index is cases_suspended.
	CaseSuspended = `'%"suspended":{%'`
	// CaseHeld stands for procedure.PendingCorrection.Holds in record.Case.Correction. The index is cases_held.
	CaseHeld = `'%"holds":true%'`
	// CaseWasLate stands for record.Case.WasLate.
	CaseWasLate = `'%"was_late":true%'`
	// CaseLatenessDerived stands for caseLateness.IsDerived in package store. The index is cases_without_lateness.
	CaseLatenessDerived = `'%"lateness_derived":true%'`
)

// Patterns for tasks.body, which has a record.Task.
const (
	// TaskLapsed stands for record.Task.Lapsed not being zero. The index is tasks_undated.
	TaskLapsed = `'%"lapsed":%'`
	// TaskUnmanned stands for record.Task.Unmanned. The index is tasks_unmanned.
	TaskUnmanned = `'%"unmanned":true%'`
	// TaskAllRecused stands for record.Task.AllRecused.
	TaskAllRecused = `'%"all_recused":true%'`
	// TaskWithRecusal stands for record.Task.Recused or record.Task.AllRecused being set: it has no opening quote, so
	// that it matches both names. The index is tasks_recused.
	TaskWithRecusal = `'%recused":%'`
	// TaskWithoutPost stands for record.Task.Holder being the placeholder of procedure.NoPost, whose UnitName has these
	// words. The index is tasks_without_post.
	TaskWithoutPost = `'%未设岗位%'`
	// TaskOfFailedChild stands for record.Task.Stage ending in procedure.ChildFailedSuffix. The index is
	// tasks_failed_child.
	TaskOfFailedChild = `'%` + procedure.ChildFailedSuffix + `"%'`
	// OptionPays stands for procedure.Option.Pays in one of record.Task.Options, and OptionPaid for one with the answer
	// procedure.Paid. The index is tasks_paying.
	OptionPays = `'%"pays":true%'`
	OptionPaid = `'%"answer":"paid"%'`
	// TaskBackdated stands for record.Task.HappenedOn being set.
	TaskBackdated = `'%"happened_on":%'`
	// TaskReturned stands for record.Task.ReturnedAt being set. The index is tasks_returned.
	TaskReturned = `'%"returned_at":%'`
	// OptionForResident stands for procedure.Option.Resident being set in one of record.Task.Options.
	OptionForResident = `'%"resident":%'`
)

// TaskOfStage stands for record.Task.Stage being stage.
func TaskOfStage(stage string) string { return `%"stage":` + quote(stage) + "%" }

// DeadlineStopped stands for record.Deadline.State being "stopped", in deadlines.body. The index is
// deadlines_unstopped.
const DeadlineStopped = `'%"state":"stopped"%'`

// SettlementDisputed stands for record.Settlement.Dispute being set, in settlements.body.
const SettlementDisputed = `'%"dispute":{%'`

// WaitOutside stands for record.Wait.Outside, in waits.body.
const WaitOutside = `'%"outside":true%'`

// WaitWithCode stands for record.Wait.What being code, in waits.body. A code that ends in * is a prefix, as in
// procedure.GraphStep.Waits.
func WaitWithCode(code string) string {
	code, isPrefix := strings.CutSuffix(code, "*")
	quoted := quote(code)
	if isPrefix {
		quoted = strings.TrimSuffix(quoted, `"`)
	}

	return `%"what":` + quoted + "%"
}

// Patterns for notices.body, which has a record.Notice.
const (
	// NoticeCorrects stands for record.Notice.Corrects being set.
	NoticeCorrects = `'%"corrects":%'`
	// NoticeCorrectedBy stands for record.Notice.CorrectedBy listing notices.id, a column of the enclosing query.
	NoticeCorrectedBy = `'%"corrected_by":%"' || notices.id || '"%'`
)

// CommandDoubted stands for procedure.Finding.Doubt in one of record.Command.Warnings, in commands.body. The index is
// commands_doubted.
const CommandDoubted = `'%"doubt":true%'`

// CommandAmends stands for procedure.Command.Amended being set, in commands.body.
func CommandAmends() string { return `%"amended":%` }

// CommandFiles stands for procedure.Filing.Kind being kind in record.Command.Filing, in commands.body.
func CommandFiles(kind procedure.Kind) string { return `%"kind":"` + string(kind) + `"%` }

// ActorIsService stands for procedure.Actor.Role being procedure.Service, in events.actor. The index is
// events_of_services.
const ActorIsService = `'%"role":"service"%'`

// ActorIsOperator stands for procedure.Actor.Role being procedure.Operator, in events.actor.
const ActorIsOperator = `'%"role":"` + string(procedure.Operator) + `"%'`

// ActorIsDeputy stands for procedure.Actor.For being set, in events.actor. The index is events_of_deputies.
const ActorIsDeputy = `'%"for":%'`

// ActorRepresents stands for procedure.Actor.User being user, and procedure.Actor.For being delegator unless that is
// empty, in events.actor. The caller escapes the wildcards in both logins.
func ActorRepresents(user, delegator string) string {
	if delegator == "" {
		return `%"user":"` + user + `"%`
	}
	return `%"user":"` + user + `"%"for":"` + delegator + `"%`
}

// EventWithFile stands for procedure.Event.Files listing the attachment id, in events.files.
func EventWithFile(id string) string { return "%" + id + "%" }

// DraftWithFile stands for record.Draft.Files listing attachments.id, a column of the enclosing query, in drafts.files.
const DraftWithFile = `'%' || attachments.id || '%'`

// FormNamesUnit stands for any string in record.StartCase.Form being the code unit, in filings.form.
func FormNamesUnit(unit string) string { return `%"` + unit + `"%` }

// ProposalOfRules stands for record.Watched.Rules being set, and none of the fields before it, in proposals.request.
func ProposalOfRules() string { return `{"rules":%` }

// Patterns for notify_choices.body, which has a notify.Choice. They find what an early release stored in plain text.
const (
	// ChoiceWithURL stands for notify.Choice.URL being set.
	ChoiceWithURL = `'%"url":%'`
	// ChoiceWithSecret stands for notify.Choice.Secret being set.
	ChoiceWithSecret = `'%"secret":%'`
	// ChoiceWithAddress stands for notify.Choice.Address being set.
	ChoiceWithAddress = `'%"address":%'`
	// ChoiceWithPhone stands for notify.Choice.Phone being set.
	ChoiceWithPhone = `'%"phone":%'`
)

// quote returns text as a JSON string for use in a pattern. In PostgreSQL a backslash would escape the next character,
// so each becomes the wildcard for one character.
func quote(text string) string {
	quoted, _ := json.Marshal(text) // a string always has an encoding
	return strings.ReplaceAll(string(quoted), `\`, "_")
}
