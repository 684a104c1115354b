package peoplestore

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/record"
	"gongzhi/store"
	"gongzhi/store/db"
)

// assigned is the issuer of those rows of identities in which an administrator has named a login. He cannot know the subject, which gets
// its own row at the first sign-in. A provider's issuer is a URL.
const assigned = "assigned login"

// AssignedUser returns the account to which an administrator has bound a login, or "".
func (r *Reader) AssignedUser(ctx context.Context, login string) (string, error) {
	var row identityRow
	if db.CheckText(login) != nil {
		return "", nil
	}
	if err := r.db.Read(ctx).Where("issuer = ? AND subject = ?", assigned, login).Limit(1).Find(&row).Error; err != nil {
		return "", fmt.Errorf("read the identities: %w", err)
	}
	return row.UserID, nil
}

// AssignedLogin returns the login that an administrator has bound to an account, and whether a subject has signed in as the account.
func (r *Reader) AssignedLogin(ctx context.Context, user string) (login string, signedIn bool, err error) {
	return assignedLogin(r.db.Read(ctx), user)
}

func assignedLogin(tx *gorm.DB, user string) (login string, signedIn bool, _ error) {
	var rows []identityRow
	if err := tx.Where("user_id = ?", user).Find(&rows).Error; err != nil {
		return "", false, fmt.Errorf("read the identities: %w", err)
	}
	for _, row := range rows {
		if row.Issuer == assigned {
			login = row.Subject
		} else {
			signedIn = true
		}
	}
	return login, signedIn, nil
}

// AssignLogin replaces an account's bindings by a login at the identity provider; empty: by none. It counts as a reset by one person.
func (s *Store) AssignLogin(ctx context.Context, user, login string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := resetAlone(tx, user, record.ControlIdentity); err != nil {
			return err
		}
		if err := claimBinding(tx, user, record.ControlIdentity); err != nil {
			return err
		}
		return assignLogin(tx, user, login)
	})
}

func assignLogin(tx *gorm.DB, user, login string) error {
	holder, err := userAsIs(tx, user)
	if err != nil {
		return err
	}
	if holder.ID == "" || holder.Disabled {
		return db.Conflict("identity.disabled", "账号 %.64s 已经停用，不能绑定", user)
	}
	before, _, err := assignedLogin(tx, user)
	if err != nil {
		return err
	}
	if err := tx.Where("user_id = ?", user).Delete(&identityRow{}).Error; err != nil {
		return fmt.Errorf("unbind the identities: %w", err)
	}
	what := "解除统一身份认证的绑定"
	if login != "" {
		what = "指定统一身份认证的登录名"
		bound := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&identityRow{assigned, login, user})
		if err := db.RequireChange(bound, "bind the login", db.Conflict("identity.taken", "%s 已经绑定在另一个账号上，请先解除", login)); err != nil {
			return err
		}
	}
	area, err := store.AreaOfUnit(tx, holder.Home)
	if err != nil {
		return err
	}
	return store.Audit(tx, record.AuditEntry{Kind: record.AuditAccount, What: what, Thing: user, Name: holder.Name, Area: area,
		Changes: []record.AuditChange{{Name: "登录名", Before: before, After: login}}})
}

// claimBinding starts the period of an account's unverified controls by binding anew. It is called at the binding, which leaves the
// password as it was, and again at the first sign-in, so that waiting does not end the control.
func claimBinding(tx *gorm.DB, user string, kind record.ControlKind) error {
	by, known := record.AuditActorOf(tx.Statement.Context)
	if !known {
		return nil
	}
	result := tx.Model(&controlRow{}).Where("user_id = ? AND kind = ? AND cleared = 0", user, string(kind)).
		Update("claimed", db.Micros(by.At))
	return db.ErrorOf(result, "record the use of a bound identity")
}
