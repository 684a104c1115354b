package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// With some answers the user chooses who gets the next task. This file validates these recipients when there are
// several, and has helpers for naming and limiting the choices.

// resolveExtraTargets returns more, an answer's further recipients, as holders. It refuses invalid ones, and too
// few or unexpected ones.
func (s *Service) resolveExtraTargets(
	ctx context.Context, loaded Loaded, t record.Task, c procedure.Command, o Action, more []Target,
) ([]procedure.Holder, error) {
	if len(more) > 0 && (o.Needs.To == nil || o.Needs.To.People < 2) {
		return nil, procedure.Invalidf("target.many", "该操作不支持选择多人。")
	}
	if to := o.Needs.To; to != nil && len(more)+1 < to.Least {
		return nil, procedure.Invalidf("target.few", "须至少选择 %d 人。可选人员不足的，请系统管理员先行任命。",
			to.Least)
	}

	var people []procedure.Holder
	var err error
	for _, target := range more {
		if c.Target, err = s.Target(ctx, o, &target); err != nil {
			return nil, err
		}
		if c.Level, err = s.unitLevel(ctx, c.Target.Unit); err != nil {
			return nil, err
		}
		if no := o.Needs.To.CheckAssignee(c.Target, c.Level); no != nil {
			return nil, no
		}
		if err := s.checkTarget(ctx, loaded, t, c); err != nil {
			return nil, err
		}
		people = append(people, *c.Target)
	}

	return people, nil
}

// postTitle returns the title of a role in a unit. It refuses an unknown role, and a custom role or an office without
// anybody in the unit.
func (s *Service) postTitle(ctx context.Context, unit record.Unit, role procedure.Role) (string, error) {
	if slices.Contains(procedure.Roles(), role) {
		return role.Title(), nil
	}

	if role == procedure.OfficeRole(unit.Level, role.Title()) {
		members, err := s.Incumbents(ctx, procedure.Holder{Unit: unit.Code, Role: role}, s.Clock.Today())
		if err != nil || len(members) > 0 {
			return role.Title(), err
		}
	}

	if !role.Own() {
		return "", procedure.Invalidf("target.role", "未找到岗位「%s」。", role)
	}
	held, err := s.People.Officers(ctx, s.Clock.Today(), role)
	if err != nil {
		return "", err
	}
	if i := slices.IndexFunc(held, func(p record.Post) bool { return p.Unit == unit.Code }); i >= 0 {
		return held[i].Title(), nil
	}

	return "", procedure.Invalidf("target.role", "%s无人担任%s，请另选单位。", unit.Name, role.Title())
}

// concernedCommunities returns the communities that the case's form names, or else the unit that filed the case.
func (s *Service) concernedCommunities(ctx context.Context, loaded Loaded) ([]string, error) {
	intake, err := s.IntakeOf(ctx, loaded.Proc)
	if err != nil {
		return nil, err
	}
	if intake.Concerned != nil {
		form, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
		if codes := intake.Concerned(form); err != nil || len(codes) > 0 {
			return codes, err
		}
	}
	return []string{loaded.Case.Unit}, nil
}
