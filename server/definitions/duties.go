package definitions

import (
	"context"
	"fmt"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file derives the duties that concern definitions, such as reviewing a draft before it is published. A duty is
// work that somebody owes although no workflow task asks for it. Its holders are the people who owe it.

// dutySources returns the functions that list this package's duties.
func (s *Service) dutySources() []awaited.DutySource {
	return []awaited.DutySource{
		{Roles: access.Reviewers, List: s.listReviewDuties},
		{Roles: access.Reviewers, List: s.listMigrationDuties},
		{Roles: []procedure.Role{procedure.Admin}, List: s.listOldStandardDuties},
		{List: s.listStandardDuties},
	}
}

// listReviewDuties returns a duty for each draft that waits for a second person: somebody other than its proposer must
// review it before it is published.
func (s *Service) listReviewDuties(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	proposed, err := s.Definitions.ProposedDefinitions(ctx)
	if err != nil {
		return nil, err
	}

	name := func(p record.ProposedDefinition) string { return "事项「" + p.Name + "」" }
	return each.Collect(ctx, proposed, name, func(p record.ProposedDefinition) ([]awaited.Duty, error) {
		d := awaited.Duty{
			Key:      fmt.Sprintf("definition/%s/%d", p.Kind, p.Revision),
			Title:    "复核发布事项",
			Matter:   p.Name,
			Page:     "/definitions/" + string(p.Kind),
			Except:   []string{p.Proposer},
			Since:    p.At,
			Pressing: true,
		}
		if d.Holders, err = s.Cases.Duties().FindOfficers(ctx, p.District, access.Reviewers, d.Except...); err != nil {
			return nil, err
		}
		return []awaited.Duty{d}, nil
	})
}

// listMigrationDuties returns a duty for each migration that waits for a second person, or was interrupted. A
// migration moves running cases to a later version of their definition.
func (s *Service) listMigrationDuties(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	migrations, err := s.Definitions.UnfinishedMigrations(ctx)
	if err != nil {
		return nil, err
	}

	return each.Collect(ctx, migrations, s.nameOrder, func(m record.Migration) ([]awaited.Duty, error) {
		p, _ := s.Cases.Procedure(m.Kind)
		d := awaited.Duty{
			Key:    "migration/" + m.ID + "/" + string(m.State),
			Matter: p.Name,
			Page:   "/definitions/" + string(m.Kind),
			Since:  m.At,
		}

		switch {
		case m.State == record.MigrationProposed:
			d.Title = "复核改按新版办理"
			d.Except = []string{m.By.User}
			d.Pressing = true
		case m.State == record.MigrationRunning && len(m.Approvals) == 0:
			d.Title = "继续改按新版办理"
			d.Announced = true // its holders get no first message
		default:
			return nil, nil
		}

		if d.Holders, err = s.Cases.Duties().FindOfficers(ctx, p.District, access.Reviewers, d.Except...); err != nil {
			return nil, err
		}
		return []awaited.Duty{d}, nil
	})
}
