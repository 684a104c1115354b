package cases

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/standing"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// This file prepares a case's deadlines for display. A deadline is provisional (暂定) if it was computed for a year
// whose public holidays were not loaded yet.

// clearProvisional returns the task without its provisional (暂定) mark if cal has the holidays of its deadline's year.
func clearProvisional(cal *calendar.Calendar, t record.Task) record.Task {
	if d, err := calendar.ParseDate(t.Day); err == nil && cal.Loaded(d.Year) {
		t.Provisional = false
	}
	return t
}

// refreshProvisional recomputes a running provisional (暂定) deadline with cal, so that it becomes firm once
// its holidays are loaded. It never moves the last day: it returns d unchanged if that day would move, or if d
// is firm or not running.
func refreshProvisional(cal *calendar.Calendar, d record.Deadline) (record.Deadline, error) {
	if !d.Deadline.Provisional || d.State != "running" {
		return d, nil
	}
	if procedure.IsAnnouncedClock(d.Clock) || d.Deadline.Rule.Period.N == 0 {
		d.Deadline.Provisional = !cal.Loaded(d.Deadline.Day.Year)
		return d, nil
	}
	next, err := cal.Deadline(d.Deadline.Anchor, d.Deadline.Rule, d.Deadline.Pauses)
	if err == nil && next.Day == d.Deadline.Day {
		d.Deadline = next
	}
	return d, err
}

// Deadlines returns a case's deadlines for display. It recomputes provisional ones, and paused ones, whose stored
// day omits the pause.
func (s *Service) Deadlines(ctx context.Context, number string) ([]record.Deadline, error) {
	deadlines, err := s.Reader.CaseDeadlines(ctx, number)
	if err != nil {
		return nil, err
	}
	return s.prepareDeadlinesForDisplay(ctx, number, deadlines)
}

// loadClocks returns the deadlines of some clocks of a case for display.
func (s *Service) loadClocks(ctx context.Context, number string, clocks ...string) ([]record.Deadline, error) {
	var deadlines []record.Deadline
	for _, clock := range clocks {
		found, err := s.Reader.ClockDeadlines(ctx, number, clock)
		if err != nil {
			return nil, err
		}
		deadlines = append(deadlines, found...)
	}
	return s.prepareDeadlinesForDisplay(ctx, number, deadlines)
}

// listClocksOfAnswers returns the clock of a task, and those of the stages that its answers lead to, which may be
// running already.
func (loaded Loaded) listClocksOfAnswers(t record.Task) []string {
	clocks := []string{t.Clock}
	for _, option := range t.Options {
		for _, name := range option.Then {
			if next, _ := loaded.Proc.Stage(name); next.Clock != "" {
				clocks = record.AppendOnce(clocks, next.Clock)
			}
		}
	}
	return clocks
}

// prepareDeadlinesForDisplay changes deadlines in place and returns them: it names the awaited applicant, and
// recomputes provisional and paused deadlines. It stores nothing.
func (s *Service) prepareDeadlinesForDisplay(
	ctx context.Context, number string, deadlines []record.Deadline,
) (_ []record.Deadline, err error) {
	for i, d := range deadlines {
		if d.WaitFor == procedure.Applicant {
			if deadlines[i].WaitFor, err = s.awaitedApplicant(ctx, number); err != nil {
				return nil, err
			}
		}

		if d.State == "running" && d.Deadline.Provisional {
			cal, err := s.Reader.Calendar(ctx, "")
			if err != nil {
				return nil, err
			}
			if deadlines[i], err = refreshProvisional(cal, deadlines[i]); err != nil {
				return nil, err
			}
		}

		if d.State != "paused" || d.Deadline.Anchor.IsZero() || d.Deadline.Rule.Period.N == 0 {
			continue
		}
		cal, err := s.Reader.Calendar(ctx, d.Deadline.CalendarVersion)
		if err != nil {
			return nil, err
		}

		deadlines[i].Deadline, err = cal.Recount(d.Deadline)
		if err != nil {
			return nil, err
		}
	}
	return deadlines, nil
}

// awaitedApplicant returns the name of the unit that filed a case, or of the person whose own case it is. The caller
// has checked the scope.
func (s *Service) awaitedApplicant(ctx context.Context, number string) (string, error) {
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if kase.IsPersonal() {
		return cmp.Or(kase.InitiatorName, "申请人"), err
	}
	return cmp.Or(kase.UnitName, procedure.Applicant), err
}

// DeadlineView is a clock of a case with its remaining time.
type DeadlineView struct {
	record.Deadline
	Left      *wording.TimeLeft `json:"left,omitempty" doc:"the time left, while the clock runs"`
	StateName string            `json:"state_name,omitempty" doc:"the state in words, only in a case's detail: whether the clock runs, and else whether the deadline was kept"`
}

