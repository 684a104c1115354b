package peoplestore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

// attemptRow counts the consecutive sign-in attempts under one key.
type attemptRow struct {
	Name string `gorm:"primaryKey"`
	N    int
	At   int64 // the last one
}

func (attemptRow) TableName() string { return "login_attempts" }

// attemptRetention is longer than any lockout.
const attemptRetention = 24 * time.Hour

// CountLoginAttempt atomically counts a sign-in attempt under key before the password is checked, so concurrent guesses
// cannot pass limit. n is the new count, which restarts after a pause of the duration within. At the limit nothing is
// counted and n is 0. last is the time of the last counted attempt.
func (s *Store) CountLoginAttempt(
	ctx context.Context, key string, at time.Time, within time.Duration, limit int,
) (n int, last time.Time, err error) {
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var counted []int
		err := tx.Raw(`INSERT INTO login_attempts (name, n, at) VALUES (?, 1, ?)
			ON CONFLICT (name) DO UPDATE SET at = excluded.at,
				n = CASE WHEN login_attempts.at <= ? THEN 1 ELSE login_attempts.n + 1 END
			WHERE login_attempts.at <= ? OR login_attempts.n < ? RETURNING n`,
			key, db.Micros(at), db.Micros(at.Add(-within)), db.Micros(at.Add(-within)), limit).Scan(&counted).Error
		if err != nil {
			return fmt.Errorf("count the attempt: %w", err)
		}
		if len(counted) == 1 {
			n, last = counted[0], db.Clean(at)
			return nil
		}

		var row attemptRow
		if err := tx.Where("name = ?", key).Take(&row).Error; err != nil {
			return fmt.Errorf("read the attempts: %w", err)
		}
		last = db.Moment(row.At)
		return nil
	})
	return n, last, err
}

// DropLoginAttempt subtracts one from the count under key, for an attempt whose password was never checked.
func (s *Store) DropLoginAttempt(ctx context.Context, key string) error {
	result := s.db.Write(ctx).Model(&attemptRow{}).Where("name = ? AND n > 0", key).Update("n", gorm.Expr("n - 1"))
	return db.ErrorOf(result, "take the attempt back")
}

// ClearLoginAttempts resets the counters of keys after a successful sign-in.
func (s *Store) ClearLoginAttempts(ctx context.Context, keys ...string) error {
	return db.ErrorOf(s.db.Write(ctx).Where("name IN ?", keys).Delete(&attemptRow{}), "forget the attempts")
}

func (s *Store) clearOldAttempts(ctx context.Context) error {
	result := s.db.Write(ctx).Where("at < ?", db.Micros(s.core.EngineTime().Add(-attemptRetention))).
		Delete(&attemptRow{})
	return db.ErrorOf(result, "forget old attempts")
}
