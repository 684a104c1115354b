package caseapi

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/server/rest"
)

// ClerksInput names the colleagues who do the clerical work of a case (经办人).
type ClerksInput struct {
	Users []string `json:"users" maxItems:"20" doc:"the logins of all who are to be clerks from now on"`
}

func (s *Service) listClerks(ctx context.Context, in *rest.CasePath) (*rest.Reply[*cases.ClerksView], error) {
	return rest.ReplyOf(s.Cases.CaseClerks(ctx, in.Number))
}

func (s *Service) nameClerks(
	ctx context.Context, in *rest.CaseBody[ClerksInput],
) (*rest.Reply[*cases.ClerksView], error) {
	return rest.ReplyOf(s.Cases.NameClerks(ctx, in.Number, in.Body.Users))
}

// listReceivers says who could do a task after a transfer.
func (s *Service) listReceivers(ctx context.Context, task *rest.TaskPath) (*rest.Reply[*cases.Receivers], error) {
	return rest.ReplyOf(s.Cases.TaskReceivers(ctx, task.ID))
}
