package cases

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/cases/stepdays"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// CaseContract is the contract that a case has led to.
type CaseContract struct {
	ID string `json:"id,omitempty" doc:"the id of the contract; empty if it is signed, and the session may register it"`
}

// ProcedureHead is the part of a procedure that the page of a case needs.
type ProcedureHead struct {
	Kind     procedure.Kind    `json:"kind" doc:"the code of the procedure, such as admission"`
	Name     string            `json:"name" doc:"the Chinese name of the procedure"`
	Stages   []procedure.Stage `json:"stages" doc:"the stages that the procedure declares, whether or not the case has reached them"`
	Board    string            `json:"board,omitempty" enum:"polls,elections" doc:"the page that belongs to each of its cases"`
	Lists    bool              `json:"lists,omitempty" doc:"whether the procedure's cases change the district's list"`
	Compares bool              `json:"compares,omitempty" doc:"whether other departments may ask for the same work"`
	Refuses  bool              `json:"refuses,omitempty" doc:"whether a community refuses work with this procedure; its paper is the receipt"`
	Planned  bool              `json:"planned,omitempty" doc:"whether the page of its cases shows every day of them: /cases/{number}/days"`
	Tenders  bool              `json:"tenders,omitempty" doc:"whether suppliers hand in offers for the procedure's cases: /cases/{number}/offers"`
	Clerks   bool              `json:"clerks,omitempty" doc:"whether clerks (经办人) can be named for the procedure's cases: /cases/{number}/clerks"`

	Defined bool `json:"defined,omitempty" doc:"whether the procedure is a definition, and not written in Go"`

	Slip bool `json:"slip,omitempty" doc:"whether the session may print a lookup code for the resident for whom the case was filed"`
}

// TaskView is a task, whether the session may act on it, and for whom.
type TaskView struct {
	record.Task
	My          bool                          `json:"my" doc:"whether the session may act on the task"`
	For         string                        `json:"for,omitempty" doc:"the person whom the session represents on the task (代理): 示例-魏街（望潮街道办事处）"`
	Left        *wording.TimeLeft             `json:"left,omitempty" doc:"the time left until the task's deadline, in the unit of the deadline"`
	Awaited     *Awaited                      `json:"awaited,omitempty" doc:"the people who have the open task, and how they were reminded; only for staff, on the page of a case and in lists"`
	AlsoFor     []string                      `json:"also_for,omitempty" doc:"the other units for which the same person answered in this segment; on the page of a case only"`
	Asked       *Asked                        `json:"asked,omitempty" doc:"the sender and the message, if somebody has sent the task to its holder"`
	UI          json.RawMessage               `json:"ui,omitempty" doc:"the layout of the form with which the session answers this task"`
	Values      map[string]any                `json:"values,omitempty" doc:"the values that have been entered for the task's unit or period; only for the session's open task for one unit or period"`
	Kept        *KeptAnswer                   `json:"kept,omitempty" doc:"the input that the session typed into the task's form when its answer was refused, or else the entry that was returned to this task"`
	Preparation *preparations.PreparationView `json:"preparation,omitempty" doc:"an assistant's answer that waits for the session to submit it"`
	Brief       *hook.Brief                   `json:"brief,omitempty" doc:"the facts that the decision needs; only for the session's open tasks, and only on the page of a case"`
	Changes     []FormChange                  `json:"changes,omitempty" doc:"the values of the form that have been replaced, newest first; with brief only"`
}

// Asked is who sent a task to its holder and with what message: the question to an added signer (加签), or the reason
// for a return.
type Asked struct {
	By       string   `json:"by" doc:"the sender, as pages name him"`
	How      string   `json:"how" doc:"the way the task was sent: 前加签, or the answer that led here"`
	Text     string   `json:"text" doc:"the sender's question, or the reason for the return"`
	Disputed []string `json:"disputed,omitempty" doc:"the fields of the application that the sender wants corrected"`
}

// FilingView is what was filed.
type FilingView struct {
	Form        json.RawMessage      `json:"form" doc:"the application as it now stands, without what the session may not read"`
	Schema      json.RawMessage      `json:"schema" doc:"the JSON Schema of the form"`
	UI          json.RawMessage      `json:"ui" doc:"the layout of the form, as a uiSchema of react-jsonschema-form"`
	Attachments []record.Attachment  `json:"attachments" doc:"the files that were filed with the application"`
	FormHash    string               `json:"form_hash" doc:"the SHA-256 digest of the form; it may be empty if parts of the form are withheld from the session"`
	Versions    []record.FormVersion `json:"versions,omitempty" doc:"all versions of a corrected application, oldest first; form is the last"`
	Warnings    []procedure.Finding  `json:"warnings,omitempty" doc:"the warnings that the applicant got when filing or last correcting the application"`
}

