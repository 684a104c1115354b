package caseapi

import (
	"encoding/json"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/required"
	"gongzhi/server/rest"
)

// DistrictPath names a district by its unit code.
type DistrictPath struct {
	District string `path:"district" maxLength:"32" doc:"the code of the district, such as XW in the demo"`
}

// CheckInput is a form to validate.
type CheckInput struct {
	Form     json.RawMessage      `json:"form"`
	Happened *cases.HappenedInput `json:"happened,omitempty" doc:"the earlier day of the answer to a task: see its action"`
	Draft    string               `json:"draft,omitempty" maxLength:"80"`
	Mark     []string             `json:"mark,omitempty" maxItems:"500" doc:"the fields for which the reply has marks; each costs further checks"`
}

// asksForMarks reports whether the client wants to know which of some fields are required.
func (c CheckInput) asksForMarks() bool {
	return len(c.Mark) > 0
}

// Check is what the server says of a form that is being typed.
type Check struct {
	hook.Check
	Marks *required.FieldMarks `json:"marks,omitempty" doc:"the marks of the fields that the request names in mark"`
}

// NewDraft is a request to create a draft.
type NewDraft struct {
	Kind  procedure.Kind  `json:"kind" minLength:"1" maxLength:"64"`
	Title string          `json:"title" maxLength:"200"`
	Form  json.RawMessage `json:"form"`
	Files []string        `json:"files" maxItems:"50" required:"false"`
}

// DraftSave is a request to update a draft. Version is the version that was read (optimistic locking).
type DraftSave struct {
	Version int64           `json:"version" minimum:"1"`
	Title   string          `json:"title" maxLength:"200"`
	Form    json.RawMessage `json:"form"`
	Files   []string        `json:"files" maxItems:"50" required:"false"`
}

type casesInput struct {
	rest.Paging
	CaseQuery
	Total bool `query:"total" doc:"whether to count all the matching cases and add their amounts; the first page then has total"`
}

// CaseQuery is the filter of the case list and of its export.
type CaseQuery struct {
	Segment string              `query:"segment" maxLength:"32" doc:"the part of the stage bar in which the cases stand"`
	Kind    string              `query:"kind" maxLength:"64" doc:"the procedure whose cases are listed, such as admission"`
	Kinds   []string            `query:"kinds" maxItems:"100" doc:"several procedures whose cases are listed, in place of kind"`
	Step    string              `query:"step" maxLength:"100" doc:"a step in the graph of the procedure in kind; it selects the open cases that stand on it"`
	Overdue bool                `query:"overdue" doc:"whether to list only the cases that are overdue at the step; with step"`
	State   procedure.CaseState `query:"state" enum:"running,executing,completed,rejected,refused,withdrawn,cancelled,revoked,lapsed,terminated" doc:"the state of the cases"`
	Open    string              `query:"open" enum:"true,false" doc:"whether to list only the open cases (true) or only the closed ones (false)"`
	Card    string              `query:"card" enum:"yellow,red" doc:"the card that the cases have: yellow near a deadline, red after it"`
	Unit    string              `query:"unit" maxLength:"32" doc:"the code of a unit, which selects it and the units below it"`
	Area    string              `query:"area" maxLength:"32" doc:"the code of a unit; it selects the cases filed or ever held by this unit, or by one below it"`
	Focus   string              `query:"focus" enum:"late,soon,awaited,ended,stuck,unmanned,fault,child_failed,clock,lost,silent,circling,suspended" doc:"what the cases have in common, whichever unit holds the task; with held_by, the cases behind a figure of the leader's page. late: not suspended, and with a task past its deadline"`
	HeldBy  string              `query:"held_by" enum:"own,departments,itself" doc:"the units whose work focus, late_on and on_time judge: those that the session oversees, within area if one is named (own), those of them that belong to no street (departments), or area without the units below it (itself). Otherwise the last two select the cases that these units have filed or ever held"`
	Mine    bool                `query:"mine" doc:"whether to list only the cases that you have started"`
	Text    string              `query:"text" maxLength:"100" doc:"the words to find, in any order, each in the number, title, unit, applicant or the form's unrestricted fields"`
	Sort    string              `query:"sort" enum:"due,started,changed,amount" default:"due" doc:"the order: by the next deadline, by the start, by the last change, or the largest amount first"`

	StartedFrom string `query:"started_from" maxLength:"10" doc:"the first day on which the cases may have been filed"`
	StartedTo   string `query:"started_to" maxLength:"10" doc:"the last day on which the cases may have been filed"`
	ClosedFrom  string `query:"closed_from" maxLength:"10" doc:"the first day on which the cases may have ended"`
	ClosedTo    string `query:"closed_to" maxLength:"10" doc:"the last day on which the cases may have ended"`
	DueFrom     string `query:"due_from" maxLength:"10" doc:"the first day on which an open task may fall due, or a display or vote may end"`
	DueTo       string `query:"due_to" maxLength:"10" doc:"the last day on which an open task may fall due, or a display or vote may end"`
	LateOn      string `query:"late_on" maxLength:"10" doc:"the day at whose end the cases were late"`
	OnTime      string `query:"on_time" enum:"true,false" doc:"whether to list only the cases that have ended without a delay (true) or only the other ended ones (false)"`

	Altered     string `query:"altered" enum:"corrected,earlier_day,deadline_moved,warned_payment,own_deadline,backfilled,irregular" doc:"the kind of irregularity, which selects cases with a recorded breach of a rule (irregular), with an answer that only its earlier day makes timely (backfilled), with a warned payment, with a deadline that its own holder has moved, with a correction, with an answer that names an earlier day, or with a deadline that was moved or lifted after it had passed"`
	AlteredFrom string `query:"altered_from" maxLength:"10" doc:"the first day on which the irregularity may have been recorded; with altered"`
	AlteredTo   string `query:"altered_to" maxLength:"10" doc:"the last day on which the irregularity may have been recorded; with altered"`
}

