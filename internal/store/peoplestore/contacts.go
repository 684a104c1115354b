package peoplestore

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// CodeWorkplaceTaken is the code of the refusal of a workplace account that belongs to another account.
const CodeWorkplaceTaken = "workplace.taken"

type contactRow struct {
	UserID      string `gorm:"primaryKey"`
	Addresses   string
	Workplace   string
	OfficePhone string
	Used        bool // the workplace account has signed in
	Refused     bool // the workplace app does not know the account
}

func (contactRow) TableName() string { return "contacts" }

// contactOwner returns the associated data that ties encrypted addresses to their user.
func contactOwner(user string) string { return "contact " + user }

// decryptContact decrypts a row. Addresses that cannot be decrypted are empty, which the setup page then shows.
func (r *Reader) decryptContact(row contactRow) record.Contact {
	text, _ := r.core.Vault().Open(row.Addresses, contactOwner(row.UserID))
	phone, mail, _ := strings.Cut(text, " ")
	return record.Contact{
		Phone:       phone,
		Mail:        mail,
		Workplace:   row.Workplace,
		OfficePhone: row.OfficePhone,
		Unknown:     row.Refused,
	}
}

// Contacts returns, by login, the phone, mail and workplace account of the given users, or of all users
// if none is given.
func (r *Reader) Contacts(ctx context.Context, users ...string) (map[string]record.Contact, error) {
	return r.ContactsIn(r.db.Read(ctx), users)
}

// ContactsIn is Contacts in the caller's transaction.
func (r *Reader) ContactsIn(tx *gorm.DB, users []string) (map[string]record.Contact, error) {
	if len(users) > 0 {
		tx = tx.Where("user_id IN ?", users)
	}
	var rows []contactRow
	if err := tx.Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the contacts: %w", err)
	}
	return slicex.Index(rows, func(row contactRow) (string, record.Contact) {
		return row.UserID, r.decryptContact(row)
	}), nil
}

// WorkplaceUser returns the login of the user, even a disabled one, whose WeCom or DingTalk id is account in any
// letter case, or "".
func (r *Reader) WorkplaceUser(ctx context.Context, account string) (string, error) {
	return workplaceUser(r.db.Read(ctx), account)
}

func workplaceUser(tx *gorm.DB, account string) (string, error) {
	if read, ok := record.ParseWorkplace(account); !ok || read != account {
		return "", nil
	}
	row, _, err := db.Optional[contactRow](
		tx.Where("workplace <> '' AND lower(workplace) = ?", strings.ToLower(account)), "the contacts",
	)
	return row.UserID, err
}

// ChangeContact updates and audits a user's phone, mail or workplace account, and refuses a workplace account that is
// taken. If the caller binds a workplace account for another user, it records the caller's control (see controlRow) and
// notifies that user.
func (s *Store) ChangeContact(ctx context.Context, user string, c record.ContactChange) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		return s.changeContactWithControl(tx, user, c, recordUnapprovedReset)
	})
}

// changeContactWithControl is changeContact. If that binds a workplace account, it calls control to record it, then
// restartControlPeriod.
func (s *Store) changeContactWithControl(
	tx *gorm.DB, user string, c record.ContactChange, control func(*gorm.DB, string, record.ControlKind) error,
) error {
	bound, err := s.changeContact(tx, user, c)
	if err != nil || !bound {
		return err
	}
	if err := control(tx, user, record.ControlWorkplace); err != nil {
		return err
	}
	return restartControlPeriod(tx, user, record.ControlWorkplace)
}

// changeContact stores and audits a contact change, and reports whether it bound a new workplace account. It
// refuses a taken one.
func (s *Store) changeContact(tx *gorm.DB, user string, c record.ContactChange) (bound bool, err error) {
	holder, err := lockUser(tx, user)
	if err != nil {
		return false, err
	}
	if holder.ID == "" {
		return false, db.NotFound(store.CodeUser, "账号 %.40q 不存在", user)
	}

	row := contactRow{UserID: user}
	if err := tx.Where("user_id = ?", user).Limit(1).Find(&row).Error; err != nil {
		return false, fmt.Errorf("read the contact: %w", err)
	}
	old := s.decryptContact(row)

	now := record.Contact{
		Phone:       *cmp.Or(c.Phone, &old.Phone),
		Mail:        *cmp.Or(c.Mail, &old.Mail),
		Workplace:   *cmp.Or(c.Workplace, &old.Workplace),
		OfficePhone: *cmp.Or(c.OfficePhone, &old.OfficePhone),
		Unknown:     old.Unknown,
	}
	if now == old {
		return false, nil
	}

	if bound = now.Workplace != "" && !strings.EqualFold(now.Workplace, old.Workplace); bound {
		other, err := workplaceUser(tx, now.Workplace)
		if err != nil {
			return false, err
		}
		if other != "" {
			return false, db.Conflict(CodeWorkplaceTaken, "%s 已用于其他账号，请先在该账号中清除", now.Workplace)
		}
		row.Used = false
	}

	row.Refused = row.Refused && now.Workplace == old.Workplace
	row.Workplace = now.Workplace
	row.OfficePhone = now.OfficePhone
	if now.Phone != old.Phone || now.Mail != old.Mail {
		if row.Addresses, err = s.core.Vault().Seal(now.Phone+" "+now.Mail, contactOwner(user)); err != nil {
			return false, err
		}
	}

	if err := db.Replace(tx, "user_id").Create(&row).Error; err != nil {
		return false, fmt.Errorf("save the contact: %w", err)
	}
	return bound, auditContact(tx, holder, old, now)
}

func auditContact(tx *gorm.DB, holder userRow, old, now record.Contact) error {
	e := record.AuditEntry{Kind: record.AuditAccount, What: "修改联系方式", Thing: holder.ID, Name: holder.Name}
	if old.Phone != now.Phone {
		e.Changes = append(e.Changes, record.AuditChange{
			Name:   "手机",
			Before: old.Masked().Phone,
			After:  now.Masked().Phone,
		})
	}

	if old.Mail != now.Mail {
		e.Changes = append(e.Changes, record.AuditChange{
			Name:   "邮箱",
			Before: old.Masked().Mail,
			After:  now.Masked().Mail,
		})
	}

	e.Changes = store.AppendChange(e.Changes, "办公电话", old.OfficePhone, now.OfficePhone)
	if old.Workplace != now.Workplace {
		e.What, e.Changes = record.ControlWorkplace.Title(), store.AppendChange(e.Changes, "企业微信或钉钉账号",
			old.Workplace, now.Workplace)
	}
	return store.AuditInUnit(tx, holder.Home, e)
}

// NoteWorkplaceMember stores whether the workplace app (WeCom or DingTalk) recognises the workplace account of a user.
func (s *Store) NoteWorkplaceMember(ctx context.Context, user string, known bool) error {
	result := s.db.Write(ctx).Model(&contactRow{}).
		Where("user_id = ? AND refused = ?", user, known).
		Update("refused", !known)
	return db.ErrorOf(result, "note whether a workplace account is known")
}

// RecordWorkplaceSignIn marks a user's workplace account as used. Its first use restarts the period in which the
// administrator who bound it counts as controlling the account.
func (s *Store) RecordWorkplaceSignIn(ctx context.Context, user string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		first := tx.Model(&contactRow{}).Where("user_id = ? AND NOT used", user).Update("used", true)
		if first.Error != nil || first.RowsAffected == 0 {
			return db.ErrorOf(first, "record the use of a workplace account")
		}
		return restartControlPeriod(tx, user, record.ControlWorkplace)
	})
}
