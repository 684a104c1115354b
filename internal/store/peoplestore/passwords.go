package peoplestore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

type formerPasswordRow struct {
	UserID string `gorm:"primaryKey"`
	Until  int64  `gorm:"primaryKey"`
	Hash   string
}

func (formerPasswordRow) TableName() string { return "former_passwords" }

// MaxFormer is how many former passwords of a person are kept.
const MaxFormer = 10

// retirePassword adds a user's current password to the former ones, and deletes all but the newest MaxFormer.
func (s *Store) retirePassword(tx *gorm.DB, user string) error {
	err := tx.Exec(
		`INSERT INTO former_passwords (user_id, until, hash) SELECT id, ?, password_hash FROM users WHERE id = ?
		ON CONFLICT (user_id, until) DO NOTHING`, db.Micros(s.core.EngineTime()), user,
	).Error
	if err != nil {
		return fmt.Errorf("keep the former password: %w", err)
	}
	result := tx.Exec(`DELETE FROM former_passwords WHERE user_id = ? AND until NOT IN
		(SELECT until FROM former_passwords WHERE user_id = ? ORDER BY until DESC LIMIT ?)`, user, user, MaxFormer)
	return db.ErrorOf(result, "forget older passwords")
}

// PreviousPasswords returns the hashes of a user's previous passwords, newest first.
func (r *Reader) PreviousPasswords(ctx context.Context, user string, limit int) ([]string, error) {
	q := r.db.Read(ctx).Model(&formerPasswordRow{}).Where("user_id = ?", user).Order("until DESC").Limit(limit)
	return db.Column[string](q, "hash", "former passwords")
}
