package auth

import (
	"context"
	"strings"

	"gongzhi/internal/procedure"
)

// FoldLogin normalises a login at the identity provider for comparison. It lowers only ASCII letters, because the lower
// case of the Kelvin sign is k.
func FoldLogin(login string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'A' && r <= 'Z' {
			return r - 'A' + 'a'
		}
		return r
	}, login)
}

// accountIDForLogin returns the ID of the account to which an administrator has bound an SSO login, or else the folded
// login itself, whose account may not exist. In that case it refuses a login that is no valid account name, or whose
// account is bound to another login.
func (s *Service) accountIDForLogin(ctx context.Context, login string) (string, error) {
	folded := FoldLogin(login)
	if user, err := s.Logins.AssignedUser(ctx, folded); err != nil || user != "" {
		return user, err
	}
	if login == "" {
		return "", procedure.Errorf(procedure.Forbidden, "sso.login",
			"统一身份认证未提供登录名。请运维人员核对 GONGZHI_OIDC_LOGIN_CLAIM。")
	}
	if !loginName.MatchString(login) {
		return "", procedure.Errorf(procedure.Forbidden, "sso.login",
			"统一身份认证的登录名「%.254s」尚未绑定本系统的账号。请将该登录名告知系统管理员。", login)
	}

	other, _, err := s.Logins.AssignedLogin(ctx, folded)
	if err == nil && other != "" {
		err = procedure.Conflictf("sso.taken",
			"账号 %s 已绑定统一身份认证的其他登录名。如确为您的账号，请联系系统管理员重新绑定。", folded)
	}

	return folded, err
}
