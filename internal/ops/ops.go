// Package ops detects stuck work, whatever the reason, and keeps one list of incidents (运行监控). A detector looks
// for one kind of problem; a sweep runs all detectors and merges their findings into incidents, one per cause.
//
// All times are case time, as on every screen: times from the engine are converted before they get here.
package ops

import (
	"context"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/slicex"
)

// Kind is a kind of incident.
type Kind string

// The kinds. Each has a line in kindSpecs.
const (
	NoEngine    Kind = "no_engine"    // the engine does not answer
	Timing      Kind = "timing"       // the engine holds a time in the future, or its timers do not fire
	Storage     Kind = "storage"      // a backup has failed or is old, or a disk is nearly full
	Component   Kind = "component"    // the file store, the database or another component keeps degrading health
	Background  Kind = "background"   // a job or a step of housekeeping keeps failing
	NoCalendar  Kind = "no_calendar"  // a year has begun whose holidays are not loaded
	Unreadable  Kind = "unreadable"   // what is stored of a case cannot be read
	Code        Kind = "code"         // workflow code fails
	NoWorker    Kind = "no_worker"    // nobody takes work from a queue
	Disagree    Kind = "disagree"     // engine and record disagree
	Sweeping    Kind = "sweeping"     // a detector itself fails
	Retrying    Kind = "retrying"     // an activity fails again and again
	Unmanned    Kind = "unmanned"     // nobody can act
	ChildFailed Kind = "child_failed" // a linked case could not be filed, or ended without a decision
	Clock       Kind = "clock"        // a statutory period was not kept: a notice not published, or too short
	Lost        Kind = "lost"         // a vote cannot pass any more
	Overdue     Kind = "overdue"      // a person is late
	Silent      Kind = "silent"       // something without a deadline is past its expected day
	Circling    Kind = "circling"     // returned again and again
	Undelivered Kind = "undelivered"  // a reminder did not reach its recipient
	Workplace   Kind = "workplace"    // 企业微信 or 钉钉 refuses, or its quota runs out
	// a service account has no token or no responsible person, or its events do not arrive
	Systems   Kind = "systems"
	Oversized Kind = "oversized" // a case is near a limit of the engine
	Unlisted  Kind = "unlisted"  // admitted work has left the district's list, and its case goes on
	Lapsing   Kind = "lapsing"   // emergency work lapses soon unless it is approved
)

// Values lists the values of the type, for the API.
func (Kind) Values() []Kind { return Kinds() }

// concern is what a kind of incident is about. It decides whether the kind degrades health, and who is told.
type concern int

const (
	ofPeople   concern = iota // somebody's work is stuck, while the system works
	ofWorkflow                // a technical failure of running cases, which cannot be detected without the engine
	ofSystem                  // a failure of the installation, or of a service that it uses
)

type kindSpec struct {
	kind    Kind
	title   string
	concern concern
}

// kindSpecs registers the kinds in display order, the most harmful first. Stored incidents hold their kind's distance
// from Code, so a new kind goes first or last, or at least before Code.
var kindSpecs = []kindSpec{
	{kind: NoEngine, title: "流程引擎不通", concern: ofWorkflow},
	{kind: Timing, title: "时钟或定时有误", concern: ofWorkflow},
	{kind: Storage, title: "备份和磁盘", concern: ofSystem},
	{kind: Component, title: "系统运行异常", concern: ofSystem},
	{kind: Background, title: "后台任务", concern: ofSystem},
	{kind: NoCalendar, title: "缺少放假安排", concern: ofSystem},
	{kind: Unreadable, title: "办件无法读取", concern: ofWorkflow},
	{kind: Code, title: "程序出错", concern: ofWorkflow},
	{kind: NoWorker, title: "无程序处理", concern: ofWorkflow},
	{kind: Disagree, title: "记录与引擎不一致", concern: ofWorkflow},
	{kind: Sweeping, title: "检测出错", concern: ofWorkflow},
	{kind: Retrying, title: "反复重试", concern: ofWorkflow},
	{kind: Unmanned, title: "无人可办", concern: ofPeople},
	{kind: ChildFailed, title: "子办件未办成", concern: ofPeople},
	{kind: Clock, title: "法定时限有误", concern: ofPeople},
	{kind: Lost, title: "表决已不可能通过", concern: ofPeople},
	{kind: Overdue, title: "超期未办", concern: ofPeople},
	{kind: Silent, title: "长期未办", concern: ofPeople},
	{kind: Circling, title: "反复退回", concern: ofPeople},
	{kind: Undelivered, title: "提醒未送达", concern: ofSystem},
	{kind: Workplace, title: "企业微信或钉钉", concern: ofSystem},
	{kind: Systems, title: "对接系统", concern: ofPeople},
	{kind: Oversized, title: "办件过长", concern: ofWorkflow},
	{kind: Unlisted, title: "事项已移出清单", concern: ofPeople},
	{kind: Lapsing, title: "紧急事项即将失效", concern: ofPeople},
}

