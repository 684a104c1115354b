package awaited

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// Work that has no deadline still gets an expected day, so that a delay can be noticed. This file computes that day
// from the default periods in the district's rule pack, which is its configurable set of periods and limits.

// The name of the rule pack with the default periods, and the keys of those periods. A case keeps no copy of them, so
// a district's change also applies to running cases.
const (
	Pack         = "general"
	PeriodFigure = "expected_period"
	LongFigure   = "expected_long_period" // for a procedure.Stage that is Lengthy
)

// Planner gives an expected day to what has no deadline, under the rules of one district.
type Planner struct {
	calendar *calendar.Calendar
	figures  map[string]rules.Figure
}

// NewPlanner returns the planner of a district.
func NewPlanner(cal *calendar.Calendar, district rules.District) (Planner, error) {
	pack, err := district.Load(Pack)
	return Planner{calendar: cal, figures: pack.Figures}, err
}

// withDefaultPeriod returns item with its expected day and Basis set. key names the rule figure that gives the working
// days after Since.
func (p Planner) withDefaultPeriod(item Item, key string) Item {
	figure := p.figures[key]
	day, _ := p.calendar.AddWorkdays(calendar.DateOf(item.Since), int(figure.Value))
	item.Basis = procedure.Basis{
		Text: figure.Source.Citation() + "：" + figure.Source.Text,
		Tag:  figure.Source.Tag,
	}
	return item.withExpectedDay(day)
}

// TaskItem returns the item of a task that has no deadline. It is expected one default period after the task was opened
// or transferred. If the latest task of the stage stage.NoLaterThan has a due day, that day applies, but at least one
// working day is allowed. others are the tasks of the case, oldest first.
func (p Planner) TaskItem(t record.Task, stage procedure.Stage, others []record.Task) Item {
	key := PeriodFigure
	if stage.Lengthy {
		key = LongFigure
	}
	item := newTaskItem(t)
	if t.Transferred != nil {
		item.Since = *t.Transferred
	}

	item = p.withDefaultPeriod(item, key)
	latest := item.Day
	for _, other := range others {
		if other.Stage == stage.NoLaterThan && other.Due != nil {
			latest = lastDay(*other.Due)
			if other.Overdue != nil { // Due is then the holder's own
				latest = lastDay(other.Overdue.Due)
			}
		}
	}

	if earliest, _ := p.calendar.AddWorkdays(calendar.DateOf(item.Since), 1); latest.Before(earliest) {
		latest = earliest
	}
	if latest != item.Day {
		item.Basis = procedure.Basis{Text: stage.Undated, Tag: rules.Default}
		return item.withExpectedDay(latest)
	}

	return item
}

// InTimeSince returns the moment from which a task must have opened to be within both default periods at by.
func (p Planner) InTimeSince(by time.Time) time.Time {
	shortest := min(p.figures[PeriodFigure].Value, p.figures[LongFigure].Value)
	day, _ := p.calendar.AddWorkdays(calendar.DateOf(by), -int(shortest))
	return day.Start()
}

// WaitItem returns the item of a wait for an outside body, without a holder. It is expected at the end of the default
// period, or at w.Until if that is later.
func (p Planner) WaitItem(c record.Case, w record.Wait) Item {
	item := newCaseItem(c, Wait, w.Since)
	item.Cause = "wait/" + c.Number + "/" + w.Wait
	item.Stage = w.Wait
	item.Title = wording.WaitSubject(w.For)
	item.Party = w.AwaitedParty
	item.Does = "向" + w.AwaitedParty + "询问进展"
	item = p.withDefaultPeriod(item, PeriodFigure)
	item.Basis = w.Basis
	if w.Until != nil && w.Until.After(item.Due) {
		item.Day = lastDay(*w.Until)
		item.Due = *w.Until
	}
	return item
}

// PauseItem returns the item of a paused clock, without a holder.
func (p Planner) PauseItem(c record.Case, d record.Deadline) Item {
	item := newCaseItem(c, Pause, pausedSince(d.Deadline))
	item.Cause = fmt.Sprintf("clock/%s/%s/%d", c.Number, d.Clock, item.Since.Unix())
	item.Stage = d.Clock
	item.Title = d.Title
	item.Ground = d.Ground
	item.Does = "跟进" + procedure.GroundTitle(d.Ground) + "，取得结果后恢复计时"
	return p.withDefaultPeriod(item, PeriodFigure)
}

// SuspensionItem returns the item of a suspended case, without a holder.
func (p Planner) SuspensionItem(c record.Case) Item {
	item := newCaseItem(c, Suspension, c.Suspended.Since)
	item.Cause = fmt.Sprintf("suspended/%s/%d", c.Number, item.Since.Unix())
	item.Title = "挂起"
	item.Does = "查清原因，解除挂起"
	return p.withDefaultPeriod(item, PeriodFigure)
}

// pausedSince returns the start of the deadline's current pause, or the deadline's own start if it is not paused.
func pausedSince(d calendar.Deadline) time.Time {
	for _, p := range d.Pauses {
		if p.To == nil {
			return p.From
		}
	}
	return d.Anchor
}

// NotBefore returns the item with day as its expected day, if that is later.
func (i Item) NotBefore(day calendar.Date, stage procedure.Stage) Item {
	if !day.After(i.Day) {
		return i
	}
	i.Basis = procedure.Basis{Text: stage.Undated, Tag: rules.Default}
	return i.withExpectedDay(day)
}
