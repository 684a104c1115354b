package cases

import (
	"context"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// warnOfNewStandard returns a warning for the holder of a task who would judge the case by an outdated standard, that
// is, by figures that a newer version of the procedure has replaced.
func (s *Service) warnOfNewStandard(ctx context.Context, c record.Case, stage string) (procedure.Findings, error) {
	inForce, _ := s.Procedure(c.Kind)
	if inForce.Definition == "" || inForce.Version <= c.Version {
		return nil, nil
	}

	due, err := s.findDueStandard(ctx, c)
	if err != nil {
		return nil, err
	}
	if due != nil && due.IsComputedAt(stage) {
		text := "本环节按已确认的新标准计算：" + strings.Join(due.Describe(), "；") + "。"
		return procedure.Findings{{Level: procedure.Warn, Code: "standard.outdated", Message: text}}, nil
	}

	standard, err := s.loadStandard(ctx, c, inForce.Version)
	if standard == nil {
		return nil, err
	}
	warning := standard.WarningAt(stage)
	order, err := s.Definitions.Migration(ctx, c.Kind)
	appliesLater := order.State == record.MigrationRunning && order.From.After(calendar.DateOf(s.Clock.Now()))
	if err != nil || warning == "" || appliesLater {
		return nil, err
	}

	return procedure.Findings{{Level: procedure.Warn, Code: "standard.outdated", Message: warning}}, nil
}
