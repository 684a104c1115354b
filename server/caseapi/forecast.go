package caseapi

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Forecaster simulates the rest of a case (试算). A filing without a number stands for a case filed now.
type Forecaster interface {
	Forecast(
		ctx context.Context, f procedure.Filing, form json.RawMessage, assumed []procedure.Assumption,
	) (procedure.Forecast, error)
}

// forecastTimeout is how long a forecast may take.
const forecastTimeout = 20 * time.Second

// Assumptions are the days on which a forecast assumes that each body answers.
type Assumptions struct {
	Assumed []procedure.Assumption `json:"assumed,omitempty" maxItems:"100"`
}

// FormAssumptions are the Assumptions for an application that is not filed yet, with its form.
type FormAssumptions struct {
	Assumptions
	Form json.RawMessage `json:"form"`
}

// forecastCase simulates the rest of an open case that the session sees.
func (s *Service) forecastCase(
	ctx context.Context, in *rest.CaseBody[Assumptions],
) (*rest.Reply[procedure.Forecast], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if !kase.State.Open() {
		return nil, procedure.CaseOver()
	}
	filing, form, err := s.Cases.FiledForm(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	return s.runForecast(ctx, filing, form, in.Body)
}

// forecastForm validates an application and simulates the case that it would start. Nothing is stored.
func (s *Service) forecastForm(
	ctx context.Context, in *rest.KindBody[FormAssumptions],
) (*rest.Reply[procedure.Forecast], error) {
	intake, who, err := s.Cases.IntakeForCheck(ctx, procedure.Kind(in.Kind))
	if err != nil {
		return nil, err
	}
	if err := s.Cases.ValidateFiling(ctx, intake, in.Body.Form, who); err != nil {
		return nil, err
	}
	filing, _, err := intake.File(ctx, in.Body.Form, who, s.Clock.Now())
	if err != nil {
		return nil, err
	}
	return s.runForecast(ctx, filing, in.Body.Form, in.Body.Assumptions)
}

// runForecast simulates a case within forecastTimeout. It refuses an assumed day in the past.
func (s *Service) runForecast(
	ctx context.Context, filing procedure.Filing, form json.RawMessage, a Assumptions,
) (*rest.Reply[procedure.Forecast], error) {
	if s.Forecaster == nil {
		return nil, procedure.ErrNotFound
	}
	if slices.ContainsFunc(a.Assumed, func(one procedure.Assumption) bool {
		return one.Day.String() < s.Clock.Today()
	}) {
		return nil, procedure.Invalidf("forecast.past", "假设的日期不能早于今天。")
	}

	ctx, cancel := context.WithTimeout(ctx, forecastTimeout)
	defer cancel()
	f, err := s.Forecaster.Forecast(ctx, filing, form, a.Assumed)
	if err != nil && ctx.Err() != nil {
		err = procedure.Conflictf("forecast.long", "这件事的步骤太多，或者系统正忙，没有算完。请稍后再试。")
	}
	if p, _ := s.Cases.ProcedureOf(context.WithoutCancel(ctx), filing.Kind, filing.Version); p.Graph != nil {
		f.PlaceOn(p.Graph)
	}

	return rest.Answer(f), err
}
