package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A procedure that a district defines as data (a definition) may have computed fields, which the server fills in from
// the rest of the form or from the same person's other cases. This file adds them when a case is filed.

// StoreFiling stores the start command and form of an application that the caller has validated, and retries after a
// concurrent change. For a district's definition it checks the form again, which may refuse it, and overwrites its
// computed fields: see computeAndStore.
func (s *Service) StoreFiling(ctx context.Context, a Application) (*record.Command, error) {
	return claims.WithClaims(ctx, s.Reader, func(ctx context.Context) (*record.Command, error) {
		return s.computeAndStore(ctx, a, hook.Check{})
	})
}

// computeAndStore stores an application. For a procedure defined as data it ignores check, checks the form again and
// adds the computed fields to it; if there are such fields, it refuses a form with a blocking finding.
func (s *Service) computeAndStore(ctx context.Context, a Application, check hook.Check) (*record.Command, error) {
	if p, _ := s.Procedure(a.Kind); p.Definition == "" {
		return s.storeStartCommand(ctx, a, check)
	}
	check, err := a.Intake.Check(ctx, a.Form, a.Filer, s.Clock.Now())
	if err != nil {
		return nil, err
	}
	if len(check.Derived) > 0 && slices.ContainsFunc(check.Findings, IsBlocking) {
		return nil, BlockedFilingError(check)
	}
	if a.Form, err = WithDerivedFields(a.Form, check.Derived); err != nil {
		return nil, err
	}
	return s.storeStartCommand(ctx, a, check)
}

// countsCases reports whether a procedure has a field that counts the same person's cases.
func countsCases(p procedure.Procedure) bool {
	var ui struct{ Counts bool }
	return p.Definition != "" && json.Unmarshal(p.UI, &ui) == nil && ui.Counts
}

// SamePersonCases returns the same person's other cases that kase's computed fields count and that the session may
// open. It returns none if all staff fields are hidden from the session.
func (s *Service) SamePersonCases(ctx context.Context, kase record.Case) ([]hook.AlikeCase, error) {
	found := []hook.AlikeCase{}
	published, err := s.Definitions.Published(ctx, kase.Kind, kase.Version)
	persons, ok := s.FormReads.(claims.Persons)
	if published == nil || !ok {
		return found, err
	}

	_, hidden, err := s.HiddenFields(ctx, kase.Number)
	if err != nil || !slices.ContainsFunc(published.Definition.Form, func(f flow.Field) bool {
		return f.ForStaff() && !slices.Contains(hidden, f.Name)
	}) {
		return found, err
	}

	form, err := s.Reader.CaseForm(ctx, kase.Number)
	if err != nil {
		return nil, err
	}
	counted, err := published.CountedCases(ctx, persons, kase.Number, form, kase.StartedAt)
	if err != nil || len(counted) == 0 {
		return found, err
	}

	numbers := slicex.Map(counted, func(c claims.PersonCase) string { return c.Number })
	visible, err := s.Reader.Visible(ctx, access.From(ctx).Scope, numbers)
	for _, c := range counted {
		if visible[c.Number] {
			found = append(found, hook.AlikeCase{Number: c.Number, State: c.State, Visible: true})
		}
	}

	return found, err
}
