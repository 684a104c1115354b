package opsapi

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file has the handlers that approve or decline proposals. A proposal is a repair, or a change to an account, a
// post or a district's rules, that takes effect only when a second person approves it.

// withDecidingPost returns a context in which the user acts in the post that may decide a proposal.
func withDecidingPost(ctx context.Context, p ops.Proposal) context.Context {
	if p.IsRepair() {
		return access.Prefer(ctx, access.InRole(access.Confirmers...))
	}
	return access.Prefer(ctx, access.InRole(procedure.SeparatedRoles()...))
}

// checkDecider returns a refusal if the caller may not decide p, or nil; the second result is a failure to check. A
// repair needs one of access.Confirmers who passes checkImpartial.
// A change to the rules needs a separated role (administrator, operator, auditor). A change to an account or post
// needs a separated role other than the proposer's, and not the affected user. It does not check that the caller is
// not the proposer.
func (s *Service) checkDecider(ctx context.Context, p ops.Proposal) (*procedure.Error, error) {
	who := access.From(withDecidingPost(ctx, p))
	no := procedure.Errorf(procedure.Forbidden, "auth.forbidden", "您当前的岗位「%s」无权复核该事项。",
		who.Active.Role.Title())

	if p.IsRepair() {
		if slices.Contains(access.Confirmers, who.Active.Role) {
			return s.checkImpartial(ctx, p)
		}
		return no, nil
	}

	var w record.Watched
	if err := json.Unmarshal(p.Order, &w); err != nil {
		return nil, fmt.Errorf("proposal %s cannot be read: %w", p.ID, err)
	}
	if w.Rules != nil && slices.Contains(procedure.SeparatedRoles(), who.Active.Role) {
		return nil, nil
	}

	by, err := s.Reader.Post(ctx, p.Post)
	if err != nil {
		return nil, err
	}

	switch {
	case who.User.ID == w.Subject():
		no = procedure.Errorf(procedure.Forbidden, "auth.forbidden",
			"该事项涉及您本人，须由系统管理、运行监控或审计岗位的其他人员复核，且复核人不得与提出人同岗位。")
	case !slices.Contains(procedure.SeparatedRoles(), who.Active.Role):
	case who.Active.Role == by.Role:
		no = procedure.Errorf(procedure.Forbidden, "auth.forbidden", "您与提出人同为%s，该事项须由其他岗位的人员复核。",
			by.Role.Title())
	default:
		return nil, nil
	}

	return no, nil
}

// confirmAdminChange requires re-authentication, then approves and applies a proposed change to an account, a
// post or the rules. If it changes how a user signs in, it ends that user's sessions, which the finder of a
// lost phone may have.
func (s *Service) confirmAdminChange(
	ctx context.Context, area string, p ops.Proposal, opinion string,
) (*rest.Reply[RemedyResult], error) {
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}

	var w record.Watched
	if err := json.Unmarshal(p.Order, &w); err != nil {
		return nil, fmt.Errorf("proposal %s cannot be read: %w", p.ID, err)
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	_, err := s.Proposals.DecideProposal(ctx, area, p.ID, ops.Confirmed, access.From(ctx).User.ID,
		access.From(ctx).User.Title(), opinion, s.Clock.Now())
	if err != nil {
		return nil, err
	}

	if w.Factor || w.Identity != nil || w.Workplace != nil {
		if err := s.Auth.EndAllSessions(ctx, w.User); err != nil {
			return nil, err
		}
	}

	return rest.Answer(RemedyResult{
		Results: []CaseRemedied{},
		Mended:  true,
		Outcome: ops.Mended,
		Text:    "已" + p.Label + "：" + p.Sentence + "。",
	}), nil
}

func (s *Service) listProposals(ctx context.Context, in *proposalsInput) (*rest.Reply[[]ProposalView], error) {
	list, err := s.Proposals.Proposals(ctx, monitoredArea(ctx), in.State, in.After, in.Limit)
	if err != nil {
		return nil, err
	}
	views := make([]ProposalView, len(list))
	for i, p := range list {
		if views[i], err = s.proposalView(ctx, p); err != nil {
			return nil, err
		}
	}
	return rest.Answer(views), nil
}