// Head is the last event of a case's hash chain.
type Head struct {
	Seq  int64  `json:"seq" doc:"the sequence number of the case's last event"`
	Hash string `json:"hash" doc:"the hash of that event, which covers all events before it"`
}

// CaseDetail is all that the page of a case shows.
type CaseDetail struct {
	StepsVersions
	Case         record.Case        `json:"case" doc:"the case as lists show it"`
	Procedure    ProcedureHead      `json:"procedure" doc:"the procedure that the case follows"`
	Matter       procedure.Matter   `json:"matter" doc:"the summary of what the case is about, in one line and a few facts"`
	Sentence     wording.Sentence   `json:"sentence" doc:"the present status of the case, as a Chinese sentence"`
	Awaiting     Awaiting           `json:"awaiting" doc:"the tasks for which the case waits"`
	Stages       []record.Stage     `json:"stages" doc:"the stages that the case has entered, one item for each round"`
	Tasks        []TaskView         `json:"tasks" doc:"the tasks of the case, both open and ended"`
	ChildTasks   []TaskRow          `json:"child_tasks,omitempty" doc:"the session's open tasks in its child cases"`
	Duties       []awaited.DutyView `json:"duties,omitempty" doc:"the work that is owed in the case besides its tasks, also after its end"`
	Clerks       []record.Clerk     `json:"clerks,omitempty" doc:"the namings of clerks (经办人), oldest first, with those that have ended"`
	Settlement   *record.Settlement `json:"settlement,omitempty" doc:"the settlement of what the case owed when it was withdrawn or terminated"`
	MayDispute   bool               `json:"may_dispute,omitempty" doc:"whether the session's unit was owed that money, and can say that it has not come"`
	Waits        []WaitView         `json:"waits" doc:"the waits of the case that are not tasks, such as for the end of a display"`
	Deadlines    []DeadlineView     `json:"deadlines" doc:"the deadlines of the case, with the account of how each was computed"`
	Copies       []record.Copy      `json:"copies" doc:"the copies of the case that were sent for information (抄送)"`
	Notices      []NoticeView       `json:"notices" doc:"the notices that the case has published"`
	Filing       FilingView         `json:"filing" doc:"the application with its schema and files"`
	Actions      []ActionView       `json:"actions" doc:"the actions on the case and its tasks; one that is not allowed is listed with the reason"`
	Head         Head               `json:"head" doc:"the last event of the case's hash chain"`
	Family       *record.Family     `json:"family,omitempty" doc:"the cases linked with it, as far as the session sees them"`
	Halted       bool               `json:"halted,omitempty" doc:"whether a technical failure has stopped the case: its holders are not the ones who are late"`
	Unrecorded   string             `json:"unrecorded,omitempty" doc:"the reason why the private fields and all actions are left out: the audit log cannot record the reading now"`
	ReadsOnly    bool               `json:"reads_only,omitempty" doc:"whether the session sees the case only through posts that read and do not act"`
	AccountNotes []AccountNote      `json:"account_notes,omitempty" doc:"the warnings about the accounts that the case's two-person steps use"`
	Warnings     []AnswerDoubt      `json:"warnings,omitempty" doc:"the doubts that stand: those about the application, the last answer of each stage and the corrections, unless their cause has gone"`
	Replies      []Reply            `json:"replies,omitempty" doc:"the answers that are meant for the resident, oldest first"`
	Contract     *CaseContract      `json:"contract,omitempty" doc:"the contract, if the case is a purchase that has led to one"`
	Abridged     bool               `json:"abridged,omitempty" doc:"whether the case is abridged, which happens only with current=true: superseded tasks are left out with their stages, clocks and replies, and so are closed waits, stopped clocks of no task or stage, and all copies"`
}

// ActionView is one action on a page. An action that is not allowed is listed too, with the reason.
type ActionView struct {
	Action      procedure.Action `json:"action" doc:"the code to send as action"`
	Task        string           `json:"task,omitempty" doc:"the id of the task to act on; absent for an action on the whole case"`
	Stage       string           `json:"stage,omitempty" doc:"the amendment that it opens"`
	Answer      procedure.Answer `json:"answer,omitempty" doc:"the code to send as answer, for the action answer"`
	Label       string           `json:"label" doc:"the Chinese name of the action or the answer"`
	Button      string           `json:"button,omitempty" doc:"the label with its consequence, if the label alone names none: 同意，转入会审"`
	Main        bool             `json:"main" doc:"whether this is the answer to show most prominently: an allowed one that moves the case forward"`
	Danger      bool             `json:"danger" doc:"whether the action has grave consequences, such as ending the case"`
	Allowed     bool             `json:"allowed" doc:"whether the session may take the action now"`
	WhyNot      string           `json:"why_not,omitempty" doc:"the reason why the action is not allowed, in Chinese"`
	First       *FirstStep       `json:"first,omitempty" doc:"the step that has to be taken before this action"`
	Needs       Needs            `json:"needs" doc:"the input that the action requires"`
	Next        string           `json:"next,omitempty" doc:"the consequence of the action, in Chinese"`
	AllowsBatch bool             `json:"many,omitempty" doc:"whether the same answer may be given to several such tasks at once"`
	Irrelevant  bool             `json:"irrelevant,omitempty" doc:"whether the action is never possible in this case for the session's posts"`
}

