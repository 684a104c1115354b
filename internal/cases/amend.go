package cases

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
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
	err = s.amend(ctx, a)
	if why := refusalText(err); why != "" {
		return why, nil
	}
	return "", err
}

func (s *Service) amend(ctx context.Context, a Amendment) error {
	who, err := s.opener(ctx, a.By)
	if err != nil {
		return err
	}
	as := func(step string) context.Context {
		key := a.Key + "." + step
		return access.NewContext(rest.WithCall(ctx, idempotency.Call{User: who.User.ID, Key: key, Digest: key}), who)
	}
	task, err := s.amendmentTask(ctx, a.Case, a.Stage)
	if err == nil && task == "" {
		if err = confirmed(s.ActOnCase(as("open"), a.Case, CaseAction{Action: procedure.ActAmend, Stage: a.Stage}, nil)); err == nil {
			task, err = s.amendmentTask(ctx, a.Case, a.Stage)
		}
	}
	if err != nil {
		return err
	}
	return confirmed(s.ActOnTask(as("answer"), task, TaskAction{Action: procedure.ActAnswer, Answer: procedure.Submit, Opinion: a.Reason, Form: a.Form}))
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

// confirmed turns an action that the engine has not confirmed yet into an error, so that the caller tries again.
func confirmed(reply *rest.StatusReply[ActionResult], err error) error {
	if err == nil && reply.Status != http.StatusOK {
		return fmt.Errorf("the action is not confirmed yet: status %d", reply.Status)
	}
	return err
}