// proposalView returns p with whether the session may decide it (its proposer never may), and why not. If p changes the
// post of a user whose account the proposer controls, it adds a warning to the details.
func (s *Service) proposalView(ctx context.Context, p ops.Proposal) (ProposalView, error) {
	v := ProposalView{Proposal: p}
	if p.State != ops.Pending {
		return v, nil
	}

	var w record.Watched
	// checkDecider reports what cannot be read
	if !p.IsRepair() && json.Unmarshal(p.Order, &w) == nil && w.Post != nil {
		controllers, err := s.Access.ControllersOf(ctx, p.Area, record.Act{User: w.Post.User})
		if err != nil {
			return v, err
		}
		if chain := controllers[p.By]; len(chain) > 0 {
			v.Details += "。" + access.DescribeControls(chain) + "：同意前请先向该用户核实"
		}
	}

	if !p.IsRepair() && w.Rules == nil {
		if exists, err := s.hasDecider(ctx, p, w); err != nil || !exists {
			v.WhyNot = "该事项暂无可复核人员：提出人、同岗位人员及当事人均不得复核。请运维人员使用 gongzhi user add 任命其他岗位的人员，由其复核。"
			return v, err
		}
	}

	own := p.By == access.From(ctx).User.ID
	if own && !p.IsRepair() {
		v.WhyNot = "您提出的事项须由系统管理、运行监控或审计岗位的其他人员复核；任命和重置密码须由不同岗位的人员复核。"
		return v, nil
	}

	no, err := s.checkDecider(ctx, p)
	if no != nil && (!p.IsRepair() || access.From(ctx).Has(access.Confirmers...)) {
		v.WhyNot = no.Message
	}
	if err != nil || no != nil {
		return v, err
	}

	v.MayDecide = !own
	if own {
		v.WhyNot = "您提出的处置须由其他人员（运行监控或督查岗位）复核。"
	}
	hasLapsed, err := s.hasLapsed(ctx, p)
	if hasLapsed {
		v.WhyNot = "该事项已失效：提出后办件已结束或已流转至其他环节。复核人点击「不同意」即可移除。"
	}

	return v, err
}

// hasDecider reports whether any officer could decide p, which proposes the change w to an account or a post. That
// officer must hold another role than the proposer, and be neither the proposer nor the user whom w affects.
func (s *Service) hasDecider(ctx context.Context, p ops.Proposal, w record.Watched) (bool, error) {
	by, err := s.Reader.Post(ctx, p.Post)
	if err != nil {
		return false, err
	}
	officers, err := s.Access.OfficersOf(ctx, p.Area, s.Clock.Today())
	return slices.ContainsFunc(officers, func(o record.Post) bool {
		return o.Role != by.Role && o.User != p.By && o.User != w.Subject()
	}), err
}

// proposalToDecide returns the caller's monitored area and the proposal with id in it. It refuses a caller whom
// checkDecider refuses.
func (s *Service) proposalToDecide(ctx context.Context, id string) (area string, p ops.Proposal, err error) {
	area = monitoredArea(ctx)
	if p, err = s.Proposals.Proposal(ctx, area, id); err != nil {
		return area, p, err
	}
	if no, err := s.checkDecider(ctx, p); err != nil || no != nil {
		return area, p, cmp.Or(err, error(no))
	}
	return area, p, nil
}

