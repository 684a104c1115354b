package peoplestore

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type identityRow struct{ Issuer, Subject, UserID string }

func (identityRow) TableName() string { return "identities" }

// UsersOfIdentity returns the account bound to a subject of an identity provider, if any. Without a subject it returns
// all of that provider's accounts that have a session.
func (r *Reader) UsersOfIdentity(ctx context.Context, issuer, subject string) (users []string, err error) {
	q := r.db.Read(ctx).Model(&identityRow{}).Where(&identityRow{Issuer: issuer, Subject: subject})
	if subject == "" {
		q = q.Where("user_id IN (SELECT user_id FROM sessions)")
	}
	result := q.Pluck("user_id", &users)
	return users, db.ErrorOf(result, "read the identities")
}

// BindIdentity binds an account to an identity provider's subject, and refuses a conflicting binding. With isNew it
// first creates the account, without a password. It removes a password that another user had set, because the holder
// will not replace it.
func (s *Store) BindIdentity(ctx context.Context, issuer, subject string, u record.User, isNew bool) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if isNew {
			if err := s.createUser(tx, u, ""); err != nil {
				return err
			}
		}

		bound := db.Once(tx).Create(&identityRow{Issuer: issuer, Subject: subject, UserID: u.ID})
		if err := db.RequireChange(
			bound,
			"bind the identity",
			db.Conflict(
				"sso.taken", "账号 %s 已绑定统一身份认证中的其他用户。如确为您的账号，请联系系统管理员重新绑定。", u.ID,
			),
		); err != nil {
			return err
		}

		if err := restartControlPeriod(tx, u.ID, record.ControlIdentity); err != nil {
			return err
		}
		given, err := claimAccount(tx, u.ID)
		if err != nil {
			return err
		}

		if given {
			result := tx.Model(&userRow{}).Where("id = ?", u.ID).
				Updates(map[string]any{"password_hash": "", "password_given": false})
			if err := db.ErrorOf(result, "change id"); err != nil {
				return err
			}
		}

		return store.Audit(tx, record.AuditEntry{
			Kind:  record.AuditAccount,
			What:  "绑定统一身份认证",
			Thing: u.ID,
			Name:  u.Name,
		})
	})
}
