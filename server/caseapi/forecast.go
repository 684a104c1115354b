package caseapi

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/server/rest"
)

// Forecaster simulates the rest of a case (日程推算). A filing without a number stands for a case filed now.
type Forecaster interface {
	Forecast(
		ctx context.Context, f procedure.Filing, form json.RawMessage, assumed []schedule.Assumption,
	) (schedule.Forecast, error)
}

// forecastTimeout is how long a forecast may take.
const forecastTimeout = 20 * time.Second

// Assumptions are the days on which a forecast assumes that each body answers.
type Assumptions struct {
	Assumed []schedule.Assumption `json:"assumed,omitempty" maxItems:"100"`
}

// FormAssumptions are the Assumptions for an application that is not filed yet, with its form.
type FormAssumptions struct {
	Assumptions
	Form json.RawMessage `json:"form"`
}

// forecastCase simulates the rest of an open case that the session sees.
func (s *Service) forecastCase(
	ctx context.Context, request *rest.CaseBody[Assumptions],
) (*rest.Reply[schedule.Forecast], error) {
	kase, err := s.Access.VisibleCase(ctx, request.Number)
	if err != nil {
		return nil, err
	}
	if !kase.State.Open() {
		return nil, procedure.CaseOver()
	}

	filing, form, err := s.Cases.FiledForm(ctx, request.Number)
	if err != nil {
		return nil, err
	}

	return s.runForecast(ctx, filing, form, request.Body.Assumed)
}

// forecastForm validates an application and simulates the case that it would start. Nothing is stored.
func (s *Service) forecastForm(
	ctx context.Context, request *rest.KindBody[FormAssumptions],
) (*rest.Reply[schedule.Forecast], error) {
	kind := procedure.Kind(request.Kind)
	intake, filer, err := s.Cases.IntakeForCheck(ctx, kind)
	if err != nil {
		return nil, err
	}

	form, err := s.Cases.CompleteForm(kind, request.Body.Form)
	if err != nil {
		return nil, err
	}
	if err := s.Cases.ValidateFiling(ctx, intake, form, filer); err != nil {
		return nil, err
	}

	filing, _, err := intake.File(ctx, form, filer, s.Clock.Now())
	if err != nil {
		return nil, err
	}

	return s.runForecast(ctx, filing, form, request.Body.Assumed)
}

// runForecast simulates a case within forecastTimeout. It refuses an assumed day in the past.
func (s *Service) runForecast(
	ctx context.Context, filing procedure.Filing, form json.RawMessage, assumed []schedule.Assumption,
) (*rest.Reply[schedule.Forecast], error) {
	if s.Forecaster == nil {
		return nil, procedure.ErrNotFound
	}
	if slices.ContainsFunc(assumed, s.isInThePast) {
		return nil, procedure.Invalidf("forecast.past", "假定日期不得早于今日。")
	}

	ctx, cancel := context.WithTimeout(ctx, forecastTimeout)
	defer cancel()

	forecast, err := s.Forecaster.Forecast(ctx, filing, form, assumed)
	ranOutOfTime := err != nil && ctx.Err() != nil
	if ranOutOfTime {
		return nil, procedure.Conflictf("forecast.long", "环节过多或系统繁忙，推算未完成。请稍后重试。")
	}
	if err != nil {
		return nil, err
	}

	s.placeOnGraph(context.WithoutCancel(ctx), &forecast, filing)
	return rest.Answer(forecast), nil
}

// isInThePast reports whether an assumption names a day before today.
func (s *Service) isInThePast(assumption schedule.Assumption) bool {
	return assumption.Day.String() < s.Clock.Today()
}

// placeOnGraph ties a forecast to the graph of the filing's procedure. The forecast stays as it is if the procedure has
// no graph or cannot be read.
func (s *Service) placeOnGraph(ctx context.Context, forecast *schedule.Forecast, filing procedure.Filing) {
	proc, _ := s.Cases.ProcedureOf(ctx, filing.Kind, filing.Version)
	if own := proc.ForFiling(filing).Graph; own != nil {
		forecast.PlaceOn(own)
	}
}
