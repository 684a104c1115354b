// Package dayplan computes the dates of a case that all follow from one key date, such as election day, and marks each
// as done, late or coming.
//
// Begin with [Service.Schedule].
package dayplan

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
)

// Service computes schedules.
type Service struct {
	Cases   Cases
	Reader  Reader
	Intakes map[procedure.Kind]hook.Intake
	Clock   clock.Clock
}

// Cases is the part of the case service that this package calls.
type Cases interface {
	FiledForm(ctx context.Context, number string) (procedure.Filing, []byte, error)
	Procedure(kind procedure.Kind) (procedure.Procedure, bool)
}

// Reader is the part of the store that this package reads.
type Reader interface {
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
}

// stageEndDays returns the LastEndDays of a schedule, and the day of filing under "". In an election, a round that
// ended without an answer does not count.
func stageEndDays(kind procedure.Procedure, c record.Case, desk record.Desk) map[string]calendar.Date {
	counted := slices.DeleteFunc(slices.Clone(desk.Stages), func(round record.Stage) bool {
		return kind.Board == procedure.Elections && round.Left != nil && round.Text == ""
	})
	done := LastEndDays(counted, desk.Tasks)
	done[""] = calendar.DateOf(c.StartedAt)
	return done
}

// LastEndDays returns the day on which each stage last ended, by name. A stage that is open again is left out. rounds
// are in the order in which they were entered.
func LastEndDays(rounds []record.Stage, tasks []record.Task) map[string]calendar.Date {
	days := map[string]calendar.Date{}
	for _, round := range rounds {
		delete(days, round.Stage)
		if round.Left != nil {
			days[round.Stage] = realEndDay(round, tasks)
		}
	}
	return days
}

// realEndDay returns the day on which a round has ended: the earlier day that its last answer names, or else the day
// of entry.
func realEndDay(round record.Stage, tasks []record.Task) calendar.Date {
	entered := calendar.DateOf(*round.Left)
	for _, t := range slices.Backward(tasks) {
		isOfRound := t.Stage == round.Stage && t.Round == round.Round
		if isOfRound && t.State == record.TaskDone && calendar.DateOf(*t.ClosedAt) == entered {
			return cmp.Or(t.HappenedOn, entered)
		}
	}
	return entered
}

// DayMark is one date of a case's schedule, set by law or by the plan, with its status.
type DayMark struct {
	schedule.DayStep
	State string `json:"state" enum:"done,late,today,coming,running,held,failed,skipped" doc:"the state of the step. running: somebody has the task; held: it waits for a linked case or a result; failed: the vote was not valid; skipped: not needed"`
	Risk  string `json:"risk,omitempty" doc:"the legal objection to the day as it stands"`
}

// Schedule is the plan of a case whose dates all follow from one key date, with the inputs of the computation.
type Schedule struct {
	Plan  schedule.DayPlan
	Line  []DayMark
	Done  map[string]calendar.Date // the day on which each stage really ended
	Desk  record.Desk
	Filed procedure.Filing
	Form  []byte
}

// Schedule computes all dates of a case from the key date in its form, such as election day; a non-zero other
// replaces that date. It stores nothing. The case's intake must have PlanDays, and the caller must have checked
// that the user sees the case.
func (s Service) Schedule(
	ctx context.Context, cal *calendar.Calendar, c record.Case, other calendar.Date,
) (out Schedule, err error) {
	if out.Desk, err = s.Reader.CaseDesk(ctx, access.Everything, c.Number); err != nil {
		return out, err
	}
	if out.Filed, out.Form, err = s.Cases.FiledForm(ctx, c.Number); err != nil {
		return out, err
	}

	kind, _ := s.Cases.Procedure(c.Kind)
	out.Done = stageEndDays(kind, c, out.Desk)
	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return out, err
	}

	today := calendar.DateOf(s.Clock.Now())
	out.Plan, err = s.Intakes[c.Kind].PlanDays(schedule.Planning{
		Calendar: cal,
		Filed:    out.Filed,
		Form:     out.Form,
		Events:   events,
		Done:     out.Done,
		Other:    other,
		Today:    today,
	})

	out.Line = markDays(out.Plan, out.Done, today)
	return out, err
}

// markDays returns a plan's steps sorted by day, each with its state (done, late, today, coming) and the plan's warning
// about it (Risk). done is the result of stageEndDays. A step without a stage is done once its day has passed or a
// later stage has finished.
func markDays(plan schedule.DayPlan, done map[string]calendar.Date, today calendar.Date) []DayMark {
	steps := plan.Steps
	last := -1
	for i, s := range steps {
		if _, ok := done[s.Stage]; ok && s.Stage != "" {
			last = i
		}
	}

	line := make([]DayMark, 0, len(steps))
	for i, s := range steps {
		_, finished := done[s.Stage]
		if s.Stage == "" { // a first step on the day of filing is the filing itself
			finished = i == 0 && s.Day == done[""]
		}
		if s.Done != nil {
			finished = *s.Done
		}

		m := DayMark{DayStep: s, State: "coming"}
		isOvertaken := s.Stage == "" && i < last && s.Done == nil
		hasPassed := s.Stage == "" && s.Day.Before(today)
		switch {
		case finished || isOvertaken || hasPassed:
			m.State = "done"
		case s.Day.Before(today):
			m.State = "late"
		case s.Day == today:
			m.State = "today"
		}

		j := slices.IndexFunc(plan.Findings, func(f procedure.Finding) bool {
			return f.Field == s.Key && f.Level != procedure.Fine
		})
		if j >= 0 && m.State != "done" {
			m.Risk = plan.Findings[j].Message
		}

		line = append(line, m)
	}

	slices.SortStableFunc(line, func(a, b DayMark) int { return a.Day.Compare(b.Day) })
	return line
}