// Needs describes the input that an action requires.
type Needs struct {
	Opinion     bool                     `json:"opinion" doc:"whether an opinion or a reason must be written"`
	Attachment  bool                     `json:"attachment" doc:"whether a file must be attached"`
	Target      bool                     `json:"target" doc:"whether a recipient must be named in target"`
	Clerical    bool                     `json:"clerical,omitempty" doc:"whether the receiver of a transfer needs the rights of an organiser or a clerk; /tasks/{id}/receivers says who has them"`
	ReturnTo    []StageRef               `json:"return_to,omitempty" doc:"the stages to which the case can be sent back"`
	Ground      []Ground                 `json:"ground,omitempty" doc:"the reasons to choose from, for pausing the clock or for ending approved work"`
	Removable   []TaskRef                `json:"removable,omitempty" doc:"the tasks of the signers who can be removed"`
	Days        int                      `json:"days,omitempty" doc:"the longest extension or display, in days"`
	Period      string                   `json:"period,omitempty" doc:"the value of days in words, with its unit: 5 个工作日"`
	Notice      []NoticeRef              `json:"notice,omitempty" doc:"the notices that can be displayed again"`
	Form        bool                     `json:"form,omitempty" doc:"whether the application itself can be corrected with the answer"`
	Disputed    bool                     `json:"disputed,omitempty" doc:"whether the answer can name fields of the application that are wrong"`
	Least       int                      `json:"least,omitempty" doc:"the fewest days of display that repair the defect"`
	Told        bool                     `json:"told,omitempty" doc:"whether the resident reads the opinion"`
	Revises     bool                     `json:"revises,omitempty" doc:"whether this answer must change the form; the task's other answers do not change it"`
	Join        bool                     `json:"join,omitempty" doc:"whether the answer must name the case to join"`
	EarliestDay calendar.Date            `json:"earliest_day,omitzero" doc:"the answer may say that its step happened on this day or a later one"`
	DayField    string                   `json:"day_field,omitempty" doc:"the field of the form that holds the day of the step; only with earliest_day. Send an earlier day in it as happened too"`
	EarlierOnly bool                     `json:"earlier_only,omitempty" doc:"whether the last day for the answer has passed: it is taken only with an earlier day"`
	AsksDay     bool                     `json:"asks_day,omitempty" doc:"whether the case is entered after the fact, so that an answer must name the day of its step in happened, also if that is today; optional only with known_day"`
	KnownDay    calendar.Date            `json:"known_day,omitzero" doc:"the day of the step that the case has on record already; only with asks_day. An answer that names no day gets it"`
	BeforeTask  *stepdays.DaysBeforeTask `json:"before_task,omitempty" doc:"the days before the task that the answer may name too"`
	LateReason  string                   `json:"late_reason,omitempty" doc:"the reason that was last given in the case for a late entry, to be proposed for happened.reason"`
	Private     bool                     `json:"private,omitempty" doc:"whether the opinion and its files are withheld from most readers of the case"`

	PublicOpinion bool `json:"public_opinion,omitempty" doc:"whether a public notice may quote the opinion"`
	PublicFiles   bool `json:"public_files,omitempty" doc:"whether the attached files may be published"`
	// AttachmentTitle is empty unless the procedure names the paper.
	AttachmentTitle string `json:"attachment_title,omitempty" doc:"the name of the paper that must be attached: 协商记录"`
	// OpinionTitle is empty for an ordinary opinion.
	OpinionTitle string               `json:"opinion_title,omitempty" doc:"the name of the opinion, if it is called something else: 审计结果"`
	Opens        procedure.Kind       `json:"opens,omitempty" doc:"the procedure of the child case that the answer opens; the answer comes with that case's form, which /tasks/{id}/check validates"`
	To           *procedure.Addressee `json:"to,omitempty" doc:"the limits on the target of an answer (派单): the post, and the levels of the units that have it"`
}

// NoticeRef names a notice of the case.
type NoticeRef struct {
	Notice string `json:"notice" doc:"the id of the notice, to send as notice"`
	Title  string `json:"title" doc:"the title under which the notice was published"`
	Until  string `json:"until" doc:"the last day of the display, as YYYY-MM-DD"`
}

