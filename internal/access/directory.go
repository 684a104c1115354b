package access

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"sync"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Principal returns a user as of today, active in the first post that match accepts; a service account ignores match.
// It returns nil if the account is disabled or holds no such post, and the store's refusal if there is no such account.
func (dir *Directory) Principal(ctx context.Context, user string, match func(record.Post) bool) (*Principal, error) {
	if code, system := procedure.ServiceCode(user); system {
		return dir.ServicePrincipal(ctx, code)
	}

	a, err := dir.Account(ctx, user)
	if err != nil {
		return nil, err
	}
	i, err := dir.findPost(ctx, a, match)
	if err != nil || i < 0 || a.User.Disabled {
		return nil, err
	}

	units, err := dir.Units(ctx)
	if err != nil {
		return nil, err
	}

	p := dir.newPrincipal(a, a.Posts[i], units)
	if a.isDeputy {
		dir.addDelegations(ctx, p, a)
	}
	return p, nil
}

// findPost returns the index of the first of an account's posts that match accepts, or -1. A session, a batch or a
// proposal may know a post by the id of a term that was merged into it.
func (dir *Directory) findPost(ctx context.Context, a Account, match func(record.Post) bool) (int, error) {
	if i := slices.IndexFunc(a.Posts, match); i >= 0 {
		return i, nil
	}

	merged, err := dir.Reader.MergedPostIDs(ctx, a.User.ID)
	return slices.IndexFunc(a.Posts, func(p record.Post) bool {
		return slices.ContainsFunc(merged[p.ID], func(id string) bool {
			p.ID = id
			return match(p)
		})
	}), err
}

// PostID returns a predicate that matches the post with the given ID.
func PostID(id string) func(record.Post) bool { return func(p record.Post) bool { return p.ID == id } }

// AnyPost matches every post, so that Principal takes the first.
func AnyPost(record.Post) bool { return true }

// Account is a user with posts and delegations, at most CacheAge old.
type Account struct {
	User        record.User
	Fingerprint string // a fingerprint of the password hash: a new password ends the other sessions
	Posts       []record.Post
	delegations []Delegated
	isDeputy    bool          // the user has received a delegation at some time
	admins      []record.Post // see readFellowAdmins
	readAt      time.Time
}

// CacheAge is how long accounts and units are cached: disabling an account or ending a post takes effect within it.
const CacheAge = 2 * time.Second

type cache struct {
	mu       sync.Mutex
	accounts map[string]Account
	units    map[string]record.Unit
	unitsAt  time.Time
	// generation counts the invalidations. What was read during one may be outdated, and is not cached.
	generation int
}

// InvalidateCache drops the cached accounts and units. Call it after changing accounts, posts or units.
func (dir *Directory) InvalidateCache() {
	dir.cache.mu.Lock()
	defer dir.cache.mu.Unlock()
	dir.cache.accounts, dir.cache.units = nil, nil
	dir.cache.generation++
}

// Account returns a user with today's posts and delegations, from the cache if it is younger than CacheAge.
func (dir *Directory) Account(ctx context.Context, user string) (Account, error) {
	now := dir.Clock.Engine()
	dir.cache.mu.Lock()
	a, ok := dir.cache.accounts[user]
	generation := dir.cache.generation
	dir.cache.mu.Unlock()
	if ok && now.Sub(a.readAt) < CacheAge && !now.Before(a.readAt) {
		return a, nil
	}

	a, err := dir.readAccount(ctx, user)
	if err != nil {
		return Account{}, err
	}
	a.readAt = now

	dir.cache.mu.Lock()
	defer dir.cache.mu.Unlock()
	if dir.cache.generation != generation {
		return a, nil
	}

	const most = 10_000
	if dir.cache.accounts == nil || len(dir.cache.accounts) >= most {
		dir.cache.accounts = map[string]Account{}
	}
	dir.cache.accounts[user] = a
	return a, nil
}

// readAccount reads a user with today's posts and delegations from the store, bypassing the cache.
func (dir *Directory) readAccount(ctx context.Context, login string) (Account, error) {
	user, hash, err := dir.Reader.UserByLogin(ctx, login)
	if err != nil {
		return Account{}, err
	}

	day := dir.Clock.Today()
	a := Account{User: user, Fingerprint: Fingerprint(hash)}
	if a.Posts, err = dir.Reader.PostsOf(ctx, user.ID, day); err != nil {
		return Account{}, err
	}

	given, err := dir.Reader.DelegationsOf(ctx, user.ID)
	if err != nil {
		return Account{}, err
	}

	a.isDeputy = len(given) > 0
	for _, d := range given {
		if d.Revoked != nil || d.Begin > day || d.End < day {
			continue
		}
		posts, err := dir.Reader.PostsOf(ctx, d.From, day)
		if err != nil {
			return Account{}, err
		}
		delegator, _, err := dir.Reader.UserByLogin(ctx, d.From)
		if err != nil {
			return Account{}, err
		}
		a.delegations = append(a.delegations, Delegated{
			Delegation: d,
			Posts:      posts,
			heldPosts:  posts,
			allPosts:   delegator.Posts,
		})
	}

	a.admins, err = dir.readFellowAdmins(ctx, a)
	return a, err
}

// Fingerprint returns a short digest of a password hash. Sessions store it, so that a new password invalidates them.
func Fingerprint(passwordHash string) string {
	sum := sha256.Sum256([]byte(passwordHash))
	return hex.EncodeToString(sum[:8])
}

// Units returns all units by code. The map is cached and must not be modified.
func (dir *Directory) Units(ctx context.Context) (map[string]record.Unit, error) {
	now := dir.Clock.Engine()
	dir.cache.mu.Lock()
	units, at := dir.cache.units, dir.cache.unitsAt
	generation := dir.cache.generation
	dir.cache.mu.Unlock()
	if units != nil && now.Sub(at) < CacheAge && !now.Before(at) {
		return units, nil
	}

	list, err := dir.Reader.Units(ctx)
	if err != nil {
		return nil, err
	}
	units = record.TreeOf(list)

	dir.cache.mu.Lock()
	defer dir.cache.mu.Unlock()
	if dir.cache.generation == generation {
		dir.cache.units, dir.cache.unitsAt = units, now
	}
	return units, nil
}

// VisibleCase reads a case. It returns a not-found refusal if the case is outside the session's scope.
func (dir *Directory) VisibleCase(ctx context.Context, number string) (record.Case, error) {
	return dir.Reader.Case(ctx, From(ctx).Scope, number)
}
