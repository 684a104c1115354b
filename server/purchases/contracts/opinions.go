package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/slicex"
)

// Before the buyer accepts a milestone (a part of the contracted work), the communities that received the service
// give their opinions. This file shows these to the buyer and copies them into the record of the acceptance.

// loadOpinions returns the communities' answers in the contract's case about the milestone at a position, from 1.
func (s *Service) loadOpinions(
	ctx context.Context,
	h VisibleContract,
	milestone int,
) ([]purchases.Opinion, error) {
	heard := s.Hooks[h.kase.Kind].Heard
	if heard == nil {
		return nil, nil
	}
	return heard(ctx, h.Book.Case, h.Book.BookedMilestone(milestone))
}

// communityFeedback returns the communities' answers about the first milestone that awaits acceptance. Only
// the buyer gets any.
func (s *Service) communityFeedback(ctx context.Context, h VisibleContract) ([]string, error) {
	open := slices.IndexFunc(h.Book.Stages, func(stage contracts.Stage) bool { return !stage.Settled() })
	if !h.may.Buy || open < 0 {
		return nil, nil
	}
	opinions, err := s.loadOpinions(ctx, h, open+1)
	return slicex.Map(opinions, func(o purchases.Opinion) string { return o.Text }), err
}

// addCommunityOpinions writes into the acceptance e what the communities have said about its milestone, in the case and
// in their records of service. It warns if one of them is dissatisfied and every item passes.
func (s *Service) addCommunityOpinions(ctx context.Context, h VisibleContract, e *contracts.Entry) error {
	a := e.Acceptance
	if a.Milestone < 1 || a.Milestone > len(h.Book.Stages) { // the book refuses it
		return nil
	}

	opinions, err := s.loadOpinions(ctx, h, a.Milestone)
	if err != nil {
		return err
	}

	passes := !slices.ContainsFunc(a.Items, func(j contracts.Judged) bool { return j.Verdict != contracts.Passed })
	for _, o := range opinions {
		e.Said = append(e.Said, o.Text)
		if o.Objects && passes {
			e.Warnings.Doubt(contracts.CodeOpinion, "items", "验收全部合格，但社区意见为“%s”，请在支付前核对", o.Text)
		}
	}

	for _, heard := range h.Book.Stages[a.Milestone-1].Heard {
		e.Said = append(e.Said, h.Units[heard.Community].Name+"："+oneLine(heard.Opinion))
	}
	return nil
}
