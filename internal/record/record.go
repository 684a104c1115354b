package record

import (
	"time"

	"gongzhi/internal/procedure"
)

// Case is one run of a procedure (办件), as lists and pages show it.
type Case struct {
	Number        string                `json:"number" doc:"the number by which routes name the case, such as XW-ZR-2026-014"`
	Kind          procedure.Kind        `json:"kind" doc:"the code of the procedure, such as admission"`
	KindName      string                `json:"kind_name" doc:"the Chinese name of the procedure"`
	Version       int                   `json:"version" doc:"the published version of its definition; always 1 for a built-in procedure. GET /cases/{number} gives the version of its steps as steps_version"`
	Title         string                `json:"title" doc:"the title by which lists and messages show the case"`
	State         procedure.CaseState   `json:"state" doc:"the state of the case: running, or executing once approved; an ended one is completed, rejected, refused, withdrawn, cancelled, revoked, lapsed or terminated"`
	StateName     string                `json:"state_name,omitempty" doc:"the state in the Chinese words of its procedure"`
	EndCause      procedure.EndCause    `json:"end_cause,omitempty" doc:"the reason why the case has ended, if the state does not tell it: approved work was finished early, or delisted by a revision of the list, or a vote had no_quorum, or a refusal of work was set_aside"`
	EndName       string                `json:"end_name,omitempty" doc:"the text that pages show in place of state_name: end_cause in words, a plainer name of the state, or that a stopped case waits for its payment"`
	Result        string                `json:"result,omitempty" doc:"the outcome of the case in words, once there is one"`
	ResultIsWrong bool                  `json:"result_is_wrong,omitempty" doc:"whether the result quotes a value that result_note corrects"`
	ResultNote    string                `json:"result_note,omitempty" doc:"a note to be shown with the result: a correction or a ruling has followed the end of the case"`
	District      string                `json:"district" doc:"the code of the district in which the case was filed"`
	Unit          string                `json:"unit" doc:"the code of the initiator's unit"`
	UnitName      string                `json:"unit_name" doc:"the name of the initiator's unit"`
	Initiator     string                `json:"initiator" doc:"the login of whoever filed the case"`
	InitiatorName string                `json:"initiator_name" doc:"the name of whoever filed the case"`
	InitiatorRole procedure.Role        `json:"initiator_role,omitempty" doc:"the code of the role in which the case was filed"`
	Segment       string                `json:"segment" doc:"the part of the stage bar in which the case stands"`
	StartedAt     time.Time             `json:"started_at" doc:"the time at which the case was filed"`
	ClosedAt      *time.Time            `json:"closed_at,omitempty" doc:"the time at which the case ended; absent while it is open"`
	ChangedAt     time.Time             `json:"changed_at" doc:"the time of the last change to the case"`
	Seq           int64                 `json:"seq" doc:"the sequence number of the case's last event"`
	NextDue       *time.Time            `json:"next_due,omitempty" doc:"the exclusive end of the nearest deadline among the open tasks"`
	NextDay       string                `json:"next_day,omitempty" doc:"the last day of that deadline, as YYYY-MM-DD"`
	NextTitle     string                `json:"next_title,omitempty" doc:"the title of the open task whose deadline is nearest; a list may name a wait instead"`
	NextWho       string                `json:"next_who,omitempty" doc:"the party that is awaited for the step in next_title, in words"`
	OpenTasks     int                   `json:"open_tasks" doc:"the number of open tasks"`
	Card          string                `json:"card,omitempty" doc:"the worst warning among the open tasks: yellow (close to the deadline) or red (overdue)"`
	Unmanned      bool                  `json:"unmanned,omitempty" doc:"whether the case waits for a task that nobody can act on"`
	Paused        bool                  `json:"paused,omitempty" doc:"whether a clock of the case is paused"`
	Suspended     *procedure.Suspension `json:"suspended,omitempty" doc:"the suspension of the case (挂起), while it lasts"`
	Parent        string                `json:"parent,omitempty" doc:"the number of the case that opened this one"`

	Reference   string `json:"reference,omitempty" doc:"the case's number in the system that filed it"`
	Responsible string `json:"responsible,omitempty" doc:"the person who was responsible for the filing system then"`
	Issuer      string `json:"issuer,omitempty" doc:"an earlier responsible person who had issued the token"`

	Correction *procedure.PendingCorrection `json:"correction,omitempty" doc:"the correction that waits for its confirmation"`
	Correctors []procedure.Corrector        `json:"correctors,omitempty" doc:"the people who have corrected fields, each with these fields, which they therefore do not approve"`

	Unpaid []string `json:"unpaid,omitempty" doc:"the tasks whose payment the bank has returned, and that have not been paid again"`
	Waived []string `json:"waived,omitempty" doc:"the tasks whose payment the bank has returned, and that are no longer owed (不再发放)"`

	JoinedTo string     `json:"joined_to,omitempty" doc:"the case with which it is handled (并案)"`
	JoinedAt *time.Time `json:"joined_at,omitempty" doc:"the time at which the case was joined to the one in joined_to"`
	Joined   []string   `json:"joined,omitempty" doc:"the cases that are joined to it"`
	// IsEmergency also covers the cases whose Urgency is empty.
	Urgency procedure.Urgency `json:"urgency,omitempty" doc:"the urgency, ordinary or emergency; empty for a built-in procedure, and for a case of an earlier release"`

	WithdrawnAt *time.Time `json:"withdrawn_at,omitempty" doc:"the time of the withdrawal; set while a withdrawn case stays open for its payment"`

	WasLate bool `json:"was_late,omitempty" doc:"whether one of the case's tasks or periods has a missed deadline"`

	Unreadable bool `json:"unreadable,omitempty" doc:"whether what is stored of the case cannot be read; other fields may then be empty"`
	// IsGivenUp says, in lists only, that an operator has accepted that the ended case is unreadable.
	IsGivenUp bool `json:"-"`

	Confined bool `json:"confined,omitempty" doc:"whether only the case's participants, auditors, supervisors and operators see it"`
}

