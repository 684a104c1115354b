package peoplestore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

// Sessions keeps logins for alexedwards/scs (its Store and CtxStore). Only the SHA-256 of a token is stored: a stolen
// copy of the table opens no session.
type Sessions struct{ s *Store }

// Sessions returns the store of sessions.
func (s *Store) Sessions() Sessions { return Sessions{s} }

type sessionRow struct {
	Token  string `gorm:"primaryKey"`
	UserID string
	Data   []byte
	Expiry int64
}

func (sessionRow) TableName() string { return "sessions" }

// FindCtx returns the data of a session that has not ended.
func (x Sessions) FindCtx(ctx context.Context, token string) ([]byte, bool, error) {
	var data []byte
	err := x.s.db.Read(ctx).
		Raw("SELECT data FROM sessions WHERE token = ? AND expiry > ?",
			db.Hash([]byte(token)), db.Micros(x.s.core.EngineTime())).
		Row().Scan(&data)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, fmt.Errorf("read the session: %w", err)
	}
	return data, true, nil
}

// CommitCtx creates or updates a session that has no signed-in user.
func (x Sessions) CommitCtx(ctx context.Context, token string, data []byte, expiry time.Time) error {
	return x.Save(ctx, "", token, data, expiry)
}

// Save creates or updates a user's session. It does not revive an ended one, which a request in flight might try.
func (x Sessions) Save(ctx context.Context, user, token string, data []byte, expiry time.Time) error {
	result := x.s.db.Write(ctx).Exec(`INSERT INTO sessions (token, user_id, data, expiry) VALUES (?, ?, ?, ?)
		ON CONFLICT (token) DO UPDATE SET user_id = excluded.user_id, data = excluded.data, expiry = excluded.expiry WHERE sessions.expiry > ?`,
		db.Hash([]byte(token)), user, data, db.Micros(expiry), db.Micros(x.s.core.EngineTime()))
	return db.ErrorOf(result, "save the session")
}

// OfUser returns the data of a user's sessions, by the hashes of their tokens.
func (x Sessions) OfUser(ctx context.Context, user string) (map[string][]byte, error) {
	var rows []sessionRow
	err := x.s.db.Read(ctx).Where("user_id = ? AND expiry > ?", user, db.Micros(x.s.core.EngineTime())).
		Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the sessions: %w", err)
	}
	return slicex.Index(rows, func(r sessionRow) (string, []byte) { return r.Token, r.Data }), nil
}

// End expires the sessions whose token hashes (see OfUser) are in names, and erases their data. Sweep deletes
// their rows later.
func (x Sessions) End(ctx context.Context, names ...string) error {
	result := x.s.db.Write(ctx).Model(&sessionRow{}).Where("token IN ?", names).
		Updates(map[string]any{"data": []byte{}, "expiry": db.Micros(x.s.core.EngineTime())})
	return db.ErrorOf(result, "end the sessions")
}

// DeleteCtx is End for the session of a token.
func (x Sessions) DeleteCtx(ctx context.Context, token string) error {
	return x.End(ctx, db.Hash([]byte(token)))
}

// Find, Commit and Delete complete the interface; scs calls the ones with a context.

// Find is FindCtx without a context.
func (x Sessions) Find(token string) ([]byte, bool, error) {
	return x.FindCtx(context.Background(), token)
}

// Commit is CommitCtx without a context.
func (x Sessions) Commit(token string, data []byte, expiry time.Time) error {
	return x.CommitCtx(context.Background(), token, data, expiry)
}

// Delete is DeleteCtx without a context.
func (x Sessions) Delete(token string) error { return x.DeleteCtx(context.Background(), token) }

// endedSessionRetention is longer than any request may run.
const endedSessionRetention = time.Minute

// Sweep deletes the sessions that ended at least endedSessionRetention ago, and returns how many.
func (x Sessions) Sweep(ctx context.Context) (int64, error) {
	result := x.s.db.Write(ctx).Where("expiry <= ?", db.Micros(x.s.core.EngineTime().Add(-endedSessionRetention))).
		Delete(&sessionRow{})
	return result.RowsAffected, db.ErrorOf(result, "sweep sessions")
}

// ClearLeftovers deletes ended sessions, old sign-in attempts and expired audit entries. Old idempotency keys are
// deleted by later writes.
func (s *Store) ClearLeftovers(ctx context.Context) error {
	if err := errors.Join(s.clearOldAttempts(ctx), s.core.ClearOldAuditEntries(ctx)); err != nil {
		return err
	}
	_, err := s.Sessions().Sweep(ctx)
	return err
}