// Kinds returns all kinds of incident in display order, the most harmful first.
func Kinds() []Kind {
	return slicex.Map(kindSpecs, func(spec kindSpec) Kind { return spec.kind })
}

func (k Kind) spec() kindSpec {
	for _, spec := range kindSpecs {
		if spec.kind == k {
			return spec
		}
	}
	return kindSpec{}
}

// Title returns the display name of the kind.
func (k Kind) Title() string { return k.spec().title }

// NeedsEngine reports whether the kind is a technical failure of running cases, which cannot be detected
// without the engine.
func (k Kind) NeedsEngine() bool { return k.spec().concern == ofWorkflow }

// ConcernsSystem reports whether the kind is a failure of the installation. Administrators are told of it too.
func (k Kind) ConcernsSystem() bool { return k.spec().concern == ofSystem }

// DegradesHealth reports whether an unresolved incident of the kind degrades health. Operators are told of each one.
func (k Kind) DegradesHealth() bool { return k.spec().concern != ofPeople }

// FactRemedy is the fact that says what the recipients of a message about a failure of the installation should do.
// The message puts 请 before it. Without it, the message refers them to the incident's page.
const FactRemedy = "remedy"

// debounce is how long a problem must last before it opens an incident, and how long it must be absent before the
// incident resolves. Without it a flapping cause would fill the list.
type debounce struct{ before, after time.Duration }

// Problems caused by people follow legal deadlines and need no debounce; a technical failure may be over in a second.
var debounces = map[Kind]debounce{
	Code:     {after: time.Minute},
	NoWorker: {before: 20 * time.Second, after: 30 * time.Second},
	Retrying: {before: 20 * time.Second, after: 30 * time.Second},
	Disagree: {before: 20 * time.Second, after: 30 * time.Second},
	Unlisted: {before: 20 * time.Second}, // a case ends a moment after the revision that removes its work
	// What is sent again is not known to have failed until it has been tried.
	Undelivered: {after: 30 * time.Second},
}

// reopenWindow is how long after an incident's end the same cause reopens it instead of opening a new one.
const reopenWindow = 10 * time.Minute

// Finding is one cause as a detector reports it.
type Finding struct {
	Cause    string           `json:"cause" doc:"the key of the cause, which is stable as long as the cause is: a task, the fingerprint of an error, a queue"`
	Sentence wording.Sentence `json:"sentence" doc:"the description of what is wrong, in Chinese"`
	// A detector may leave Since zero: Merge then uses the first sighting.
	Since       time.Time         `json:"since" doc:"the time at which the cause began, or else at which it was first seen"`
	Responsible string            `json:"court" doc:"the party that is responsible, in words: a unit with a post, or 运维"`
	Unit        string            `json:"unit,omitempty" doc:"the code of the responsible unit"`
	Basis       procedure.Basis   `json:"basis,omitzero" doc:"the article that is breached"`
	Facts       map[string]string `json:"facts,omitempty" doc:"the details that remedies need, such as the task, the queue, the activity and the last error"`
	Cases       []Affected        `json:"cases,omitempty"`
	// Unchecked means that the detector has not reached the cause in this sweep, so its incident stays as it is.
	// Only Cause is set.
	Unchecked bool `json:"-"`
}

