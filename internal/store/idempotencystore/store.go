// Package idempotencystore stores the keys and answers of writes that are not commands of a case, so that a repeated
// request gets the same answer. A command is its own idempotency record.
package idempotencystore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// Store reserves idempotency keys.
type Store struct {
	db   *db.DB
	core *store.Store
}

// New returns the store on the core's database, and registers its encrypted columns with the core.
func New(core *store.Store) *Store {
	core.RegisterPersonal("idempotency", store.Personal{
		Sealed: []rolls.Column{
			core.EncryptedColumn("近一天的请求", "onces", "digest", store.ByTwoKeys(keyOwner), "user_id", "id"),
			core.EncryptedColumn("近一天的请求", "onces", "answer", store.ByTwoKeys(keyOwner), "user_id", "id"),
		},
	})
	return &Store{db: core.DB(), core: core}
}

type keyRow struct {
	UserID   string `gorm:"primaryKey"`
	ID       string `gorm:"primaryKey"`
	Digest   string
	Done     bool
	Answer   []byte // encrypted: it may name people
	Reserved int64
}

func (keyRow) TableName() string { return "onces" }

// keyOwner returns the associated data that ties an encrypted digest or answer to its row.
func keyOwner(user, key string) string { return "once " + user + " " + key }

const (
	reservationTimeout = time.Minute    // longer than any request may run
	answerRetention    = 24 * time.Hour // longer than anybody repeats a request
)

// ReserveKey reserves the idempotency key of a write that is not a command, and deletes day-old keys. digest is the
// request's hash. fresh means that the caller must do the work: the key is new, or unanswered for a minute. A finished
// key returns its stored answer. Another digest is refused with CodeIdempotent, and a key whose request is still
// running with CodeRunning.
func (s *Store) ReserveKey(ctx context.Context, user, key, digest string) (answer []byte, fresh bool, err error) {
	now := s.core.EngineTime()
	// a guess at what was sent could be tested against it
	sealed, err := s.core.Vault().Seal(digest, keyOwner(user, key))
	if err != nil {
		return nil, false, err
	}

	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := tx.Where("reserved < ?", db.Micros(now.Add(-answerRetention))).Delete(&keyRow{}).Error; err != nil {
			return fmt.Errorf("forget old keys: %w", err)
		}

		row := keyRow{UserID: user, ID: key, Digest: sealed, Reserved: db.Micros(now)}
		result := db.Once(tx, "user_id", "id").Create(&row)
		if result.Error != nil {
			return fmt.Errorf("reserve the key: %w", result.Error)
		}
		if fresh = result.RowsAffected == 1; fresh {
			return nil
		}

		var old keyRow
		if err := tx.Where("user_id = ? AND id = ?", user, key).Take(&old).Error; err != nil {
			return fmt.Errorf("read the key: %w", err)
		}
		if text, ok := s.core.Vault().Open(old.Digest, keyOwner(user, key)); ok {
			old.Digest = text
		}

		switch {
		case old.Digest != digest:
			return db.Conflict(store.CodeIdempotent, "同一请求编号（Idempotency-Key）已用于另一请求，请换用新的编号")
		case old.Done:
			answer = old.Answer // for a day after an upgrade, it may be in plain text
			if text, ok := s.core.Vault().Open(string(old.Answer), keyOwner(user, key)); ok {
				answer = []byte(text)
			}
			return nil
		}

		if err := takeOverReservation(tx, old, now); err != nil {
			return err
		}
		fresh = true
		return nil
	})

	return answer, fresh, err
}

// takeOverReservation renews an unfinished reservation. It returns CodeRunning if that has not timed out, or another
// caller was first.
func takeOverReservation(tx *gorm.DB, old keyRow, now time.Time) error {
	running := db.Conflict(store.CodeRunning, "同一请求正在处理，请稍候再试")
	if now.Sub(db.Moment(old.Reserved)) < reservationTimeout {
		return running
	}
	result := tx.Model(&keyRow{}).
		Where("user_id = ? AND id = ? AND reserved = ? AND done = ?", old.UserID, old.ID, old.Reserved, false).
		Update("reserved", db.Micros(now))
	return db.RequireChange(result, "take the key over", running)
}

// FinishKey marks a reserved key as done and stores its answer, encrypted, for repeats of the request.
func (s *Store) FinishKey(ctx context.Context, user, key string, answer []byte) error {
	sealed, err := s.core.Vault().Seal(string(answer), keyOwner(user, key))
	if err != nil {
		return err
	}
	result := s.db.Write(ctx).Model(&keyRow{}).Where("user_id = ? AND id = ?", user, key).
		Updates(map[string]any{"done": true, "answer": []byte(sealed)})
	return db.ErrorOf(result, "store the answer")
}

// ReleaseKey frees a key after a refusal or an error, so that the request can be retried.
func (s *Store) ReleaseKey(ctx context.Context, user, key string) error {
	result := s.db.Write(ctx).Where("user_id = ? AND id = ? AND done = ?", user, key, false).
		Delete(&keyRow{})
	return db.ErrorOf(result, "give the key back")
}
