// Package access implements authorization. It determines the caller of a request (the principal), the cases that the
// caller may see, and the routes that the caller may use. Rights come from posts, each of which is a role in one
// organisational unit, and from delegations, which let a deputy act for somebody else.
package access

import (
	"context"
	"log/slog"
	"time"

	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Directory resolves accounts and units. It caches them for CacheAge.
type Directory struct {
	Reader   Reader
	Controls Controls
	Catalog  func() []procedure.Procedure
	Clock    clock.Clock
	Logger   *slog.Logger
	Work     WorkWithoutTasks // nil: there is none

	cache  cache
	limits rateLimits
}

// WorkWithoutTasks finds the work that a delegation hands over although no task asks for it.
type WorkWithoutTasks interface {
	// DelegatedDuties returns, by delegator, the numbers of the cases in which a deputy may do a duty.
	DelegatedDuties(ctx context.Context, deputy *Principal) map[string][]string
	// IsSecretariat reports whether a post enters the results of a procedure's meeting.
	IsSecretariat(post record.Post, p procedure.Procedure) bool
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Audience(ctx context.Context, numbers []string) (*record.Audience, error)
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	// ControlMarks returns a case's records of two-person steps whose accounts one person could have used. The
	// records that stem from the same record.Control are adjacent.
	ControlMarks(ctx context.Context, number string) ([]record.ControlMark, error)
	// Controls returns all controls that an account has ever been under, oldest first.
	Controls(ctx context.Context, users ...string) ([]record.Control, error)
	DelegationsOf(ctx context.Context, user string) ([]record.Delegation, error)
	MergedPostIDs(ctx context.Context, user string) (map[string][]string, error)
	// Officers returns the posts in the given roles that enabled accounts hold on a day.
	Officers(ctx context.Context, day string, roles ...procedure.Role) ([]record.Post, error)
	// PostsOf returns the posts that are in force on a day.
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
	ServiceAccount(ctx context.Context, code string) (record.ServiceAccount, error)
	// ServiceToken returns the token with a digest, or nil.
	ServiceToken(ctx context.Context, digest string) (*record.ServiceToken, error)
	Unit(ctx context.Context, code string) (record.Unit, error)
	Units(ctx context.Context) ([]record.Unit, error)
	UserByLogin(ctx context.Context, login string) (user record.User, passwordHash string, err error)
}

// Controls stores what this package's checks produce: requests to verify accounts, marks on cases, audit entries and
// the use of tokens.
type Controls interface {
	// AskToVerify notifies each officer, once per source, that a step is blocked until the named people's
	// accounts are verified.
	AskToVerify(ctx context.Context, officers []record.Post, source, step, names string, at time.Time) error
	MarkControls(ctx context.Context, number string, marks []record.ControlMark) error
	NoteTokenUse(ctx context.Context, id, from string, at time.Time) error
	WriteDailyAudit(ctx context.Context, d record.AuditEntry) error
}