// WaitView is a wait of a case with its remaining time.
type WaitView struct {
	record.Wait
	Left   *wording.TimeLeft       `json:"left,omitempty" doc:"the time left, while the wait has an end"`
	Party  *procedure.AwaitedParty `json:"party,omitempty" doc:"the party that acts during a wait for time, if the procedure names anybody"`
	Begins string                  `json:"begins,omitempty" doc:"the civil day of the beginning, if the case waits for something to begin"`
}

func waitViews(p procedure.Procedure, waits []record.Wait, now time.Time) []WaitView {
	views := make([]WaitView, len(waits))
	for i, w := range waits {
		views[i].Wait = w
		if party, named := p.Awaits[w.What]; named {
			views[i].Party = &party
		}
		views[i].Begins = standing.FindBeginning(p, w)
		if w.Closed == nil && w.Until != nil {
			views[i].Left = wording.DaysLeft(*w.Until, now)
		}
	}
	return views
}

// timeLeft returns the time left, counted in unit, until due or, if due is nil, until the end of day (a date).
// Without both it is nil.
func (s *Service) timeLeft(
	unit calendar.Unit, day string, due *time.Time, provisional bool, cal *calendar.Calendar,
) *calendar.Left {
	last, err := calendar.ParseDate(day)
	switch {
	case err != nil && due == nil:
		return nil
	case err != nil:
		last = calendar.DateOf(due.Add(-1))
	case due == nil:
		due = new(last.End())
	}

	d := calendar.Deadline{
		Day:         last,
		Due:         *due,
		Provisional: provisional || (unit == calendar.Workday && !cal.Loaded(last.Year)),
		Rule:        calendar.Rule{Period: calendar.Period{Unit: unit}},
	}
	return new(timeLeftAt(d, cal, s.Clock.Now()))
}

// timeLeftAt returns the time remaining to a deadline. If only days off remain, it counts calendar days, so that a
// deadline on Sunday is not shown as due on Friday.
func timeLeftAt(d calendar.Deadline, cal *calendar.Calendar, now time.Time) calendar.Left {
	l := d.Left(cal, now)
	if days := calendar.DateOf(now).DaysUntil(d.Day); l.Unit == calendar.Workday && l.N == 0 && days > 0 {
		l.Unit, l.N = calendar.Day, days
	}
	return l
}

// FormatTimeLeft formats a remaining time for display, or returns nil for nil. card is the yellow or red card
// that applies, or "".
func FormatTimeLeft(l *calendar.Left, card string) *wording.TimeLeft {
	if l == nil {
		return nil
	}
	return new(wording.FormatTimeLeft(*l, card))
}

// TaskLeft returns the time remaining to a task's deadline, or nil if it has none.
func (s *Service) TaskLeft(t record.Task, cal *calendar.Calendar) *calendar.Left {
	stage, _ := s.ProcedureOfTask(t).Stage(t.Stage)
	return s.timeLeft(stage.UnitUntil(t.Due), t.Day, t.Due, clearProvisional(cal, t).Provisional, cal)
}

// inheritedDelay returns how late t's stage is, if the stage was already overdue when t reached its holder.
// Otherwise it returns nil.
func (s *Service) inheritedDelay(t record.Task, cal *calendar.Calendar) *wording.Delay {
	if t.Overdue == nil {
		return nil
	}
	t.Due, t.Day = &t.Overdue.Due, t.Overdue.Day
	return &wording.Delay{
		By:        t.Overdue.By,
		Left:      s.TaskLeft(t, cal),
		OnLastDay: t.Overdue.OnLastDay,
		Suspended: t.Overdue.Suspended,
	}
}

// CaseLeft returns the time left to c's nearest deadline, in the time unit of the stage titled c.NextTitle, or nil
// if c has no deadline.
func (s *Service) CaseLeft(c record.Case, cal *calendar.Calendar) *wording.TimeLeft {
	var stage procedure.Stage
	if kind, ok := s.Procedure(c.Kind); ok {
		title := cmp.Or(renamedStages[c.NextTitle], c.NextTitle)
		isNext := func(s procedure.Stage) bool { return s.Title == title }
		if i := slices.IndexFunc(kind.Stages, isNext); i >= 0 {
			stage = kind.Stages[i]
		}
	}
	return FormatTimeLeft(s.timeLeft(stage.UnitUntil(c.NextDue), c.NextDay, c.NextDue, false, cal), c.Card)
}

func (s *Service) deadlineView(d record.Deadline, cal *calendar.Calendar) DeadlineView {
	v := DeadlineView{Deadline: d}
	if d.State == "running" && !d.Deadline.Open && !d.Deadline.Day.IsZero() {
		unit := cmp.Or(d.Deadline.Rule.Period.Unit, calendar.Workday)
		v.Left = FormatTimeLeft(s.timeLeft(unit, d.Deadline.Day.String(), &d.Deadline.Due, d.Deadline.Provisional, cal),
			"")
	}
	return v
}

// ClockTime formats a time for display: 10月12日（周一） 09:00, with the year if it is not that of now.
func ClockTime(t, now time.Time) string {
	return calendar.DateOf(t).Seen(now) + t.In(calendar.Zone).Format(" 15:04")
}
