package procedure

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/blocks"
)

// EventType is the type of an event in a case's event log (记录).
type EventType string

// The event types. Their payload types are below; everything on a screen is projected from them.
const (
	CaseStarted    EventType = "case.started"
	CasePhased     EventType = "case.phased" // approval → execution
	CaseClosed     EventType = "case.closed"
	CaseCopied     EventType = "case.copied"     // a copy was sent for information (抄送)
	CaseComplained EventType = "case.complained" // a community reports extra demands (反映加码)
	StageEntered   EventType = "stage.entered"
	StageLeft      EventType = "stage.left"
	ClockStarted   EventType = "clock.started"
	ClockPaused    EventType = "clock.paused"
	ClockResumed   EventType = "clock.resumed"
	ClockRedated   EventType = "clock.redated" // it was computed anew: for a new calendar, or with more days
	ClockStopped   EventType = "clock.stopped"
	TaskOpened     EventType = "task.opened"
	TaskUnmanned   EventType = "task.unmanned" // the task's post is vacant, which is an incident at once
	TaskRead       EventType = "task.read"
	TaskReminded   EventType = "task.reminded" // one reminder or escalation: see Rung
	TaskUrged      EventType = "task.urged"
	TaskMoved      EventType = "task.moved"   // transferred (转办), given to a helper (委派), or back from one
	TaskBlocked    EventType = "task.blocked" // waits for an added signer (前加签) or a helper
	TaskUnblocked  EventType = "task.unblocked"
	TaskRedated    EventType = "task.redated" // its clock was paused, resumed or extended
	TaskAnswered   EventType = "task.answered"
	TaskReopened   EventType = "task.reopened" // its answer was taken back (撤回)
	TaskClosed     EventType = "task.closed"   // closed without an answer, as when somebody else has answered
	WaitOpened     EventType = "wait.opened"
	WaitClosed     EventType = "wait.closed"
	CaseSuspended  EventType = "case.suspended" // 挂起
	CaseContinued  EventType = "case.continued" // 解除挂起
	NoticePosted   EventType = "notice.posted"
	ListPublished  EventType = "list.published"
	ReceiptIssued  EventType = "receipt.issued" // the receipt for a community's refusal of work (拒绝回执)
	ChildOpened    EventType = "child.opened"   // 子办件: another case, opened by this one
	ChildRefused   EventType = "child.refused"  // it could not be opened
	ChildEnded     EventType = "child.ended"
	BallotCounted  EventType = "ballot.counted" // 计票

	RegisterEntered EventType = "register.entered" // a row was written into a register (记入台账)
	NoticePlaced    EventType = "notice.placed"    // 登记发布情况: Placed; its note says where and when
	AmendmentOpened EventType = "amendment.opened" // a change of an earlier decision was begun (提出变更)
	LetterIssued    EventType = "letter.issued"    // 出具文书
	CaseJoined      EventType = "case.joined"      // it was joined to another case (并案), or separated again
	CaseMigrated    EventType = "case.migrated"    // it moved to a new version of its definition (改按新版办理)
	// a call to another system has arrived, or its first attempts have failed
	CallEnded EventType = "call.ended"

	CorrectionProposed EventType = "correction.proposed" // it waits for its confirmation
	CorrectionDropped  EventType = "correction.dropped"  // it was refused or withdrawn, or the case has ended early
	CaseCorrected      EventType = "case.corrected"      // 更正
	OpinionCorrected   EventType = "opinion.corrected"   // follows CaseCorrected for each opinion that it corrects

	// CaseWithdrawn records a withdrawal (撤销) after which the case stays open to settle what it owes. Its payload is
	// a Closed. Any other withdrawal is recorded by CaseClosed alone.
	CaseWithdrawn EventType = "case.withdrawn"
	// CaseStopped is CaseWithdrawn for any other end, such as a lapse or a refusal.
	CaseStopped EventType = "case.stopped"

	// ReceiptSetAside records that a refusal of work is no longer valid (撤销拒绝). It may follow CaseClosed.
	ReceiptSetAside EventType = "receipt.set_aside"

	ObjectionRaised   EventType = "objection.raised"   // 提出异议
	ObjectionAnswered EventType = "objection.answered" // 答复异议
)

