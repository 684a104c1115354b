package record

import (
	"cmp"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// TaskState is the state of a task (待办).
type TaskState string

// The states of a task.
const (
	TaskOpen    TaskState = "open"
	TaskBlocked TaskState = "blocked" // waits for a signer who was added before it (前加签), or for a helper
	TaskDone    TaskState = "done"
	TaskClosed  TaskState = "closed" // ended without an answer
)

// Task is the work that one post or person, its holder, must do at one stage of a case (待办).
type Task struct {
	ID          string                `json:"id" doc:"the id of the task: the number of its case, a dot and a sequence number, such as XW-ZR-2026-014.7"`
	Case        string                `json:"case" doc:"the number of the task's case"`
	CaseTitle   string                `json:"case_title" doc:"the title of the task's case"`
	Applicant   string                `json:"applicant,omitempty" doc:"the unit that filed the case; in lists only"`
	Gist        string                `json:"gist,omitempty" doc:"a summary of who asks, when and for how much; in lists only"`
	Kind        procedure.Kind        `json:"kind" doc:"the code of the case's procedure"`
	KindName    string                `json:"kind_name" doc:"the Chinese name of the case's procedure"`
	Version     int                   `json:"version,omitempty" doc:"the same as the field version of its case, and so not steps_version; absent: 1"`
	Stage       string                `json:"stage" doc:"the key of the task's stage, such as formal-review"`
	Title       string                `json:"title" doc:"the Chinese title of the task"`
	Does        string                `json:"does" doc:"the work that the holder is asked to do, as a Chinese phrase such as 填报意见"`
	Round       int                   `json:"round" doc:"the number of the pass through the stage to which the task belongs, from 1"`
	Subject     string                `json:"subject,omitempty" doc:"the period, place or part that the task is about, such as 2026年10月 for a monthly report"`
	Set         procedure.Set         `json:"set,omitzero" doc:"the unit and period whose fields it reads and fills in"`
	State       TaskState             `json:"state" doc:"the state of the task: open, blocked (it waits for an added signer or a helper), done (answered) or closed (ended without an answer)"`
	Holder      procedure.Holder      `json:"holder" doc:"the post or person that has the task"`
	Owner       *procedure.Holder     `json:"owner,omitempty" doc:"the holder to whom the task returns, while a helper has it (委派)"`
	Sign        procedure.Sign        `json:"sign,omitempty" doc:"the way several holders decide the stage: all (all must agree), any (the first answer decides), in_turn (one after another), collect (all are only heard) or quorum (a set number must agree); absent if one body decides"`
	Added       string                `json:"added,omitempty" doc:"the position of an added signer (加签): before or after; absent for any other task"`
	Parent      string                `json:"parent,omitempty" doc:"the id of the task to which this one was added"`
	Options     []procedure.Option    `json:"options" doc:"the possible answers"`
	Clock       string                `json:"clock,omitempty" doc:"the key of the task's deadline among the deadlines of the case"`
	Due         *time.Time            `json:"due,omitempty" doc:"the exclusive end of the deadline; absent without one"`
	Day         string                `json:"day,omitempty" doc:"the last day of the deadline, as YYYY-MM-DD"`
	Provisional bool                  `json:"provisional,omitempty" doc:"whether the deadline depends on a year whose holidays are not loaded (暂定), and so may still change"`
	Paused      bool                  `json:"paused,omitempty" doc:"whether the task's clock is paused"`
	Suspended   *procedure.Suspension `json:"suspended,omitempty" doc:"the suspension of the case (挂起), while the task is open"`
	Card        string                `json:"card,omitempty" doc:"the warning about the deadline: yellow (it is close) or red (it has passed)"`
	Escalated   string                `json:"escalated,omitempty" doc:"the superiors to whom the task was last reported, in words"`
	Unmanned    bool                  `json:"unmanned,omitempty" doc:"whether nobody can act on the task, for example because its post is vacant"`
	Unreadable  bool                  `json:"unreadable,omitempty" doc:"whether what is stored of the task or its case cannot be read; in lists only, and other fields may then be empty"`
	OpenedAt    time.Time             `json:"opened_at" doc:"the time at which the task was opened"`
	ReadAt      *time.Time            `json:"read_at,omitempty" doc:"the time at which a holder first read the task (已阅)"`
	ReadBy      string                `json:"read_by,omitempty" doc:"the person who first read the task"`
	Urged       int                   `json:"urged,omitempty" doc:"the number of times that somebody has urged the holder (催办)"`
	UrgedAt     *time.Time            `json:"urged_at,omitempty" doc:"the time at which the holder was last urged"`
	UrgedToday  int                   `json:"urged_today,omitempty" doc:"the number of times that the holder was urged on the day of urged_at"`
	ToldAt      *time.Time            `json:"told_at,omitempty" doc:"the time at which a person last reported the task to the holder's superior (上报上级)"`
	Reminded    int                   `json:"reminded,omitempty" doc:"the number of reminders about the task, including reports to a superior"`
	ClosedAt    *time.Time            `json:"closed_at,omitempty" doc:"the time at which the task was answered or closed; absent until then"`
	Answer      procedure.Answer      `json:"answer,omitempty" doc:"the code of the answer that was given"`
	Label       string                `json:"label,omitempty" doc:"the Chinese label of that answer"`
	Opinion     string                `json:"opinion,omitempty" doc:"the opinion that was given with the answer"`
	ActorName   string                `json:"actor_name,omitempty" doc:"the name of whoever answered"`
	ActorUser   string                `json:"actor_user,omitempty" doc:"the login of whoever answered"`
	ActorFor    string                `json:"actor_for,omitempty" doc:"the login of the person whom the actor represented (代理)"`
	Late        bool                  `json:"late,omitempty" doc:"whether the task has ended after its last holder had missed a deadline"`
	HappenedOn  calendar.Date         `json:"happened_on,omitzero" doc:"the day of its step, if that is before the answer was typed"`
	Backfilled  bool                  `json:"backfilled,omitempty" doc:"whether the answer was entered after its deadline, and is timely only by happened_on (事后补录)"`
	Reached     calendar.Date         `json:"reached,omitzero" doc:"the first day on which the step may have happened, if that is before the task opened; usually the day of the previous step"`
	WhyClosed   string                `json:"why_closed,omitempty" doc:"the reason why the task ended without an answer, in Chinese"`
	DropCause   procedure.DropCause   `json:"drop_cause,omitempty" doc:"the code of why_closed; tasks of earlier releases have none"`
	Seq         int64                 `json:"seq" doc:"the sequence number of the event that last changed the task"`
	Handed      *Handed               `json:"handed,omitempty" doc:"the sender and the request, if somebody has passed the task to its holder"`
	Disputed    []string              `json:"disputed,omitempty" doc:"the fields of the application that the answer wants corrected"`
	Returns     []string              `json:"returns,omitzero" doc:"the keys of the stages to which the case can be sent back from here; not set if they are not known"`
	Lane        string                `json:"lane,omitempty" doc:"the branch of the workflow to which the task belongs, numbered as an outline: 1, and below it 1.1; empty if it is not known"`

	Seat       *procedure.Holder  `json:"seat,omitempty" doc:"the post whose task this is, where the holder is another"`
	Recused    *procedure.Recused `json:"recused,omitempty" doc:"the recused party in whose place the holder acts"`
	VacatedAt  *time.Time         `json:"vacated_at,omitempty" doc:"the time at which the task became unmanned, if that was after it opened"`
	AllRecused bool               `json:"all_recused,omitempty" doc:"whether the task is unmanned because only parties to the case hold its post"`
	Overdue    *procedure.Overdue `json:"overdue,omitempty" doc:"the deadline that the stage had already missed when the task reached its holder; due is then the holder's own"`

	Missed *Missed `json:"missed,omitempty" doc:"the first deadline that had passed when it was answered, dropped, paused, redated or handed on"`

	Transferred *time.Time `json:"transferred,omitempty" doc:"the time from which the expected day is counted anew: an operator's last reassignment (改派), or else the first transfer (转办)"`

	Lapsed   int    `json:"lapsed,omitempty" doc:"the number of rounds just before this task that its post let end by silence"`
	Optional bool   `json:"optional,omitempty" doc:"whether the task is optional: its holder may act, and the case does not wait for it"`
	Expected string `json:"expected,omitempty" doc:"the civil day by which an open task without a deadline is expected. It brings no card"`

	ReturnedAt *time.Time `json:"returned_at,omitempty" doc:"the time at which the bank's return of the task's payment was confirmed; absent once it is paid again, or the return is revoked"`

	Basis procedure.Basis `json:"basis,omitzero" doc:"the local rule that replaces the legal basis of the stage, if any"`
}

// Post returns the post to which the stage assigned the task, whoever holds the task now.
func (t Task) Post() procedure.Holder { return *cmp.Or(t.Seat, t.Owner, &t.Holder) }

// WasOpenedFor reports whether t is the task of a post, or of its substitute.
func (t Task) WasOpenedFor(post procedure.Holder) bool {
	return t.Post().IsSame(post) || (t.Recused != nil && t.Recused.From.IsSame(post))
}

// Handed records who passed a task to its holder, how, and with what request.
type Handed struct {
	By   string           `json:"by" doc:"the person who passed the task on"`
	How  procedure.Action `json:"how" doc:"the action that passed the task on: add_before, add_after, transfer or delegate; answer if a helper has given it back with advice"`
	Text string           `json:"text" doc:"the request or the advice that came with the task"`
}

// Asks returns what the holder is asked to do, in words that complete «现在等 …». An added signer and a helper give an
// opinion; they do not decide.
func (t Task) Asks() string {
	if t.Added != "" || t.Owner != nil {
		return procedure.AsksOpinion
	}
	return t.Does
}

// Answers returns the answers that the task accepts now: procedure.HelperOptions while it is delegated (委派), and
// otherwise t.Options.
func (t Task) Answers() []procedure.Option {
	if t.Owner != nil {
		return procedure.HelperOptions()
	}
	return t.Options
}

// Copy is one 抄送.
type Copy struct {
	ID        string           `json:"id" doc:"the id of the copy"`
	Case      string           `json:"case" doc:"the number of the copied case"`
	CaseTitle string           `json:"case_title" doc:"the title of the copied case"`
	Gist      string           `json:"gist,omitempty" doc:"a summary of who asks, when and for how much; in lists only"`
	KindName  string           `json:"kind_name" doc:"the Chinese name of the case's procedure"`
	To        procedure.Holder `json:"to" doc:"the post or person that receives the copy"`
	Why       string           `json:"why" doc:"the remark that says why the copy was sent"`
	From      string           `json:"from" doc:"the sender, in words"`
	At        time.Time        `json:"at" doc:"the time at which the copy was sent"`
	ReadAt    *time.Time       `json:"read_at,omitempty" doc:"the time at which a recipient first read the copy; absent while it is unread"`
	ReadBy    string           `json:"read_by,omitempty" doc:"the person who first read the copy"`
}

// ClosedFor returns why the task was closed without an answer, or "" if it is open or was answered.
func (t Task) ClosedFor() procedure.DropCause {
	return procedure.Dropped{Why: t.WhyClosed, Cause: t.DropCause}.Reason()
}

// Reminder is a reminder that was sent about a task.
type Reminder struct {
	Rung procedure.Rung
	Task Task // as it is now
}
