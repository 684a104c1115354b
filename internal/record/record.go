// Package record defines the rows that the store returns and the API serves. Some are computed from the events of
// cases (projections), and the others are stored beside them. It does no I/O. JSON names are part of the API. Times
// are RFC 3339 in case time, which is the real time except in a demo or simulation, and days are dates such as
// 2026-09-28.
package record

import (
	"time"

	"gongzhi/procedure"
)

// Case is one run of a procedure (办件), as lists and pages show it.
type Case struct {
	Number        string              `json:"number"`
	Kind          procedure.Kind      `json:"kind"`
	KindName      string              `json:"kind_name"`
	Version       int                 `json:"version" doc:"the published version of its definition; always 1 for a built-in procedure. GET /cases/{number} gives the version of its steps as steps_version"`
	Title         string              `json:"title"`
	State         procedure.CaseState `json:"state"`
	StateName     string              `json:"state_name,omitempty"` // in the words of its procedure
	EndCause      procedure.EndCause  `json:"end_cause,omitempty" doc:"why approved work has ended early: finished, or delisted by a revision of the list"`
	EndName       string              `json:"end_name,omitempty" doc:"what pages show in place of state_name: end_cause in words, a plainer name of the state, or that a withdrawn case waits for its payment"`
	Result        string              `json:"result,omitempty"`
	ResultNote    string              `json:"result_note,omitempty" doc:"to be shown with the result: the case has been corrected since it ended"`
	District      string              `json:"district"`
	Unit          string              `json:"unit"` // the initiator's unit
	UnitName      string              `json:"unit_name"`
	Initiator     string              `json:"initiator"` // user
	InitiatorName string              `json:"initiator_name"`
	InitiatorRole procedure.Role      `json:"initiator_role,omitempty"` // the post in which it was filed
	Segment       string              `json:"segment"`                  // part of the stage bar it is in
	StartedAt     time.Time           `json:"started_at"`
	ClosedAt      *time.Time          `json:"closed_at,omitempty"`
	ChangedAt     time.Time           `json:"changed_at"`
	Seq           int64               `json:"seq"` // last event
	// Of the open task whose deadline is nearest:
	NextDue   *time.Time            `json:"next_due,omitempty"`
	NextDay   string                `json:"next_day,omitempty"`
	NextTitle string                `json:"next_title,omitempty"`
	NextWho   string                `json:"next_who,omitempty"`
	OpenTasks int                   `json:"open_tasks"`
	Card      string                `json:"card,omitempty"` // worst card of its open tasks: yellow, red
	Unmanned  bool                  `json:"unmanned,omitempty"`
	Paused    bool                  `json:"paused,omitempty"`
	Suspended *procedure.Suspension `json:"suspended,omitempty"`
	Parent    string                `json:"parent,omitempty"` // number of the case that opened it

	Reference   string `json:"reference,omitempty" doc:"its number in the system that filed it"`
	Responsible string `json:"responsible,omitempty" doc:"who was responsible for that system then"`
	Issuer      string `json:"issuer,omitempty" doc:"an earlier responsible person who had issued the token"`

	Correction *procedure.PendingCorrection `json:"correction,omitempty" doc:"the correction that waits for its confirmation"`
	Correctors []procedure.Corrector        `json:"correctors,omitempty" doc:"who has corrected which fields, and so does not approve them"`

	JoinedTo string     `json:"joined_to,omitempty" doc:"the case with which it is handled (并案)"`
	JoinedAt *time.Time `json:"joined_at,omitempty"`
	Joined   []string   `json:"joined,omitempty" doc:"the cases that are joined to it"`
	// Urgency is empty for a built-in procedure, and for a case of an earlier release: see IsEmergency.
	Urgency procedure.Urgency `json:"urgency,omitempty"`

	WithdrawnAt *time.Time `json:"withdrawn_at,omitempty" doc:"set while a withdrawn case stays open for its payment"`

	WasLate bool `json:"was_late,omitempty" doc:"one of its tasks or periods has a missed deadline"`

	Confined bool `json:"confined,omitempty" doc:"only its participants, auditors, supervisors and operators see it"`
}

