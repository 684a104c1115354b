package peoplestore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// assignedIssuer marks the rows of identities in which an administrator has assigned a login. The subject is unknown
// until the first sign-in, and then gets its own row. A provider's issuer is a URL.
const assignedIssuer = "assigned login"

// AssignedUser returns the account to which an administrator has bound a login, or "".
func (r *Reader) AssignedUser(ctx context.Context, login string) (string, error) {
	if db.CheckText(login) != nil {
		return "", nil
	}
	row, _, err := db.Optional[identityRow](r.db.Read(ctx).Where("issuer = ? AND subject = ?", assignedIssuer, login),
		"the identities")
	return row.UserID, err
}

// AssignedLogin returns the single sign-on login assigned to an account, or "". signedIn says whether a sign-in has
// bound an identity.
func (r *Reader) AssignedLogin(ctx context.Context, user string) (login string, signedIn bool, err error) {
	return readAssignedLogin(r.db.Read(ctx), user)
}

func readAssignedLogin(tx *gorm.DB, user string) (login string, signedIn bool, _ error) {
	var rows []identityRow
	if err := tx.Where("user_id = ?", user).Find(&rows).Error; err != nil {
		return "", false, fmt.Errorf("read the identities: %w", err)
	}
	for _, row := range rows {
		if row.Issuer == assignedIssuer {
			login = row.Subject
		} else {
			signedIn = true
		}
	}
	return login, signedIn, nil
}

// AssignLogin binds an account to a login at the identity provider, in place of its earlier bindings; an empty
// login only removes those. It counts as a reset without a second person: the holder is notified, and the caller's
// control is recorded.
func (s *Store) AssignLogin(ctx context.Context, user, login string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := recordUnapprovedReset(tx, user, record.ControlIdentity); err != nil {
			return err
		}
		if err := restartControlPeriod(tx, user, record.ControlIdentity); err != nil {
			return err
		}
		return assignLogin(tx, user, login)
	})
}

// assignLogin replaces an account's bindings by a login, or by none, and audits it. It refuses a disabled account and a
// login that is bound to another.
func assignLogin(tx *gorm.DB, user, login string) error {
	holder, err := lockUser(tx, user)
	if err != nil {
		return err
	}
	if holder.ID == "" || holder.Disabled {
		return db.Conflict("identity.disabled", "账号 %.64s 已停用，无法绑定", user)
	}

	before, _, err := readAssignedLogin(tx, user)
	if err != nil {
		return err
	}
	if err := tx.Where("user_id = ?", user).Delete(&identityRow{}).Error; err != nil {
		return fmt.Errorf("unbind the identities: %w", err)
	}

	what := "解除统一身份认证的绑定"
	if login != "" {
		what = "指定统一身份认证的登录名"
		bound := db.Once(tx).Create(&identityRow{Issuer: assignedIssuer, Subject: login, UserID: user})
		err := db.RequireChange(bound, "bind the login",
			db.Conflict("identity.taken", "%s 已绑定其他账号，请先解除绑定", login))
		if err != nil {
			return err
		}
	}

	return store.AuditInUnit(tx, holder.Home, record.AuditEntry{
		Kind:    record.AuditAccount,
		What:    what,
		Thing:   user,
		Name:    holder.Name,
		Changes: []record.AuditChange{{Name: "登录名", Before: before, After: login}},
	})
}

// restartControlPeriod makes an account's unverified controls of a kind (see controlRow) last record.ControlDays from
// now. It does nothing without an audit actor. It runs at a new binding and again at the first sign-in, so that waiting
// does not end the control.
func restartControlPeriod(tx *gorm.DB, user string, kind record.ControlKind) error {
	by, known := record.AuditActorOf(tx.Statement.Context)
	if !known {
		return nil
	}
	result := tx.Model(&controlRow{}).Where("user_id = ? AND kind = ? AND cleared = 0", user, string(kind)).
		Update("claimed", db.Micros(by.At))
	return db.ErrorOf(result, "record the use of a bound identity")
}