// Event is one entry of a case's append-only, hash-chained event log.
type Event struct {
	Case string `json:"case" doc:"the number of the case whose log has the event"`
	// Seq is given by the workflow.
	Seq  int64     `json:"seq" doc:"the event's position in the case's log, from 1 and without gaps"`
	Type EventType `json:"type" doc:"the code of what has happened, such as task.reminded. It determines the members of data"`
	// At is in UTC.
	At      time.Time       `json:"at" doc:"the time of the event on the case's clock, to the microsecond"`
	Actor   Actor           `json:"actor" doc:"the person, or the part of the system, that caused the event"`
	Command string          `json:"command,omitempty" doc:"the id of the command that caused the event; absent if none did"`
	Data    json.RawMessage `json:"data" doc:"the event's payload, whose members depend on type"`
	// The recorder adds Note, Fields and Files from the stored command.
	Note   string          `json:"note,omitempty" doc:"the text that the person wrote, such as an opinion"`
	Fields json.RawMessage `json:"fields,omitempty" doc:"the form's values that the person sent with the command"`
	Files  []string        `json:"files,omitempty" doc:"the ids of the attachments that the person added. Each attachment has the hash of its content"`
	Prev   string          `json:"prev" doc:"the hash of the previous event; empty for the first"`
	Hash   string          `json:"hash" doc:"the SHA-256 of the event's canonical JSON without hash and inputs, in hex. It covers prev, and so chains the log"`
	// Inputs travel with an event from the workflow to the store, which keeps them apart from the log.
	Inputs *Inputs `json:"inputs,omitempty" doc:"the workflow's inputs since the previous event; always absent in an event that is read"`
}

// Inputs are what a workflow has received since its previous event. Replaying all inputs of a case
// rebuilds its workflow.
type Inputs struct {
	Checkpoint *Filing `json:"checkpoint,omitempty" doc:"the filing, with the saved state, from which these and later inputs are replayed. Earlier inputs are not needed any more"`
	// Moves is a JSON list of caserun.Move.
	Moves json.RawMessage `json:"moves" doc:"the inputs in their order, as a list in a format that is internal to the workflow"`
}

// Sum returns the hash of an event: SHA-256 of its canonical JSON without Hash and Inputs, in hex.
func (e Event) Sum() string {
	e.Hash = ""
	e.Inputs = nil
	e.At = e.At.UTC().Truncate(time.Microsecond)
	e.Data, e.Fields = canonicalJSON(e.Data), canonicalJSON(e.Fields)
	b, err := json.Marshal(e)
	if err != nil {
		panic("event cannot be encoded: " + err.Error()) // only by a programming error: Data is valid JSON
	}
	s := sha256.Sum256(b)
	return hex.EncodeToString(s[:])
}

// canonicalJSON sorts keys and drops white space, so that a database may reformat JSON without breaking the chain.
func canonicalJSON(raw json.RawMessage) json.RawMessage {
	if len(raw) == 0 {
		return nil
	}
	var v any
	if err := json.Unmarshal(raw, &v); err != nil {
		return raw
	}
	b, err := json.Marshal(v)
	if err != nil {
		return raw
	}
	return b
}

// Started is the payload of CaseStarted.
type Started struct {
	Filing Filing `json:"filing"`
	Title  string `json:"title"`
}

// Phased is the payload of CasePhased.
type Phased struct {
	State CaseState `json:"state"`
	Text  string    `json:"text"`
}

// Closed is the payload of CaseClosed.
type Closed struct {
	Outcome Outcome `json:"outcome"`
}

// Copied is the payload of CaseCopied.
type Copied struct {
	Copy string `json:"copy"` // the copy's id, by which it is marked as read (已阅)
	To   Holder `json:"to"`
	Why  string `json:"why"`
	// Corrects is the id of an earlier copy that has quoted a wrong value. Why is what that should have said.
	Corrects string `json:"corrects,omitempty"`
	// Order is set if the recipient must do at once what Why says.
	Order bool `json:"order,omitempty"`
}

// CopyID returns the id of the copy that the event seq of a case sends.
func CopyID(number string, seq int64) string { return fmt.Sprintf("%s.c%d", number, seq) }

