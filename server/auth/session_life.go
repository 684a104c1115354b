package auth

import (
	"context"
	"crypto/rand"
	"slices"
	"time"

	"gongzhi/server/rest"
)

// StartSession signs an account in under a new token. key is the session value that holds the ID for this kind of
// account (officials, suppliers), and fingerprint is access.Fingerprint of its password hash. Of the previous session
// only the values named in kept remain.
func (s *Service) StartSession(ctx context.Context, key, id, fingerprint string, kept ...string) error {
	m := sessionManager(ctx)
	for _, name := range m.Keys(ctx) {
		if !slices.Contains(kept, name) {
			m.Remove(ctx, name)
		}
	}

	if err := m.RenewToken(ctx); err != nil {
		return err
	}
	now := s.Clock.Engine().Unix()
	m.Put(ctx, key, id)
	m.Put(ctx, keyID, rand.Text())
	m.Put(ctx, keyFingerprint, fingerprint)
	m.Put(ctx, keyStarted, now)
	m.Put(ctx, keyLastUsed, now)
	return nil
}

// CheckSession reports whether the request has a valid session that StartSession started with key, and records its use
// unless this is a background request. It destroys a session that is too old, was unused for idle, or was started with
// another password. lookUp returns an account's current password fingerprint; if that is empty, or lookUp returns a
// refusal, the session is destroyed too.
func (s *Service) CheckSession(
	ctx context.Context, key string, idle time.Duration, lookUp func(id string) (fingerprint string, err error),
) (bool, error) {
	m := sessionManager(ctx)
	id := m.GetString(ctx, key)
	if id == "" {
		return false, nil
	}

	now := s.Clock.Engine()
	started, used := time.Unix(m.GetInt64(ctx, keyStarted), 0), s.lastUse(ctx)
	if now.Sub(started) >= sessionLife || now.Sub(used) >= idle {
		s.destroyInvalidSession(ctx)
		return false, nil
	}

	fingerprint, err := lookUp(id)
	if err != nil && rest.Refusal(err) == "" {
		return false, err
	}
	if err != nil || fingerprint == "" || fingerprint != m.GetString(ctx, keyFingerprint) {
		s.destroyInvalidSession(ctx)
		return false, nil
	}

	if unattended, _ := ctx.Value(unattendedKey{}).(bool); !unattended && now.Sub(used) >= lastUsedPrecision {
		noteUse(ctx, now)
	}
	return true, nil
}

// destroyInvalidSession destroys the request's session. A failure is only logged, because the next request checks
// the session again.
func (s *Service) destroyInvalidSession(ctx context.Context) {
	if err := sessionManager(ctx).Destroy(ctx); err != nil {
		s.Logger.WarnContext(ctx, "an invalid session is not deleted", "error", err)
	}
}

type signOutKey struct{}

// SignOut destroys the request's session and expires its cookie. If the database cannot be written, the browser is
// still signed out, and the stored session ends when it is idle.
func SignOut(ctx context.Context) error {
	return sessionManager(ctx).Destroy(context.WithValue(ctx, signOutKey{}, true))
}