// StageRef names a stage.
type StageRef struct {
	Stage string `json:"stage" doc:"the key of the stage, to send as return_to"`
	Title string `json:"title" doc:"the Chinese title of the stage"`
}

// TaskRef names a task.
type TaskRef struct {
	Task  string `json:"task" doc:"the id of the task, to send as removed"`
	Title string `json:"title" doc:"the Chinese text by which to offer the task"`
}

// Ground is a reason for which a clock may be paused.
type Ground struct {
	Ground string `json:"ground" doc:"the code of the reason, to send as ground"`
	Title  string `json:"title" doc:"the reason in Chinese"`
}

// TaskRow is a row of the workbench (工作台).
type TaskRow struct {
	Task     TaskView         `json:"task" doc:"the task as the session sees it"`
	Sentence wording.Sentence `json:"sentence" doc:"the status of the task, as a Chinese sentence"`
	Actions  []ActionView     `json:"actions" doc:"the actions that the row offers on the task"`
	Halted   bool             `json:"halted,omitempty" doc:"whether a technical failure has stopped the task's case"`
	Payment  *awaited.Payment `json:"payment,omitempty" doc:"the payment of the session's own open task, as far as it may read it"`
	PayBy    *PaymentDay      `json:"pay_by,omitempty" doc:"the deadline that is owed to the payee, for an open paying task that was late before it reached its holder"`
	Batch    *BatchOffer      `json:"batch,omitempty" doc:"the terms on which the approval or the payment of a designed procedure is answered together with others; only if the request has batch=true"`
}

// PaymentDay is the deadline that is owed to a payee.
type PaymentDay struct {
	Day  string            `json:"day" doc:"the last day for paying the payee, as YYYY-MM-DD"`
	Left *wording.TimeLeft `json:"left,omitempty" doc:"the time left until that day, or by which it has passed"`
}

// TaskDetail is a task with all its actions.
type TaskDetail struct {
	Task     TaskView         `json:"task"`
	Sentence wording.Sentence `json:"sentence"`
	Actions  []ActionView     `json:"actions"`
}

// EventView is one line of the record with its sentence.
type EventView struct {
	procedure.Event
	Text        string                   `json:"text" doc:"the event as a Chinese sentence"`
	About       string                   `json:"about,omitempty" doc:"the holder of the task, or the child case, that the event concerns, where the sentence does not say so"`
	Post        string                   `json:"post,omitempty" doc:"the title of the post in which the actor acted"`
	Icon        string                   `json:"icon" doc:"the name of the icon that the console shows beside the sentence"`
	Attachments []record.Attachment      `json:"attachments" doc:"the files that came with the event"`
	Changes     []procedure.ChangedValue `json:"changes,omitempty" doc:"the wrong and the right values, if the event is a correction"`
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
	Command string              `json:"command" doc:"the id of the command that carries the action"`
	State   record.CommandState `json:"state" enum:"pending,done,refused" doc:"the state of the command; pending means that the engine has not responded yet"`
	Seq     int64               `json:"seq,omitempty" doc:"the sequence number of the event that records the action, once it is done"`
	Task    string              `json:"task,omitempty" doc:"the id of the task of the amendment that was opened"`
	Case    *record.Case        `json:"case,omitempty" doc:"the case after the action, once it is done"`
	Where   string              `json:"where,omitempty" doc:"the path to poll while the command is pending"`
	Notes   []procedure.Finding `json:"notes,omitempty" doc:"the warnings about the action: transfer.unable if the receiver of a task lacks the rights to do it"`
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
	Command string              `json:"command" doc:"the id of the command that files the case"`
	State   record.CommandState `json:"state" enum:"pending,done" doc:"the state of the command; pending means that the engine has not responded yet"`
	Number  string              `json:"number" doc:"the number of the new case, such as XW-ZR-2026-014"`
	Case    *record.Case        `json:"case,omitempty" doc:"the new case, once the filing is done"`
	Where   string              `json:"where,omitempty" doc:"the path to poll while the command is pending"`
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
	DistrictName string            `json:"district_name" doc:"the name of the district to which the notice belongs"`
	Open         bool              `json:"open" doc:"whether the notice is still displayed and in force, or objections are still taken"`
	MayObject    bool              `json:"may_object" doc:"whether the session may object to the notice now"`
	ObjectLeft   *wording.TimeLeft `json:"object_left,omitempty" doc:"the time left for objections"`
	CaseVisible  bool              `json:"case_visible" doc:"whether the session may open the case"`
	PublicPage   string            `json:"public_page,omitempty" doc:"the page on which everybody reads the vote or the election that the notice belongs to; empty if it belongs to none"`
	PublicLink   string            `json:"public_link,omitempty" doc:"the address in public_page as a whole URL, for a code on paper; only of a single notice"`
}