// confirmProposal approves a proposal and applies it. A repair runs in the proposer's name, with the
// proposer's current rights.
func (s *Service) confirmProposal(
	ctx context.Context, in *rest.IDBody[SecondOpinion],
) (*rest.Reply[RemedyResult], error) {
	area, p, err := s.proposalToDecide(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	ctx = withDecidingPost(ctx, p)
	if p.State == ops.Pending {
		err := s.Access.RequireTwoPeople(ctx, access.Step{Title: p.Label}, record.Act{User: p.By, At: p.At})
		if err != nil {
			return nil, err
		}
	}

	if !p.IsRepair() {
		return s.confirmAdminChange(ctx, area, p, in.Body.Reason)
	}
	var order RemedyOrder
	if err := json.Unmarshal(p.Order, &order); err != nil {
		return nil, fmt.Errorf("proposal %s cannot be read: %w", p.ID, err)
	}

	proposer, err := s.loadProposer(ctx, p)
	if err != nil {
		return nil, err
	}
	if p.State == ops.Pending { // otherwise decideProposal reports who decided it
		if err := s.requireApplicable(access.NewContext(ctx, proposer), order, p.Cases); err != nil {
			return nil, err
		}
	}

	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}
	i, p, err := s.decideProposal(ctx, area, in, ops.Confirmed)
	if err != nil {
		return nil, err
	}

	order = order.confirmedBy(access.From(ctx).User.Title())
	order.details = p.Details
	if p.Incident == "" {
		return rest.Answer(s.applyCaseRepair(access.NewContext(ctx, proposer), order, p.Cases[0])), nil
	}
	return rest.ReplyOf(s.applyRepair(access.NewContext(ctx, proposer), area, i, order, p.Cases))
}

// confirmedBy returns the order with the name of the second person, also in its reason.
func (order RemedyOrder) confirmedBy(name string) RemedyOrder {
	order.Reason = strings.TrimSuffix(order.Reason, "。") + "（" + name + "复核）"
	order.secondPerson = name
	return order
}

// requireApplicable dry-runs an order and refuses it if none of the cases allows it, so that nobody approves a repair
// that cannot be applied. Engine repairs other than ops.Abandon always pass; they are checked when they run.
func (s *Service) requireApplicable(ctx context.Context, order RemedyOrder, cases []ops.Affected) error {
	if _, onCase := order.Remedy.Action(); !onCase && order.Remedy != ops.Abandon {
		return nil
	}
	items, err := s.dryRunAll(ctx, order, cases)
	if err != nil || slices.ContainsFunc(items, func(i ops.BatchItem) bool { return i.State == ops.ItemPlanned }) {
		return err
	}
	return procedure.Conflictf("remedy.impossible", "当前无法「%s」：%s", order.Remedy.Label(), items[0].Plan)
}

// loadProposer returns the principal who made a proposal, in the post held then. It refuses if that user
// has left the post.
func (s *Service) loadProposer(ctx context.Context, p ops.Proposal) (*access.Principal, error) {
	who, err := s.Access.Principal(ctx, p.By, access.PostID(p.Post))
	if who == nil && err == nil {
		return nil, procedure.Conflictf("remedy.proposer", "提出人%s已不在原岗位，该处置无法执行。", p.ByName)
	}
	return who.InActivePost(), err
}

func (s *Service) declineProposal(ctx context.Context, in *rest.IDBody[SecondOpinion]) (*rest.Done, error) {
	area, p, err := s.proposalToDecide(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	_, _, err = s.decideProposal(withDecidingPost(ctx, p), area, in, ops.Declined)
	return &rest.Done{}, err
}

// decideProposal records the second person's decision in the proposal and in the history of its incident.
func (s *Service) decideProposal(
	ctx context.Context, area string, in *rest.IDBody[SecondOpinion], state ops.ProposalState,
) (ops.Incident, ops.Proposal, error) {
	who := access.From(ctx)
	p, err := s.Proposals.DecideProposal(ctx, area, in.ID, state, who.User.ID, who.User.Title(), in.Body.Reason,
		s.Clock.Now())
	if err != nil || p.Incident == "" {
		return ops.Incident{}, p, err
	}

	i, err := s.Incidents.Incident(ctx, area, p.Incident)
	if err != nil {
		return i, p, err
	}
	text := "同意" + p.Label
	if state == ops.Declined {
		text = "不同意" + p.Label
	}

	// recordOutcome retries, so that a concurrent comment on the incident cannot block the confirmed repair.
	return i, p, s.recordOutcome(ctx, area, i.ID, ops.Act{What: ops.RemedyResult, Text: text + "：" + in.Body.Reason})
}
