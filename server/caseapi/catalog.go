package caseapi

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// listProcedures lists the procedures that are offered to the session, each with whether and in which posts
// it may be started.
func (s *Service) listProcedures(ctx context.Context, _ *rest.None) (*rest.Reply[[]ProcedureCard], error) {
	who := access.From(ctx)
	signers, err := s.Cases.Signers(ctx)
	if err != nil {
		return nil, err
	}

	all, err := s.Cases.WithDistrictRules(ctx, who.District, s.Cases.Catalog()...)
	if err != nil {
		return nil, err
	}
	unused, err := s.Cases.UnusedGroups(ctx, who)
	if err != nil {
		return nil, err
	}

	cards := []ProcedureCard{}
	for _, p := range all {
		offered := func(in *access.Principal) bool {
			if in.Units().StreetOf(in.Active.Unit) == "" { // the district's own posts see what its streets offer
				return p.IsOfferedIn(cmp.Or(in.District, p.District))
			}
			return !p.Retired && in.Units().IsOfferedAt(p, in.Active.Unit)
		}
		if !slices.ContainsFunc(who.InEachPost(), offered) {
			continue
		}

		card := ProcedureCard{
			Kind:     p.Kind,
			Name:     p.Name,
			Summary:  p.Summary,
			Duration: p.Duration,
			Prepare:  p.Prepare,
			Refuses:  p.Refuses,
			Unused:   slices.Contains(unused, s.Cases.Groups[p.Kind]),
		}

		if card.NoticeList, card.PayoutList, err = s.tickedLists().OfferedLists(ctx, p); err != nil {
			return nil, err
		}

		card.WhoDecides, card.Depends = decidingPosts(p)
		starters, no := cases.Starters(who, p, p.CanBeStartedBy)
		if no != nil {
			starters = cases.StartingSigners(signers, p)
			card.WhyNot, card.MayPrepare = no.Message, len(starters) > 0
		}

		card.Posts = slicex.Map(starters, func(in *access.Principal) record.Post { return in.Active })
		card.MayStart = card.WhyNot == ""
		cards = append(cards, card)
	}

	return rest.Answer(cards), nil
}

// listRoles returns the built-in roles that an administrator can grant, in the order in which the console offers them.
func (s *Service) listRoles(context.Context, *rest.None) (*rest.Reply[[]RoleView], error) {
	views := []RoleView{}
	for _, r := range procedure.GrantableRoles() {
		views = append(views, RoleView{Role: r, Name: r.Title()})
	}
	return rest.Answer(views), nil
}

// decidingPosts returns the titles of the posts, except the applicant's, that can end a case; for a poll, a phrase
// naming its voters. conditional reports whether a definition asks one of them only under a condition.
func decidingPosts(p procedure.Procedure) (titles []string, conditional bool) {
	if p.Voters != "" {
		return []string{"由" + p.Voters + "决定"}, false
	}
	for _, stage := range p.Stages {
		stops := slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Effect == procedure.Stop })
		own := stage.Seat.Where == procedure.AtFiler ||
			(stage.Seat.Where == procedure.AtInitiator && stage.Seat.Role == p.Initiator)
		if !stops || stage.Amends != nil || own {
			continue
		}
		step, title := p.Graph.StepOfStage(stage.Name), cmp.Or(stage.Seat.Leader.Title(), stage.Seat.Role.Title())
		conditional = conditional || (step != nil && step.Line != "" && step.When != "")
		titles = record.AppendOnce(titles, title)
	}
	return titles, conditional
}

// findProcedure returns the procedure of a kind. One that belongs to another district is reported as not found.
func (s *Service) findProcedure(ctx context.Context, kind string) (procedure.Procedure, error) {
	p, ok := s.Cases.Procedure(procedure.Kind(kind))
	near := func(in *access.Principal) bool {
		return in.District == "" || p.District == "" || p.District == in.District
	}
	if !ok || !slices.ContainsFunc(access.From(ctx).InEachPost(), near) {
		return procedure.Procedure{}, s.Cases.UnknownKindError(access.From(ctx))
	}
	return p, nil
}

// Procedure is a procedure with what clients need and its declaration implies.
type Procedure struct {
	procedure.Procedure
	cases.StepsVersions
	Segments []string `json:"segments"`
}

// getProcedure returns a procedure with its form's layout, under the rules of the caller's district.
func (s *Service) getProcedure(ctx context.Context, in *rest.KindPath) (*rest.Reply[Procedure], error) {
	p, err := s.findProcedure(ctx, in.Kind)
	if err != nil {
		return nil, err
	}
	under, err := s.Cases.WithDistrictRules(ctx, access.From(ctx).District, p)
	if err != nil {
		return nil, err
	}
	p = under[0]
	if p.UI, err = p.Layout(""); err != nil {
		return nil, err
	}
	return rest.Answer(Procedure{
		Procedure:     p.ForClients(),
		StepsVersions: cases.LatestSteps(p),
		Segments:      p.Segments(),
	}), nil
}
