package server

import (
	"context"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/polls"
)

// guardedLacks adds the refusals of a procedure.AnswerGuard to what the book of a contract lacks. Buttons and actions both read the result.
func (s *Server) guardedLacks(ctx context.Context, kind procedure.Procedure, number string, tasks []record.Task) (map[string]map[procedure.Answer]polls.Lack, error) {
	all, err := s.bookLacks(ctx, kind, number, tasks)
	guard, guards := s.Intakes[kind.Kind].(procedure.AnswerGuard)
	if err != nil || !guards {
		return all, err
	}
	if all == nil {
		all = map[string]map[procedure.Answer]polls.Lack{}
	}
	for _, t := range tasks {
		if !t.Unfinished() || t.Owner != nil || t.Added != "" { // advice decides nothing
			continue
		}
		refused, err := guard.RefusedAnswers(ctx, number, t.Stage, s.now())
		if err != nil {
			return nil, err
		}
		for answer, why := range refused {
			if all[t.ID] == nil {
				all[t.ID] = map[procedure.Answer]polls.Lack{}
			}
			all[t.ID][answer] = polls.Lack{Why: why}
		}
	}
	return all, nil
}
