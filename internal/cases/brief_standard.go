package cases

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// warnOfNewStandard warns a stage that would judge a case by a standard that has been replaced.
func (s *Service) warnOfNewStandard(ctx context.Context, c record.Case, stage string) (procedure.Findings, error) {
	inForce, _ := s.Procedure(c.Kind)
	if inForce.Definition == "" || inForce.Version <= c.Version {
		return nil, nil
	}
	old, err := s.Definitions.Published(ctx, c.Kind, c.Version)
	if old == nil {
		return nil, err
	}
	next, err := s.Definitions.Published(ctx, c.Kind, inForce.Version)
	if next == nil {
		return nil, err
	}
	standard := next.StandardSince(old)
	if standard == nil {
		return nil, nil
	}
	warning := standard.WarningAt(stage)
	order, err := s.Definitions.Migration(ctx, c.Kind)
	appliesLater := order.State == record.MigrationRunning && order.From.After(calendar.DateOf(s.Clock.Now()))
	if err != nil || warning == "" || appliesLater {
		return nil, err
	}
	return procedure.Findings{{Level: procedure.Warn, Code: "standard.outdated", Message: warning}}, nil
}