// NameState fills in StateName, and EndName unless the case has its own, in the words of the procedure p.
func (c *Case) NameState(p procedure.Procedure) {
	c.StateName = p.StateName(c.State)
	if c.EndName == "" {
		c.EndName = p.EndName(c.State)
	}
}

// NotedResult returns the result, and its note if it has one.
func (c Case) NotedResult() string {
	if c.ResultNote == "" {
		return c.Result
	}
	return procedure.FullStop(c.Result) + c.ResultNote
}

// IsEmergency reports whether c.Urgency is Emergency or, if that is empty, whether the title starts with 【紧急】. The
// title is reliable only in a public procedure: elsewhere an applicant may have typed the mark.
func (c Case) IsEmergency() bool {
	if c.Urgency == "" {
		return hasEmergencyTitle(c.Title)
	}
	return c.Urgency == procedure.Emergency
}

// Filer returns who filed the case, with unit and role.
func (c Case) Filer() procedure.Actor {
	return procedure.Actor{
		User:        c.Initiator,
		Name:        c.InitiatorName,
		Unit:        c.Unit,
		Role:        c.InitiatorRole,
		Responsible: c.Responsible,
		Issuer:      c.Issuer,
	}
}

// IsPersonal reports whether the applicant's rights belong to the person who filed the case, and not to the post.
func (c Case) IsPersonal() bool {
	return c.Filer().FilesPersonally(c.Confined)
}

// Family are the cases linked with a case (关联办件), in the order in which they were opened.
type Family struct {
	Parent   *Case  `json:"parent,omitempty"` // the case that opened this one
	Children []Case `json:"children"`         // the cases that this one opened
	Siblings []Case `json:"siblings"`         // other children of the same parent

	Later []Case `json:"later,omitempty" doc:"cases that apply again after it, or reopen it"`
}

// Wait is a labelled wait of a case that is not a task.
type Wait struct {
	Case         string          `json:"case"`
	Wait         string          `json:"wait"`
	What         string          `json:"what,omitempty"` // code of what it is for
	For          string          `json:"for"`
	AwaitedParty string          `json:"court"`             // who is responsible for ending the wait, or procedure.Time
	Outside      bool            `json:"outside,omitempty"` // outside anybody's control: it is not a delay
	Basis        procedure.Basis `json:"basis"`
	Since        time.Time       `json:"since"`
	Until        *time.Time      `json:"until,omitempty"`
	Closed       *time.Time      `json:"closed,omitempty"`
}

// Stage is one round of one stage, for the stage bar.
type Stage struct {
	Stage   string     `json:"stage"`
	Title   string     `json:"title"`
	Segment string     `json:"segment"`
	Round   int        `json:"round"`
	Entered time.Time  `json:"entered"`
	Left    *time.Time `json:"left,omitempty"`
	Text    string     `json:"text,omitempty"`
}

// Desk is a case with the rows that permission checks need: its tasks in the order they were opened, and its stages
// in the order they were entered.
type Desk struct {
	Case   Case
	Tasks  []Task
	Stages []Stage
	Waits  []Wait // read only for a procedure with amendments
	// Superseded are the indexes of the tasks that a later round repeats with the same people and the same end, in
	// order. Only a long case has any. No action is possible on them, and no permission depends on them.
	Superseded []int
}

// CodeGap is the error code for appending events when earlier ones are missing.
const CodeGap = "record.gap"

// Change is one entry of the change feed behind the live stream.
type Change struct {
	ID   int64               `json:"id"`
	Case string              `json:"case"`
	Seq  int64               `json:"seq"`
	Type procedure.EventType `json:"type"`
	At   time.Time           `json:"at"`
	// Tag is random. It tells an event from one with the same case and sequence number that a restore has lost. Empty
	// in earlier releases.
	Tag string `json:"-"`
}