type caseInput struct {
	rest.CasePath
	Current bool `query:"current" doc:"whether a long case leaves out what later rounds have superseded, and then has abridged; any other case comes whole"`
}

type eventsInput struct {
	rest.CasePath
	AfterSeq int64 `query:"after_seq" minimum:"0" doc:"the sequence number after which the events begin; 0 for all from the first"`
	Limit    int   `query:"limit" minimum:"1" maximum:"500" default:"200" doc:"the largest number of events to return"`
}

// ClockPath names one clock of a case.
type ClockPath struct {
	rest.CasePath
	Clock string `path:"clock" maxLength:"80"`
}

type tasksInput struct {
	rest.Paging
	Box  string `query:"box" enum:"todo,done,overdue" default:"todo" doc:"the list to read: todo (the session's open tasks), done (those answered by or for it) or overdue (all overdue tasks that it sees)"`
	Due  string `query:"due" enum:"today,yellow,red" doc:"a filter by deadline: today (due today), yellow (close to the deadline) or red (overdue)"`
	Text string `query:"text" maxLength:"100" doc:"a text to find in the number or title of the case, or in the title or subject of the task"`
	Kind string `query:"kind" maxLength:"40" doc:"the code of the only procedure whose tasks are listed"`
	Sort string `query:"sort" enum:"due,opened" doc:"the order of the tasks; opened puts the newest first. The box done always begins with the last answered"`

	Others bool `query:"others" doc:"whether to list only other people's tasks: those of the units whose cases the session sees, and those in the cases that it has filed, without its own box todo and without suspended cases"`
	Batch  bool `query:"batch" doc:"whether the approvals and payments of designed procedures are offered for answering together. Their rows then have batch and payment, and their answers many"`
}

type copiesInput struct {
	rest.Paging
	Unread bool `query:"unread"`
}

type listsInput struct {
	District string `query:"district" maxLength:"32" doc:"the code of the district, such as XW in the demo"`
}

type listInput struct {
	DistrictPath
	Version string `path:"version" maxLength:"32" doc:"a version such as 2026.3, or current"`
}

type diffInput struct {
	DistrictPath
	From string `query:"from" required:"true" maxLength:"32"`
	To   string `query:"to" maxLength:"32" doc:"the version to compare with; by default the newest"`
}

type searchInput struct {
	DistrictPath
	Q string `query:"q" required:"true" minLength:"1" maxLength:"500"`
}

type noticesInput struct {
	rest.Paging
	Kind     string `query:"kind" enum:"list,case" doc:"the kind of notice. list: announces a version of a list; case: any other notice"`
	District string `query:"district" maxLength:"32" doc:"the code of the district, such as XW in the demo"`
	Text     string `query:"text" maxLength:"100"`
	Open     bool   `query:"open" doc:"whether to list only the notices that are still displayed and in force, or to which one may still object"`
}

type uploadInput struct {
	RawBody huma.MultipartFormFiles[struct {
		File huma.FormFile `form:"file" required:"true" doc:"the file to store; its id in the response attaches it to a filing or an answer"`
	}]
}
