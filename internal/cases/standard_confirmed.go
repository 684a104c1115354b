package cases

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// The standard of a benefit is the figures in its formula, such as a cap. When a new version of a procedure changes
// them, running cases can be migrated to that version, but some cannot move at once. This file keeps any stage from
// judging such a case by the old standard in the meantime.

// findDueStandard returns the standard that is confirmed and in force for a case which has not moved yet, or nil.
func (s *Service) findDueStandard(ctx context.Context, c record.Case) (*flow.NewStandard, error) {
	if inForce, _ := s.Procedure(c.Kind); inForce.Definition == "" || inForce.Version <= c.Version {
		return nil, nil
	}
	order, err := s.Definitions.Migration(ctx, c.Kind)
	if err != nil {
		return nil, err
	}
	entry, isOrdered := slicex.Find(order.Cases, func(o record.MigrationCase) bool { return o.Case == c.Number })
	if !isOrdered || order.Version <= c.Version || !order.IsOverdue(entry, calendar.DateOf(s.Clock.Now())) {
		return nil, nil
	}
	return s.loadStandard(ctx, c, order.Version)
}

// loadStandard returns what a later version changes in the standard of a case, or nil.
func (s *Service) loadStandard(ctx context.Context, c record.Case, version int) (*flow.NewStandard, error) {
	old, err := s.Definitions.Published(ctx, c.Kind, c.Version)
	if old == nil {
		return nil, err
	}
	next, err := s.Definitions.Published(ctx, c.Kind, version)
	if next == nil {
		return nil, err
	}
	return next.StandardSince(old), nil
}

// findIntakeAt returns the intake that reads the form of a stage. It has the figures of a due standard if they decide
// how the case goes on.
func (s *Service) findIntakeAt(ctx context.Context, loaded Loaded, stage string) (hook.Intake, error) {
	standard, err := s.findDueStandard(ctx, loaded.Case)
	if err != nil {
		return hook.Intake{}, err
	}
	if standard != nil && standard.IsComputedAt(stage) {
		return s.Invoices().WithCheck(standard.Rebased().Intake(s.FormReads), loaded.Proc), nil
	}
	return s.IntakeOf(ctx, loaded.Proc)
}

// checkDueStandard refuses an answer that turns a case down on a standard which has been replaced.
func (s *Service) checkDueStandard(ctx context.Context, loaded Loaded, t record.Task, c procedure.Command) error {
	if c.Action != procedure.ActAnswer || !t.IsDeciding() {
		return nil
	}
	standard, err := s.findDueStandard(ctx, loaded.Case)
	if standard == nil {
		return err
	}
	form, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return err
	}
	return standard.CheckRefusal(ctx, s.FormReads, form, loaded.formFiler(t), loaded.actTime(), c.Answer)
}
