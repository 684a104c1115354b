package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file stores the password resets of suppliers. A resetRow is a code that was sent by mail or SMS. A recoveryRow
// records a reset, including one that an official has requested.

// resetRow is a code that was sent to a supplier.
type resetRow struct {
	Supplier string `gorm:"primaryKey"`
	Code     string
	Until    int64
	ByName   string // only an earlier release sets it; such a code is ignored
}

func (resetRow) TableName() string { return "supplier_resets" }

type recoveryRow struct {
	ID     string `gorm:"primaryKey"`
	Code   string
	At     int64
	Secret string
	Body   string
}

func (recoveryRow) TableName() string { return "supplier_recoveries" }

func (r recoveryRow) toRecovery() (bidding.Recovery, error) {
	v, err := db.Decode[bidding.Recovery](r.Body)
	v.Secret = r.Secret
	return v, err
}

func saveRecovery(tx *gorm.DB, r bidding.Recovery) error {
	body, err := db.Encode(r)
	if err != nil {
		return err
	}
	result := db.Replace(tx, "id").Create(&recoveryRow{
		ID:     r.ID,
		Code:   r.Code,
		At:     db.Micros(r.At),
		Secret: r.Secret,
		Body:   body,
	})
	return db.ErrorOf(result, "save a password reset")
}

func listRecoveries(query *gorm.DB) ([]bidding.Recovery, error) {
	return db.List(query.Order("at, id"), "password resets", recoveryRow.toRecovery)
}

// voidCodes invalidates all of a supplier's password reset codes: the one sent to it, and those that
// officials have requested.
func voidCodes(tx *gorm.DB, who supplierRow) error {
	if err := tx.Where("supplier = ?", who.ID).Delete(&resetRow{}).Error; err != nil {
		return fmt.Errorf("void a sent reset code: %w", err)
	}
	return db.ErrorOf(tx.Model(&recoveryRow{}).Where("code = ?", who.Code).Update("secret", ""), "void reset codes")
}

// setPassword sets a supplier's password hash, voids all its reset codes, and then saves r. The caller must have
// locked the supplier.
func setPassword(tx *gorm.DB, who supplierRow, hash string, r bidding.Recovery) error {
	if err := tx.Model(&supplierRow{}).Where("id = ?", who.ID).Update("password", hash).Error; err != nil {
		return fmt.Errorf("set the password of a supplier: %w", err)
	}
	if err := voidCodes(tx, who); err != nil {
		return err
	}
	return saveRecovery(tx, r)
}

// lockSupplier locks and returns the supplier that matches the SQL condition where. If none does, it returns a
// zero row and nil.
func lockSupplier(tx *gorm.DB, where, value string) (row supplierRow, err error) {
	result := db.ForUpdate(tx).Where(where, value).Limit(1).Find(&row)
	return row, db.ErrorOf(result, "lock a supplier")
}

// Recoveries returns the password resets of a credit code, or with "" of all suppliers, oldest first.
func (r *Reader) Recoveries(ctx context.Context, code string) ([]bidding.Recovery, error) {
	if code == "" {
		return listRecoveries(r.db.Read(ctx))
	}
	return listRecoveries(r.db.Read(ctx).Where("code = ?", code))
}

// RecoveriesSince returns the password resets that began at a moment of case time or later, oldest first.
func (r *Reader) RecoveriesSince(ctx context.Context, since time.Time) ([]bidding.Recovery, error) {
	return listRecoveries(r.db.Read(ctx).Where("at >= ?", db.Micros(since)))
}

