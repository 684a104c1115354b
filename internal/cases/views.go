package cases

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// CaseContract is the contract that a case has led to.
type CaseContract struct {
	ID string `json:"id,omitempty" doc:"empty: it is signed, and the session may register it"`
}

// ProcedureHead is the part of a procedure that the page of a case needs.
type ProcedureHead struct {
	Kind     procedure.Kind    `json:"kind"`
	Name     string            `json:"name"`
	Stages   []procedure.Stage `json:"stages"`
	Board    string            `json:"board,omitempty" enum:"polls,elections" doc:"the page that belongs to each of its cases"`
	Lists    bool              `json:"lists,omitempty" doc:"its cases change the district's list"`
	Compares bool              `json:"compares,omitempty" doc:"other departments may ask for the same work"`
	Refuses  bool              `json:"refuses,omitempty" doc:"with it a community refuses work; its paper is the receipt"`
	Planned  bool              `json:"planned,omitempty" doc:"the page of its cases shows every day of them: /cases/{number}/days"`
	Tenders  bool              `json:"tenders,omitempty" doc:"suppliers hand in offers for its cases: /cases/{number}/offers"`

	Defined bool `json:"defined,omitempty" doc:"it is a definition, not a procedure in Go"`

	Slip bool `json:"slip,omitempty" doc:"the session may print a lookup code for the resident for whom the case was filed"`
}

// TaskView is a task, whether the session may act on it, and for whom.
type TaskView struct {
	record.Task
	My          bool                `json:"my"`
	For         string              `json:"for,omitempty" doc:"whom the session represents on it (代理): 示例-魏街（望潮街道办事处）"`
	Left        *procedure.TimeLeft `json:"left,omitempty" doc:"what is left of its deadline, in the unit of the deadline"`
	AlsoFor     []string            `json:"also_for,omitempty" doc:"the other units for which the same person answered in this segment; on the page of a case only"`
	Asked       *Asked              `json:"asked,omitempty"`
	UI          json.RawMessage     `json:"ui,omitempty" doc:"the layout of the form with which the session answers this task"`
	Values      map[string]any      `json:"values,omitempty" doc:"of the session's open task for one unit or period: what has been entered for that"`
	Kept        *KeptAnswer         `json:"kept,omitempty" doc:"what the session typed into that form when its answer was refused, or else the entry that was returned to this task"`
	Preparation *PreparationView    `json:"preparation,omitempty" doc:"an assistant's answer that waits for the session to submit it"`
	Brief       *procedure.Brief    `json:"brief,omitempty" doc:"what the decision needs; of the session's open tasks, on the page of a case only"`
	Changes     []FormChange        `json:"changes,omitempty" doc:"the values of the form that have been replaced, newest first; with brief only"`
}

// Asked is who sent a task to its holder and with what message: the question to an added signer (加签), or the reason
// for a return.
type Asked struct {
	By   string `json:"by"`
	How  string `json:"how" doc:"前加签, or the answer that led here"`
	Text string `json:"text"`
	// Disputed are the fields of the application that the sender wants corrected.
	Disputed []string `json:"disputed,omitempty"`
}

// FilingView is what was filed.
type FilingView struct {
	Form        json.RawMessage     `json:"form"`
	Schema      json.RawMessage     `json:"schema"`
	UI          json.RawMessage     `json:"ui"`
	Attachments []record.Attachment `json:"attachments"`
	FormHash    string              `json:"form_hash"`
	// Versions are all versions of a corrected application, oldest first. Form is the last.
	Versions []record.FormVersion `json:"versions,omitempty"`
	Warnings []procedure.Finding  `json:"warnings,omitempty" doc:"what the applicant was warned of when filing or last correcting it"`
}

// Head is the last event of a case's hash chain.
type Head struct {
	Seq  int64  `json:"seq"`
	Hash string `json:"hash"`
}

// CaseDetail is all that the page of a case shows.
type CaseDetail struct {
	StepsVersions
	Case         record.Case        `json:"case"`
	Procedure    ProcedureHead      `json:"procedure"`
	Matter       procedure.Matter   `json:"matter"`
	Sentence     procedure.Sentence `json:"sentence"`
	Stages       []record.Stage     `json:"stages"`
	Tasks        []TaskView         `json:"tasks"`
	ChildTasks   []TaskRow          `json:"child_tasks,omitempty" doc:"the session's open tasks in its child cases"`
	Duties       []DutyView         `json:"duties,omitempty" doc:"what is owed in the case besides its tasks, also after its end"`
	Settlement   *record.Settlement `json:"settlement,omitempty" doc:"of what the case owed when it was withdrawn or terminated"`
	Waits        []WaitView         `json:"waits"`
	Deadlines    []DeadlineView     `json:"deadlines"`
	Copies       []record.Copy      `json:"copies"`
	Notices      []NoticeView       `json:"notices"`
	Filing       FilingView         `json:"filing"`
	Actions      []ActionView       `json:"actions"`
	Head         Head               `json:"head"`
	Family       *record.Family     `json:"family,omitempty" doc:"the cases linked with it, as far as the session sees them"`
	Halted       bool               `json:"halted,omitempty" doc:"a technical failure has stopped the case: its holders are not the ones who are late"`
	ReadsOnly    bool               `json:"reads_only,omitempty" doc:"the session sees the case only through posts that read and do not act"`
	AccountNotes []AccountNote      `json:"account_notes,omitempty" doc:"warnings about the accounts that its two-person steps use"`
	Warnings     []AnswerDoubt      `json:"warnings,omitempty" doc:"doubts about the last answer of each stage, for whoever acts next"`
	Replies      []Reply            `json:"replies,omitempty" doc:"the answers that are meant for the resident, oldest first"`
	Contract     *CaseContract      `json:"contract,omitempty" doc:"of a purchase that has led to one"`
	Abridged     bool               `json:"abridged,omitempty" doc:"only with current=true: superseded tasks are left out with their stages, clocks and replies, and so are closed waits, stopped clocks of no task or stage, and all copies"`
}

