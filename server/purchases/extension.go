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

func (s *Service) isResent(
	kind procedure.Kind, f procedure.Finding, reached []string, stored, sent json.RawMessage,
) bool {
	return s.Hooks[kind].IsResent != nil && s.Hooks[kind].IsResent(f, reached, stored, sent)
}

// listBlockers implements cases.Extension.Blockers. A task may wait for the book, or ask for its true day.
func (s *Service) listBlockers(
	ctx context.Context, p procedure.Procedure, t record.Task,
) (map[procedure.Answer]cases.Blocker, error) {
	blockers, err := s.Ledger.LedgerBlockers(ctx, p, t)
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
	d.Contract, err = s.Ledger.ContractLink(ctx, d.Case)
	return err
}

// completeForm returns a task's form as it will be submitted, with findings. Where a contract's number is
// entered, it returns a blocking finding if that is taken. At the evaluation it adds the stored marks and the signs of
// collusion to the form.
func (s *Service) completeForm(
	ctx context.Context, c record.Case, t record.Task, form json.RawMessage,
) (json.RawMessage, []procedure.Finding, error) {
	if found, isAsked, err := s.Ledger.CheckTypedNumber(ctx, c, t, form); isAsked {
		return form, found, err
	}
	return s.Tenders.CompleteReport(ctx, c, t, form)
}
