package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Amendment is a named amendment that one case makes in another.
type Amendment struct {
	Key         string // idempotency key; no request can use it
	By          procedure.Actor
	Case, Stage string
	Form        json.RawMessage // the fields that change
	Reason      string
}

// Amend opens and answers an amendment in somebody's name, with the same checks as if that person did. It returns the refusal that the
// person would get; any error is a fault. A refused answer leaves the amendment open for the person to finish.
func (s *Service) Amend(ctx context.Context, a Amendment) (refused string, err error) {
	return splitRefusal(s.amend(ctx, a))
}

func (s *Service) amend(ctx context.Context, a Amendment) error {
	who, err := s.opener(ctx, a.By)
	if err != nil {
		return err
	}
	ctx = access.NewContext(ctx, who)
	task, err := s.amendmentTask(ctx, a.Case, a.Stage)
	if err != nil {
		return err
	}
	if task == "" {
		open := CaseAction{Action: procedure.ActAmend, Stage: a.Stage}
		if err := requireDone(s.ActOnCase(ctx, idempotency.ForKey(a.Key+".open"), a.Case, open, nil)); err != nil {
			return err
		}
		if task, err = s.amendmentTask(ctx, a.Case, a.Stage); err != nil {
			return err
		}
	}
	answer := TaskAction{Action: procedure.ActAnswer, Answer: procedure.Submit, Opinion: a.Reason, Form: a.Form}
	return requireDone(s.ActOnTask(ctx, idempotency.ForKey(a.Key+".answer"), task, answer))
}

// amendmentTask returns the id of a stage's open task; empty: it has none.
func (s *Service) amendmentTask(ctx context.Context, number, stage string) (string, error) {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, number)
	i := slices.IndexFunc(desk.Tasks, func(t record.Task) bool { return t.Stage == stage && t.Unfinished() && t.Added == "" })
	if err != nil || i < 0 {
		return "", err
	}
	return desk.Tasks[i].ID, nil
}

// requireDone turns a pending action into ErrUnconfirmed, so that the caller tries again.
func requireDone(result *ActionResult, err error) error {
	if err == nil && result.State == record.CommandPending {
		return ErrUnconfirmed
	}
	return err
}
