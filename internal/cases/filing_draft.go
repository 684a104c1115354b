package cases

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
)

// This file keeps one saved draft from starting two cases when it is submitted twice, even under different
// idempotency keys.

// fileDraftOnce returns the start command of an earlier filing of a.Draft with the same content, under any key, or
// calls checkAndStore.
func (s *Service) fileDraftOnce(ctx context.Context, a Application) (*record.Command, error) {
	if a.Draft == "" {
		return s.checkAndStore(ctx, a)
	}

	canonical, err := canonicalForm(a.Form, false)
	if err != nil { // the check says what is wrong
		return s.checkAndStore(ctx, a)
	}

	// The draft's random id keeps the digest from confirming a guess of private fields.
	subject := record.DraftClaimPrefix + idempotency.Digest(a.Call.User, a.Draft, a.Kind, canonical, a.Files)
	if err := claims.DeclareClaim(ctx, subject); err != nil {
		return nil, err
	}
	if first, err := s.findClaimant(ctx, subject); first != nil || err != nil {
		return first, err
	}

	stored, err := s.checkAndStore(ctx, a)
	if err != nil { // the first filing may have been stored meanwhile, and be the cause
		if first, _ := s.findClaimant(ctx, subject); first != nil {
			return first, nil
		}
	}

	return stored, err
}

// findClaimant returns the last command that claimed subject (see claims.DeclareClaim), or nil if none did or that
// command was refused.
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

// dropDraft deletes one of the user's drafts. A failure is only logged, because the filing or answer has succeeded.
func (s *Service) dropDraft(ctx context.Context, id string) {
	if id == "" {
		return
	}
	if err := s.Drafts.DeleteDraft(ctx, access.From(ctx).User.ID, id); err != nil && procedure.AsError(err) == nil {
		s.Logger.WarnContext(ctx, "draft could not be removed", "error", err)
	}
}

// canonicalForm returns a form with sorted names and without white space, so that equal values have equal digests. trim
// also removes the white space around each text.
func canonicalForm(form []byte, trim bool) ([]byte, error) {
	d := json.NewDecoder(bytes.NewReader(form))
	d.UseNumber()
	var tree any
	if err := d.Decode(&tree); err != nil {
		return nil, fmt.Errorf("read the form: %w", err)
	}
	if trim {
		tree = trimTexts(tree)
	}
	return json.Marshal(tree)
}

// trimTexts removes the white space around each text of a decoded JSON value, in place.
func trimTexts(tree any) any {
	switch v := tree.(type) {
	case string:
		return strings.TrimSpace(v)
	case []any:
		for i := range v {
			v[i] = trimTexts(v[i])
		}
	case map[string]any:
		for name := range v {
			v[name] = trimTexts(v[name])
		}
	}
	return tree
}