// NameState fills in StateName, and EndName unless the case has its own, in the words of the procedure p.
func (c *Case) NameState(p procedure.Procedure) {
	c.StateName = p.StateName(c.State)
	if c.EndCause == procedure.SetAside { // the name of its state says that it is in force
		c.StateName = c.EndCause.Title()
	}
	if c.EndName == "" {
		c.EndName = p.EndName(c.State)
	}
}

// ReturnNote says that a payment of the case has come back and has not been made again, or returns "".
func (c Case) ReturnNote() string {
	switch {
	case len(c.Unpaid) > 0:
		return "款项被银行退回，尚未到账。"
	case len(c.Waived) > 0:
		return "款项被银行退回，经确认不再发放。"
	}
	return ""
}

// NotedResult returns the result with its notes. They come first if the result quotes a wrong value.
func (c Case) NotedResult() string {
	note := c.ResultNote
	if c.Result != "" {
		note = c.ReturnNote() + note
	}
	if note == "" {
		return c.Result
	}
	if c.ResultIsWrong {
		return note + "更正前的记录：" + c.Result
	}
	return procedure.FullStop(c.Result) + note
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
	Parent   *Case  `json:"parent,omitempty" doc:"the case that opened this one"`
	Children []Case `json:"children" doc:"the cases that this one opened"`
	Siblings []Case `json:"siblings" doc:"the other children of the same parent"`

	Later []Case `json:"later,omitempty" doc:"the cases that apply again after this one, or reopen it"`
}

// Wait is a labelled wait of a case that is not a task.
type Wait struct {
	Case         string          `json:"case" doc:"the number of the case that waits"`
	Wait         string          `json:"wait" doc:"the id of the wait within its case"`
	What         string          `json:"what,omitempty" doc:"the code of what the case waits for"`
	For          string          `json:"for" doc:"the thing that the case waits for, in Chinese"`
	AwaitedParty string          `json:"court" doc:"the party that is responsible for ending the wait, in words; 时间 if only time has to pass"`
	Outside      bool            `json:"outside,omitempty" doc:"whether the wait is outside anybody's control, and so is not a delay"`
	Basis        procedure.Basis `json:"basis" doc:"the rule that requires the wait, if any"`
	Since        time.Time       `json:"since" doc:"the time at which the wait began"`
	Until        *time.Time      `json:"until,omitempty" doc:"the time at which the wait is due to end; absent if it has no set end"`
	Closed       *time.Time      `json:"closed,omitempty" doc:"the time at which the wait ended; absent while it lasts"`
}

// Stage is one round of one stage, for the stage bar.
type Stage struct {
	Stage   string     `json:"stage" doc:"the key of the stage in its procedure"`
	Title   string     `json:"title" doc:"the Chinese title of the stage"`
	Segment string     `json:"segment" doc:"the part of the stage bar to which the stage belongs"`
	Round   int        `json:"round" doc:"the number of this pass through the stage, from 1"`
	Entered time.Time  `json:"entered" doc:"the time at which the case entered the stage"`
	Left    *time.Time `json:"left,omitempty" doc:"the time at which the case left the stage; absent until then"`
	Text    string     `json:"text,omitempty" doc:"the result of the round in words, such as 同意 4，附条件同意 1"`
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
