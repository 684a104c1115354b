package caseapi

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/server/rest"
)

// PreparationReturn says why a preparation goes back to its author. A preparation (代拟稿) is a filing or an answer
// that an assistant drafts for another user to sign.
type PreparationReturn struct {
	Reason string `json:"reason" maxLength:"500" text:"lines"`
}

// listPreparations lists the caller's preparations (代拟稿), and the tasks whose answers the caller may prepare.
func (s *Service) listPreparations(ctx context.Context, _ *rest.None) (*rest.Reply[*cases.PreparationDesk], error) {
	return rest.ReplyOf(s.Cases.PreparationDesk(ctx))
}

// getPreparation returns a preparation that the caller may read.
func (s *Service) getPreparation(
	ctx context.Context, request *rest.IDPath,
) (*rest.Reply[*preparations.PreparationView], error) {
	return rest.ReplyOf(s.Cases.Preparation(ctx, request.ID))
}

// prepareFiling stores an application that an assistant has drafted for another user to sign.
func (s *Service) prepareFiling(
	ctx context.Context, request *rest.Body[cases.PreparedFiling],
) (*rest.Reply[*preparations.PreparationView], error) {
	return rest.ReplyOf(s.Cases.PrepareFiling(ctx, request.Body))
}

// getCaseForPreparer returns the case of a task as the assistant who drafts its answer sees it.
func (s *Service) getCaseForPreparer(ctx context.Context, task *rest.TaskPath) (*rest.Reply[*cases.CaseDetail], error) {
	return rest.ReplyOf(s.Cases.PreparingDetail(ctx, task.ID))
}

// prepareAnswer stores an answer that an assistant has drafted for the task's holder to sign.
func (s *Service) prepareAnswer(
	ctx context.Context, request *rest.TaskBody[cases.TaskAction],
) (*rest.Reply[*preparations.PreparationView], error) {
	return rest.ReplyOf(s.Cases.PrepareAnswer(ctx, request.ID, request.Body))
}

// returnPreparation sends a preparation (代拟稿) back, unsigned and with a reason, to the assistant who drafted it.
func (s *Service) returnPreparation(ctx context.Context, request *rest.IDBody[PreparationReturn]) (*rest.Done, error) {
	return &rest.Done{}, s.Cases.Preparations().Return(ctx, request.ID, request.Body.Reason)
}

// withdrawPreparation deletes a preparation that the caller has drafted and that has not been submitted.
func (s *Service) withdrawPreparation(ctx context.Context, request *rest.IDPath) (*rest.Done, error) {
	return &rest.Done{}, s.Cases.WithdrawPreparation(ctx, request.ID)
}
