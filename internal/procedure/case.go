package procedure

import (
	"encoding/json"
	"math"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Filing is the input of the workflow of a case, which is one run of a procedure. It holds ids and the few values
// (facts) that the workflow branches on. Texts, forms and files stay in the database.
type Filing struct {
	Case       string           `json:"case" doc:"the case's number: XW-ZR-2026-014"`
	Kind       Kind             `json:"kind" doc:"the code of the case's procedure, such as admission"`
	Version    int              `json:"version" doc:"the published version of the case's definition; always 1 for a built-in procedure"`
	District   string           `json:"district" doc:"the unit code of the district"`
	Initiator  Actor            `json:"initiator" doc:"the person who filed the case, with the post and unit"`
	Pack       string           `json:"pack" doc:"the id of the rule pack under which the case was filed, such as local.xw.admission"`
	PackDigest string           `json:"pack_digest" doc:"the digest of that rule pack"`
	Figures    map[string]int64 `json:"figures" doc:"the rule pack's periods and limits by key, as they were at the filing: a change of law never changes a running case"`
	Sources    rules.Sources    `json:"sources,omitempty" doc:"the provincial and district rules that were in force at the filing, by the key of a figure or a provision"`
	Facts      json.RawMessage  `json:"facts" doc:"the values of the form that the workflow needs, in a format that depends on the procedure"`
	Clock      Clock            `json:"clock" doc:"the mapping from the engine's time to the case's time"`
	Command    string           `json:"command" doc:"the id of the command that started the case"`
	Parent     *Parent          `json:"parent,omitempty" doc:"the case that opened this one; absent if there is none"`
	Resume     *Resume          `json:"resume,omitempty" doc:"the state that the previous run of the workflow has passed on; absent in the first run"`
	Follows    string           `json:"follows,omitempty" doc:"the number of the earlier case for which this one applies again (再次申请)"`
	Most       int64            `json:"most,omitempty" doc:"the most cases that may follow one case; absent if there is no limit"`
	KeptFrom   string           `json:"kept_from,omitempty" doc:"the community that the case complains about. Its staff see the case only once it is assigned to them, even if one of them entered it or is a deputy of a user who sees it"`
	Confined   bool             `json:"confined,omitempty" doc:"whether the case is kept to the person who filed it and those who get a task or a copy. Of all others only auditors, supervisors and operators see it"`
	Urgency    Urgency          `json:"urgency,omitempty" doc:"the urgency that a procedure defined as data has given the case: ordinary or emergency; absent in other cases, and in filings of earlier releases"`
	Reference  string           `json:"reference,omitempty" doc:"the number that the case has in the system that filed it"`
	Definition string           `json:"definition,omitempty" doc:"the digest of the procedure's definition, if the procedure is defined as data"`
	// Text is added when the filing is sent to Temporal, so that replay needs no database.
	Text json.RawMessage `json:"text,omitempty" doc:"the definition itself; absent in the event log, which stores only the digest"`
}

// Interpreter is the workflow type that runs all procedures defined as data.
const Interpreter Kind = "flow"

// WorkflowType returns the type of the workflow that runs the case.
func (f Filing) WorkflowType() Kind {
	if f.Definition != "" {
		return Interpreter
	}
	return f.Kind
}

// Resume is the state that a case passes to its next run when its history has grown long (continue-as-new).
type Resume struct {
	Seq    int64          `json:"seq" doc:"the sequence number of the last event that was recorded"`
	Rounds map[string]int `json:"rounds" doc:"the number of rounds that each stage has had, by a key that is internal to the workflow"`
	// Seen is needed because Temporal deduplicates update ids only within a run.
	Seen        map[string]Receipt `json:"seen" doc:"the receipts of recently applied commands, by command id"`
	Copies      []UnreadCopy       `json:"copies,omitempty" doc:"the copies for information (抄送) that have not been read yet"`
	Executing   []string           `json:"executing" doc:"the codes of the units that carry out the work"`
	Complaints  []string           `json:"complaints,omitempty" doc:"the command ids of the complaints that are still to be handled"`
	Suspended   *time.Time         `json:"suspended,omitempty" doc:"the time at which an operator suspended the case; absent unless it is suspended"`
	Period      int                `json:"period" doc:"the number of the execution's next period, from 1"`
	Published   int                `json:"published" doc:"the number of list versions that the case has published"`
	Corrections int                `json:"corrections,omitempty" doc:"the number of times that the case's form has changed"`
	Children    []Child            `json:"children,omitempty" doc:"the cases that this one has opened"`
	// Open has the format of package workflows.
	Open json.RawMessage `json:"open,omitempty" doc:"the open rounds, in a format that is internal to the workflow"`
	// Flow has the format of package workflows.
	Flow []byte `json:"flow,omitempty" doc:"the whole state of a procedure defined as data, in a compressed format that is internal to the workflow. Only seq is set with it"`
}

// WorkflowID returns the Temporal workflow id of a case.
func WorkflowID(number string) string { return "case:" + number }

// UnreadCopy is a copy for information (抄送) that its recipient has not read yet.
type UnreadCopy struct {
	ID string `json:"id" doc:"the id of the copy for information (抄送)"`
	To Holder `json:"to" doc:"the post or person who has yet to read it"`
}

// Clock maps engine time to case time: T = At + Speed × (engine time − Since). In production Speed is 1 and both
// moments are equal; a demo runs faster and jumps. Temporal's own time skipping would affect workflows only, and their
// activities would see a different time.
type Clock struct {
	Since time.Time `json:"since" doc:"the engine's time at the moment from which the case's time is computed: at + speed × (engine time − since)"`
	At    time.Time `json:"at" doc:"the case's time at that moment; in production it equals since"`
	Speed int64     `json:"speed" doc:"the factor by which the case's time runs faster than the engine's; 1 in production"`
}

// RealClock returns the Clock of production, in which case time equals engine time.
func RealClock() Clock { return Clock{Speed: 1} }

// Case converts engine time to case time.
func (clock Clock) Case(engine time.Time) time.Time {
	if clock.Speed <= 1 && clock.Since.Equal(clock.At) {
		return engine
	}
	return clock.At.Add(engine.Sub(clock.Since) * time.Duration(max(clock.Speed, 1)))
}

// Sleep converts a duration of case time to engine time, rounded up so that no timer fires early. It does not block.
func (clock Clock) Sleep(d time.Duration) time.Duration {
	s := time.Duration(max(clock.Speed, 1))
	return (min(d, math.MaxInt64-s) + s - 1) / s // a wait of centuries is the longest Duration
}

// Actor is who did something: a person in a post, a delegate (B 代 A), or a part of the system. An automatic action is
// never attributed to a person.
type Actor struct {
	User         string `json:"user,omitempty" doc:"the id of the user who acted; empty for the system"`
	Name         string `json:"name" doc:"the name for display: 示例-孙一, or 系统·超时 for the system"`
	Unit         string `json:"unit,omitempty" doc:"the code of the unit for which the user acted"`
	Role         Role   `json:"role,omitempty" doc:"the post in which the user acted"`
	For          string `json:"for,omitempty" doc:"the id of the user who was represented (代理); absent if the user acted in person"`
	ForName      string `json:"for_name,omitempty" doc:"the name of the user who was represented"`
	Post         string `json:"post,omitempty" doc:"the title of the custom post that carries the role, such as 副主任; absent for a built-in post"`
	Preparer     string `json:"preparer,omitempty" doc:"the id of the user who prepared the filing or answer that user has submitted (代拟)"`
	PreparerName string `json:"preparer_name,omitempty" doc:"the name of the user who prepared it"`
	Responsible  string `json:"responsible,omitempty" doc:"the login of the person who was responsible for a service account when it acted"`
	Issuer       string `json:"issuer,omitempty" doc:"the login of an earlier responsible person, if that person issued the token that was used"`
}

// The system's own actors.
var (
	SystemClock    = Actor{Name: "系统·超时"}
	SystemSchedule = Actor{Name: "系统·日程"}
	SystemEngine   = Actor{Name: "系统·流程"}
)

// ResidentOf returns the actor for a resident without an account, who has the tracking code of a case filed in unit. No
// login can equal its User.
func ResidentOf(unit string) Actor {
	return Actor{User: "@resident", Name: "居民", Unit: unit, Role: Resident}
}

// IsSystem reports whether the actor is the system rather than a person.
func (a Actor) IsSystem() bool { return a.User == "" }

// IsStaff reports whether the actor is a person in a post, and not a resident, a service account or the system.
func (a Actor) IsStaff() bool { return !a.IsSystem() && a.Role != Resident && a.Role != Service }

// Title returns the actor's display name: «李某 代 王某», «李某（副主任，赵某 代拟）».
func (a Actor) Title() string {
	name := a.Name
	if a.For != "" {
		name += " 代 " + a.ForName
	}
	if a.Post != "" {
		name = WithRemark(name, a.Post)
	}
	if a.Preparer != "" {
		name = WithRemark(name, a.PreparerName+" 代拟")
	}
	return name
}

// WithRemark adds a remark in brackets to a name. If the name ends in brackets, the remark joins them, unless
// they have it already.
func WithRemark(name, remark string) string {
	open, bracketed := strings.CutSuffix(name, "）")
	switch {
	case !bracketed:
		return name + "（" + remark + "）"
	case strings.HasSuffix(open, "（"+remark) || strings.Contains(open, "（"+remark+"，"):
		return name
	}
	return open + "，" + remark + "）"
}

// Holder is a task's assignee: a post in a unit, or one named person.
type Holder struct {
	Unit     string `json:"unit" doc:"the code of the unit that has the task"`
	UnitName string `json:"unit_name" doc:"the unit's name, for display"`
	Role     Role   `json:"role,omitempty" doc:"the code of the post that has the task"`
	RoleName string `json:"role_name,omitempty" doc:"the post's title, for display"`
	User     string `json:"user,omitempty" doc:"the user's id, if the task was handed to a person by name; absent: anybody in the post may act"`
	UserName string `json:"user_name,omitempty" doc:"the name of that person"`
}

// Title returns the holder's display name: «梧桐里街道办事处» or «示例-李四（区财政局）».
func (h Holder) Title() string {
	if h.User != "" {
		return WithRemark(h.UserName, h.UnitName)
	}
	return h.UnitName
}

// EscalationTitle returns the display name of the holder as the target of an escalation. It names a department's head
// as such, because 「已上报区统计局」 says nothing about a task of 区统计局.
func (h Holder) EscalationTitle() string {
	if h.User == "" && h.Role == DepartmentHead {
		return h.UnitName + "负责人"
	}
	return h.Title()
}

// IsHeldBy reports whether the actor has the holder's post, or is or represents its named person. A buyer may
// act for its agent.
func (h Holder) IsHeldBy(a Actor) bool {
	if h.User != "" {
		// the buyer may do its agent's tasks
		buyer := h.Role == PurchaseAgent && a.Unit == h.Unit && a.Role == StreetOffice
		return a.User == h.User || a.For == h.User || buyer
	}
	return a.Unit == h.Unit && a.Role == h.Role
}

// CaseState is the state of a case as a whole.
type CaseState string

// The states of a case.
const (
	Running    CaseState = "running"    // 办理中
	Executing  CaseState = "executing"  // 执行中 (approved, being carried out)
	Completed  CaseState = "completed"  // 已办结
	Rejected   CaseState = "rejected"   // 未通过
	Refused    CaseState = "refused"    // 不予受理
	Withdrawn  CaseState = "withdrawn"  // 申请人撤销 (before approval)
	Cancelled  CaseState = "cancelled"  // 准入后撤销 (by the initiator after approval)
	Revoked    CaseState = "revoked"    // 撤销准入
	Lapsed     CaseState = "lapsed"     // 失效
	Terminated CaseState = "terminated" // 终止 (by an operator, or by another case)
)

// Open reports whether the case has not ended.
func (s CaseState) Open() bool { return s == Running || s == Executing }

// Outcome is how a case ended.
type Outcome struct {
	State    CaseState   `json:"state" doc:"the state in which the case has ended, such as completed or rejected"`
	Result   string      `json:"result" doc:"the result in one Chinese sentence"`
	Asks     Answer      `json:"asks,omitempty" doc:"the answer of the parent's procedure that this case demands of its parent, such as a new purchase (重新采购); absent: nothing"`
	Vote     *VoteResult `json:"vote,omitempty" doc:"the result of a vote or an election, for a parent case whose procedure is defined as data"`
	Brief    string      `json:"brief,omitempty" doc:"the result without its advice to the applicant; absent if the result has no advice"`
	Cause    EndCause    `json:"cause,omitempty" doc:"the reason why the case has ended, if the state does not tell it. finished: the applicant has declared approved work done; delisted: a revision has removed the work from the district's list; no_quorum: too few took part in a vote"`
	Mandates *Mandates   `json:"mandates,omitempty" doc:"the seats and how many are filled, if an election has formed a committee"`
	// DecidedOn is meant for the parent case.
	DecidedOn calendar.Date `json:"decided_on,omitzero" doc:"the real day of the decision, if that was entered on a later day"`
}

// Ending describes how a linked case has ended, for callers that do not have its procedure. Revoked means something
// different in each procedure, so for that state it returns Result.
func (o Outcome) Ending() string {
	if o.State == Revoked && o.Result != "" {
		return o.Result
	}
	return o.State.Ending()
}

// Mandates counts the seats of a committee, and those that an election has filled.
type Mandates struct {
	Seats  int64 `json:"seats" doc:"the number of seats on the committee"`
	Filled int64 `json:"filled" doc:"the number of seats that the election has filled"`
}

// Urgency says whether a definition classifies a case as an emergency.
type Urgency string

// The urgencies.
const (
	Ordinary  Urgency = "ordinary"
	Emergency Urgency = "emergency"
)
