// Package stepdays finds the earlier days on which the step of an answer may have been taken.
//
// An office does not always act in the order of the tasks. It may pay after the meeting, and before a clerk has
// published the meeting's decision here. So a step may be dated before its task: back over the clerical steps that were
// only clicked, and never over a decision, a wait, or a step that has stated its own day. A meeting may also have been
// held while the departments' review was still open here.
//
// Begin with [Bounds.EarliestDay] and [Bounds.DaysBeforeTask].
package stepdays

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Bounds finds the days of the steps of one case.
type Bounds struct {
	Proc  procedure.Procedure
	Tasks []record.Task
	Now   time.Time
	// MeetingDay returns the first day on which the meeting can have been held whose result t records. It is zero for
	// any other task.
	MeetingDay func(t record.Task) calendar.Date
}

// DaysBeforeTask says that an answer may name a day on which the case had not yet reached its task.
type DaysBeforeTask struct {
	EarliestDay calendar.Date `json:"earliest_day" doc:"the first day that the answer may name: that of the decision, or of the end of the wait, on which its step rests"`
	ReachedDay  calendar.Date `json:"reached_day" doc:"the day on which the case reached the task. The user should be warned of an earlier one"`
	DayField    string        `json:"day_field,omitempty" doc:"the field of the form that holds the day of the step. Send an earlier day in it as happened too"`
}

// handoverTime is the longest time between the end of a task and the opening of the next, unless the case has waited.
const handoverTime = time.Hour

// ReachedDay returns the day on which the case reached t.
func ReachedDay(t record.Task) calendar.Date { return cmp.Or(t.Reached, calendar.DateOf(t.OpenedAt)) }

// DaysBeforeTask returns the days before t that the answer option may name as its earlier day, or nil.
func (b Bounds) DaysBeforeTask(t record.Task, option procedure.Option) *DaysBeforeTask {
	if !b.TakesEarlierDay(t, option) {
		return nil
	}
	days := DaysBeforeTask{EarliestDay: b.FirstDayOfStep(t), ReachedDay: ReachedDay(t)}
	if !days.EarliestDay.Before(days.ReachedDay) {
		return nil
	}

	if stage, _ := b.Proc.Stage(t.Stage); stage.EditsForm && option.TakesForm() {
		days.DayField = stage.DayField
	}
	return &days
}

// FirstDayOfAnswer returns the first day of DaysBeforeTask for the given answer of t or, with NoAnswer, for any. It is
// zero if there is none.
func (b Bounds) FirstDayOfAnswer(t record.Task, answer procedure.Answer) calendar.Date {
	for _, option := range t.Answers() {
		isAsked := answer == procedure.NoAnswer || answer == option.Answer
		if days := b.DaysBeforeTask(t, option); isAsked && days != nil {
			return days.EarliestDay
		}
	}
	return calendar.Date{}
}

// FirstDayOfStep returns the first day on which the step of t can have been taken.
func (b Bounds) FirstDayOfStep(t record.Task) calendar.Date {
	if stage, _ := b.Proc.Stage(t.Stage); stage.HearsOthers() {
		return ReachedDay(t)
	}

	if day := b.MeetingDay(t); !day.IsZero() && day.Before(ReachedDay(t)) {
		return day
	}

	// Reached is the stated day of the step before, or a first day that the workflow has chosen.
	for t.Reached.IsZero() {
		previous, found := b.findPreviousTask(t)
		if !found || !b.isOnlyClicked(previous) || t.OpenedAt.Sub(*previous.ClosedAt) > handoverTime {
			break
		}
		t = previous
	}
	return ReachedDay(t)
}

// findPreviousTask returns the task of the step before t on its branch. It finds none if t follows several branches.
func (b Bounds) findPreviousTask(t record.Task) (record.Task, bool) {
	at := slices.IndexFunc(b.Tasks, func(o record.Task) bool { return o.ID == t.ID })
	for _, o := range slices.Backward(b.Tasks[:max(at, 0)]) {
		isSameRound := o.Stage == t.Stage && o.Round == t.Round
		isLeftToColleague := o.Sign == procedure.Any && o.State == record.TaskClosed
		switch {
		case isSameRound, isLeftToColleague, o.Added != "", o.Stage == procedure.ConfirmationStage:
		case o.Lane == t.Lane, strings.HasPrefix(t.Lane, o.Lane+"."):
			return o, true
		case strings.HasPrefix(o.Lane, t.Lane+"."):
			return record.Task{}, false
		}
	}
	return record.Task{}, false
}

// isOnlyClicked reports whether t was answered as clerical work that decides nothing, and without a day of its own.
func (b Bounds) isOnlyClicked(t record.Task) bool {
	stage, _ := b.Proc.Stage(t.Stage)
	clerical := []procedure.Answer{
		procedure.Submit, procedure.Publish, procedure.CarriedOut, procedure.Paid, procedure.Received,
	}

	switch {
	case t.State != record.TaskDone, !slices.Contains(clerical, t.Answer):
		return false
	case !t.HappenedOn.IsZero(), stage.DayField != "", stage.NoEarlierDay:
		return false
	case stage.Amends != nil, slices.Contains(stage.Writes, procedure.Application): // it changes what is decided on
		return false
	}
	return !stage.HearsOthers() && (stage.Sign == procedure.Single || stage.Sign == procedure.Any)
}

// EarliestDay returns the first day on which the step of an answer may have happened: that of the previous step. It is
// zero if the answer can have no day but today.
func (b Bounds) EarliestDay(t record.Task, option procedure.Option) calendar.Date {
	day := ReachedDay(t)
	if !b.TakesEarlierDay(t, option) || !day.Before(calendar.DateOf(b.Now)) {
		return calendar.Date{}
	}
	return day
}

// TakesEarlierDay reports whether an answer to t records a step that may have been taken before it is typed.
func (b Bounds) TakesEarlierDay(t record.Task, option procedure.Option) bool {
	stage, _ := b.Proc.Stage(t.Stage)
	isReport := t.Set.Period != "" // it is handed in here
	return b.Proc.AllowsEarlierDay(stage, option) && t.IsDeciding() && !isReport
}

// EarliestDayOfTask returns the EarliestDay of the given answer of t or, with NoAnswer, of any.
func (b Bounds) EarliestDayOfTask(t record.Task, answer procedure.Answer) (day calendar.Date) {
	for _, option := range t.Answers() {
		if answer == procedure.NoAnswer || answer == option.Answer {
			day = cmp.Or(day, b.EarliestDay(t, option))
		}
	}
	return day
}