// RequestRecovery stores and audits a request to reset a supplier's password, and voids that street's unconfirmed
// earlier requests.
func (w *Writer) RequestRecovery(ctx context.Context, r bidding.Recovery) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		if _, err := lockSupplier(tx, "code = ?", r.Code); err != nil {
			return err
		}

		earlier, err := listRecoveries(tx.Where("code = ? AND secret <> ''", r.Code))
		if err != nil {
			return err
		}

		for _, e := range earlier {
			if e.By.Unit == r.By.Unit && !e.Confirmed {
				e.Secret = ""
				if err := saveRecovery(tx, e); err != nil {
					return err
				}
			}
		}

		if err := saveRecovery(tx, r); err != nil {
			return err
		}
		return core.Audit(tx, record.AuditEntry{
			Kind:  record.AuditSupplier,
			What:  "申请重设供应商的密码",
			Thing: r.Code,
		})
	})
}

// DecideRecovery stores and audits the decision on a password reset. A confirmation replaces the password by
// unusableHash, and voids the supplier's other codes.
func (w *Writer) DecideRecovery(
	ctx context.Context, r bidding.Recovery, d bidding.Decision, now time.Time, unusableHash string,
) (bidding.Recovery, error) {
	if err := db.CheckText(d.Why); err != nil {
		return r, err
	}
	err := w.db.Transaction(ctx, func(tx *gorm.DB) error {
		who, err := lockSupplier(tx, "code = ?", r.Code)
		if err != nil {
			return err
		}

		var row recoveryRow
		if err := db.ForUpdate(tx).Where("id = ?", r.ID).Take(&row).Error; err != nil {
			return fmt.Errorf("lock a password reset: %w", err)
		}
		if r, err = row.toRecovery(); err != nil {
			return err
		}
		if r, err = r.Decide(d, now); err != nil {
			return err
		}

		entry := record.AuditEntry{
			Kind:    record.AuditSupplier,
			What:    "不同意重设供应商的密码",
			Thing:   r.Code,
			Changes: []record.AuditChange{{Name: "申请人", After: r.By.Name}},
		}

		if r.Confirmed {
			entry.What, entry.Name = "同意重设供应商的密码", who.Name
			err = setPassword(tx, who, unusableHash, r)
		} else {
			err = saveRecovery(tx, r)
		}

		if err != nil {
			return err
		}
		return core.Audit(tx, entry)
	})
	return r, err
}

// Reset returns the reset code that was last sent to a supplier. Its Code is empty if there is none.
func (r *Reader) Reset(ctx context.Context, supplier string) (bidding.Reset, error) {
	row, _, err := db.Optional[resetRow](r.db.Read(ctx).Where("supplier = ? AND by_name = ''", supplier),
		"a code for a new password")
	return bidding.Reset{Code: row.Code, Until: db.Moment(row.Until)}, err
}

// SaveReset stores a supplier's reset code, replacing any earlier one.
func (w *Writer) SaveReset(ctx context.Context, supplier string, r bidding.Reset) error {
	result := db.Replace(w.db.Write(ctx), "supplier").Create(&resetRow{
		Supplier: supplier,
		Code:     r.Code,
		Until:    db.Micros(r.Until),
	})
	return db.ErrorOf(result, "keep a code for a new password")
}

// ResetPassword sets a supplier's password, records the reset r, and voids all the supplier's codes. It refuses unless
// r.Secret is still stored; it does not check the code's expiry.
func (w *Writer) ResetPassword(ctx context.Context, r bidding.Recovery, passwordHash string) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		who, err := lockSupplier(tx, "code = ?", r.Code)
		if err != nil {
			return err
		}

		code := tx.Model(&resetRow{}).Where("supplier = ? AND code = ?", who.ID, r.Secret)
		if r.Confirmed {
			code = tx.Model(&recoveryRow{}).Where("id = ? AND secret = ?", r.ID, r.Secret)
		}
		var valid int64
		if err := code.Count(&valid).Error; err != nil {
			return fmt.Errorf("use a code for a new password: %w", err)
		}
		if valid == 0 {
			return db.Conflict(bidding.CodeReset, "该重设码已使用，请重新获取。")
		}

		used := r
		used.Secret = ""
		return setPassword(tx, who, passwordHash, used)
	})
}
