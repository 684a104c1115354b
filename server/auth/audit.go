package auth

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func (s *Service) auditSignIn(ctx context.Context, who *access.Principal, isDemoEntry bool) error {
	what := "登录"
	if isDemoEntry {
		what = "演示免密登录"
	}

	ctx = record.WithAuditActor(ctx, s.Access.AuditActor(s.Proxies.Client(rest.RequestOf(ctx)), who))
	return s.Audit.WriteAudit(ctx, record.AuditEntry{
		Kind:  record.AuditSignIn,
		What:  what,
		Thing: who.User.ID,
		Name:  who.User.Name,
	})
}

// auditFailedSignIn writes a failed sign-in to the audit log. The entry does not name an unknown login, which may be a
// mistyped password.
func (s *Service) auditFailedSignIn(ctx context.Context, u record.User) error {
	d := record.AuditEntry{
		Kind:  record.AuditSignIn,
		What:  "登录失败",
		Thing: u.ID,
		Name:  u.Name,
		Area:  record.Everywhere,
	}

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
