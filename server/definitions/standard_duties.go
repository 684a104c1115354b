package definitions

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file derives the duties (work that no workflow task asks for) that follow when the rates of a benefit, its
// "standard", change: to order the migration of cases on the old rates, to confirm the new rates, and to pay arrears.
// A migration moves running cases to a later version of their definition. Its order lists the cases to move.

// listOldStandards returns the versions of a kind whose standard differs from that of a later version. It reads
// only the catalogue.
func (s *Service) listOldStandards(ctx context.Context, kind procedure.Kind, version int) (versions []int, _ error) {
	for v := 1; v < version; v++ {
		differs, err := s.standardDiffers(ctx, kind, v, version)
		if err != nil {
			return nil, err
		}
		if differs {
			versions = append(versions, v)
		}
	}
	return versions, nil
}

// standardDiffers reports whether the standard changes between two published versions of a kind.
func (s *Service) standardDiffers(ctx context.Context, kind procedure.Kind, from, to int) (bool, error) {
	earlier, earlierErr := s.Definitions.Published(ctx, kind, from)
	later, laterErr := s.Definitions.Published(ctx, kind, to)
	if earlier == nil || later == nil {
		return false, cmp.Or[error](earlierErr, laterErr, errNoDefinition)
	}
	return later.StandardSince(earlier) != nil, nil
}

// listOldStandardDuties returns a duty for each definition with running cases that would stay on an old standard:
// no migration to the new one was ordered for them, or they have refused it for a lasting reason.
func (s *Service) listOldStandardDuties(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	designed := slicex.Filter(s.Cases.Catalog(), func(p procedure.Procedure) bool { return p.Definition != "" })
	name := func(p procedure.Procedure) string { return "事项「" + p.Name + "」" }
	return each.Collect(ctx, designed, name, func(p procedure.Procedure) ([]awaited.Duty, error) {
		return s.findOldStandardDuty(ctx, p)
	})
}

// findOldStandardDuty returns the duty of listOldStandardDuties for one definition, or none.
func (s *Service) findOldStandardDuty(ctx context.Context, p procedure.Procedure) ([]awaited.Duty, error) {
	old, err := s.listOldStandards(ctx, p.Kind, p.Version)
	if len(old) == 0 {
		return nil, err
	}

	left, err := s.Definitions.RunningOnVersions(ctx, p.Kind, old)
	if len(left) == 0 {
		return nil, err
	}
	m, err := s.Definitions.Migration(ctx, p.Kind)
	if err != nil {
		return nil, err
	}

	isOrdered := m.Version > slices.Max(old) && m.State != record.MigrationDeclined
	willMove := map[string]bool{}
	for _, c := range m.Cases {
		isRefusedForGood := c.Refusal != "" && !c.Busy // a busy case refuses only for now
		willMove[c.Case] = isOrdered && !isRefusedForGood
	}

	left = slices.DeleteFunc(left, func(number string) bool { return willMove[number] })
	if len(left) == 0 {
		return nil, nil
	}
	versions, err := s.Definitions.DefinitionVersions(ctx, p.Kind)
	if err != nil {
		return nil, err
	}

	inForce, err := s.Definitions.Published(ctx, p.Kind, p.Version)
	if err != nil {
		return nil, err
	}

	d := awaited.Duty{
		Key:        fmt.Sprintf("old-standard/%s/%d/%s", p.Kind, slices.Max(old), m.ID),
		Title:      "在办件按新标准执行",
		Matter:     p.Name,
		Note:       fmt.Sprintf("%d 件仍按原标准执行", len(left)),
		Page:       "/definitions/" + string(p.Kind),
		Since:      versions[slices.Max(old)].At,
		Unreported: true, // only its holders hear of it: it is neither escalated nor listed as an incident
	}
	if m.At.After(d.Since) {
		d.Since = m.At
	}

	// Nobody is reminded of cases that end by themselves, or that the administrator has seen and left out.
	isLasting := slices.ContainsFunc(inForce.Definition.Order, func(l flow.Line) bool { return l.Every != nil })
	isRefused := slices.ContainsFunc(m.Approvals, func(a record.StandardApproval) bool {
		return a.By == nil && !m.Awaits(a)
	})
	isSentBack := isRefused && m.Declined == "" && m.State != record.MigrationProposed
	d.Optional = !isSentBack && (isOrdered || !isLasting)
	d.Holders, err = s.findAdministrators(ctx, p)
	if err != nil {
		return nil, err
	}

	return []awaited.Duty{d}, nil
}

