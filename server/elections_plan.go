package server

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// plansDays tells whether the cases of an intake are planned from one day.
func plansDays(intake procedure.Intake) bool {
	switch intake.(type) {
	case procedure.RecordPlanner, procedure.DayPlanner:
		return true
	}
	return false
}

// planDays plans a case of such an intake, for the day of its form or for another.
func (s *Server) planDays(
	ctx context.Context, cal *calendar.Calendar, c record.Case, form []byte, figures map[string]int64, done map[string]calendar.Date, other calendar.Date,
) (procedure.DayPlan, error) {
	today := calendar.DateOf(s.now())
	planner, fromRecord := s.Intakes[c.Kind].(procedure.RecordPlanner)
	if !fromRecord {
		return s.Intakes[c.Kind].(procedure.DayPlanner).PlanDays(cal, form, figures, done, other, today)
	}
	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return procedure.DayPlan{}, err
	}
	return planner.PlanFrom(cal, form, events, other, today)
}

// stagesDone are the days on which stages ended. The last round says whether a stage is done; in an election, one that closed without an
// answer counts for nothing.
func stagesDone(kind procedure.Procedure, c record.Case, stages []record.Stage) map[string]calendar.Date {
	done := map[string]calendar.Date{"": calendar.DateOf(c.StartedAt)}
	for _, stage := range stages {
		switch {
		case stage.Left == nil:
			delete(done, stage.Stage)
		case stage.Text != "" || kind.Board != procedure.Elections:
			done[stage.Stage] = calendar.DateOf(*stage.Left)
		}
	}
	return done
}

// overdue refuses a stage whose last day by law has passed.
func (s *Server) overdue(ctx context.Context, number, stage string) (procedure.Hindrance, error) {
	kase, err := s.Reader.Case(ctx, everybody, number)
	if err != nil {
		return procedure.Hindrance{}, err
	}
	p, err := s.planned(ctx, kase)
	for _, f := range p.findings {
		if step, _ := p.plan.Step(f.Field); f.Level == procedure.Block && step.Stage == stage && !step.Latest.IsZero() && calendar.DateOf(s.now()).After(step.Latest) {
			return procedure.Hindrance{Code: f.Code, Why: f.Message}, nil
		}
	}
	return procedure.Hindrance{}, err
}