// ActionView is one action on a page. An action that is not allowed is listed too, with the reason.
type ActionView struct {
	Action  procedure.Action `json:"action"`
	Task    string           `json:"task,omitempty"`
	Stage   string           `json:"stage,omitempty" doc:"the amendment that it opens"`
	Answer  procedure.Answer `json:"answer,omitempty"`
	Label   string           `json:"label"`
	Button  string           `json:"button,omitempty" doc:"the label with its consequence, if the label alone names none: 同意，转入会审"`
	Main    bool             `json:"main"`
	Danger  bool             `json:"danger"`
	Allowed bool             `json:"allowed"`
	WhyNot  string           `json:"why_not,omitempty"`
	First   *FirstStep       `json:"first,omitempty" doc:"what has to be done before"`
	Needs   Needs            `json:"needs"`
	Next    string           `json:"next,omitempty"`
	// AllowsBatch means that the same answer may be given to several such tasks at once.
	AllowsBatch bool `json:"many,omitempty"`
	// Irrelevant means that the action is never possible in this case for the session's posts.
	Irrelevant bool `json:"irrelevant,omitempty"`
	// Replaced means that a correction (更正) does the same.
	Replaced bool `json:"replaced,omitempty" doc:"a correction does the same: the console does not offer it, the API still takes it"`
}

// Needs describes the input that an action requires.
type Needs struct {
	Opinion    bool        `json:"opinion"`
	Attachment bool        `json:"attachment"`
	Target     bool        `json:"target"`
	ReturnTo   []StageRef  `json:"return_to,omitempty"`
	Ground     []Ground    `json:"ground,omitempty"`
	Removable  []TaskRef   `json:"removable,omitempty"`
	Days       int         `json:"days,omitempty"`   // the longest extension or display
	Period     string      `json:"period,omitempty"` // Days in words: 5 个工作日
	Notice     []NoticeRef `json:"notice,omitempty"` // the notices that can be displayed again
	Form       bool        `json:"form,omitempty"`   // the application itself can be corrected with the answer
	// the answer can name fields of the application that are wrong
	Disputed bool   `json:"disputed,omitempty"`
	Least    int    `json:"least,omitempty"` // the fewest days of display that repair the defect
	Told     bool   `json:"told,omitempty"`  // the resident reads the opinion
	Public   string `json:"public,omitempty" doc:"what of the answer is published if the request sets public: 说明和附件"`
	// this answer must change the form; the task's other answers do not change it
	Revises     bool          `json:"revises,omitempty"`
	Join        bool          `json:"join,omitempty"` // the answer must name the case to join
	EarliestDay calendar.Date `json:"earliest_day,omitzero" doc:"the answer may say that its step happened on this day or a later one"`
	DayField    string        `json:"day_field,omitempty" doc:"with earliest_day: the field of the form that holds the day of the step. Send an earlier day in it as happened too"`
	EarlierOnly bool          `json:"earlier_only,omitempty" doc:"the last day for the answer has passed: it is taken only with an earlier day"`
	Private     bool          `json:"private,omitempty" doc:"the opinion and its files are withheld from most readers of the case"`
	// OpinionTitle is empty for an ordinary opinion.
	OpinionTitle string `json:"opinion_title,omitempty" doc:"what the opinion is called, if it is something else: 审计结果"`
	// Opens is the procedure of a child case. The answer comes with its form, which /tasks/{id}/check validates.
	Opens procedure.Kind `json:"opens,omitempty"`
	// To limits the target of an answer (派单): the post, and the levels of the units that have it.
	To *procedure.Addressee `json:"to,omitempty"`
}

// NoticeRef names a notice of the case.
type NoticeRef struct {
	Notice string `json:"notice"`
	Title  string `json:"title"`
	Until  string `json:"until"` // last day of the display
}

// StageRef names a stage.
type StageRef struct {
	Stage string `json:"stage"`
	Title string `json:"title"`
}