// Remark returns what the recipient of the copy reads.
func (c Copied) Remark() string {
	if c.Corrects != "" {
		return "此前的抄送有误，更正为：" + c.Why
	}
	return c.Why
}

// Complained is the payload of CaseComplained: a community reports that more is demanded than was admitted.
type Complained struct {
	Unit string `json:"unit"`
}

// Suspended is the payload of CaseSuspended and CaseContinued.
type Suspended struct {
	Since time.Time `json:"since"`
}

// Entered is the payload of StageEntered.
type Entered struct {
	Stage   string `json:"stage"`
	Title   string `json:"title"`
	Segment string `json:"segment"`
	Round   int    `json:"round"` // 轮次, from 1
	// Why describes the failed count, such as a missed quorum, that has led to this stage.
	Why string `json:"why,omitempty"`
}

// Left is the payload of StageLeft.
type Left struct {
	Stage  string `json:"stage"`
	Title  string `json:"title"`
	Round  int    `json:"round"`
	Answer Answer `json:"answer"`
	Text   string `json:"text"` // 「同意 4，附条件同意 1」
	// Happened is the earlier day of the answer that ended the stage, without its reason.
	Happened *Happened `json:"happened,omitempty"`
	// Own says that the filer, who is the event's actor, has agreed with her filing, so that the stage had no task.
	Own bool `json:"own,omitempty"`
}

// Clocked is the payload of the clock events.
type Clocked struct {
	Clock string `json:"clock"` // name within the case; a task's own clock has the task's step name
	Title string `json:"title"` // 审批时限
	Basis Basis  `json:"basis"`
	// Deadline omits its day-by-day ledger, which the reader computes from the same calendar version.
	Deadline calendar.Deadline `json:"deadline"`
	Ground   string            `json:"ground,omitempty"`
	Wait     string            `json:"wait,omitempty"` // whom the case waits for, while paused
	Was      string            `json:"was,omitempty"`  // the due day before it was recomputed
	// DeferredOn is the day of the meeting, for a pause on GroundDeferred.
	DeferredOn calendar.Date `json:"deferred_on,omitzero"`
}

// Opened is the payload of TaskOpened.
type Opened struct {
	Task        string     `json:"task"` // id: «number.seq» of this event
	Stage       string     `json:"stage"`
	Title       string     `json:"title"`
	Does        string     `json:"does"`
	Round       int        `json:"round"`
	Holder      Holder     `json:"holder"`
	Clock       string     `json:"clock,omitempty"`
	Due         *time.Time `json:"due,omitempty"`
	Day         string     `json:"day,omitempty"` // the civil day of the deadline
	Provisional bool       `json:"provisional,omitempty"`
	Sign        Sign       `json:"sign,omitempty"`
	Added       string     `json:"added,omitempty"`  // the position of an added signer's task (加签): before or after
	Parent      string     `json:"parent,omitempty"` // the task it was added to
	Options     []Option   `json:"options"`
	Subject     string     `json:"subject,omitempty"` // «2026年10月» for a monthly report
	Ordinal     int        `json:"ordinal,omitempty"` // the place or the part that Subject names, from 1
	Set         Set        `json:"set,omitzero"`      // the unit and period whose fields it reads and fills in
	// Returns are the stages to which the case can be returned from here. It is nil if they were not recorded.
	Returns []string `json:"returns,omitzero"`
	// Lane is the task's lane as an outline number, such as 1 or 1.1. It is empty if it was not recorded.
	Lane    string   `json:"lane,omitempty"`
	Seat    *Holder  `json:"seat,omitempty"`    // the post that the task belongs to, if it differs from Holder
	Recused *Recused `json:"recused,omitempty"` // the recused post that Holder replaces
	Basis   Basis    `json:"basis,omitzero"`    // set if a local rule replaces the stage's basis
	Overdue *Overdue `json:"overdue,omitempty"`
	// Reached is the day of the previous step, if that step was backdated (see Happened).
	Reached calendar.Date `json:"reached,omitzero"`
}

// Tasked is the payload of TaskUnmanned, TaskRead, TaskBlocked, TaskUnblocked and TaskReopened.
type Tasked struct {
	Task    string `json:"task"`
	Text    string `json:"text,omitempty"`
	Recused bool   `json:"recused,omitempty"` // set with TaskUnmanned: the post is held, but only by recused people
}

