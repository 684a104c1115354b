package admin

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/server/rest"
)

// This file changes the placement of an appointment: the office (a section of the unit) in which the person works, and
// the person's superior. Some changes need a second person's approval (see approvals.go).

// PlacementChange replaces the office and the superior of an appointment.
type PlacementChange struct {
	record.Placement
	rest.Revised
}

// placePost sets the office and the superior of an appointment, or proposes them if they need a second person.
func (s *Service) placePost(ctx context.Context, in *rest.IDBody[PlacementChange]) (*rest.Reply[record.Post], error) {
	p, err := s.findGovernedPost(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	known, err := staff.LoadKnown(ctx, s.Reader, access.From(ctx).Area, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	old := p.Placement
	p.Placement = in.Body.Placement
	p.Office = strings.TrimSpace(p.Office)
	if err := in.Body.Check(rest.RevisionOf(old), rest.RevisionOf(p.Placement)); err != nil {
		return nil, err
	}

	change := record.Staffing{Placements: map[string]record.Placement{p.ID: p.Placement}}
	canLead := func(o record.Post) bool {
		return o.User == p.Superior && record.CanBeAsked(o.Role) &&
			(o.Unit == p.Unit || o.Unit == known.Units[p.Unit].Parent)
	}

	switch {
	case p.User == "" || p.Ended(s.Clock.Today()):
		return nil, procedure.Conflictf("post.ended", "该岗位已免去，无法修改科室和上级。")
	case p.HeadsOffice && p.Office == "":
		return nil, procedure.Invalidf("post.office", "请填写该人员负责的科室。")
	case p.Superior != "" && p.Superior != old.Superior && !slices.ContainsFunc(known.Ranks(), canLead):
		return nil, procedure.Invalidf("post.superior",
			"上级须在本单位或上一级单位担任有办理权限的岗位。如其岗位仅有查阅权限，请先在「岗位设置」中确认层级。")
	case p.Placement == old:
		return rest.Answer(p), nil
	}

	switch waiting, err := s.extractPlacementsForApproval(ctx, &change, known); {
	case err != nil:
		return nil, err
	case len(waiting) > 0:
		p.Waits = true
		return rest.Answer(p), s.proposePlacement(ctx, p)
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	return rest.Answer(p), s.People.ApplyStaffing(ctx, change)
}

// extractPlacementsForApproval removes from change the placements that need a second person, and returns their posts
// with them. Where duties are separated, these are the caller's own, and those that make him somebody's leader.
func (s *Service) extractPlacementsForApproval(
	ctx context.Context, change *record.Staffing, known staff.Known,
) (waiting []record.Post, _ error) {
	caller, after := access.From(ctx).User.ID, slices.Concat(known.Ranks(), change.Posts)
	after = slices.DeleteFunc(after, func(p record.Post) bool {
		return change.Ends[p.ID] != "" && change.Ends[p.ID] < known.Today
	})
	staff.Place(after, change.Placements)
	byUnit := map[string]record.Ranks{}
	for _, p := range after {
		byUnit[p.Unit] = append(byUnit[p.Unit], p)
	}

	own := slices.DeleteFunc(slices.Clone(after), func(p record.Post) bool { return p.User != caller })
	needsSecond := func(p record.Post) (bool, error) {
		ranks := slices.Concat(byUnit[p.Unit], own)
		head, _ := ranks.Leader(procedure.OfficeHead, p.User, p.Unit)
		superior, _ := ranks.Leader(procedure.Superior, p.User, p.Unit)
		if !slices.Contains([]string{p.User, p.Superior, head.User, superior.User}, caller) {
			return false, nil
		}
		return s.areDutiesSeparatedAt(ctx, p.Unit)
	}

	for _, p := range after {
		if _, isChanged := change.Placements[p.ID]; !isChanged {
			continue
		}
		if waits, err := needsSecond(p); err != nil {
			return nil, err
		} else if waits {
			delete(change.Placements, p.ID)
			waiting = append(waiting, p)
		}
	}

	for i, p := range change.Posts {
		// The caller's own appointment waits as a whole, as does one to a protected post.
		rows := dutiesOf(p, change.Posts)
		if p.Placement == (record.Placement{}) || p.User == caller ||
			slices.ContainsFunc(rows, access.InRole(protectedRoles...)) {
			continue
		}
		switch waits, err := needsSecond(p); {
		case err != nil:
			return nil, err
		case !waits:
			continue
		case p.Role == rows[0].Role:
			p.ID = rand.Text()
			waiting = append(waiting, p)
		}
		change.Posts[i].ID, change.Posts[i].Placement = p.ID, record.Placement{}
	}

	return waiting, nil
}

// describePlacement returns a placement in words, for the second person.
func (s *Service) describePlacement(ctx context.Context, p record.Placement) (string, error) {
	if p.Superior == "" {
		return p.Describe(""), nil
	}
	u, _, err := s.Reader.UserByLogin(ctx, p.Superior)
	return p.Describe(u.Name + "（" + u.ID + "）"), err
}

// proposePlacement stores the placement of p for a second person's approval.
func (s *Service) proposePlacement(ctx context.Context, p record.Post) error {
	u, err := s.findUserInArea(ctx, p.User)
	if err != nil {
		return err
	}

	details, err := s.describePlacement(ctx, p.Placement)
	if err != nil {
		return err
	}

	proposal := ops.Proposal{
		ID:       rand.Text(),
		Label:    "修改科室和上级",
		Details:  cmp.Or(details, "不设置科室和上级") + "。此修改将影响提交人的审批范围，或改变其所提申请的审批人",
		Sentence: u.Name + "（" + u.ID + "），" + p.UnitName + "的" + p.RoleName,
	}
	return s.propose(ctx, p, proposal, record.Watched{
		User:       u.ID,
		Placements: map[string]record.Placement{p.ID: p.Placement},
	})
}
