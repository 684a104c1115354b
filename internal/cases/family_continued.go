package cases

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
)

// RepeatAnswer submits a parent case's answer again in a child case, in the name of r.By or else of its author, with
// that user's checks. It is idempotent, and does nothing if the child's Intake.RepeatedForm gives no form. refused is a
// refusal's message; err is internal.
func (s *Service) RepeatAnswer(ctx context.Context, r procedure.Repetition) (refused string, err error) {
	return SplitRefusal(s.submitRepeatedAnswer(ctx, r))
}

// submitRepeatedAnswer does the work of RepeatAnswer, and returns a refusal as an error.
func (s *Service) submitRepeatedAnswer(ctx context.Context, r procedure.Repetition) error {
	old, err := s.Reader.Command(ctx, r.ID)
	if err == nil {
		_, err = s.Send(ctx, old)
		return err
	}
	if procedure.AsError(err) == nil {
		return err
	}

	child, err := s.Reader.Case(ctx, access.Everything, r.Child)
	if err != nil {
		return err
	}
	var form json.RawMessage
	if repeatedForm := s.Intakes[child.Kind].RepeatedForm; repeatedForm != nil {
		form, err = repeatedForm(ctx, r)
	}

	if form == nil || err != nil {
		return err
	}
	answer, err := s.Reader.Command(ctx, r.AsOf.Command)
	if err != nil {
		return err
	}

	who, err := s.PrincipalInActorPost(ctx, cmp.Or(r.By, answer.Actor))
	if err != nil {
		return err
	}
	ctx = access.NewContext(ctx, who)
	task, err := s.findOpenTask(ctx, access.From(ctx).Scope, r.Child, r.Stage)
	if err != nil {
		return err
	}
	if task == "" {
		return procedure.Conflictf("case.repeat", "%s 当前不在该环节。", r.Child)
	}

	files, err := s.CopyAttachments(ctx, answer.Files)
	if err != nil {
		return err
	}

	action := TaskAction{
		Action:  procedure.ActAnswer,
		Answer:  answer.Answer,
		Opinion: answer.Opinion,
		Files:   files,
		Form:    form,
	}
	if answer.Happened != nil {
		action.Happened = &HappenedInput{Day: answer.Happened.Day.String(), Reason: answer.LateReason, isRepeated: true}
	}
	return RequireDone(s.ActOnTask(ctx, idempotency.ForKey(r.ID), task, action))
}

// CopyAttachments stores a copy of each attachment in the user's name and returns the new ids, since an attachment
// belongs to one case.
func (s *Service) CopyAttachments(ctx context.Context, ids []string) (copies []string, err error) {
	files, err := s.LoadAttachments(ctx, ids)
	if err != nil {
		return nil, err
	}
	who := access.From(ctx)
	for _, a := range files {
		a.ID = rand.Text()
		a.Case = ""
		a.Field = ""
		a.By = who.User.ID
		a.ByName = who.User.Title()
		if err := s.Files.SaveAttachment(ctx, a); err != nil {
			return nil, err
		}
		copies = append(copies, a.ID)
	}
	return copies, nil
}