// findAdministrators returns the administrators of a definition: those of its street, or else those who
// belong to no street.
func (s *Service) findAdministrators(ctx context.Context, p procedure.Procedure) ([]procedure.Holder, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	tree := record.Tree(units)
	all, err := s.Cases.Duties().FindOfficers(ctx, p.District, []procedure.Role{procedure.Admin})
	for _, street := range []string{tree.Successor(p.Street), ""} {
		own := slicex.Filter(all, func(h procedure.Holder) bool { return tree.StreetOf(h.Unit) == street })
		if len(own) > 0 {
			return own, nil
		}
	}
	return all, err
}

// actingPosts has, for each approver and payer of an order, the post that acts for it today.
type actingPosts map[procedure.Holder]procedure.Holder

// findActingPosts lets the successor act for a merged unit, and the unit's head for an office that has nobody. It
// leaves out the posts that the filter does not ask for.
func (s *Service) findActingPosts(
	ctx context.Context, m record.Migration, filter awaited.DutyFilter,
) (actingPosts, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	acting := actingPosts{}
	for _, a := range slicex.Filter(m.Approvals, m.Awaits) {
		acting[a.Post] = a.Post
	}
	for _, a := range m.Arrears {
		acting[a.Payer] = a.Payer
	}

	for named, post := range acting {
		post.Unit = record.Tree(units).Successor(post.Unit)
		if !filter.Includes(post.Unit) {
			delete(acting, named)
			continue
		}
		acting[named] = post
		if !post.Role.IsOffice() {
			continue
		}
		members, err := s.Cases.Incumbents(ctx, post, s.Clock.Today())
		if err != nil {
			return nil, err
		}
		if len(members) == 0 {
			acting[named] = post.HeadOfUnit()
		}
	}

	return acting, nil
}

// listStandardDuties returns a duty for each post that has a new standard to confirm, or arrears to pay.
func (s *Service) listStandardDuties(ctx context.Context, filter awaited.DutyFilter) ([]awaited.Duty, error) {
	orders, err := s.Definitions.UnfinishedMigrations(ctx)
	if err != nil {
		return nil, err
	}
	return each.Collect(ctx, orders, s.nameOrder, func(m record.Migration) ([]awaited.Duty, error) {
		return s.listDutiesOfOrder(ctx, m, filter)
	})
}

func (s *Service) listDutiesOfOrder(
	ctx context.Context, m record.Migration, filter awaited.DutyFilter,
) (duties []awaited.Duty, _ error) {
	acting, err := s.findActingPosts(ctx, m, filter)
	if err != nil {
		return nil, err
	}

	p, _ := s.Cases.Procedure(m.Kind)
	newDuty := func(key, title string, post procedure.Holder) awaited.Duty {
		return awaited.Duty{
			Key:     fmt.Sprintf("%s/%s/%s", key, post.Unit, post.Role),
			Title:   title,
			Matter:  p.Name,
			Kind:    m.Kind,
			Page:    "/standards/" + string(m.Kind),
			Holders: []procedure.Holder{acting[post]},
			Since:   m.At,
		}
	}

	var day calendar.Date
	for _, a := range m.Approvals {
		if _, isAsked := acting[a.Post]; !isAsked || !m.Awaits(a) {
			continue
		}

		if day.IsZero() {
			if day, err = s.findConfirmationDay(ctx, m); err != nil {
				return nil, err
			}
		}

		d := newDuty("standard/"+m.ID, procedure.StandardStep, a.Post)
		d.Pressing = true
		d.Day = day
		people, err := s.Cases.Incumbents(ctx, acting[a.Post], s.Clock.Today())
		if err != nil {
			return nil, err
		}

		if len(people) > 0 { // an empty post is reported as vacant, not as lacking a second person
			d.Except = []string{m.By.User}
		}
		duties = append(duties, d)
	}

	listed := map[procedure.Holder]bool{}
	for _, a := range m.Arrears {
		if payer, isAsked := acting[a.Payer]; !isAsked || listed[payer] {
			continue
		}
		listed[acting[a.Payer]] = true
		d := newDuty(fmt.Sprintf("arrears/%s/%s", m.Kind, calendar.DateOf(a.Since)), "结清新标准的差额", a.Payer)
		d.Since = a.Since
		duties = append(duties, d)
	}

	return duties, nil
}

// findConfirmationDay returns the day by which a confirmation is expected. It is early, because every payment until
// then leaves an arrear.
func (s *Service) findConfirmationDay(ctx context.Context, m record.Migration) (calendar.Date, error) {
	cal, err := s.Cases.Reader.Calendar(ctx, "")
	if err != nil {
		return calendar.Date{}, err
	}
	next, err := cal.Deadline(m.At, calendar.Within(flow.Period{N: 1, Unit: "workday"}.Length()), nil)
	return calendar.Later(next.Day, m.From.AddDays(-1)), err
}
