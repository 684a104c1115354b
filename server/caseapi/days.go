package caseapi

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// CaseDays is the timeline of a case that is planned from a key date.
type CaseDays struct {
	Line     []dayplan.DayMark   `json:"line"`
	Findings []procedure.Finding `json:"findings" doc:"the legal objections to the days as they stand"`
}

// caseDays returns the done and planned days of a case's steps. It returns not found if the procedure does
// not plan by dates.
func (s *Service) caseDays(ctx context.Context, in *rest.CasePath) (*rest.Reply[CaseDays], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if s.Cases.Intakes[kase.Kind].PlanDays == nil {
		return nil, procedure.Errorf(procedure.NotFound, "case.unplanned", "本办件暂无日程计划。")
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	days, err := s.Cases.DayPlans().Schedule(ctx, cal, kase, calendar.Date{})
	if err != nil {
		return nil, err
	}

	kind, _ := s.Cases.Procedure(kase.Kind)
	waits, err := s.Reader.CaseWaits(ctx, in.Number)
	line := markProgress(kind, days.Line, days.Desk.Tasks, waits, calendar.DateOf(s.Clock.Now()))
	if err != nil || kase.ClosedAt == nil {
		return rest.Answer(CaseDays{Line: line, Findings: days.Plan.Findings}), err
	}

	noted, err := s.Cases.WithResultNotes(ctx, kase)
	if err != nil {
		return nil, err
	}
	kase = noted[0]
	if kase.State == procedure.Completed {
		if kase.ResultNote != "" { // the finished steps alone would suggest that their result stands
			line = append(line, markEnd(kase))
		}
		return rest.Answer(CaseDays{Line: line, Findings: days.Plan.Findings}), nil
	}

	copies, err := s.Cases.Reader.CaseCopies(ctx, in.Number)
	return rest.Answer(CaseDays{Line: truncateAtEnd(line, kase, copies), Findings: []procedure.Finding{}}), err
}

// markEnd returns the last mark of a closed case's timeline, which states its result.
func markEnd(c record.Case) dayplan.DayMark {
	return dayplan.DayMark{
		DayStep: schedule.DayStep{Key: "end", Title: c.NotedResult(), Day: calendar.DateOf(*c.ClosedAt)},
		State:   "done",
	}
}

// truncateAtEnd removes from the timeline of a case that ended early the steps that it never reached, and appends a
// mark for the end. That mark's Risk says what remains to be done. Its text comes from the copy (抄送, a message for
// information) that the system sent on the closing day, unless that is a report to finance.
func truncateAtEnd(line []dayplan.DayMark, c record.Case, copies []record.Copy) []dayplan.DayMark {
	end := markEnd(c)
	for _, told := range copies {
		if told.From == procedure.SystemEngine.Title() && calendar.DateOf(told.At) == end.Day &&
			told.To.Role != procedure.PurchaseOffice {
			end.Risk = told.Why
		}
	}
	line = slices.DeleteFunc(line, func(m dayplan.DayMark) bool {
		return (m.State != "done" && m.State != "held") || m.Day.After(end.Day)
	})
	return append(line, end)
}

// markProgress returns a plan's timeline with the current state of each step. A step with an open task is moved to the
// task's due day, and an open task that the plan lacks is added. Each suspension by a remedy is added too, and while
// one lasts the steps without a task are marked as held.
func markProgress(
	kind procedure.Procedure, plan []dayplan.DayMark, tasks []record.Task, waits []record.Wait, today calendar.Date,
) []dayplan.DayMark {
	line, held := slices.Clone(plan), false
	for _, t := range tasks {
		day, err := calendar.ParseDate(t.Day)
		if !t.Unfinished() || err != nil ||
			slices.ContainsFunc(line, func(m dayplan.DayMark) bool { return m.Stage == t.Stage }) {
			continue
		}
		stage, _ := kind.Stage(t.Stage)
		line = append(line, dayplan.DayMark{
			DayStep: schedule.DayStep{
				Key:   t.ID,
				Title: t.Title,
				Stage: t.Stage,
				Day:   day,
				Basis: cmp.Or(t.Basis, stage.Basis),
			},
			State: "running",
		})
	}

	for _, w := range waits {
		if w.What != procedure.WaitRemedy {
			continue
		}
		m := dayplan.DayMark{
			DayStep: schedule.DayStep{Key: "held-" + w.Wait, Day: calendar.DateOf(w.Since), Basis: w.Basis},
			State:   "held",
		}
		m.Title = w.For + "前暂停办理"
		if w.Closed != nil {
			m.Title += "，至" + calendar.DateOf(*w.Closed).Long()
		}
		line, held = append(line, m), held || w.Closed == nil
	}

	for i := range line {
		m := &line[i]
		if m.Stage == "" && m.State == "done" && m.Day.After(today) {
			m.State = "coming" // a right that others still have, however far the case has come
		}
		if m.State == "done" || m.Stage == "" {
			continue
		}

		at := slices.IndexFunc(tasks, func(t record.Task) bool { return t.Stage == m.Stage && t.Unfinished() })
		switch {
		case at >= 0:
			m.State = "running"
			if due, err := calendar.ParseDate(tasks[at].Day); err == nil {
				m.Day = due
			}
			if tasks[at].Card == procedure.CardYellow {
				m.Risk = "即将到期"
			}
			if m.Day.Before(today) {
				m.State = "late"
			}
		case held:
			m.State = "held"
		}
	}

	slices.SortStableFunc(line, func(a, b dayplan.DayMark) int { return a.Day.Compare(b.Day) })
	return line
}
