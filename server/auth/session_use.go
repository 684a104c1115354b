package auth

import (
	"context"
	"crypto/rand"
	"maps"
	"sync"
	"time"

	"github.com/alexedwards/scs/v2"

	"gongzhi/internal/access"
)

// A session's last use is stored once a minute. No request fails because of that write, so that pages can be read while
// the database cannot be written.

type useKey struct{}

// sessionUse is a request's session as it was when the request noted its use. It is empty if the request noted none.
type sessionUse struct {
	values map[string]any
}

// noteUse sets the last use of the request's session, which is stored when the response begins.
func noteUse(ctx context.Context, now time.Time) {
	m := sessionManager(ctx)
	wasUnchanged := m.Status(ctx) == scs.Unmodified
	m.Put(ctx, keyLastUsed, now.Unix())
	if m.GetString(ctx, keyID) == "" { // an earlier release started the session
		m.Put(ctx, keyID, rand.Text())
	}
	if use, ok := ctx.Value(useKey{}).(*sessionUse); ok && wasUnchanged {
		use.values = map[string]any{}
		for _, key := range m.Keys(ctx) {
			use.values[key] = m.Get(ctx, key)
		}
	}
}

// saveSession stores a session with save. If only its last use has changed, a failure is logged and the use
// is kept in memory.
func (s *Service) saveSession(ctx context.Context, session StoredSession, save func(context.Context) error) error {
	use, ok := ctx.Value(useKey{}).(*sessionUse)
	onlyUsed := ok && use.values != nil && maps.Equal(use.values, session.values)
	if !onlyUsed {
		return save(ctx)
	}
	ctx, cancel := context.WithTimeout(ctx, access.NoteUseWithin)
	defer cancel()
	if err := save(ctx); err != nil {
		s.Logger.WarnContext(ctx, "the last use of a session is not stored", "error", err)
		s.unsaved.add(session.stringValue(keyID), session.timeValue(keyLastUsed))
	}
	return nil
}

// lastUse returns when the request's session was last used.
func (s *Service) lastUse(ctx context.Context) time.Time {
	m := sessionManager(ctx)
	stored := time.Unix(m.GetInt64(ctx, keyLastUsed), 0)
	return s.unsaved.latest(m.GetString(ctx, keyID), stored)
}

// unsavedUses are the last uses that could not be stored. Without them, people who keep reading would be signed out as
// idle at a time when nobody can sign in.
type unsavedUses struct {
	mu   sync.Mutex
	byID map[string]time.Time
}

// latest returns the later of a session's stored and unsaved last use.
func (u *unsavedUses) latest(id string, stored time.Time) time.Time {
	u.mu.Lock()
	defer u.mu.Unlock()
	if unsaved := u.byID[id]; unsaved.After(stored) {
		return unsaved
	}
	return stored
}

// add keeps a use, and forgets those of sessions that must have ended by then.
func (u *unsavedUses) add(id string, at time.Time) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.byID == nil {
		u.byID = map[string]time.Time{}
	}
	maps.DeleteFunc(u.byID, func(_ string, used time.Time) bool { return at.Sub(used) >= sessionLife })
	u.byID[id] = at
}
