package auth

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// noteSignIn puts on record that somebody has signed in.
func (s *Service) noteSignIn(ctx context.Context, who *access.Principal) error {
	ctx = record.WithAuditActor(ctx, s.Access.AuditActor(rest.RequestOf(ctx), who))
	return s.Audit.WriteAudit(ctx, record.AuditEntry{Kind: record.AuditSignIn, What: "登录", Thing: who.User.ID, Name: who.User.Name})
}

// noteFailedSignIn puts on record that somebody could not sign in. What was typed where there is no such account stays out: it may be a
// password.
func (s *Service) noteFailedSignIn(ctx context.Context, u record.User) error {
	d := record.AuditEntry{Kind: record.AuditSignIn, What: "登录失败", Thing: u.ID, Name: u.Name, Area: record.Everywhere}
	if u.ID == "" {
		d.What = "登录失败：没有这个账号"
	}
	if len(u.Posts) > 0 {
		units, err := s.Access.Units(ctx)
		if err != nil {
			return err
		}
		d.Area = units[u.Posts[0].Unit].Path
	}
	return s.Audit.WriteAudit(ctx, d)
}
