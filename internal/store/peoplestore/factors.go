package peoplestore

import (
	"context"
	"encoding/hex"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type factorRow struct {
	UserID   string `gorm:"primaryKey"`
	Secret   string
	Prepared string
	Since    int64
	Step     int64
}

func (factorRow) TableName() string { return "factors" }

type recoveryRow struct {
	UserID string `gorm:"primaryKey"`
	Digest string `gorm:"primaryKey"`
}

func (recoveryRow) TableName() string { return "factor_recoveries" }

// factorOwner returns the associated data that ties an encrypted TOTP secret to its user.
func factorOwner(user string) string { return "factor " + user }

// Factor returns a user's decrypted second factor, or the zero value if there is none. It sets Lost if the secret
// cannot be decrypted.
func (s *Store) Factor(ctx context.Context, user string) (record.Factor, error) {
	row, found, err := db.Optional[factorRow](s.db.Read(ctx).Where("user_id = ?", user), "the second factor")
	if !found {
		return record.Factor{}, err
	}

	f := record.Factor{Since: db.Moment(row.Since)}
	f.Prepared, _ = s.core.Vault().Open(row.Prepared, factorOwner(user)) // one that is lost is prepared anew
	if row.Secret != "" {
		var ok bool
		f.Secret, ok = s.core.Vault().Open(row.Secret, factorOwner(user))
		f.Lost = !ok
	}

	var left int64
	if err := s.db.Read(ctx).Model(&recoveryRow{}).Where("user_id = ?", user).Count(&left).Error; err != nil {
		return record.Factor{}, fmt.Errorf("count the recovery codes: %w", err)
	}
	f.Recoveries = int(left)
	return f, nil
}

// PrepareFactor stores a pending TOTP secret. The active one stays active.
func (s *Store) PrepareFactor(ctx context.Context, user, secret string) error {
	sealed, err := s.core.Vault().Seal(secret, factorOwner(user))
	if err != nil {
		return err
	}
	result := s.db.Write(ctx).Exec(`INSERT INTO factors (user_id, secret, prepared, since, step) VALUES (?, '', ?, 0, 0)
		ON CONFLICT (user_id) DO UPDATE SET prepared = excluded.prepared`, user, sealed)
	return db.ErrorOf(result, "prepare the second factor")
}

// StartFactor activates the pending TOTP secret, marks the time step of its first code as used, and replaces the
// recovery codes. It returns false and changes nothing if secret is not the pending one.
func (s *Store) StartFactor(
	ctx context.Context, user, secret string, step int64, recoveries []string,
) (done bool, err error) {
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var row factorRow
		if err := tx.Where("user_id = ?", user).Limit(1).Find(&row).Error; err != nil {
			return fmt.Errorf("read the second factor: %w", err)
		}
		if prepared, ok := s.core.Vault().Open(row.Prepared, factorOwner(user)); !ok || prepared != secret {
			return nil
		}

		result := tx.Model(&factorRow{}).Where("user_id = ? AND prepared = ?", user, row.Prepared).
			Updates(map[string]any{
				"secret":   row.Prepared,
				"prepared": "",
				"since":    db.Micros(s.core.EngineTime()),
				"step":     step,
			})
		if result.Error != nil {
			return fmt.Errorf("start the second factor: %w", result.Error)
		}
		if done = result.RowsAffected == 1; !done {
			return nil
		}
		if err := s.setRecoveryCodes(tx, user, recoveries); err != nil {
			return err
		}

		what := "启用动态口令"
		if row.Secret != "" {
			what = "更换动态口令"
		}
		return auditFactor(tx, what, user)
	})
	return done, err
}

// SetRecoveryCodes replaces the recovery codes of a person. Only keyed digests of them are kept.
func (s *Store) SetRecoveryCodes(ctx context.Context, user string, recoveries []string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := s.setRecoveryCodes(tx, user, recoveries); err != nil {
			return err
		}
		return auditFactor(tx, "重新生成恢复码", user)
	})
}

func (s *Store) setRecoveryCodes(tx *gorm.DB, user string, recoveries []string) error {
	if err := tx.Where("user_id = ?", user).Delete(&recoveryRow{}).Error; err != nil {
		return fmt.Errorf("forget the recovery codes: %w", err)
	}
	rows := db.Map(recoveries, func(code string) recoveryRow {
		return recoveryRow{user, s.recoveryDigests(user, code)[0]}
	})
	return db.ErrorOf(tx.Create(&rows), "keep the recovery codes")
}

// recoveryDigests returns the digest of a user's recovery code under each key, the current key first.
func (s *Store) recoveryDigests(user, code string) []string {
	return db.Map(s.core.Vault().Digests("recovery "+user+" "+code), hex.EncodeToString)
}

// UseTOTPStep marks a user's TOTP time step as used. It returns false if that step or a later one was used before.
func (s *Store) UseTOTPStep(ctx context.Context, user string, step int64) (bool, error) {
	result := s.db.Write(ctx).Model(&factorRow{}).Where("user_id = ? AND step < ?", user, step).Update("step", step)
	return result.RowsAffected == 1, db.ErrorOf(result, "accept the code")
}

// UseRecoveryCode deletes one of a user's recovery codes, and reports whether the user had that code.
func (s *Store) UseRecoveryCode(ctx context.Context, user, code string) (bool, error) {
	result := s.db.Write(ctx).Where("user_id = ? AND digest IN ?", user, s.recoveryDigests(user, code)).
		Delete(&recoveryRow{})
	return result.RowsAffected == 1, db.ErrorOf(result, "accept the recovery code")
}

// DropFactor removes a user's second factor and recovery codes; CodeFactor if there is none. If the caller is another
// user, it records that user's control over the account and notifies the holder.
func (s *Store) DropFactor(ctx context.Context, user string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := recordUnapprovedReset(tx, user, record.ControlFactor); err != nil {
			return err
		}
		return deleteAndAuditFactor(tx, user)
	})
}

func deleteAndAuditFactor(tx *gorm.DB, user string) error {
	if err := tx.Where("user_id = ?", user).Delete(&recoveryRow{}).Error; err != nil {
		return fmt.Errorf("forget the recovery codes: %w", err)
	}
	result := tx.Where("user_id = ?", user).Delete(&factorRow{})
	err := db.RequireChange(result, "take the second factor away", db.NotFound(store.CodeFactor, "尚未设置动态口令"))
	if err != nil {
		return err
	}
	what := "清除动态口令"
	if by, _ := record.AuditActorOf(tx.Statement.Context); by.By.User == user {
		what = "停用自己的动态口令"
	}
	return auditFactor(tx, what, user)
}
