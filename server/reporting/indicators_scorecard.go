package reporting

import (
	"context"
	"reflect"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/server/rest"
)

type scorecardPath struct {
	District string `path:"district" maxLength:"32" doc:"the code of the district, such as XW in the demo"`
}

type scorecardInput struct {
	District string `path:"district" maxLength:"32" doc:"the code of the district, such as XW in the demo"`
	Body     indicators.Scorecard
}

// IndicatorEditing is the scorecard of a district with what its administrator can choose from.
type IndicatorEditing struct {
	Name       string               `json:"name" doc:"the name of the district"`
	Sheet      indicators.Scorecard `json:"sheet"`
	Default    []indicators.System  `json:"default"`
	Procedures []IndicatorProcedure `json:"procedures"`
	Registers  []record.Register    `json:"registers"`
}

// IndicatorProcedure is a procedure that can be a source.
type IndicatorProcedure struct {
	Kind   procedure.Kind   `json:"kind"`
	Name   string           `json:"name"`
	Stages []IndicatorStage `json:"stages" doc:"the stages with more than one answer"`
}

// IndicatorStage is a stage whose answers can be counted.
type IndicatorStage struct {
	Name    string             `json:"name"`
	Title   string             `json:"title"`
	Options []procedure.Option `json:"options"`
}

// findGovernedDistrict returns the district with code. It refuses any other kind of unit, and a unit outside the
// administrator's area.
func (s *Service) findGovernedDistrict(ctx context.Context, code string) (record.Unit, error) {
	u, err := s.Access.GovernedUnit(ctx, code)
	if err == nil && !u.IsDistrict() {
		err = procedure.Errorf(procedure.NotFound, "district.not_found", "%s不是区级单位：指标由各区统一设定。", u.Name)
	}
	return u, err
}

// getScorecard returns a district's scorecard, with the procedures and registers that can be its sources.
func (s *Service) getScorecard(
	ctx context.Context, in *scorecardPath,
) (*rest.Reply[IndicatorEditing], error) {
	district, err := s.findGovernedDistrict(ctx, in.District)
	if err != nil {
		return nil, err
	}

	v := IndicatorEditing{Name: district.Name, Default: indicators.Default(district.Code).Systems}
	if v.Sheet, err = s.Indicators.Scorecard(ctx, district.Code); err != nil {
		return nil, err
	}
	if v.Registers, err = s.Registers.Registers(ctx, record.AllEntries, district.Code); err != nil {
		return nil, err
	}

	for _, p := range s.Cases.Catalog() {
		if p.District != "" && p.District != district.Code { // a retired one stays: its cases still count
			continue
		}
		choice := IndicatorProcedure{Kind: p.Kind, Name: p.Name}
		for _, stage := range p.Stages {
			if len(stage.Options) > 1 {
				choice.Stages = append(choice.Stages, IndicatorStage{
					Name:    stage.Name,
					Title:   stage.Title,
					Options: stage.Options,
				})
			}
		}
		v.Procedures = append(v.Procedures, choice)
	}

	return rest.Answer(v), nil
}

func (s *Service) saveScorecard(ctx context.Context, in *scorecardInput) (*rest.Done, error) {
	district, err := s.findGovernedDistrict(ctx, in.District)
	if err != nil {
		return nil, err
	}

	catalog := s.Cases.Catalog()
	scorecard, err := in.Body.Normalize(catalog)
	if err != nil {
		return nil, err
	}

	// The store refuses unless this is still the version that the scorecard replaces, so the changes are
	// those that take place.
	before, err := s.Indicators.Scorecard(ctx, district.Code)
	if err != nil {
		return nil, err
	}
	if reflect.DeepEqual(before, scorecard) {
		return &rest.Done{}, nil
	}

	return &rest.Done{}, s.Indicators.SaveScorecard(ctx, district, scorecard,
		indicators.Changes(before, scorecard, catalog))
}
