package cases

import (
	"context"
	"slices"

	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Whoever has entered an amount or a payee in a case's form is its author, and may not approve it while that value is
// in force. This file finds the authors, so that they are recused (barred) from the approving stages.

// loadAuthors returns the authors of a case's money. It returns nil unless an open task approves money, or
// names who acts next.
func (s *Service) loadAuthors(ctx context.Context, loaded Loaded) ([]money.Author, error) {
	fields := loaded.Proc.TypedMoney()
	dependsOnAuthors := func(t record.Task) bool {
		if !t.Unfinished() {
			return false
		}
		stage, _ := loaded.Proc.Stage(t.Stage)
		namesHolder := slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.To != nil })
		return namesHolder || slices.ContainsFunc(fields, stage.IsApprovalOf)
	}
	if len(fields) == 0 || !slices.ContainsFunc(loaded.Tasks, dependsOnAuthors) {
		return nil, nil
	}
	if authors, isKnown := s.authors.GetCase(loaded.Case); isKnown {
		return authors, nil
	}

	events, err := s.LoadMoneyEvents(ctx, loaded.Case)
	if err != nil {
		return nil, err
	}
	authors := money.Read(loaded.Proc, events).Authors
	if _, isPast := procedure.PastOf(ctx, loaded.Case.Number); !isPast {
		s.authors.PutCase(loaded.Case, authors)
	}

	return authors, nil
}

// recusedAuthors returns the authors of the values that a stage approves.
func (loaded Loaded) recusedAuthors(stage procedure.Stage) []money.Author {
	return slices.DeleteFunc(slices.Clone(loaded.authors), func(a money.Author) bool {
		return !a.IsRecusedFrom(loaded.Proc, stage)
	})
}

// authorsAsParties returns the users who are recused from a stage as authors, without the applicant, who may be nil.
func (loaded Loaded) authorsAsParties(stage procedure.Stage, applicant *procedure.Actor) (parties []procedure.Party) {
	for _, author := range loaded.recusedAuthors(stage) {
		verb := "填写了"
		if author.HasCorrected {
			verb = "更正过"
		}
		for _, user := range author.Users() {
			if applicant == nil || applicant.User != user {
				why := verb + "本环节需审批的「" + money.TitleOf(loaded.Proc, author.Field) + "」"
				parties = append(parties, procedure.Party{Kind: procedure.Authoring, User: user, Why: why})
			}
		}
	}
	return parties
}
