// Package awaited computes what each open case is waiting for, who must act, who that person's superior is, and by
// which day. Pages, the detectors of stuck cases and the daily digests share it. It does no I/O, and derives
// everything from the stored state of cases and the current rules, so it applies to every running case.
//
// A case that waits for a date or for a linked case has no Item for that, because the date or the other case's items
// explain the wait.
package awaited

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// Reason is the kind of thing that a case waits for.
type Reason string

// The reasons.
const (
	Task       Reason = "task"       // an answer to a task
	Lapses     Reason = "lapses"     // an answer from a holder whose last rounds all ended by silence
	Wait       Reason = "wait"       // the reply of an outside body
	Pause      Reason = "pause"      // the resumption of a paused clock
	Suspension Reason = "suspension" // the end of a suspension (挂起)
	Owed       Reason = "duty"       // a Duty
)

// Obstacle is why the holder of an item cannot act. It is empty if the holder can.
type Obstacle string

// The obstacles. Each has an item or an incident of its own.
const (
	Suspended Obstacle = "suspended"
	Vacancy   Obstacle = "vacancy" // nobody holds the post, and that was found before the item was late
	Failure   Obstacle = "failure" // a technical failure has stopped the case
	// Correction: the task waits for the confirmation of a correction that will send the case back.
	Correction Obstacle = "correction"
)

// Item is one thing that an open case waits for.
type Item struct {
	Cause     string // stable key, and the cause of its incident
	Reason    Reason
	Case      string
	CaseTitle string
	Kind      procedure.Kind
	Task      string // id; empty for Wait, Pause and Suspension
	Stage     string // name of the task's stage, of the wait or of the clock
	Title     string // the title of the stage, wait or clock, such as 经费到位确认
	Does      string // what the holder has to do
	Subject   string // what the task is about, such as 2026年10月
	Party     string // for Wait: the outside body whose reply is awaited
	Ground    string // for Pause: why the clock is paused; see procedure.GroundTitle
	Lapsed    int    // for Lapses: how many rounds in a row ended without an answer

	Holder   procedure.Holder // who must act, or follow the matter up
	Superior procedure.Holder // a post above the holder in which somebody can act; zero if the district has none
	Obstacle Obstacle
	ReadAt   *time.Time // when the holder opened the task
	// FirstTold hear of a delay before Superior: see record.HeldPosts.FirstTold. Only the digests read it.
	FirstTold []procedure.Holder

	EndsBySilence bool // its task closes at the deadline as 逾期未反馈
	Pressing      bool // its reminders stay daily: it has a legal deadline, or is the confirmation of a correction
	Receipt       bool // its task only acknowledges a case that is in force, so it holds nothing up
	// AgainstApplicant means that its task is an inquiry into the applicant, who does not wait for it.
	AgainstApplicant bool

	// These are those of a Duty.
	Except     []string
	Unreported bool

	Since    time.Time
	Day      calendar.Date // the last day
	Due      time.Time     // from when it is late
	Deadline bool          // false: Day is only expected, and missing it brings no card
	RedCard  bool          // the workflow has recorded that the deadline has passed, and the task is still open
	Basis    procedure.Basis
}

// Late reports whether the item's deadline or expected day has passed.
func (i Item) Late(now time.Time) bool { return !now.Before(i.Due) }

func (i Item) withExpectedDay(day calendar.Date) Item {
	i.Day = day
	i.Due = day.End()
	return i
}

func newTaskItem(t record.Task) Item {
	item := Item{
		Cause:     t.ID,
		Reason:    Task,
		Case:      t.Case,
		CaseTitle: t.CaseTitle,
		Kind:      t.Kind,
		Task:      t.ID,
		Stage:     t.Stage,
		Title:     t.Title,
		Does:      t.Asks(),
		Subject:   t.Subject,
		Holder:    t.Holder,
		ReadAt:    t.ReadAt,
		Since:     t.OpenedAt,
		Basis:     t.Basis,
		RedCard:   t.Card == procedure.CardRed,
	}
	if t.Suspended != nil {
		item.Obstacle = Suspended
	}
	return item
}

// newCaseItem returns an item that belongs to the case as a whole, not to one of its tasks.
func newCaseItem(c record.Case, reason Reason, since time.Time) Item {
	item := Item{Reason: reason, Case: c.Number, CaseTitle: c.Title, Kind: c.Kind, Since: since}
	if c.Suspended != nil && reason != Suspension {
		item.Obstacle = Suspended
	}
	return item
}

// DeadlineItem returns the awaited item of a task that has a deadline. t.Due must not be nil.
func DeadlineItem(t record.Task) Item {
	item := newTaskItem(t)
	item.Deadline = true
	item.Due = *t.Due
	item.Day = lastDay(*t.AsOwed().Due)
	return item
}

// ExpectedItem returns the awaited item of a task without a deadline that is expected by a day.
func ExpectedItem(t record.Task, day calendar.Date) Item { return newTaskItem(t).withExpectedDay(day) }

// IsPressingIn returns the value of Pressing for the item of a task of a stage.
func (i Item) IsPressingIn(stage procedure.Stage) bool {
	return (i.Deadline && stage.HasLegalDay(i.Basis)) || i.Stage == procedure.ConfirmationStage
}

// MinLapses is how many rounds in a row must end by silence before an incident is raised. It is a product default [D].
const MinLapses = 2

// LapsesItem returns the item of a task whose holder left its previous rounds unanswered. The item is late from the
// start, and its Cause is the same in every round.
func LapsesItem(t record.Task) Item {
	item := newTaskItem(t)
	post := t.Post()
	item.Reason = Lapses
	item.Cause = fmt.Sprintf("lapses/%s/%s/%s/%s/%s", t.Case, t.Stage, post.Unit, post.Role, post.User)
	item.Lapsed = t.Lapsed
	item.Due = t.OpenedAt
	item.Day = lastDay(t.OpenedAt)
	item.Basis = procedure.Basis{
		Text: fmt.Sprintf("系统默认：连续 %d 次%s的，列入运行监控", MinLapses, procedure.WhySilent),
		Tag:  rules.Default,
	}
	return item
}

// lastDay returns the last day of a period that ends at due: for midnight, the day before.
func lastDay(due time.Time) calendar.Date { return calendar.DateOf(voting.LastMoment(due)) }
