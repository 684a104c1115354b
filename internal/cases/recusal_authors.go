package cases

import (
	"context"
	"slices"

	"gongzhi/internal/domain/money"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Whoever has written an amount or a payee that stands does not approve it.

// loadAuthors returns the authors of a case's money. It returns nil unless an open task approves money, or names who acts next.
func (s *Service) loadAuthors(ctx context.Context, m Loaded) ([]money.Author, error) {
	fields := m.proc.TypedMoney()
	dependsOnAuthors := func(t record.Task) bool {
		if !t.Unfinished() {
			return false
		}
		stage, _ := m.proc.Stage(t.Stage)
		namesHolder := slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.To != nil })
		return namesHolder || slices.ContainsFunc(fields, stage.IsApprovalOf)
	}
	if len(fields) == 0 || !slices.ContainsFunc(m.Tasks, dependsOnAuthors) {
		return nil, nil
	}
	if authors, isKnown := s.authors.GetCase(m.Case); isKnown {
		return authors, nil
	}
	events, err := s.loadMoneyEvents(ctx, m.Case)
	if err != nil {
		return nil, err
	}
	authors := money.Read(m.proc, nil, events).Authors
	if _, isPast := procedure.PastOf(ctx, m.Case.Number); !isPast {
		s.authors.PutCase(m.Case, authors)
	}
	return authors, nil
}

// recusedAuthors returns the authors of the values that a stage approves.
func (m Loaded) recusedAuthors(stage procedure.Stage) []money.Author {
	return slices.DeleteFunc(slices.Clone(m.authors), func(a money.Author) bool { return !a.IsRecusedFrom(m.proc, stage) })
}

// authorsAsParties returns the users who are recused from a stage as authors, without the applicant, who may be nil.
func (m Loaded) authorsAsParties(stage procedure.Stage, applicant *procedure.Actor) (parties []procedure.Party) {
	for _, author := range m.recusedAuthors(stage) {
		verb := "填写了"
		if author.HasCorrected {
			verb = "更正过"
		}
		for _, user := range author.Users() {
			if applicant == nil || applicant.User != user {
				why := verb + "这一步要审批的「" + money.TitleOf(m.proc, author.Field) + "」"
				parties = append(parties, procedure.Party{Kind: procedure.Authoring, User: user, Why: why})
			}
		}
	}
	return parties
}
