package access

import (
	"context"
	"strings"

	"gongzhi/internal/access/policy"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// ServicePrincipal returns a service account's principal, or nil if the account is disabled. The principal sees the
// cases that name it and, with record.ScopeRead, its subtree except complaints about its own unit. Its role, which
// other systems share, grants nothing.
func (dir *Directory) ServicePrincipal(ctx context.Context, code string) (*Principal, error) {
	return dir.newServicePrincipal(ctx, code, "")
}

// newServicePrincipal returns the principal of a service account that uses a token from issuer. Complaints that are
// hidden from the issuer or from the responsible person are hidden from the account too.
func (dir *Directory) newServicePrincipal(ctx context.Context, code, issuer string) (*Principal, error) {
	a, err := dir.Reader.ServiceAccount(ctx, code)
	if err != nil || a.Disabled {
		return nil, err
	}
	units, err := dir.Units(ctx)
	if err != nil {
		return nil, err
	}
	if issuer == a.Responsible {
		issuer = ""
	}
	var posts []record.Post
	var holders []Account
	for _, login := range []string{a.Responsible, issuer} {
		if login == "" {
			continue
		}
		person, err := dir.Account(ctx, login)
		if err != nil && procedure.AsError(err) == nil {
			return nil, err
		}
		person.User.ID = login // also of an account that cannot be read any more
		holders = append(holders, person)
		posts = append(posts, person.User.Posts...)
	}
	b := dir.newScopeBuilder(units)
	scope := record.Scope{{
		Users:    []string{a.User()},
		Holders:  []procedure.Holder{{User: a.User()}},
		KeptFrom: b.findExclusions(posts).outside,
	}}
	if a.Has(record.ScopeRead) {
		kept := b.findExclusions(append(posts, record.Post{Unit: a.Unit}))
		scope = append(scope, record.Grant{Paths: []string{a.Path}, KeptFrom: kept.outside})
	}
	post := record.Post{
		ID:       a.User(),
		User:     a.User(),
		Unit:     a.Unit,
		UnitName: a.UnitName,
		Role:     procedure.Service,
		RoleName: procedure.Service.Title(),
	}
	p := &Principal{
		User:         record.User{ID: a.User(), Name: a.Name},
		Scope:        scope,
		Service:      &a,
		TokenHolders: holders,
		issuer:       issuer,
		units:        units,
	}
	return p.withPosts([]assignment{
		{post: post, district: a.District, area: a.Area(), disabled: units[a.Unit].Disabled, scope: scope},
	}), nil
}

// admitService refuses a service account unless the route's policy names one of its scopes.
func admitService(p policy.Policy, a record.ServiceAccount) error {
	if len(p.Scopes) == 0 {
		return procedure.Errorf(procedure.Forbidden, "service.closed",
			"这项功能只能由工作人员登录后使用，不对对接系统开放。")
	}
	if a.Has(p.Scopes...) {
		return nil
	}
	return MissingScope(a, p.Scopes...)
}

// MissingScope builds the refusal that says a service account needs one of the scopes. It does not check the
// account's scopes.
func MissingScope(a record.ServiceAccount, scopes ...string) *procedure.Error {
	titles := slicex.Map(scopes, record.ScopeTitle)
	return procedure.Errorf(procedure.Forbidden, "service.scope",
		"「%s」没有「%s」的权限。确有需要的，请联系系统管理员。", a.Name, strings.Join(titles, "」或「"))
}
