package access

import (
	"context"
	"strings"

	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// ServicePrincipal returns the principal of a service account, which another system uses to call the API. It returns
// nil if the account is disabled. The principal sees the cases that name it. With record.ScopeRead it also sees the
// cases of its unit and the units below, except complaints about its own unit. Its role grants nothing, because other
// systems share it.
func (dir *Directory) ServicePrincipal(ctx context.Context, code string) (*Principal, error) {
	return dir.newServicePrincipal(ctx, code, "")
}

// newServicePrincipal returns the principal of a service account that uses a token from issuer. Complaints that are
// hidden from the issuer or from the responsible person are hidden from the account too.
func (dir *Directory) newServicePrincipal(ctx context.Context, code, issuer string) (*Principal, error) {
	account, err := dir.Reader.ServiceAccount(ctx, code)
	if err != nil || account.Disabled {
		return nil, err
	}

	units, err := dir.Units(ctx)
	if err != nil {
		return nil, err
	}
	if issuer == account.Responsible {
		issuer = ""
	}

	var posts []record.Post
	var holders []Account
	for _, login := range []string{account.Responsible, issuer} {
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
		Users:    []string{account.User()},
		Holders:  []procedure.Holder{{User: account.User()}},
		KeptFrom: b.findExclusions(posts).outside,
	}}

	if account.Has(record.ScopeRead) {
		kept := b.findExclusions(append(posts, record.Post{Unit: account.Unit}))
		scope = append(scope, record.Grant{Paths: []string{account.Path}, KeptFrom: kept.outside})
	}

	post := record.Post{
		ID:       account.User(),
		User:     account.User(),
		Unit:     account.Unit,
		UnitName: account.UnitName,
		Role:     procedure.Service,
		RoleName: procedure.Service.Title(),
	}

	p := &Principal{
		User:         record.User{ID: account.User(), Name: account.Name},
		Scope:        scope,
		Service:      &account,
		TokenHolders: holders,
		issuer:       issuer,
		units:        units,
	}
	return p.withPosts([]assignment{
		{
			post:     post,
			district: account.District,
			area:     account.Area(),
			disabled: units[account.Unit].Disabled,
			scope:    scope,
		},
	}), nil
}

// admitService refuses a service account unless the route's policy names one of its scopes.
func admitService(p policy.Policy, a record.ServiceAccount) error {
	if len(p.Scopes) == 0 {
		return procedure.Errorf(procedure.Forbidden, "service.closed",
			"此功能仅限工作人员登录后使用，不向对接系统开放。")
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
		"「%s」没有「%s」的权限。如确有需要，请联系系统管理员。", a.Name, strings.Join(titles, "」或「"))
}
