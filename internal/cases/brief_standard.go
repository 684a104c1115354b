package cases

import (
	"context"
	"strings"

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

	due, err := s.findDueStandard(ctx, c)
	if err != nil {
		return nil, err
	}
	if due != nil && due.IsComputedAt(stage) {
		text := "这一步按已经确认的新标准计算：" + strings.Join(due.Describe(), "；") + "。"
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
