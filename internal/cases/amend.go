package cases

import (
	"context"
	"encoding/json"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An amendment (变更) is a new decision that changes a running case, such as moving an election day. This file lets
// one case make an amendment in another, in the name of a user.

// Amendment is a request by one case to amend (变更) another: Case is the number of the amended case, and Stage
// names the amendment.
type Amendment struct {
	Key         string // idempotency key; no request can use it
	By          procedure.Actor
	Case, Stage string
	Form        json.RawMessage // the fields that change
	Reason      string
}

// Amend opens an amendment in the name of a.By and submits its form, with the checks that this user would meet.
// refused is the message of a refusal; err is an internal error. If the form is refused, the amendment stays open
// for the user to finish.
func (s *Service) Amend(ctx context.Context, a Amendment) (refused string, err error) {
	return SplitRefusal(s.openAndSubmitAmendment(ctx, a))
}

func (s *Service) openAndSubmitAmendment(ctx context.Context, a Amendment) error {
	who, err := s.PrincipalInActorPost(ctx, a.By)
	if err != nil {
		return err
	}

	ctx = access.NewContext(ctx, who)
	task, err := s.findOpenTask(ctx, access.Everything, a.Case, a.Stage)
	if err != nil {
		return err
	}

	if task == "" {
		open := CaseAction{Action: procedure.ActAmend, Stage: a.Stage}
		if err := RequireDone(s.ActOnCase(ctx, idempotency.ForKey(a.Key+".open"), a.Case, open)); err != nil {
			return err
		}
		if task, err = s.findOpenTask(ctx, access.Everything, a.Case, a.Stage); err != nil {
			return err
		}
	}

	answer := TaskAction{Action: procedure.ActAnswer, Answer: procedure.Submit, Opinion: a.Reason, Form: a.Form}
	return RequireDone(s.ActOnTask(ctx, idempotency.ForKey(a.Key+".answer"), task, answer))
}

// RequireDone turns a pending action into ErrUnconfirmed, so that the caller tries again.
func RequireDone(result *ActionResult, err error) error {
	if err == nil && result.State == record.CommandPending {
		return ErrUnconfirmed
	}
	return err
}