// Rung is a level of reminder or escalation.
type Rung string

// The levels. Those of 09:00 fire within that minute, each case at its own second. A period with no day before
// its last one gets its warnings on that day, at 09:00 and 14:00; a period in hours gets them after half and
// after three quarters.
const (
	RungEarly    Rung = "early"    // 提前提醒: RemindDays working days before
	RungYellow   Rung = "yellow"   // 黄牌: 09:00 one working day before the due day
	RungDue      Rung = "due"      // 到期: 09:00 on the due day
	RungRed      Rung = "red"      // 红牌: the moment the deadline has passed
	RungEscalate Rung = "escalate" // 上报上级: 09:00 on the first working day after
)

// Alarm is the time of a reminder or escalation for an open task.
type Alarm struct {
	At   time.Time `json:"at"`
	Rung Rung      `json:"rung"`
}

// Reminded is the payload of TaskReminded.
type Reminded struct {
	Task string  `json:"task"`
	Rung Rung    `json:"rung"`
	To   *Holder `json:"to,omitempty"`   // the superior, on RungEscalate
	Late *Holder `json:"late,omitempty"` // the holder who missed the deadline, if not the current one
}

// Urged is the payload of TaskUrged.
type Urged struct {
	Task string `json:"task"`
	Nth  int    `json:"nth"` // how often the task was urged today
}

// Moved is the payload of TaskMoved.
type Moved struct {
	Task   string  `json:"task"`
	How    Action  `json:"how"` // transfer, or delegate (to the helper), answer (back from the helper), or reseat
	Holder Holder  `json:"holder"`
	Seat   *Holder `json:"seat,omitempty"` // the post that the task belongs to, if it differs from Holder
	// with a reseat: the recusal that moved the task; nil: the post can act now
	Recused  *Recused `json:"recused,omitempty"`
	Deadline *Redated `json:"deadline,omitempty"` // the new holder's own deadline, if the stage's has passed
	Late     bool     `json:"late,omitempty"`     // the former holder was late

	// the office or post that had the task, if it moves because nobody is left there
	EmptyOffice Role `json:"empty_office,omitempty"`
}

// Redated is the payload of TaskRedated.
type Redated struct {
	Task    string     `json:"task"`
	Due     *time.Time `json:"due"` // nil while the clock is paused
	Day     string     `json:"day"`
	Overdue *Overdue   `json:"overdue,omitempty"`
}

// Answered is the payload of TaskAnswered.
type Answered struct {
	Task     string     `json:"task"`
	Stage    string     `json:"stage"`
	Title    string     `json:"title"`
	Round    int        `json:"round"`
	Holder   Holder     `json:"holder"`
	Answer   Answer     `json:"answer"`
	Label    string     `json:"label"`
	ReturnTo string     `json:"return_to,omitempty"`
	Mode     ReturnMode `json:"mode,omitempty"`
	Late     bool       `json:"late,omitempty"`
	Happened *Happened  `json:"happened,omitempty"` // nil: the step was taken at the time of the event
	Amends   *Amends    `json:"amends,omitempty"`
	To       *Holder    `json:"to,omitempty"`      // the assignee that the answer names (派单)
	AlsoTo   []Holder   `json:"also_to,omitempty"` // further assignees, if it names several people
	Covers   []string   `json:"covers,omitempty"`  // see Command.Covers
	Public   bool       `json:"public,omitempty"`  // see Command.Public
	Minutes  bool       `json:"minutes,omitempty"` // see Command.Minutes
}

// Words returns the answer's label with the assignee's name, if any: 受理，派给 槐荫社区.
func (a Answered) Words() string {
	if a.To == nil {
		return a.Label
	}
	return strings.TrimSuffix(a.Label, "…") + " " + Titles(append([]Holder{*a.To}, a.AlsoTo...))
}

