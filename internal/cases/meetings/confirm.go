package meetings

import (
	"context"
	"encoding/json"
	"errors"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// ConfirmResult answers the meeting's task of a case with the result that waits for the user. fingerprint names what
// the user has read: see SheetEntry.Fingerprint. A result that is refused goes back to its office with the cause.
func (s Service) ConfirmResult(
	ctx context.Context, call idempotency.Call, number, fingerprint string,
) (*cases.ActionResult, error) {
	if result, err := s.Cases.ReplayStoredCommand(ctx, call); result != nil || err != nil {
		return result, err
	}

	p, err := s.findEntryToConfirm(ctx, number)
	if err != nil {
		return nil, err
	}
	current, err := s.fingerprintOfEntry(ctx, p)
	if err != nil {
		return nil, err
	}
	if current != fingerprint {
		return nil, procedure.Conflictf(preparations.ErrChanged.Code, "登记的结果或申请内容已有改动，请重新核对后确认。")
	}

	result, err := s.answerWithEntry(ctx, call, p)
	if refusal := procedure.AsError(err); refusal != nil && refusal.Code != preparations.ErrChanged.Code {
		s.returnRefusedEntry(ctx, p, refusal)
	}
	return result, err
}

// findEntryToConfirm returns the latest result of a case that waits for the user.
func (s Service) findEntryToConfirm(ctx context.Context, number string) (record.Preparation, error) {
	readable, err := s.Preparations.Readable(ctx)
	if err != nil {
		return record.Preparation{}, err
	}

	p, found := slicex.Find(readable, func(p record.Preparation) bool {
		isWaiting := p.Sheet != nil && p.Case == number && p.State == record.PreparationWaiting
		return isWaiting && preparations.CanSubmit(access.From(ctx), p)
	})
	if !found {
		return p, procedure.Errorf(procedure.NotFound, preparations.ErrNotFound.Code, "本件没有待您确认的结果，可能已被撤回或办理。")
	}
	return p, nil
}

// fingerprintOfEntry returns a value that changes with an entry, and with the application that it decides on. The
// version would not do, because it begins anew when an entry is withdrawn.
func (s Service) fingerprintOfEntry(ctx context.Context, p record.Preparation) (string, error) {
	form, formErr := s.Forms.CaseForm(ctx, p.Case)
	content, err := json.Marshal(p.Content)
	return idempotency.Digest(p.ID, p.Version, content, []byte(form)), errors.Join(formErr, err)
}

// answerWithEntry gives the answer that p stands for, through the ordinary route. It checks first, because that route
// would keep a refused answer as the user's own draft.
func (s Service) answerWithEntry(
	ctx context.Context, call idempotency.Call, p record.Preparation,
) (*cases.ActionResult, error) {
	loaded, task, err := s.Cases.LoadTask(ctx, p.Task)
	if err != nil {
		return nil, err
	}
	if no := loaded.RequireHolder(task); no != nil {
		return nil, no
	}
	if _, err := s.Cases.CheckEntry(ctx, loaded, task, p.Content); err != nil {
		return nil, err
	}

	action, err := s.Cases.EntryAction(ctx, task, p.Content)
	if err != nil {
		return nil, err
	}
	action.Preparation = &cases.PreparationRef{ID: p.ID, Version: p.Version}
	return s.Cases.ActOnTask(ctx, call, task.ID, action)
}

// returnRefusedEntry sends p back to its office, unless its task has ended, which the agenda shows anyway. A failure is
// only logged: the user must get the refusal, and p then still waits.
func (s Service) returnRefusedEntry(ctx context.Context, p record.Preparation, refusal *procedure.Error) {
	isGone, err := s.Preparations.IsObsolete(ctx, p)
	if err == nil && !isGone {
		err = s.Preparations.ReturnToAuthor(ctx, p, "未能确认。"+refusal.Message)
	}
	if err != nil {
		s.Logger.WarnContext(ctx, "refused result could not be returned", "case", p.Case, "error", err)
	}
}
