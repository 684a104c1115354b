// Package auth signs officials in and keeps their sessions: passwords, lockout, second factors, single sign-on and delegations.
package auth

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"time"

	"github.com/alexedwards/argon2id"
	"github.com/alexedwards/scs/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/module"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access   *access.Directory
	Cases    *cases.Service
	Reader   Reader
	People   People
	Logins   Logins
	Sessions Sessions
	Audit    AuditLog
	SSO      IdentityProvider // optional: without it there are only passwords
	Clock    clock.Clock
	Proxies  rest.Proxies
	Logger   *slog.Logger

	// PlainHTTP allows sessions over HTTP without TLS from other machines than this one.
	PlainHTTP bool
	// HashParams is the cost of a password hash; nil: the default. Only tests lower it.
	HashParams *argon2id.Params

	Demo bool
	// DemoPassword is printed on the login page of a demonstration.
	DemoPassword string
	// DemoTries are the people whom the login page offers first, with what to try as each of them.
	DemoTries map[string]string
	// DemoBusy tells whether the past of the demonstration is still being played; nil: it has none.
	DemoBusy func() bool
}

// Service holds the handlers, and checks sessions and passwords for other packages.
type Service struct {
	Deps
	features []module.Module
	gate     gate
	pause    func(context.Context, time.Duration) error
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d, gate: newGate(cmp.Or(d.HashParams, hashParams())), pause: wait}
}

// Module returns what the service adds to the program. The menu of a session includes the entries of features.
func (s *Service) Module(features []module.Module) module.Module {
	s.features = features
	m := module.Module{Name: "auth", Routes: s.routes()}
	if s.SSO != nil {
		m.Pages = []rest.Page{{Name: "sso", Prefix: ssoLogoutPath, Handler: http.HandlerFunc(s.leftSSO)}}
	}
	return m
}

// Reader is the part of the store that this package reads.
type Reader interface {
	DelegationsFrom(ctx context.Context, user string) ([]record.Delegation, error)
	DelegationsOf(ctx context.Context, user string) ([]record.Delegation, error)
	UserByLogin(ctx context.Context, login string) (user record.User, passwordHash string, err error)
	// Users finds accounts, in the order of their logins. Posts are included.
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
}

// People changes one's own account and delegations.
type People interface {
	RevokeDelegation(ctx context.Context, id string, at time.Time) error
	SaveDelegation(ctx context.Context, d record.Delegation) error
	SawNotice(ctx context.Context, user string, version int) error
	SetPassword(ctx context.Context, user, passwordHash string) error
}

// AuditLog is the audit log (管理记录).
type AuditLog interface {
	// WriteAudit writes a line about what changes nothing: somebody signed in, or was refused. Who it was comes with the context.
	WriteAudit(ctx context.Context, d record.AuditEntry) error
}

// Logins counts attempts at passwords across processes. A key is an opaque digest of account, or of account and address.
type Logins interface {
	// LoginAttempt counts an attempt before the password is looked at. n is its number among those of which none came later
	// than within after the one before; 0 when limit of them have been counted: then it may not be made, and last is the
	// moment of the last one.
	LoginAttempt(ctx context.Context, key string, at time.Time, within time.Duration, limit int) (n int, last time.Time, err error)
	// DropLoginAttempt takes an attempt back whose password nobody looked at.
	DropLoginAttempt(ctx context.Context, key string) error
	// ClearLoginAttempts forgets the attempts under keys.
	ClearLoginAttempts(ctx context.Context, keys ...string) error

	Factors

	// Identified gives the account of a subject of an identity provider, or none; without a subject, all of it that have a session.
	Identified(ctx context.Context, issuer, subject string) ([]string, error)
	// BindIdentity binds an account to a subject, and makes it if it is new.
	BindIdentity(ctx context.Context, issuer, subject string, u record.User, isNew bool) error

	// FormerPasswords gives the hashes of somebody's passwords before the present one, the last one first.
	FormerPasswords(ctx context.Context, user string, limit int) ([]string, error)
	// Setting is what is kept under a name; ok is false where nothing is.
	Setting(ctx context.Context, name string) (value string, ok bool, err error)
	SaveSetting(ctx context.Context, name, value string) error
}

// Factors keeps the second factors of people, sealed.
type Factors interface {
	// Factor gives somebody's second factor; the zero one where there is none.
	Factor(ctx context.Context, user string) (record.Factor, error)
	PrepareFactor(ctx context.Context, user, secret string) error
	// StartFactor puts the prepared secret in use. done is false when another one has been prepared since.
	StartFactor(ctx context.Context, user, secret string, step int64, recoveries []string) (done bool, err error)
	SetRecoveries(ctx context.Context, user string, recoveries []string) error
	// TakeStep accepts the code of a step of time, unless it or a later one was accepted before.
	TakeStep(ctx context.Context, user string, step int64) (bool, error)
	// TakeRecovery accepts a recovery code once.
	TakeRecovery(ctx context.Context, user, code string) (bool, error)
	DropFactor(ctx context.Context, user string) error
}

// Sessions is where sessions are kept, under a hash of their token.
type Sessions interface {
	scs.CtxStore
	// Keep is CommitCtx with whose session it is; empty: nobody's who has an account.
	Keep(ctx context.Context, user, token string, data []byte, expiry time.Time) error
	// Of gives the data of somebody's sessions by their names, under which End ends them.
	Of(ctx context.Context, user string) (map[string][]byte, error)
	End(ctx context.Context, names ...string) error
}
