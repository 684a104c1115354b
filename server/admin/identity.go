package admin

import (
	"context"
	"strings"
	"unicode"

	"golang.org/x/text/width"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
)

// UserIdentity says how an account is matched at the identity provider (统一身份认证).
type UserIdentity struct {
	On        bool   `json:"on" doc:"whether an identity provider is configured"`
	Login     string `json:"login" doc:"the login that an administrator has bound; empty: the name of the account is matched"`
	SignedIn  bool   `json:"signed_in" doc:"whether somebody has signed in through the identity provider; from then on only that person can"`
	NameTaken bool   `json:"name_taken" doc:"whether the name of the account is bound to another account as its login, so it does not match this one"`
}

// IdentityBinding names the login at the identity provider that may sign in as an account.
type IdentityBinding struct {
	Login string `json:"login" maxLength:"254" doc:"the value of GONGZHI_OIDC_LOGIN_CLAIM; empty: the binding is removed"`
}

// getUserIdentity returns how an account is matched at the identity provider.
func (s *Service) getUserIdentity(ctx context.Context, in *rest.IDPath) (*rest.Reply[UserIdentity], error) {
	u, err := s.findUserInArea(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	login, signedIn, err := s.Auth.Logins.AssignedLogin(ctx, u.ID)
	if err != nil {
		return nil, err
	}
	other, err := s.Auth.Logins.AssignedUser(ctx, u.ID)

	return rest.Answer(UserIdentity{
		On:        s.Auth.SSO != nil,
		Login:     login,
		SignedIn:  signedIn,
		NameTaken: other != "" && other != u.ID,
	}), err
}

// bindIdentity binds a login at the identity provider to an account, or unbinds it, and signs the account out unless it
// is the caller's. Like a password reset, it requires re-authentication, and for the holder of a protected post it only
// stores a proposal.
func (s *Service) bindIdentity(ctx context.Context, in *rest.IDBody[IdentityBinding]) (*rest.Reply[Person], error) {
	u, err := s.findChangeableUser(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	login := auth.FoldLogin(strings.TrimSpace(width.Fold.String(in.Body.Login)))
	if err := s.checkBinding(ctx, u, login); err != nil {
		return nil, err
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}

	post, err := s.findGuardedPost(ctx, u.Posts, protectedRoles)
	if err != nil {
		return nil, err
	}

	v := personView(u)
	if v.Waits = post != nil; v.Waits {
		label := "解除统一身份认证的绑定"
		if login != "" {
			label = "绑定统一身份认证的登录名 " + login
		}
		return rest.Answer(v), s.proposeAccountChange(ctx, label, u, *post, record.Watched{Identity: &login})
	}

	if err := s.Auth.Logins.AssignLogin(ctx, u.ID, login); err != nil || u.ID == access.From(ctx).User.ID {
		return rest.Answer(v), err
	}
	return rest.Answer(v), s.Auth.EndAllSessions(ctx, u.ID)
}

// checkBinding refuses to bind the SSO login to u if SSO is off, u is disabled, or login is unprintable or belongs to
// another account. An empty login asks to remove u's binding, which is refused if u has none.
func (s *Service) checkBinding(ctx context.Context, u record.User, login string) error {
	switch {
	case s.Auth.SSO == nil:
		return procedure.Conflictf("sso.off", "本系统未接入统一身份认证。")
	case u.Disabled:
		return procedure.Conflictf("identity.disabled", "%s的账号已停用，请先恢复使用。", u.Title())
	case strings.ContainsFunc(login, func(r rune) bool { return !unicode.IsPrint(r) }):
		return procedure.Invalidf("identity.login", "登录名含有换行或不可见字符，请重新输入。")
	case login == "":
		bound, signedIn, err := s.Auth.Logins.AssignedLogin(ctx, u.ID)
		if err == nil && bound == "" && !signedIn {
			err = procedure.Conflictf("identity.none", "%s的账号未绑定统一身份认证。", u.Title())
		}
		return err
	}
	return s.checkLoginFree(ctx, u, login)
}

// checkLoginFree refuses an SSO login that is bound to an account other than u, or that is the name of another
// enabled, unbound account.
func (s *Service) checkLoginFree(ctx context.Context, u record.User, login string) error {
	other, err := s.Auth.Logins.AssignedUser(ctx, login)
	switch {
	case err != nil || other == u.ID:
		return err
	case other != "":
		if holder, err := s.findUserInArea(ctx, other); err == nil {
			return procedure.Conflictf("identity.taken", "%s 已绑定%s的账号 %s，请先在该账号中解除绑定。",
				login, holder.Name, holder.ID)
		}
		return procedure.Conflictf("identity.taken", "%s 已绑定您管理范围以外的账号，请先联系区级系统管理员解除绑定。",
			login)
	case login == u.ID:
		return nil
	}

	named, err := s.Reader.Users(ctx, record.UserFilter{ID: login, Day: s.Clock.Today()})
	if err != nil || len(named) == 0 || named[0].Disabled {
		return err
	}

	bound, _, err := s.Auth.Logins.AssignedLogin(ctx, login)
	if err == nil && bound == "" {
		err = procedure.Conflictf("identity.taken",
			"登录名 %s 当前对应同名账号 %[1]s。如确需供%s使用，请先为同名账号另行绑定登录名，或将其停用。",
			login, u.Title())
	}

	return err
}
