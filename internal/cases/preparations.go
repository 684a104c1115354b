package cases

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An assistant can draft (代拟) an application, or the answer to a task, for a superior in the same unit, who is
// called the signer. Such a draft is a preparation, and is stored outside the case. The signer reads it, may change
// it, and submits it through the ordinary route. The resulting command names both people.

// PreparationRef names the version of a preparation that the caller has read.
type PreparationRef struct {
	ID      string `json:"id" minLength:"1" maxLength:"80" doc:"the id of the assistant's preparation"`
	Version int64  `json:"version" minimum:"1" doc:"the version of the preparation that the caller has read"`
}

// PreparationDesk is the part of the workbench about preparations.
type PreparationDesk struct {
	Items []preparations.PreparationView `json:"items" doc:"the preparations, without their contents"`
	Tasks []record.Task                  `json:"tasks" doc:"the open tasks of the unit that the session can prepare and nobody has, at most 200"`
}

// Preparation returns a preparation that the user has written, or that waits for the user to submit it.
func (s *Service) Preparation(ctx context.Context, id string) (*preparations.PreparationView, error) {
	p, err := s.Preparations().FindReadable(ctx, id)
	if err != nil {
		return nil, err
	}

	if p.Case != "" && len(p.Content.Form) > 0 {
		loaded, err := s.LoadUnscoped(ctx, p.Case) // the right to read p does not depend on seeing its case
		if err != nil {
			return nil, err
		}
		loaded.Reading(ctx).NoteForm(p.Content.Form)
	}
	return s.Preparations().View(ctx, p)
}

// PreparationDesk lists the preparations that the user wrote or can submit, unless obsolete, and the tasks that the
// user can prepare. The results of a meeting are listed on its agenda instead.
func (s *Service) PreparationDesk(ctx context.Context) (*PreparationDesk, error) {
	list, err := s.Preparations().Readable(ctx)
	if err != nil {
		return nil, err
	}

	var desk PreparationDesk
	for _, p := range list {
		if gone, err := s.Preparations().IsObsolete(ctx, p); err != nil {
			return nil, err
		} else if gone || p.Sheet != nil {
			continue
		}
		p.Content = record.PreparedContent{}
		v, err := s.Preparations().View(ctx, p)
		if err != nil {
			return nil, err
		}
		desk.Items = append(desk.Items, *v)
	}

	desk.Tasks, err = s.preparableTasks(ctx)
	return &desk, err
}

// WithdrawPreparation deletes a preparation. It refuses unless the user or the user's secretariat wrote it, and
// it has not been submitted.
func (s *Service) WithdrawPreparation(ctx context.Context, id string) error {
	p, err := s.Preparations().FindReadable(ctx, id)
	switch {
	case err != nil:
		return err
	case p.By != access.From(ctx).User.ID && !preparations.IsOfSecretariat(access.From(ctx), p):
		return procedure.Errorf(procedure.Forbidden, "preparation.not_own", "仅代拟人可撤回。如不同意，请退回。")
	case p.State == record.PreparationSubmitted:
		return preparations.SubmittedError(p)
	}

	if p.Sheet != nil {
		if err := s.checkWithdrawingEntry(ctx, p); err != nil {
			return err
		}
	}
	return s.Drafts.DeletePreparation(ctx, id)
}

// setPreparer records p's author as a.Preparer, unless the author is a's own user.
func setPreparer(a *procedure.Actor, p record.Preparation) {
	if p.By != a.User {
		a.Preparer, a.PreparerName = p.By, p.ByName
	}
}
