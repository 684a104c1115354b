package cases

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// continuer returns the intake that derives the form of a child, if the child continues its parent. A definition, which names the kinds
// above its children, opens only ordinary cases.
func (s *Service) continuer(o procedure.Opening) (procedure.Continuer, bool) {
	c, continues := s.Intakes[o.Kind].(procedure.Continuer)
	return c, continues && len(o.Kinds) == 0
}

// fileContinued stores the filing of a child that continues its parent.
func (s *Service) fileContinued(ctx context.Context, c procedure.Continuer, o procedure.Opening) (*record.Command, error) {
	intake, who, err := s.IntakeFor(ctx, o.Kind, procedure.Procedure.Opens)
	if err != nil {
		return nil, err
	}
	in := CaseInput{Kind: o.Kind}
	if in.Form, who.Rules, err = c.ChildForm(ctx, o.Parent); err != nil {
		return nil, err
	}
	return s.StoreFiling(ctx, intake, in, who, &o.Parent)
}

// RepeatAnswer gives an answer of a parent in one of its children too, with all the checks that the person would meet there. It is
// idempotent. A refusal is returned as text; any error is a fault.
func (s *Service) RepeatAnswer(ctx context.Context, r procedure.Repetition) (refused string, err error) {
	if err = s.repeatAnswer(ctx, r); refusalText(err) != "" {
		return refusalText(err), nil
	}
	return "", err
}

func (s *Service) repeatAnswer(ctx context.Context, r procedure.Repetition) error {
	old, err := s.Reader.Command(ctx, r.ID)
	if err == nil {
		_, err = s.Send(ctx, old)
		return err
	}
	if rest.Refusal(err) == "" {
		return err
	}
	child, err := s.Reader.Case(ctx, access.Everything, r.Child)
	if err != nil {
		return err
	}
	var form json.RawMessage
	if c, continues := s.Intakes[child.Kind].(procedure.Continuer); continues {
		form, err = c.RepeatedForm(ctx, r)
	}
	if form == nil || err != nil {
		return err
	}
	answer, err := s.Reader.Command(ctx, r.AsOf.Command)
	if err != nil {
		return err
	}
	who, err := s.opener(ctx, cmp.Or(r.By, answer.Actor))
	if err != nil {
		return err
	}
	ctx = access.NewContext(rest.WithCall(ctx, idempotency.Call{User: who.User.ID, Key: r.ID, Digest: r.ID}), who)
	task, err := s.openTask(ctx, r.Child, r.Stage)
	if err != nil {
		return err
	}
	if task == "" {
		return procedure.Conflictf("case.repeat", "%s 现在不在这个环节。", r.Child)
	}
	files, err := s.copyFiles(ctx, answer.Files)
	if err != nil {
		return err
	}
	reply, err := s.ActOnTask(ctx, task, TaskAction{Action: procedure.ActAnswer, Answer: answer.Answer, Opinion: answer.Opinion, Files: files, Form: form})
	if err == nil && reply.Status != http.StatusOK {
		err = fmt.Errorf("command %s is not confirmed yet", r.ID)
	}
	return err
}

// copyFiles returns new attachments of the session's user with the same contents: an attachment belongs to one case.
func (s *Service) copyFiles(ctx context.Context, ids []string) (copies []string, err error) {
	files, err := s.attachments(ctx, ids)
	if err != nil {
		return nil, err
	}
	who := access.From(ctx)
	for _, a := range files {
		a.ID, a.Case, a.Field, a.By, a.ByName = rand.Text(), "", "", who.User.ID, who.User.Title()
		if err := s.Files.SaveAttachment(ctx, a); err != nil {
			return nil, err
		}
		copies = append(copies, a.ID)
	}
	return copies, nil
}
