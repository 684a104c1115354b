package peoplestore

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// The audit entries about accounts, posts and delegations. None is written if the context has no actor.

// lockUser locks and returns an account's row, or the zero value if there is none.
func lockUser(tx *gorm.DB, id string) (row userRow, err error) {
	result := db.ForUpdate(tx).Where("id = ?", id).Limit(1).Find(&row)
	return row, db.ErrorOf(result, "read the user")
}

// auditUser writes the audit entry for a changed account. old is its row before the change.
func auditUser(tx *gorm.DB, old userRow, c record.UserChange) error {
	now, err := lockUser(tx, old.ID)
	if err != nil {
		return err
	}

	d := record.AuditEntry{Kind: record.AuditAccount, What: "修改账号", Thing: now.ID, Name: now.Name}
	d.Changes = store.AppendChange(d.Changes, "姓名", old.Name, now.Name)
	d.Changes = store.AppendChange(d.Changes, "状态", store.EnabledLabel(old.Disabled),
		store.EnabledLabel(now.Disabled))
	if c.PasswordHash != nil {
		d.Changes = store.AppendChange(d.Changes, "密码", "", "已更换")
	}

	if len(d.Changes) == 0 {
		return nil
	}

	switch by, _ := record.AuditActorOf(tx.Statement.Context); {
	case c.PasswordHash != nil && by.By.User == now.ID:
		d.What = "修改自己的密码"
	case c.PasswordHash != nil:
		d.What = "重置密码"
	case old.Disabled != now.Disabled && now.Disabled:
		d.What = "停用账号"
	case old.Disabled != now.Disabled:
		d.What = "恢复账号"
	}

	return store.AuditInUnit(tx, now.Home, d)
}

// auditFactor writes the audit entry for a change to a user's second factor.
func auditFactor(tx *gorm.DB, what, user string) error {
	if _, known := record.AuditActorOf(tx.Statement.Context); !known {
		return nil
	}
	who, err := lockUser(tx, user)
	if err != nil {
		return err
	}
	return store.AuditInUnit(tx, who.Home, record.AuditEntry{
		Kind:  record.AuditAccount,
		What:  what,
		Thing: who.ID,
		Name:  who.Name,
	})
}

func auditNewUser(tx *gorm.DB, row userRow) error {
	return store.Audit(tx, record.AuditEntry{
		Kind:    record.AuditAccount,
		What:    accountCreated,
		Thing:   row.ID,
		Name:    row.Name,
		Changes: store.AppendChange(nil, "姓名", "", row.Name),
	})
}

// auditPost writes the audit entry for a new, changed or ended post. old is zero for a new one.
func auditPost(tx *gorm.DB, old, now postRow, more ...record.AuditChange) error {
	if _, known := record.AuditActorOf(tx.Statement.Context); !known {
		return nil
	}

	d := record.AuditEntry{Kind: record.AuditPost, What: "任职"}
	if old.ID != "" {
		d.What = "修改任期"
		if old.Placement != now.Placement {
			d.What = "修改科室和上级"
		}
		if now.ToDay != "" && (old.ToDay == "" || now.ToDay < old.ToDay) {
			d.What = "免去岗位"
		}
	}

	var unit unittable.Row
	if err := tx.Where("code = ?", now.Unit).Take(&unit).Error; err != nil {
		return fmt.Errorf("read the unit: %w", err)
	}

	d.Area = unit.Path
	if now.UserID != nil {
		who, err := lockUser(tx, *now.UserID)
		if err != nil {
			return err
		}
		d.Thing, d.Name = who.ID, who.Name
	}

	post := unit.Name + "·" + procedure.Role(now.Role).Title()
	if now.Custom != "" {
		post = unit.Name + "·" + now.RoleName
		if old.ID == "" && now.Role != string(procedure.Member) && !procedure.Role(now.Role).Own() {
			post += "（职责：" + procedure.Role(now.Role).Title() + "）"
		}
	}

	if old.ID == "" {
		d.Changes = store.AppendChange(nil, "岗位", "", post)
	} else {
		d.Name += "（" + post + "）"
	}

	d.Changes = store.AppendChange(d.Changes, "任职起", old.FromDay, now.FromDay)
	d.Changes = store.AppendChange(d.Changes, "任职止", old.ToDay, now.ToDay)
	d.Changes = store.AppendChange(d.Changes, "科室和上级", old.Describe(old.Superior), now.Describe(now.Superior))
	d.Changes = append(d.Changes, more...)
	return store.Audit(tx, d)
}

func auditDelegation(tx *gorm.DB, what string, row delegationRow) error {
	if _, known := record.AuditActorOf(tx.Statement.Context); !known {
		return nil
	}

	to, err := lockUser(tx, row.ToUser)
	if err != nil {
		return err
	}
	d := record.AuditEntry{Kind: record.AuditDelegation, What: what, Thing: to.ID, Name: to.Name}

	term := row.BeginDay + " 至 " + row.EndDay
	if row.Revoked == db.Never {
		d.Changes = store.AppendChange(nil, "期限", "", term)
	} else {
		d.Changes = store.AppendChange(nil, "期限", term, "")
	}

	return store.Audit(tx, d)
}

// accountCreated is what the audit log says of a new account.
const accountCreated = "新建账号"
