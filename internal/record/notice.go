package record

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules/identity"
)

// Notice is a published text (公告): of a case, or that a list was imported. Days are civil days, inclusive.
type Notice struct {
	ID          string    `json:"id" doc:"the id by which routes and other notices name the notice"`
	Case        string    `json:"case" doc:"the number of the case that published the notice; empty if it announces an imported list"`
	District    string    `json:"district" doc:"the code of the district to which the notice belongs"`
	Title       string    `json:"title" doc:"the full title, in Chinese"`
	Text        string    `json:"text" doc:"the content as plain text; body has it as blocks"`
	From        time.Time `json:"from" doc:"the time at which the display began"`
	Signed      string    `json:"signed,omitempty" doc:"the name of the publisher; empty for the district"`
	Version     string    `json:"version,omitempty" doc:"the version of the district's list that the notice announces"`
	ReplacedBy  string    `json:"replaced_by,omitempty" doc:"the version of the list that came after the announced one"`
	Until       string    `json:"until,omitempty" doc:"the last day of the display (公示), as YYYY-MM-DD; empty if the notice stays"`
	Objections  string    `json:"objections,omitempty" doc:"the last day on which one may object, as YYYY-MM-DD; empty if nobody is asked to"`
	What        string    `json:"what,omitempty" doc:"the code of the kind of notice within its procedure"`
	Corrects    string    `json:"corrects,omitempty" doc:"the id of the notice that this one corrects, if it is a correction notice"`
	CorrectedBy []string  `json:"corrected_by,omitempty" doc:"the notices that correct it"`
	// State, StateNote and Successors are not stored: cases.Service.MarkNotices derives them.
	State      hook.NoticeState  `json:"state,omitempty" enum:"current,amended,replaced,void" doc:"how much of the notice still holds. amended: a part has changed and the rest holds; replaced: a later notice takes its place; void: what it announces is cancelled"`
	StateNote  string            `json:"state_note,omitempty" doc:"what has changed and where to read what holds now, in Chinese; show it above the text. Absent if nothing has happened to the notice"`
	Successors []NoticeSuccessor `json:"successors,omitempty" doc:"the later notices that say what holds now"`
	// Series, No and Subject come from procedure.Posted.
	Series  string           `json:"series,omitempty" doc:"the name of the numbered set of notices, for the printed heading"`
	No      string           `json:"no,omitempty" doc:"the number of the notice in its series, such as 16 or 2-1"`
	Subject string           `json:"subject,omitempty" doc:"the subject in the printed heading; without series, no and subject, the title is printed"`
	Local   bool             `json:"local,omitempty" doc:"whether the public page hides given names"`
	Least   *calendar.Period `json:"least,omitempty" doc:"the minimum display period, which basis requires; absent if no rule sets one"`
	Basis   procedure.Basis  `json:"basis,omitzero" doc:"the rule that requires the minimum display period"`
	// Kind is read from the case together with the notice.
	Kind procedure.Kind `json:"kind,omitempty" doc:"the code of the case's procedure; empty without a case"`
	// Body has the blocks of which Text is the plain text.
	Body blocks.Body `json:"body,omitzero" required:"true" doc:"the text as blocks"`
	// Former is set if an earlier release recorded the notice without blocks. Its Body is then inferred from its Text.
	Former bool `json:"-"`
}

// NoticeSuccessor is a notice that has overtaken another.
type NoticeSuccessor struct {
	ID   string `json:"id" doc:"the id of the later notice"`
	Name string `json:"name" doc:"the title without that of the case, in Chinese"`
}

// Masked returns the notice as it is shown: with the identity numbers in all its texts masked.
func (n Notice) Masked() Notice {
	for _, text := range []*string{&n.Title, &n.Text, &n.Signed, &n.Series, &n.Subject} {
		*text = identity.MaskCards(*text)
	}
	n.Body = n.Body.Map(identity.MaskCards)
	return n
}

// StateLabel returns the state in Chinese, or "" if the notice is current.
func (n Notice) StateLabel() string {
	return map[hook.NoticeState]string{
		hook.NoticeAmended:  "部分内容有变",
		hook.NoticeReplaced: "已被替代",
		hook.NoticeVoid:     "已作废",
	}[n.State]
}

// TitleMark returns what follows the title of a notice that is replaced or void, and "" for any other.
func (n Notice) TitleMark() string {
	if !n.State.IsOver() {
		return ""
	}
	return "（" + n.StateLabel() + "）"
}

// NotedText returns the text, headed by StateNote.
func (n Notice) NotedText() string { return blocks.Text(n.StateNote, n.Text).String() }

// MayObject reports whether objections are still taken on a day.
func (n Notice) MayObject(today string) bool { return !n.State.IsOver() && n.Objections >= today }

// Open reports whether a notice holds on a day, and is on display or takes objections.
func (n Notice) Open(today string) bool {
	isOver := n.State.IsOver() || n.ReplacedBy != ""
	return !isOver && (n.Until == "" || n.Until >= today || n.MayObject(today))
}

// The kinds of notice.
const (
	NoticeList = "list" // announces a version of a list
	NoticeCase = "case" // any other notice of a case
)

// NoticeFilter selects notices. Zero values do not filter.
type NoticeFilter struct {
	Kind     string // NoticeList, NoticeCase
	District string
	Text     string // title, text
	Open     bool   // only those whose periods and list leave them open on Today; their State may still end them
	Today    string // civil day
	Scope    Scope  // the scope of the reader: some notices are public only while they are displayed
	After    string // cursor
	Limit    int    // 1..200; 0 means 50
}
