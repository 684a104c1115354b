package systems

import (
	"cmp"
	"context"
	"crypto/rand"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

const (
	defaultTokenDays = 90
	hintLength       = 4
)

// issueToken creates a token for a service account and returns its text, which is not stored. Only the responsible
// person may do so, after re-authentication.
func (s *Service) issueToken(ctx context.Context, in *accountInput[NewToken]) (*rest.Reply[IssuedToken], error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toIssue)
	if err != nil {
		return nil, err
	}
	if a.Disabled {
		return nil, procedure.Conflictf("service.disabled", "「%s」已停用，无法签发令牌。", a.Name)
	}

	if a.Granted.User != "" { // that administrator may have created or reset the account of the responsible person
		// The title is part of an audit entry's name, so its words stay.
		err := s.Access.RequireTwoPeople(ctx, access.Step{Title: "给对接系统定权限和签发令牌", Unit: a.Unit}, a.Granted)
		if err != nil {
			return nil, err
		}
	}

	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}
	who, now := access.From(ctx), s.Clock.Engine()
	text, digest := access.NewToken()

	t := record.ServiceToken{
		ID:         rand.Text(),
		Account:    a.Code,
		Digest:     digest,
		Hint:       text[len(text)-hintLength:],
		Issuer:     who.User.ID,
		IssuerName: who.User.Title(),
		Issued:     now,
		Expires:    now.AddDate(0, 0, cmp.Or(in.Body.Days, defaultTokenDays)),
	}

	return rest.Answer(IssuedToken{ID: t.ID, Token: text, Expires: t.Expires}), s.Store.AddServiceToken(ctx, t)
}

// revokeToken revokes a service account's token, then queues any unsent reminders about the account.
func (s *Service) revokeToken(ctx context.Context, in *PartPath) (*rest.Done, error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toOperate)
	if err != nil {
		return nil, err
	}
	if err := s.Store.RevokeServiceToken(ctx, a.Code, in.ID, s.Clock.Engine()); err != nil {
		return nil, err
	}
	s.remindOrLog(ctx, a)
	return &rest.Done{}, nil
}
