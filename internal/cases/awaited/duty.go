package awaited

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Duty is work that somebody must do although no workflow task asks for it, such as the review of a contract. It is
// never stored, and exists as long as its DutySource derives it from other data.
type Duty struct {
	Key    string // the same for as long as the same work is owed
	Title  string // in place of a stage's title, such as 复核合同
	Matter string // in place of a case's title
	Page   string // the console's page on which it is done
	// Note and Payment are shown to its holders only, and are in no message.
	Note    string
	Payment *Payment
	// Review is set if it is the review of an entry in a contract.
	Review *Review

	Case     record.Case    // zero if it belongs to none
	Kind     procedure.Kind // without a case: the procedure whose delegation includes it
	Contract string         // id
	// Task is the id of a task that includes this work, without a deadline or with a later one. The user's to-do list
	// shows the duty instead of that task.
	Task string
	// Tasks are the ids of tasks that are all answered by doing the duty. The to-do list shows it instead of them.
	Tasks []string

	// Holders are the posts or persons of whom any one may do it, at least one. The first is the one
	// who is responsible.
	Holders []procedure.Holder
	Except  []string // users who may not do it, and hear nothing of it
	Author  string   // the user whose own act has caused it

	Since time.Time
	// Day is the last day. If it is zero, the duty is expected one default period after Since.
	Day         calendar.Date
	HasDeadline bool // missing Day brings a card
	// HasGraceDay means that the day of Since brings no reminder and no yellow card, but the request to do the work.
	HasGraceDay bool
	// RemindOn is the day of the one reminder before the deadline. If it is zero, the reminder comes with the usual
	// warning (the "yellow card"), one working day before the deadline.
	RemindOn calendar.Date

	Pressing   bool // see Item.Pressing
	Announced  bool // its holders learn of it in another way, so it needs no first message
	Optional   bool // nobody waits for it: it is only shown in its holders' to-do lists
	Unreported bool // only its holders hear of it: it is neither escalated nor listed as an incident

	// A source leaves these empty.
	Superior  procedure.Holder
	FirstTold []procedure.Holder // who is told first of a late duty: see record.HeldPosts.FirstTold
	Vacant    bool               // nobody can do it
}

// Review describes an entry of a contract in the message that asks for its review.
type Review struct {
	Seq  int
	What string // such as 增加的年度预算
	By   string // its author's title
	// Meanwhile says what holds until the review, if the entry counts already.
	Meanwhile string
}

// Payment is the money that a task or a duty moves.
type Payment struct {
	Fen   int64  `json:"fen" doc:"the amount in fen; 100 fen are one yuan"`
	Label string `json:"label,omitempty" doc:"the title of the form's field from which the sum is taken"`
	Payee string `json:"payee,omitempty" doc:"the name of whoever is paid, if it is known"`
}

// DutySource derives some duties from what is stored. The time that it takes must not grow with what is closed.
type DutySource struct {
	// Roles are those that can hold its duties, so that other users' desks skip it. Empty means all.
	Roles []procedure.Role
	// List returns at least the duties that the filter asks for. With an error it returns those that it could derive.
	List func(context.Context, DutyFilter) ([]Duty, error)
	// OfCase returns the duties that the page of a case shows. It is called for cases of every kind, and may be nil.
	OfCase func(context.Context, record.Case) ([]Duty, error)
}

// NameCase returns what an operator calls a case whose duties cannot be derived: see package each.
func NameCase(c record.Case) string { return "办件 " + c.Number }

// DutyFilter asks for the duties that arise in some units, or name a user. The zero value asks for all.
type DutyFilter struct {
	Units []string // codes; nil means all
	User  string
}

// Includes reports whether the filter asks for the duties of a unit.
func (f DutyFilter) Includes(unit string) bool {
	return f.Units == nil || slices.Contains(f.Units, unit)
}

// ExpectedDay returns the end of the default period for work that began at since.
func (p Planner) ExpectedDay(since time.Time) calendar.Date {
	return p.withDefaultPeriod(Item{Since: since}, PeriodFigure).Day
}

// Cause identifies the duty in messages, digests and incidents.
func (d Duty) Cause() string { return "duty/" + d.Key }

// IsLate reports whether somebody waits for the duty, and its day has passed.
func (d Duty) IsLate(now time.Time) bool { return !d.Optional && !now.Before(d.Day.End()) }

// IsSuspended reports whether the duty rests with its case. The days of a contract keep running.
func (d Duty) IsSuspended() bool { return d.Case.Suspended != nil && d.Contract == "" }

// rungHour is the time of day of a duty's reminders, as it is of a task's.
const rungHour = 9 * time.Hour

// Rung returns the highest level of reminder that the duty has reached, or "" if it has reached
// none or has no deadline.
func (d Duty) Rung(cal *calendar.Calendar, now time.Time) procedure.Rung {
	day := calendar.DateOf(now.Add(-rungHour)) // the last day whose reminders are due
	switch {
	case !d.HasDeadline:
		return ""
	case d.IsLate(now) && cal.WorkdaysBetween(d.Day, day) > 0:
		return procedure.RungEscalate
	case d.IsLate(now):
		return procedure.RungRed
	case d.HasGraceDay && calendar.DateOf(now) == calendar.DateOf(d.Since):
		return ""
	case day == d.Day:
		return procedure.RungDue
	case cal.WorkdaysBetween(day, d.Day.AddDays(-1)) == 0:
		return procedure.RungYellow
	case !d.RemindOn.IsZero() && !day.Before(d.RemindOn):
		return procedure.RungEarly
	}
	return ""
}

// Card returns the duty's card, or "".
func (d Duty) Card(cal *calendar.Calendar, now time.Time) string {
	switch d.Rung(cal, now) {
	case procedure.RungRed, procedure.RungEscalate:
		return procedure.CardRed
	case procedure.RungYellow, procedure.RungDue:
		return procedure.CardYellow
	}
	return ""
}

// Items returns the duty as digests and detectors read it, once for each holder.
func (d Duty) Items() []Item {
	item := newCaseItem(d.Case, Owed, d.Since).withExpectedDay(d.Day)
	item.Cause = d.Cause()
	item.CaseTitle = d.Matter
	item.Title = d.Title
	item.Does = "办理"
	item.Superior = d.Superior
	item.FirstTold = d.FirstTold
	item.Deadline = d.HasDeadline
	item.Pressing = d.Pressing
	item.Except = d.Except
	item.Unreported = d.Unreported
	if !d.IsSuspended() {
		item.Obstacle = ""
	}
	if d.Vacant {
		item.Obstacle = Vacancy
	}

	return slicex.Map(d.Holders, func(h procedure.Holder) Item {
		item.Holder = h
		return item
	})
}
