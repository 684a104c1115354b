package cases

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An office does not always act in the order of the tasks. It may pay after the meeting, and before a clerk has
// published the meeting's decision here. This file finds how far before its task a step may be dated: back over the
// clerical steps that were only clicked, and never over a decision, a wait, or a step that has stated its own day. A
// meeting may also have been held while the departments' review was still open here: see firstDayOfMeeting.

// DaysBeforeTask says that an answer may name a day on which the case had not yet reached its task.
type DaysBeforeTask struct {
	EarliestDay calendar.Date `json:"earliest_day" doc:"the first day that the answer may name: that of the decision, or of the end of the wait, on which its step rests"`
	ReachedDay  calendar.Date `json:"reached_day" doc:"the day on which the case reached the task. The user should be warned of an earlier one"`
	DayField    string        `json:"day_field,omitempty" doc:"the field of the form that holds the day of the step. Send an earlier day in it as happened too"`
}

// handoverTime is the longest time between the end of a task and the opening of the next, unless the case has waited.
const handoverTime = time.Hour

// reachedDay returns the day on which the case reached t.
func reachedDay(t record.Task) calendar.Date { return cmp.Or(t.Reached, calendar.DateOf(t.OpenedAt)) }

// daysBeforeTask returns the days before t that the answer option may name as its earlier day, or nil.
func (loaded Loaded) daysBeforeTask(t record.Task, option procedure.Option) *DaysBeforeTask {
	if !loaded.takesEarlierDay(t, option) {
		return nil
	}
	days := DaysBeforeTask{EarliestDay: loaded.FirstDayOfStep(t), ReachedDay: reachedDay(t)}
	if !days.EarliestDay.Before(days.ReachedDay) {
		return nil
	}

	if loaded.takesForm(t) && option.TakesForm() {
		stage, _ := loaded.Proc.Stage(t.Stage)
		days.DayField = stage.DayField
	}
	return &days
}

// firstDayOfAnswer returns the first day of daysBeforeTask for the given answer of t or, with NoAnswer, for any. It is
// zero if there is none.
func (loaded Loaded) firstDayOfAnswer(t record.Task, answer procedure.Answer) calendar.Date {
	for _, option := range t.Answers() {
		isAsked := answer == procedure.NoAnswer || answer == option.Answer
		if days := loaded.daysBeforeTask(t, option); isAsked && days != nil {
			return days.EarliestDay
		}
	}
	return calendar.Date{}
}

// FirstDayOfStep returns the first day on which the step of t can have been taken.
func (loaded Loaded) FirstDayOfStep(t record.Task) calendar.Date {
	if stage, _ := loaded.Proc.Stage(t.Stage); stage.HearsOthers() {
		return reachedDay(t)
	}

	if day := loaded.firstDayOfMeeting(); loaded.isMeetingTask(t) && !day.IsZero() && day.Before(reachedDay(t)) {
		return day
	}

	// Reached is the stated day of the step before, or a first day that the workflow has chosen.
	for t.Reached.IsZero() {
		previous, found := loaded.findPreviousTask(t)
		if !found || !loaded.isOnlyClicked(previous) || t.OpenedAt.Sub(*previous.ClosedAt) > handoverTime {
			break
		}
		t = previous
	}
	return reachedDay(t)
}

// findPreviousTask returns the task of the step before t on its branch. It finds none if t follows several branches.
func (loaded Loaded) findPreviousTask(t record.Task) (record.Task, bool) {
	at := slices.IndexFunc(loaded.Tasks, func(o record.Task) bool { return o.ID == t.ID })
	for _, o := range slices.Backward(loaded.Tasks[:max(at, 0)]) {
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
func (loaded Loaded) isOnlyClicked(t record.Task) bool {
	stage, _ := loaded.Proc.Stage(t.Stage)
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
