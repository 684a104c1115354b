package caseapi

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// ClerksInput names the colleagues who do the clerical work of a case (经办人).
type ClerksInput struct {
	Users []string `json:"users" maxItems:"20" doc:"the logins of all who are to be clerks from now on"`
	rest.Revised
}

func (s *Service) listClerks(ctx context.Context, in *rest.CasePath) (*rest.Reply[*cases.ClerksView], error) {
	return replyWithClerks(s.Cases.CaseClerks(ctx, in.Number))
}

// replyWithClerks is rest.ReplyOf that sets the revision of the clerks.
func replyWithClerks(view *cases.ClerksView, err error) (*rest.Reply[*cases.ClerksView], error) {
	if err != nil {
		return nil, err
	}
	active := slicex.FilterMap(view.Clerks, func(c record.Clerk) (string, bool) { return c.User, c.Active })
	view.Revision = rest.RevisionOfSet(active).Revision
	return rest.Answer(view), nil
}

func (s *Service) nameClerks(
	ctx context.Context, in *rest.CaseBody[ClerksInput],
) (*rest.Reply[*cases.ClerksView], error) {
	stored, err := s.listClerks(ctx, &in.CasePath)
	if err != nil {
		return nil, err
	}
	err = in.Body.Check(rest.Revised{Revision: stored.Body.Revision}, rest.RevisionOfSet(in.Body.Users))
	if err != nil {
		return nil, err
	}

	return replyWithClerks(s.Cases.NameClerks(ctx, in.Number, in.Body.Users))
}

// listReceivers says who could do a task after a transfer.
func (s *Service) listReceivers(ctx context.Context, task *rest.TaskPath) (*rest.Reply[*cases.Receivers], error) {
	return rest.ReplyOf(s.Cases.TaskReceivers(ctx, task.ID))
}