// Amends marks an event whose fields are the corrected application, which is the current one from then on.
type Amends struct {
	Version  int    `json:"version"` // the form's version, from 2: the first is the filing
	Title    string `json:"title"`
	Filled   bool   `json:"filled,omitempty"`   // the stage only filled in its own fields; not a correction
	Clerical bool   `json:"clerical,omitempty"` // see Amended.Clerical
	// KeptFrom is set if the case has turned out to be a complaint about this community. See Filing.KeptFrom.
	KeptFrom string  `json:"kept_from,omitempty"`
	Urgency  Urgency `json:"urgency,omitempty"` // see Filing.Urgency
	// Community is the one that the case concerns from now on, if a revision has changed it.
	Community string `json:"community,omitempty"`
	Part      *Part  `json:"part,omitempty"` // see Amended.Part
}

// Dropped is the payload of TaskClosed.
type Dropped struct {
	Task string `json:"task"`
	Why  string `json:"why"` // 中文
	// Cause is the code of that reason. Events of earlier releases have none: read it with Reason.
	Cause DropCause `json:"cause,omitempty"`
}

// DropCause says why a task was closed without an answer.
type DropCause string

// The causes.
const (
	DropSilent DropCause = "silent" // its holder did not answer in time, where silence is noted
	// DropTakenBack: its answer was taken back after its round had ended. The stage's next round asks again, and the
	// other holders' answers remain valid in it.
	DropTakenBack DropCause = "taken_back"
	// DropCutOff: the office has closed the review before its holder answered. That is silence, and by itself no delay.
	DropCutOff DropCause = "cut_off"
	// DropOvertaken is DropCutOff for a review that is closed because the result of the meeting is being entered.
	DropOvertaken DropCause = "overtaken"
	// it was the task of a missing post, whose new holders get tasks of their own
	DropSeated    DropCause = "seated"
	DropMoot      DropCause = "moot"       // the task is no longer relevant, as for a withdrawal that never came
	DropCaseEnded DropCause = "case_ended" // its case has ended, or has lapsed and only settles what it owes
	DropUnneeded  DropCause = "unneeded"   // any other: the stage goes on or ends without it
)

// Reason returns the code of why the task was closed: Cause, or for events of earlier releases the code
// that Why stands for.
func (d Dropped) Reason() DropCause {
	if d.Cause == "" && d.Why != "" {
		return formerDropCause(d.Why)
	}
	return d.Cause
}

// The wordings of DropUnneeded for a task that is taken from its holder while its work is still undone.
const (
	WhyMigrated         = "办件改按新版办理"
	WhyStageTakenBack   = "前一环节已撤回"
	WhySignerTookBack   = "前一位已撤回决定"
	WhyOperatorReturned = "已由运行监控退回重办"
	WhySignerRemoved    = "减签"
)

// IsTakenAway reports whether the task was closed for one of those reasons.
func (d Dropped) IsTakenAway() bool {
	switch d.Why {
	case WhyMigrated, WhyStageTakenBack, WhySignerTookBack, WhyOperatorReturned, WhySignerRemoved:
		return true
	}
	return false
}

// WhySilent is the wording of DropSilent.
const WhySilent = "逾期未反馈"

// Waiting is the payload of WaitOpened and WaitClosed: what the case waits for, on whom, and until when.
type Waiting struct {
	Wait         string `json:"wait"`
	What         string `json:"what,omitempty"` // the code of what the case waits for
	For          string `json:"for"`            // the same in words: 执行期届满
	AwaitedParty string `json:"court"`          // who must act next: the name of a body, or Time
	// Outside means that no official can shorten the wait, as with a display or a vote. So it is not a delay.
	Outside bool       `json:"outside,omitempty"`
	Until   *time.Time `json:"until,omitempty"`
	Basis   Basis      `json:"basis"`
	Segment string     `json:"segment,omitempty"` // its segment of the stage bar; empty: the last stage's segment

	Begins bool `json:"-"` // pages name the day that begins at Until: see Procedure.Beginnings
}

// Time is the Waiting.AwaitedParty of waits that end by themselves.
const Time = "时间"

