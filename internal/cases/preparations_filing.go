package cases

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// This file lets an assistant draft an application (a filing) for a superior. The draft is called a preparation, and
// the superior who submits it is the signer (see preparations.go).

// PreparedFiling is a filing that an assistant has written for a signer to submit.
type PreparedFiling struct {
	Kind     procedure.Kind  `json:"kind" minLength:"1" maxLength:"64"`
	Form     json.RawMessage `json:"form"`
	Files    []string        `json:"files" maxItems:"50" required:"false"`
	Draft    string          `json:"draft,omitempty" maxLength:"80" doc:"the draft it was written in, which is removed"`
	Replaces *PreparationRef `json:"replaces,omitempty" doc:"the session's earlier version of it"`
}

// Signers returns one principal for each post for which the user prepares filings and answers as an assistant (代拟).
// Each is the user acting in that post. Vacant posts are left out.
func (s *Service) Signers(ctx context.Context) ([]*access.Principal, error) {
	signers := access.From(ctx).AsSigners()
	if len(signers) == 0 {
		return nil, nil
	}
	held, err := s.People.Officers(ctx, s.Clock.Today(), access.RolesWithAssistants()...)
	return slices.DeleteFunc(signers, func(in *access.Principal) bool {
		return !slices.ContainsFunc(held, func(p record.Post) bool {
			return p.Unit == in.Active.Unit && p.Role == in.Active.Role
		})
	}), err
}

// StartingSigners returns the signers that may start a procedure, one for each unit. The procedure's main
// initiator is preferred.
func StartingSigners(signers []*access.Principal, p procedure.Procedure) (starting []*access.Principal) {
	for _, in := range signers {
		if _, no := Starters(in, p, p.CanBeStartedBy); no != nil {
			continue
		}
		switch i := slices.IndexFunc(starting, func(o *access.Principal) bool {
			return o.Active.Unit == in.Active.Unit
		}); {
		case i < 0:
			starting = append(starting, in)
		case in.Active.Role == p.Initiator:
			starting[i] = in
		}
	}
	return starting
}

// IntakeForCheck returns the intake and the filer for a request that only checks a form. Unlike IntakeFor, it also
// accepts an assistant (代拟): the filer is then in the post for which the assistant prepares the filing.
func (s *Service) IntakeForCheck(ctx context.Context, kind procedure.Kind) (hook.Intake, procedure.Filer, error) {
	intake, who, err := s.IntakeFor(ctx, kind, procedure.Procedure.CanBeStartedBy)
	if procedure.AsError(err) == nil || len(access.From(ctx).AsSigners()) == 0 {
		return intake, who, err
	}
	return s.signerIntake(ctx, kind)
}

// signerIntake returns a procedure's intake, and a filer in the post that the user assists. It refuses if no such
// post may file it.
func (s *Service) signerIntake(ctx context.Context, kind procedure.Kind) (hook.Intake, procedure.Filer, error) {
	p, ok := s.Procedure(kind)
	if !ok {
		return hook.Intake{}, procedure.Filer{}, s.UnknownKindError(access.From(ctx))
	}
	signers, err := s.Signers(ctx)
	if err != nil {
		return hook.Intake{}, procedure.Filer{}, err
	}
	if signers = StartingSigners(signers, p); len(signers) == 0 {
		return hook.Intake{}, procedure.Filer{}, procedure.Errorf(procedure.Forbidden, "preparation.no_signer",
			"无法代拟「%s」：您的岗位须有「代拟」职责，且本单位须有可发起该事项的%s。请联系系统管理员。",
			p.Name, p.Initiator.Title())
	}
	return s.IntakeFor(access.NewContext(ctx, signers[0]), kind, procedure.Procedure.CanBeStartedBy)
}

// PrepareFiling validates an assistant's filing as if the signer filed it, and stores it as a preparation for
// the signer to submit. It overwrites the user's earlier preparation in.Replaces, if that is set, and deletes
// the draft in.Draft.
func (s *Service) PrepareFiling(ctx context.Context, in PreparedFiling) (*preparations.PreparationView, error) {
	intake, who, err := s.signerIntake(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	p := record.Preparation{
		ID:      rand.Text(),
		Unit:    who.Actor.Unit,
		Role:    who.Actor.Role,
		Kind:    in.Kind,
		Content: record.PreparedContent{Form: in.Form, Files: in.Files},
	}

	if in.Replaces != nil {
		old, err := s.Preparations().FindReadable(ctx, in.Replaces.ID)
		switch {
		case err != nil:
			return nil, err
		case old.By != who.Actor.User || old.Task != "" || old.Unit != p.Unit:
			return nil, preparations.ErrNotFound
		case old.State == record.PreparationSubmitted:
			return nil, preparations.SubmittedError(old)
		}
		p.ID, p.Version = old.ID, in.Replaces.Version
	}

	if _, err := s.UsableFiles(ctx, in.Files); err != nil {
		return nil, err
	}
	form, err := s.CompleteForm(in.Kind, in.Form)
	if err != nil {
		return nil, err
	}
	if err := s.ValidateFiling(ctx, intake, form, who); err != nil {
		return nil, err
	}

	filing, title, err := intake.File(ctx, form, who, s.Clock.Now())
	if err != nil {
		return nil, err
	}
	papers, err := s.filingAttachments(ctx, filing, in.Form)
	if err != nil {
		return nil, err
	}

	p.Title, p.Content.Papers = title, record.AppendAttachmentIDs(nil, papers)
	v, err := s.Preparations().SaveForSigner(ctx, p)
	if err == nil {
		s.dropDraft(ctx, in.Draft)
	}

	return v, err
}

// startPrepared files a case from a preparation, and marks that as submitted. Its id is the idempotency key, so it
// is filed only once.
func (s *Service) startPrepared(ctx context.Context, call idempotency.Call, in CaseInput) (*FilingResult, error) {
	all, err := s.Preparations().OfUnits(ctx)
	p, err := preparations.Find(all, err, in.Preparation.ID)
	switch {
	case err != nil:
		return nil, err
	case !preparations.CanSubmit(access.From(ctx), p) || p.Task != "" || p.Kind != in.Kind ||
		p.State == record.PreparationReturned:
		return nil, preparations.ErrNotFound
	case p.State == record.PreparationWaiting && p.Version != in.Preparation.Version:
		return nil, preparations.ErrChanged
	}

	call.Key = "preparation." + p.ID
	ctx = access.Prefer(ctx, func(post record.Post) bool { return post.Unit == p.Unit && post.Role == p.Role })
	stored, err := s.StoredOnce(ctx, call, func() (*record.Command, error) {
		intake, who, err := s.IntakeFor(ctx, in.Kind, procedure.Procedure.CanBeStartedBy)
		if err != nil {
			return nil, err
		}
		setPreparer(&who.Actor, p)
		return s.FileApplication(ctx, Application{CaseInput: in, Call: call, Intake: intake, Filer: who})
	})
	if errors.Is(err, ErrKeyReused) && p.State == record.PreparationSubmitted {
		err = preparations.SubmittedError(p)
	}

	if err != nil {
		return nil, err
	}
	out, err := s.StartStored(ctx, *stored, in.Draft)
	if err == nil && p.State == record.PreparationWaiting {
		s.Preparations().MarkSubmitted(ctx, p, out.Number)
	}

	return out, err
}
