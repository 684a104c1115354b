package definitions

import (
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func (s *Service) dutySources() []awaited.DutySource {
	return []awaited.DutySource{
		{Roles: access.Reviewers, List: s.listReviewDuties},
		{Roles: access.Reviewers, List: s.listMigrationDuties},
		{List: s.listStandardDuties},
	}
}

// listReviewDuties returns a duty for each draft that waits for a second person.
func (s *Service) listReviewDuties(ctx context.Context, _ awaited.DutyFilter) (duties []awaited.Duty, _ error) {
	proposed, err := s.Definitions.ProposedDefinitions(ctx)
	if err != nil {
		return nil, err
	}
	for _, p := range proposed {
		d := awaited.Duty{Key: fmt.Sprintf("definition/%s/%d", p.Kind, p.Revision), Title: "复核发布事项", Matter: p.Name,
			Page: "/definitions/" + string(p.Kind), Except: []string{p.Proposer}, Since: p.At, Pressing: true}
		if d.Holders, err = s.Cases.FindOfficers(ctx, p.District, access.Reviewers, d.Except...); err != nil {
			return nil, err
		}
		duties = append(duties, d)
	}
	return duties, nil
}

// listMigrationDuties returns a duty for each migration that waits for a second person, was interrupted, or has left a
// case on an old standard.
func (s *Service) listMigrationDuties(ctx context.Context, _ awaited.DutyFilter) (duties []awaited.Duty, _ error) {
	migrations, err := s.Definitions.UnfinishedMigrations(ctx)
	if err != nil {
		return nil, err
	}
	for _, m := range migrations {
		p, _ := s.Cases.Procedure(m.Kind)
		d := awaited.Duty{Key: "migration/" + m.ID + "/" + string(m.State), Matter: p.Name, Page: "/definitions/" + string(m.Kind), Since: m.At}
		isLeftBehind, err := s.hasCaseLeftBehind(ctx, m)
		if err != nil {
			return nil, err
		}
		roles := access.Reviewers
		switch {
		case m.State == record.MigrationProposed:
			d.Title = "复核改按新版办理"
			d.Except = []string{m.By.User}
			d.Pressing = true
		case m.State == record.MigrationRunning && len(m.Approvals) == 0:
			d.Title = "继续改按新版办理"
			d.Announced = true
		case m.Missed && isLeftBehind:
			d.Title = "查看没有按新标准调整的办件"
			d.Optional = true
			roles = []procedure.Role{procedure.Admin}
		default:
			continue
		}
		if d.Holders, err = s.Cases.FindOfficers(ctx, p.District, roles, d.Except...); err != nil {
			return nil, err
		}
		duties = append(duties, d)
	}
	return duties, nil
}

// hasCaseLeftBehind reports whether a case that m has not moved is still open.
func (s *Service) hasCaseLeftBehind(ctx context.Context, m record.Migration) (bool, error) {
	for _, c := range m.Cases {
		if c.Refusal == "" || m.ApprovalOf(c.Case) == nil {
			continue
		}
		kase, err := s.Cases.Reader.Case(ctx, access.Everything, c.Case)
		if err != nil || kase.ClosedAt == nil {
			return err == nil, err
		}
	}
	return false, nil
}

// listStandardDuties returns a duty for each post that has a new standard to confirm, or arrears to pay.
func (s *Service) listStandardDuties(ctx context.Context, _ awaited.DutyFilter) (duties []awaited.Duty, _ error) {
	migrations, err := s.Definitions.UnfinishedMigrations(ctx)
	for _, m := range migrations {
		p, _ := s.Cases.Procedure(m.Kind)
		page := "/standards/" + string(m.Kind)
		for _, a := range procedure.Filter(m.Approvals, m.Awaits) {
			duties = append(duties, awaited.Duty{Key: fmt.Sprintf("standard/%s/%s/%s", m.ID, a.Post.Unit, a.Post.Role), Title: procedure.StandardStep,
				Matter: p.Name, Page: page, Holders: []procedure.Holder{a.Post}, Except: []string{m.By.User}, Since: m.At, Pressing: true})
		}
		listed := map[procedure.Holder]bool{}
		for _, a := range m.Arrears {
			if listed[a.Payer] {
				continue
			}
			listed[a.Payer] = true
			duties = append(duties, awaited.Duty{Key: fmt.Sprintf("arrears/%s/%s/%s/%s", m.Kind, a.Payer.Unit, a.Payer.Role, calendar.DateOf(a.Since)),
				Title: "结清新标准的差额", Matter: p.Name, Page: page, Holders: []procedure.Holder{a.Payer}, Since: a.Since})
		}
	}
	return duties, err
}