// Posted is the payload of NoticePosted. Days are civil days, inclusive.
type Posted struct {
	Notice  string    `json:"notice"` // id
	Title   string    `json:"title"`
	Text    string    `json:"text"`
	From    time.Time `json:"from"`
	Signed  string    `json:"signed,omitempty"`  // who publishes it; empty: the district
	Version string    `json:"version,omitempty"` // the version of the district's list that it announces
	// whose list that is; empty: the district in which the case was filed
	District   string `json:"district,omitempty"`
	Until      string `json:"until,omitempty"`      // last day of the display (公示); empty: it stays
	Objections string `json:"objections,omitempty"` // last day on which one may object; empty: nobody is asked to
	What       string `json:"what,omitempty"`       // code of the kind of notice within its procedure
	Corrects   string `json:"corrects,omitempty"`   // the id of the notice that a correction notice corrects
	// of a correction notice: the notice that it corrects no longer stands
	Retracts bool `json:"retracts,omitempty"`
	// A notice of a numbered set has a printed heading: whose notices they are, its number (16, 2-1) and its subject.
	// Title contains all three.
	Series  string `json:"series,omitempty"`
	No      string `json:"no,omitempty"`
	Subject string `json:"subject,omitempty"`
	// Local is set if the notice names residents who hold no office. The notice board shows their names, the public
	// page only their surnames.
	Local bool `json:"local,omitempty"`
	// Missing are the variables of its text that had no value: see Fill.
	Missing []string `json:"missing,omitempty"`
	// Least is the minimum display period under Basis, so that displays can be monitored without knowing the procedure.
	// nil: no rule sets one.
	Least *calendar.Period `json:"least,omitempty"`
	Basis Basis            `json:"basis,omitzero"`
	// Body is the notice as blocks. A workflow sets it only where its text is more than paragraphs: see WithBody.
	// Recorded returns the whole body, with what the recorder has added. Events of earlier releases have none.
	Body blocks.Body `json:"body,omitempty"`
	// Facts are what the notice states, in a type of its procedure: see NoticeFacts. A workflow sets them only if
	// they name nobody.
	Facts json.RawMessage `json:"stated,omitempty"`
}

// NoticeID returns the id of the notice that the event seq of a case publishes.
func NoticeID(number string, seq int64) string { return fmt.Sprintf("%s.n%d", number, seq) }

// MaxDisplay is the longest that an operator may display a notice again (补公示), in days. It is a product default [D].
const MaxDisplay = 90

// Published is the payload of ListPublished: a new version of a district's list.
type Published struct {
	District string       `json:"district"`
	Version  string       `json:"version"` // 2026.3, given by the store once
	Base     string       `json:"base"`
	Why      string       `json:"why"`
	Changes  []ListChange `json:"changes"`
}

// ListChange adds, changes or removes one item of a list.
type ListChange struct {
	Op   string   `json:"op"` // add, change, remove
	Item ListItem `json:"item"`
	// KeepsAdmission marks a revision's change of admitted work: see worklist.WithAdmissionOf.
	KeepsAdmission bool `json:"keeps_admission,omitempty"`
}

// ListItem is one item of the three lists (职责, 协助, 负面) as stored and shown.
type ListItem struct {
	No         string   `json:"no"`
	Title      string   `json:"title"`
	Kind       string   `json:"kind"` // duty, assist, negative
	Department string   `json:"department"`
	Part       string   `json:"part"`
	Frequency  string   `json:"frequency"`
	Basis      string   `json:"basis"`
	Keywords   []string `json:"keywords,omitempty"`
	ValidUntil string   `json:"valid_until,omitempty"` // civil day
	Case       string   `json:"case,omitempty"`        // the case that admitted it
	// An admitted item also has the civil day on which the work starts, its conditions, and the names
	// of its communities.
	Start       string   `json:"start,omitempty"`
	Conditions  string   `json:"conditions,omitempty"`
	Communities []string `json:"communities,omitempty"`
}

// Issued is the payload of ReceiptIssued.
type Issued struct {
	Receipt string `json:"receipt"`
	Text    string `json:"text"`
}

// NewEvent builds an event with a JSON payload; command is the id of the command that caused it. It panics
// if encoding fails.
func NewEvent(kind EventType, at time.Time, by Actor, command string, payload any) Event {
	b, err := json.Marshal(payload)
	if err != nil {
		panic(err)
	}
	return Event{Type: kind, At: at.UTC().Truncate(time.Microsecond), Actor: by, Command: command, Data: b}
}

// The warning levels of a task, called cards.
const (
	CardYellow = "yellow" // the deadline is near (黄牌)
	CardRed    = "red"    // the deadline has passed (红牌)
)
