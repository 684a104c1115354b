package cases

import (
	"context"
	"errors"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// fileDraftOnce calls file, unless the same draft has been filed with the same content, under whatever key: then it returns that filing.
func (s *Service) fileDraftOnce(ctx context.Context, in CaseInput, file func() (*record.Command, error)) (*record.Command, error) {
	if in.Draft == "" {
		return file()
	}
	canonical, err := rest.Strict(in.Form)
	if err != nil { // the check says what is wrong
		return file()
	}
	// The draft's random id keeps the digest from confirming a guess of private fields.
	subject := record.DraftClaimPrefix + idempotency.Digest(rest.CallOf(ctx).User, in.Draft, in.Kind, canonical, in.Files)
	if err := procedure.DeclareClaim(ctx, subject); err != nil {
		return nil, err
	}
	if first, err := s.findClaimant(ctx, subject); first != nil || err != nil {
		return first, err
	}
	stored, err := file()
	if err != nil { // the first filing may have been stored meanwhile, and be the cause
		if first, _ := s.findClaimant(ctx, subject); first != nil {
			return first, nil
		}
	}
	return stored, err
}

// findClaimant returns the last command that was stored under a claim; nil: there is none, or the engine has refused it.
func (s *Service) findClaimant(ctx context.Context, subject string) (*record.Command, error) {
	claim, err := s.Reader.Claim(ctx, subject)
	if err != nil || claim.Command == "" {
		return nil, err
	}
	c, err := s.Reader.Command(ctx, claim.Command)
	if err != nil || c.State == record.CommandRefused {
		return nil, err
	}
	return &c, nil
}

// dropDraft removes the draft of a filed application. That it stays is a nuisance, not a failure of the filing.
func (s *Service) dropDraft(ctx context.Context, id string) {
	if id == "" {
		return
	}
	var refusal *procedure.Error
	if err := s.Drafts.DeleteDraft(ctx, access.From(ctx).User.ID, id); err != nil && !errors.As(err, &refusal) {
		s.Logger.WarnContext(ctx, "draft could not be removed", "error", err)
	}
}
