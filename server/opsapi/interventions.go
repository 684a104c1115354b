package opsapi

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// isIntervention reports whether a repair ends a case or sends it back, so that no party to the case may
// order or approve it.
func isIntervention(remedy ops.Remedy) bool {
	action, _ := remedy.Action()
	return remedy == ops.Abandon || record.IsIntervention(action)
}

// checkImpartial returns a refusal if p would end or send back a case to which the caller is a party.
func (s *Service) checkImpartial(ctx context.Context, p ops.Proposal) (*procedure.Error, error) {
	if !isIntervention(p.Remedy) {
		return nil, nil
	}
	for _, a := range p.Cases {
		if no, err := s.Cases.CheckImpartial(ctx, a.Number); no != nil || err != nil {
			return no, err
		}
	}
	return nil, nil
}

// requireImpartial refuses a caller who is a party to a case.
func (s *Service) requireImpartial(ctx context.Context, number string) error {
	no, err := s.Cases.CheckImpartial(ctx, number)
	if no != nil {
		return no
	}
	return err
}

// requireImpartialConfirmer refuses to end a case of a batch if the batch's second person is a party to it.
func (s *Service) requireImpartialConfirmer(ctx context.Context, b ops.Batch, number string) error {
	if b.Confirmer == "" || !isIntervention(b.Remedy) {
		return nil
	}
	parties, err := s.Cases.FindParties(ctx, number, b.Confirmer)
	if len(parties) > 0 {
		return procedure.Errorf(procedure.Forbidden, "case.recused",
			"复核人%s是本办件的当事人，应当回避。请单独提出，由其他人员复核。", b.ConfirmerName)
	}
	return err
}

// findRecusedConfirmers returns the officers whom checkImpartial would refuse.
func (s *Service) findRecusedConfirmers(ctx context.Context, p ops.Proposal) (recused []string, _ error) {
	if !isIntervention(p.Remedy) {
		return nil, nil
	}

	posts, err := s.Access.Reader.Officers(ctx, s.Clock.Today(), access.Confirmers...)
	if err != nil {
		return nil, err
	}

	users := slicex.Map(posts, func(post record.Post) string { return post.User })
	for _, a := range p.Cases {
		parties, err := s.Cases.FindParties(ctx, a.Number, users...)
		if err != nil {
			return nil, err
		}
		recused = record.AppendOnce(recused, parties...)
	}

	return recused, nil
}

// hasLapsed reports whether all cases that p would end have closed, or all tasks that it would send back have.
func (s *Service) hasLapsed(ctx context.Context, p ops.Proposal) (bool, error) {
	// ops.Abandon is for cases whose record may be wrong
	if action, _ := p.Remedy.Action(); !record.IsIntervention(action) {
		return false, nil
	}
	for _, a := range p.Cases {
		desk, err := s.Cases.Reader.CurrentDesk(ctx, access.Everything, a.Number)
		if procedure.IsNotFound(err) {
			continue
		}
		if err != nil {
			return false, err
		}
		hasTask := slices.ContainsFunc(desk.Tasks, func(t record.Task) bool { return t.ID == a.Task && t.Unfinished() })
		if desk.Case.State.Open() && (p.Remedy.ActsOnWholeCase() || hasTask) {
			return false, nil
		}
	}
	return true, nil
}
