package store

import (
	"cmp"
	"context"
	"fmt"
	core "gongzhi/store"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/store/db"
)

type resetRow struct {
	Supplier string `gorm:"primaryKey"`
	Code     string
	Until    int64
	ByName   string
}

func (resetRow) TableName() string { return "supplier_resets" }

type mandateRow struct {
	ID       string `gorm:"primaryKey"`
	Supplier string
	At       int64
	Body     string
}

func (mandateRow) TableName() string { return "supplier_mandates" }

func (r mandateRow) mandate() (bidding.Mandate, error) {
	if r.ID == "" {
		return bidding.Mandate{}, nil
	}
	return db.Decode[bidding.Mandate](r.Body)
}

func lastMandate(tx *gorm.DB, supplier string) (row mandateRow, err error) {
	if err := tx.Where("supplier = ?", supplier).Order("at DESC, id DESC").Limit(1).Find(&row).Error; err != nil {
		return row, fmt.Errorf("read a mandate: %w", err)
	}
	return row, nil
}

// Mandate implements bidding.Reader.
func (r *Reader) Mandate(ctx context.Context, supplier string) (bidding.Mandate, error) {
	row, err := lastMandate(r.db.Read(ctx), supplier)
	if err != nil {
		return bidding.Mandate{}, err
	}
	return row.mandate()
}

// Suppliers implements bidding.Reader.
func (r *Reader) Suppliers(ctx context.Context) ([]bidding.Known, error) {
	var rows []supplierRow
	if err := r.db.Read(ctx).Order("at, id").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the suppliers: %w", err)
	}
	var mandates []mandateRow
	if err := r.db.Read(ctx).Order("at, id").Find(&mandates).Error; err != nil {
		return nil, fmt.Errorf("read the mandates: %w", err)
	}
	last := map[string]mandateRow{}
	for _, m := range mandates {
		last[m.Supplier] = m
	}
	all, err := db.Convert(rows, func(s supplierRow) (bidding.Known, error) {
		who, err := s.supplier(r.safe)
		if err != nil {
			return bidding.Known{}, err
		}
		m, err := last[s.ID].mandate()
		return bidding.Known{Supplier: who, Mandate: m}, err
	})
	slices.SortStableFunc(all, func(a, b bidding.Known) int { return cmp.Compare(b.Mandate.At.UnixMicro(), a.Mandate.At.UnixMicro()) })
	return all, err
}

// AddMandate implements bidding.Store.
func (w *Writer) AddMandate(ctx context.Context, m bidding.Mandate) error {
	if err := db.CheckText(m.Name, m.Type); err != nil {
		return err
	}
	body, err := db.Encode(m)
	if err != nil {
		return err
	}
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		last, err := lastMandate(tx, m.Supplier)
		if err != nil {
			return err
		}
		row := mandateRow{ID: m.ID, Supplier: m.Supplier, At: max(db.Micros(m.At), last.At+1), Body: body} // the clock of cases may stand
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("keep a mandate: %w", err)
		}
		return nil
	})
}

// JudgeMandate implements bidding.Store.
func (w *Writer) JudgeMandate(ctx context.Context, supplier, id string, v bidding.Verdict) (m bidding.Mandate, err error) {
	if err := db.CheckText(v.Why, v.By); err != nil {
		return m, err
	}
	err = w.db.Transaction(ctx, func(tx *gorm.DB) error {
		row, err := lastMandate(tx.Clauses(clause.Locking{Strength: "UPDATE"}), supplier)
		if err != nil {
			return err
		}
		if row.ID != id || id == "" {
			return db.Conflict(bidding.CodeMandate, "供应商已经换了授权委托书，请刷新以后重新核实。")
		}
		if m, err = row.mandate(); err != nil {
			return err
		}
		before := len(m.Verdicts)
		if m, err = m.Judge(v); err != nil {
			return err
		}
		if len(m.Verdicts) == before {
			return nil
		}
		if row.Body, err = db.Encode(m); err != nil {
			return err
		}
		if err := tx.Save(&row).Error; err != nil {
			return fmt.Errorf("keep a verdict: %w", err)
		}
		what := "通过授权委托书"
		if !v.Confirmed {
			what = "不予通过授权委托书"
		}
		return w.noteSupplier(tx, what, supplier, m.Last().Why)
	})
	return m, err
}

// noteSupplier says what an official did about a supplier.
func (w *Writer) noteSupplier(tx *gorm.DB, what, supplier, why string) error {
	var row supplierRow
	if err := tx.Where("id = ?", supplier).Take(&row).Error; err != nil {
		return fmt.Errorf("read the supplier: %w", err)
	}
	d := record.AuditEntry{Kind: record.AuditSupplier, What: what, Thing: row.Code, Name: row.Name}
	if why != "" {
		d.Changes = []record.AuditChange{{Name: "理由", After: why}}
	}
	return core.Audit(tx, d)
}

// Reset implements bidding.Reader.
func (r *Reader) Reset(ctx context.Context, supplier string) (bidding.Reset, error) {
	var row resetRow
	if err := r.db.Read(ctx).Where("supplier = ?", supplier).Limit(1).Find(&row).Error; err != nil {
		return bidding.Reset{}, fmt.Errorf("read a code for a new password: %w", err)
	}
	return bidding.Reset{Code: row.Code, Until: db.Moment(row.Until), By: row.ByName}, nil
}

// SaveReset implements bidding.Store.
func (w *Writer) SaveReset(ctx context.Context, supplier string, r bidding.Reset) error {
	row := resetRow{Supplier: supplier, Code: r.Code, Until: db.Micros(r.Until), ByName: r.By}
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := db.Replace(tx, "supplier").Create(&row).Error; err != nil {
			return fmt.Errorf("keep a code for a new password: %w", err)
		}
		if r.By == "" { // it is sent to the supplier, who has asked for it
			return nil
		}
		return w.noteSupplier(tx, "给供应商重设码", supplier, "")
	})
}

// ResetPassword implements bidding.Store.
func (w *Writer) ResetPassword(ctx context.Context, supplier string, r bidding.Reset, passwordHash string) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		used := tx.Where("supplier = ? AND code = ?", supplier, r.Code).Delete(&resetRow{})
		if used.Error != nil {
			return fmt.Errorf("use a code for a new password: %w", used.Error)
		}
		if used.RowsAffected == 0 {
			return db.Conflict(bidding.CodeReset, "这个重设码已经用过，请重新获取。")
		}
		if err := tx.Model(&supplierRow{}).Where("id = ?", supplier).Update("password", passwordHash).Error; err != nil {
			return fmt.Errorf("set the password of a supplier: %w", err)
		}
		return nil
	})
}