// Affected is a case that a cause blocks.
type Affected struct {
	Number string `json:"number" doc:"the number of the blocked case"`
	Title  string `json:"title,omitempty" doc:"the title of the blocked case"`
	Task   string `json:"task,omitempty" doc:"the id of the blocked task, if there is one"`
}

// Detector finds one kind of problem. Detect returns all current findings or an error, never a partial result: a
// detector that needs several sweeps marks the known causes that it has not reached as Unchecked.
type Detector interface {
	Kind() Kind
	Detect(ctx context.Context, now time.Time) ([]Finding, error)
}

// State is the state of an incident.
type State string

// The states of an incident.
const (
	Open         State = "open"
	Acknowledged State = "acknowledged" // 已知悉
	Assigned     State = "assigned"     // 已指派
	Resolved     State = "resolved"
)

// Incident is one cause of stuck work, with its handling state.
type Incident struct {
	ID       string     `json:"id" doc:"the id by which /incidents/{id} names the incident"`
	Kind     Kind       `json:"kind" doc:"the code of the kind of trouble, which kind_title gives in words"`
	State    State      `json:"state" enum:"open,acknowledged,assigned,resolved" doc:"the stage that the handling of the incident has reached"`
	Version  int64      `json:"version" doc:"the version to send with an action, for optimistic locking; a sweep that only sees the cause again does not raise it"`
	Opened   time.Time  `json:"opened" doc:"the time at which the incident was opened"`
	Seen     time.Time  `json:"seen" doc:"the time at which a sweep last found the cause"`
	Missing  *time.Time `json:"missing,omitempty" doc:"the time since which sweeps no longer find the cause"`
	Ended    *time.Time `json:"ended,omitempty" doc:"the time at which the incident was resolved; absent until then"`
	How      string     `json:"how,omitempty" doc:"the way the incident ended: 原因已消除, 处置后已恢复 or 人工关闭"`
	Assignee string     `json:"assignee,omitempty" doc:"the login of the person to whom the incident is assigned"`
	Named    string     `json:"assignee_name,omitempty" doc:"the name of the assignee"`
	Cured    *time.Time `json:"cured,omitempty" doc:"the time at which a remedy was last carried out on any of its cases"`
	CuredBy  Remedy     `json:"cured_by,omitempty" doc:"the remedy that was carried out at the time cured"`
	Times    int        `json:"times" doc:"the number of times that the incident has been opened"`
	Count    int        `json:"count" doc:"the number of cases that the incident blocks"`
	// isDueAgain decides which quiet incidents open again after a month.
	Quiet bool `json:"quiet,omitempty" doc:"whether a user closed the incident while its cause persisted; it stays closed until the cause is gone or blocks more cases, but some open again after a month"`
	Finding
}

// Entry is one line of an incident's history.
type Entry struct {
	Incident string    `json:"incident" doc:"the id of the incident to whose history the line belongs"`
	At       time.Time `json:"at" doc:"the time of the change or the action"`
	By       string    `json:"by" doc:"the login of whoever acted; empty for a sweep"`
	ByName   string    `json:"by_name,omitempty" doc:"the name of whoever acted"`
	What     string    `json:"what" doc:"the code of what happened: opened, changed, reopened, resolved, acknowledged, assigned, comment, remedy or outcome"`
	Text     string    `json:"text" doc:"the comment, or the details of what happened"`
}

// Run is the last run of a detector, for 系统健康.
type Run struct {
	Kind   Kind          `json:"kind"`
	At     time.Time     `json:"at"`
	Took   time.Duration `json:"took"`
	Found  int           `json:"found"`
	Error  string        `json:"error,omitempty"`
	LastOK *time.Time    `json:"last_ok,omitempty"`
}
