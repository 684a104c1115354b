package purchases

import (
	"context"
	"encoding/json"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file has the callbacks through which purchases extend the general case service, for example with a link from a
// case's page to its contract.

// servesPurchase reports whether a procedure takes offers or leads to a contract.
func (s *Service) servesPurchase(p procedure.Procedure) bool {
	hooks := s.Hooks[p.Kind]
	return hooks.Tender != nil || hooks.SignedContract != nil || hooks.Settles != nil
}

func (s *Service) isResent(
	kind procedure.Kind, f procedure.Finding, reached []string, stored, sent json.RawMessage,
) bool {
	return s.Hooks[kind].IsResent != nil && s.Hooks[kind].IsResent(f, reached, stored, sent)
}

// listBlockers implements cases.Extension.Blockers. A task may wait for the book, or ask for its true day.
func (s *Service) listBlockers(
	ctx context.Context, p procedure.Procedure, t record.Task,
) (map[procedure.Answer]cases.Blocker, error) {
	blockers, err := s.ledgerBlockers(ctx, p, t)
	trueDay := s.Hooks[p.Kind].TrueDay
	if err != nil || blockers != nil || trueDay == nil {
		return blockers, err
	}
	isPast, known, err := trueDay(ctx, t.Case, t.Stage)
	if err != nil || !isPast {
		return nil, err
	}

	blockers = map[procedure.Answer]cases.Blocker{}
	for _, option := range t.Answers() {
		blockers[option.Answer] = cases.Blocker{AsksDay: true, DoneOn: known, AlwaysDated: true}
	}
	return blockers, nil
}

// addCaseDetail says on the page of a case whether it takes offers, and links its contract.
func (s *Service) addCaseDetail(ctx context.Context, d *cases.CaseDetail) (err error) {
	d.Procedure.Tenders = s.Hooks[d.Case.Kind].Tender != nil
	d.Contract, err = s.contractLink(ctx, d.Case)
	return err
}