// TaskRef names a task.
type TaskRef struct {
	Task  string `json:"task"`
	Title string `json:"title"`
}

// Ground is a reason for which a clock may be paused.
type Ground struct {
	Ground string `json:"ground"`
	Title  string `json:"title"`
}

// TaskRow is a row of the workbench (工作台).
type TaskRow struct {
	Task     TaskView           `json:"task"`
	Sentence procedure.Sentence `json:"sentence"`
	Actions  []ActionView       `json:"actions"`
	Halted   bool               `json:"halted,omitempty" doc:"a technical failure has stopped its case"`
	Payment  *awaited.Payment   `json:"payment,omitempty" doc:"of the session's own open task, as far as it may read it"`
	PayBy    *PaymentDay        `json:"pay_by,omitempty" doc:"of an open paying task that was late before it reached its holder"`
}

// PaymentDay is the deadline that is owed to a payee.
type PaymentDay struct {
	Day  string              `json:"day"`
	Left *procedure.TimeLeft `json:"left,omitempty"`
}

// TaskDetail is a task with all its actions.
type TaskDetail struct {
	Task     TaskView           `json:"task"`
	Sentence procedure.Sentence `json:"sentence"`
	Actions  []ActionView       `json:"actions"`
}

// EventView is one line of the record with its sentence.
type EventView struct {
	procedure.Event
	Text string `json:"text"`
	// whose task or which child it concerns, where the sentence does not say so
	About       string                   `json:"about,omitempty"`
	Post        string                   `json:"post,omitempty"` // the title of the post in which the actor acted
	Icon        string                   `json:"icon"`
	Attachments []record.Attachment      `json:"attachments"`
	Changes     []procedure.ChangedValue `json:"changes,omitempty" doc:"of a correction: the wrong and the right values"`
}

// Verification is the result of recomputing the chain of a case.
type Verification struct {
	OK     bool     `json:"ok"`
	Events int64    `json:"events"`
	Head   string   `json:"head"`
	Broken []Broken `json:"broken"`
}

// VerificationOf converts the store's result of verifying a case's hash chain to the API's type.
func VerificationOf(found record.Verification) Verification {
	v := Verification{OK: found.IsIntact(), Events: found.Events, Head: found.Head, Broken: []Broken{}}
	for _, b := range found.Broken {
		v.Broken = append(v.Broken, Broken{Seq: b.Seq, Why: b.Why})
	}
	return v
}

// Broken is an event at which the hash chain is broken.
type Broken struct {
	Seq int64  `json:"seq"`
	Why string `json:"why"`
}

// ActionResult is the response to an action. With status 202 the engine has not responded yet, and Where is the path
// to poll.
type ActionResult struct {
	Command string              `json:"command"`
	State   record.CommandState `json:"state" enum:"pending,done,refused"`
	Seq     int64               `json:"seq,omitempty"`
	Task    string              `json:"task,omitempty" doc:"of the amendment that was opened"`
	Case    *record.Case        `json:"case,omitempty"`
	Where   string              `json:"where,omitempty"`
}

// SetPollPath reports whether the command is pending. If so, it sets r.Where to the path prefix commands plus
// the command's id.
func (r *ActionResult) SetPollPath(commands string) (pending bool) {
	if r.State == record.CommandPending {
		r.Where = commands + r.Command
	}
	return r.Where != ""
}

// FilingResult is the response to a filing. With status 202 the engine has not responded yet, and Where is the path
// to poll.
type FilingResult struct {
	StepsVersions
	Command string              `json:"command"`
	State   record.CommandState `json:"state" enum:"pending,done"`
	Number  string              `json:"number"`
	Case    *record.Case        `json:"case,omitempty"`
	Where   string              `json:"where,omitempty"`
	Notes   []procedure.Finding `json:"notes,omitempty" doc:"form.version_missing if the form names no version, and so has not got the newest steps"`
}

// SetPollPath reports whether the command is pending. If so, it sets r.Where to the path prefix commands plus
// the command's id.
func (r *FilingResult) SetPollPath(commands string) (pending bool) {
	if r.State == record.CommandPending {
		r.Where = commands + r.Command
	}
	return r.Where != ""
}

// NoticeView is a notice with its current status for the reader.
type NoticeView struct {
	record.Notice
	DistrictName string              `json:"district_name"`
	Open         bool                `json:"open" doc:"still displayed and in force, or objections are still taken"`
	MayObject    bool                `json:"may_object"`
	ObjectLeft   *procedure.TimeLeft `json:"object_left,omitempty" doc:"how long one may still object"`
	CaseVisible  bool                `json:"case_visible" doc:"the session may open the case"`
	PublicPage   string              `json:"public_page,omitempty" doc:"where everybody reads the vote or the election that the notice belongs to; empty: it belongs to none"`
	PublicLink   string              `json:"public_link,omitempty" doc:"the same as a whole address, for a code on paper; only of a single notice"`
}
