package peoplestore

import (
	"context"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// unclaimedAccounts selects the enabled accounts that creator has made and that still have their first password. One
// that was made by hand need not change that password, so it counts only while the audit log has its creation and no
// sign-in. The oldest entries of the log are removed after a time.
func unclaimedAccounts(q *gorm.DB, creator string) *gorm.DB {
	created := db.Fresh(q).Model(&controlRow{}).Select("user_id").
		Where("by_user = ? AND kind = ? AND claimed = 0 AND cleared = 0", creator, string(record.ControlCreated))
	replaced := db.Fresh(q).Model(&formerPasswordRow{}).Select("user_id")
	signIns := db.Fresh(q).Table("deeds").
		Select("1").
		Where("thing = users.id AND kind = ? AND by_user = users.id", string(record.AuditSignIn))
	creation := db.Fresh(q).Table("deeds").Select("1").Where("thing = users.id AND what = ?", accountCreated)
	return q.Model(&userRow{}).Where("disabled = ? AND id IN (?) AND id NOT IN (?)", false, created, replaced).
		Where("password_given = ? OR EXISTS (?) AND NOT EXISTS (?)", true, creation, signIns)
}

// UnclaimedAccounts returns the logins of the enabled accounts that creator has made and that still have
// their first password.
func (r *Reader) UnclaimedAccounts(ctx context.Context, creator string) ([]string, error) {
	return db.Column[string](unclaimedAccounts(r.db.Read(ctx), creator).Order("id"), "id", "the unclaimed accounts")
}

// ReissueFirstPasswords replaces first passwords with hashes, by login, and audits each. It refuses all if one
// account is not among creator's UnclaimedAccounts. This is no reset: creator was given the passwords that are
// replaced, and so gains nothing.
func (s *Store) ReissueFirstPasswords(ctx context.Context, creator string, hashes map[string]string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var users []userRow
		for _, login := range slices.Sorted(maps.Keys(hashes)) {
			user, err := lockUser(tx, login)
			if err != nil {
				return err
			}
			result := unclaimedAccounts(tx, creator).Where("id = ?", login).
				Updates(map[string]any{"password_hash": hashes[login], "password_given": true})
			claimed := db.Conflict("password.claimed", "%s的密码已被修改，本次未生成任何初始密码。请重新生成", user.Name)
			if err := db.RequireChange(result, "replace the first password", claimed); err != nil {
				return err
			}
			users = append(users, user)
		}

		for _, user := range users { // last, because it locks the audit log
			entry := record.AuditEntry{Kind: record.AuditAccount, What: "重发初始密码", Thing: user.ID, Name: user.Name}
			if err := store.AuditInUnit(tx, user.Home, entry); err != nil {
				return err
			}
		}

		return nil
	})
}
