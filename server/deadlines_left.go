package server

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// CaseRow is a case with what is left of its nearest deadline.
type CaseRow struct {
	record.Case
	Left *procedure.TimeLeft `json:"left,omitempty" doc:"of the nearest deadline, in its unit"`
}

// DeadlineView is a clock of a case with what is left of it.
type DeadlineView struct {
	record.Deadline
	Left *procedure.TimeLeft `json:"left,omitempty" doc:"while it runs"`
}

// WaitView is a wait of a case with what is left of it.
type WaitView struct {
	record.Wait
	Left *procedure.TimeLeft `json:"left,omitempty" doc:"while it has an end"`
}

func waitViews(waits []record.Wait, now time.Time) []WaitView {
	views := make([]WaitView, len(waits))
	for i, w := range waits {
		views[i].Wait = w
		if w.Closed == nil && w.Until != nil {
			views[i].Left = procedure.DaysLeft(*w.Until, now)
		}
	}
	return views
}

// left is what is left of the deadline of an open task: of its day, or of the moment where that is known.
func (s *Server) left(unit calendar.Unit, day string, due *time.Time, provisional bool, cal *calendar.Calendar) *calendar.Left {
	last, err := calendar.ParseDate(day)
	switch {
	case err != nil && due == nil:
		return nil
	case err != nil:
		last = calendar.DateOf(due.Add(-1))
	case due == nil:
		end := last.End()
		due = &end
	}
	d := calendar.Deadline{Day: last, Due: *due, Provisional: provisional || unit == calendar.Workday && !cal.Loaded(last.Year),
		Rule: calendar.Rule{Period: calendar.Period{Unit: unit}}}
	l := d.Left(cal, s.now())
	return &l
}

func sayLeft(l *calendar.Left, card string) *procedure.TimeLeft {
	if l == nil {
		return nil
	}
	said := procedure.SayLeft(*l, card)
	return &said
}

// taskLeft is what is left of a task's deadline.
func (s *Server) taskLeft(t record.Task, cal *calendar.Calendar) *calendar.Left {
	stage, _ := s.procedureAt(t).Stage(t.Stage)
	return s.left(stage.UnitUntil(t.Due), t.Day, t.Due, known(cal, t).Provisional, cal)
}

// delay is how late the stage of a task is that reached its holder after the deadline; nil for any other.
func (s *Server) delay(t record.Task, cal *calendar.Calendar) *procedure.Delay {
	if t.Overdue == nil {
		return nil
	}
	t.Due, t.Day = &t.Overdue.Due, t.Overdue.Day
	return &procedure.Delay{By: t.Overdue.By, Left: s.taskLeft(t, cal)}
}

// caseLeft is what is left of the nearest deadline of a case, whose row names the stage by its title.
func (s *Server) caseLeft(c record.Case, cal *calendar.Calendar) *procedure.TimeLeft {
	var stage procedure.Stage
	if kind, ok := s.catalogued(c.Kind); ok {
		if i := slices.IndexFunc(kind.Stages, func(s procedure.Stage) bool { return s.Title == c.NextTitle }); i >= 0 {
			stage = kind.Stages[i]
		}
	}
	return sayLeft(s.left(stage.UnitUntil(c.NextDue), c.NextDay, c.NextDue, false, cal), c.Card)
}

// caseRows are cases as lists show them. While nobody has a task, a case waits for a time to end or for people outside: the row names
// that, as the page of the case does.
func (s *Server) caseRows(ctx context.Context, cases []record.Case) ([]CaseRow, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	var idle []string
	for _, c := range cases {
		if c.OpenTasks == 0 && c.ClosedAt == nil {
			idle = append(idle, c.Number)
		}
	}
	waits, err := s.Reader.OpenWaits(ctx, idle)
	if err != nil {
		return nil, err
	}
	rows := make([]CaseRow, 0, len(cases))
	for _, c := range cases {
		kind, _ := s.catalogued(c.Kind)
		c.StateName = kind.StateName(c.State)
		row := CaseRow{Case: c, Left: s.caseLeft(c, cal)}
		if i := slices.IndexFunc(waits, func(w record.Wait) bool { return w.Case == c.Number }); i >= 0 {
			row.wait(waits[i], s.now())
		}
		rows = append(rows, row)
	}
	return rows, nil
}

func (r *CaseRow) wait(w record.Wait, now time.Time) {
	if r.NextTitle, r.NextWho = w.For, w.Court; w.Court == procedure.Time {
		r.NextWho = w.For
	}
	if w.Until != nil {
		r.NextDue, r.NextDay, r.Left = w.Until, calendar.DateOf(w.Until.Add(-1)).String(), procedure.DaysLeft(*w.Until, now)
	}
}

// deadlineView is a clock with what is left of it while it runs.
func (s *Server) deadlineView(d record.Deadline, cal *calendar.Calendar) DeadlineView {
	v := DeadlineView{Deadline: d}
	if d.State == "running" && !d.Deadline.Open && !d.Deadline.Day.IsZero() {
		unit := d.Deadline.Rule.Period.Unit
		if unit == "" {
			unit = calendar.Workday
		}
		v.Left = sayLeft(s.left(unit, d.Deadline.Day.String(), &d.Deadline.Due, d.Deadline.Provisional, cal), "")
	}
	return v
}
