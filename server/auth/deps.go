// Package auth authenticates officials and manages sessions: passwords, lockout, second factors, single sign-on and
// delegations. The supplier pages use its sessions and password checks too.
package auth

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/alexedwards/argon2id"
	"github.com/alexedwards/scs/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/record"
	"gongzhi/server/module"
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
	Site     rest.Site // optional
	Logger   *slog.Logger

	// Workplace is optional: the app inside which people sign in without a password. It needs WorkplaceAccounts.
	Workplace         WorkplaceApp
	WorkplaceAccounts WorkplaceAccounts

	// NeedsPhrase reports whether the backups still lack a recovery phrase. It is nil where they use none.
	NeedsPhrase func(context.Context) (bool, error)

	// PlainHTTP allows sessions over unencrypted HTTP from remote machines.
	PlainHTTP bool
	// HashParams is the cost of a password hash; nil: the default. Only tests lower it.
	HashParams *argon2id.Params

	// Demo says that time is virtual.
	Demo bool
	// DemoPassword is the published password of the fictional district. A training district has none.
	DemoPassword string
	// DemoBusy reports whether the demo's past cases are still being generated. It is nil if there are none.
	DemoBusy func() bool
}

// Service holds the handlers, and checks sessions and passwords for other packages.
type Service struct {
	Deps
	features []module.Module
	hasher   hasher
	checking sync.Map // see awaitTurn
	unsaved  unsavedUses
	pause    func(context.Context, time.Duration) error
	// refusalStep is zero where HashParams is set, so that tests do not wait.
	refusalStep time.Duration
}

// New returns the service.
func New(d Deps) *Service {
	s := &Service{Deps: d, hasher: newHasher(cmp.Or(d.HashParams, hashParams())), pause: retry.Sleep}
	if d.HashParams == nil {
		s.refusalStep = refusalStep
	}
	return s
}

// Module returns the service's routes and pages. It also stores features in s, to build users' menus
// from their entries.
func (s *Service) Module(features []module.Module) module.Module {
	s.features = features
	m := module.Module{Name: "auth", Routes: s.routes()}
	if s.SSO != nil {
		m.Pages = []rest.Page{{Name: "sso", Prefix: ssoLogoutPath, Handler: http.HandlerFunc(s.backChannelLogout)}}
	}
	return m
}

// Reader is the part of the store that this package reads.
type Reader interface {
	// Contacts returns the contacts of some accounts; without a login, of all.
	Contacts(ctx context.Context, users ...string) (map[string]record.Contact, error)
	DelegationsFrom(ctx context.Context, user string) ([]record.Delegation, error)
	DelegationsOf(ctx context.Context, user string) ([]record.Delegation, error)
	UserByLogin(ctx context.Context, login string) (user record.User, passwordHash string, err error)
	// Users finds accounts, in the order of their logins. Posts are included.
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
}

// People writes a user's own account and delegations.
type People interface {
	RevokeDelegation(ctx context.Context, id string, at time.Time) error
	SaveDelegation(ctx context.Context, d record.Delegation) error
	MarkPrivacyNoticeSeen(ctx context.Context, user string, version int) error
	SetPassword(ctx context.Context, user, passwordHash string) error
}

// AuditLog is the audit log (操作日志).
type AuditLog interface {
	// WriteAudit records an event that changes no data, such as a sign-in. The actor comes from the context.
	WriteAudit(ctx context.Context, d record.AuditEntry) error
	// WriteDailyAudits records such events, each at most once a day for the same user, action and object.
	WriteDailyAudits(ctx context.Context, list []record.AuditEntry) error
}

// Logins stores sign-in state that all servers share: attempt counters, second factors, SSO identities, password
// history and settings. A counter's key is an opaque digest of the account, or of account and address.
type Logins interface {
	// CountLoginAttempt counts an attempt before the password is checked. n is its number in the current run of
	// attempts, which ends after a gap of within. Once limit attempts are counted, n is 0, the attempt must be refused,
	// and last is the time of the last counted one.
	CountLoginAttempt(
		ctx context.Context, key string, at time.Time, within time.Duration, limit int,
	) (n int, last time.Time, err error)
	// DropLoginAttempt uncounts an attempt whose password was not checked.
	DropLoginAttempt(ctx context.Context, key string) error
	// ClearLoginAttempts resets counters.
	ClearLoginAttempts(ctx context.Context, keys ...string) error

	Factors

	// UsersOfIdentity returns the account bound to a subject of an identity provider, if any. Without a subject it
	// returns all of the provider's accounts that have a session.
	UsersOfIdentity(ctx context.Context, issuer, subject string) ([]string, error)
	// BindIdentity binds an account to a subject, and creates the account if isNew is set.
	BindIdentity(ctx context.Context, issuer, subject string, u record.User, isNew bool) error
	// AssignLogin replaces an account's bindings by a login at the identity provider. An empty login removes them.
	AssignLogin(ctx context.Context, user, login string) error
	// AssignedLogin returns the login that an administrator has bound to an account, and whether it has
	// been used to sign in.
	AssignedLogin(ctx context.Context, user string) (login string, signedIn bool, err error)
	// AssignedUser returns the account to which an administrator has bound a login, or "".
	AssignedUser(ctx context.Context, login string) (string, error)

	// PreviousPasswords returns the hashes of a user's previous passwords, newest first.
	PreviousPasswords(ctx context.Context, user string, limit int) ([]string, error)
	// Setting returns a stored setting; ok is false if it is not set.
	Setting(ctx context.Context, name string) (value string, ok bool, err error)
	SaveAuditedSetting(ctx context.Context, name, value string, entry record.AuditEntry) error
}

// Factors stores users' second factors, encrypted.
type Factors interface {
	// Factor returns a user's second factor, or the zero value if there is none.
	Factor(ctx context.Context, user string) (record.Factor, error)
	PrepareFactor(ctx context.Context, user, secret string) error
	// StartFactor activates the prepared secret. done is false if another one has been prepared since.
	StartFactor(ctx context.Context, user, secret string, step int64, recoveries []string) (done bool, err error)
	SetRecoveryCodes(ctx context.Context, user string, recoveries []string) error
	// UseTOTPStep consumes a TOTP time step. It returns false if that step or a later one was already used.
	UseTOTPStep(ctx context.Context, user string, step int64) (bool, error)
	// UseRecoveryCode consumes a recovery code.
	UseRecoveryCode(ctx context.Context, user, code string) (bool, error)
	DropFactor(ctx context.Context, user string) error
}

// Sessions stores sessions under a hash of their token.
type Sessions interface {
	scs.CtxStore
	// Save stores a session together with its user, who is empty if the session is not an official's.
	Save(ctx context.Context, user, token string, data []byte, expiry time.Time) error
	// OfUser returns the data of a user's sessions by name, as End takes it.
	OfUser(ctx context.Context, user string) (map[string][]byte, error)
	End(ctx context.Context, names ...string) error
}
