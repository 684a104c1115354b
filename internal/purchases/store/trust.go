package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file stores mandates, the letters of authorisation with which suppliers prove that an account may act for
// their organisation, together with the officials' verdicts on them.

type mandateRow struct {
	ID       string `gorm:"primaryKey"`
	Supplier string
	At       int64
	Body     string
}

func (mandateRow) TableName() string { return "supplier_mandates" }

// toMandate decodes the row. The zero row gives the zero Mandate.
func (r mandateRow) toMandate() (bidding.Mandate, error) {
	if r.ID == "" {
		return bidding.Mandate{}, nil
	}
	return db.Decode[bidding.Mandate](r.Body)
}

func mandateRows(tx *gorm.DB, supplier string) (rows []mandateRow, err error) {
	result := tx.Where("supplier = ?", supplier).Order("at, id").Find(&rows)
	return rows, db.ErrorOf(result, "read the mandates")
}

// Mandates returns a supplier's mandates, oldest first.
func (r *Reader) Mandates(ctx context.Context, supplier string) (bidding.Mandates, error) {
	rows, err := mandateRows(r.db.Read(ctx), supplier)
	if err != nil {
		return nil, err
	}
	return db.Convert(rows, mandateRow.toMandate)
}

// Suppliers returns all suppliers with their last mandate, the most recent mandate first.
func (r *Reader) Suppliers(ctx context.Context) ([]bidding.Known, error) {
	var rows []supplierRow
	if err := r.db.Read(ctx).Order("at, id").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the suppliers: %w", err)
	}

	var mandates []mandateRow
	if err := r.db.Read(ctx).Order("at, id").Find(&mandates).Error; err != nil {
		return nil, fmt.Errorf("read the mandates: %w", err)
	}
	last := slicex.Index(mandates, func(m mandateRow) (string, mandateRow) { return m.Supplier, m })

	all, err := db.Convert(rows, func(s supplierRow) (bidding.Known, error) {
		who, err := s.decrypt(r.safe)
		if err != nil {
			return bidding.Known{}, err
		}
		m, err := last[s.ID].toMandate()
		return bidding.Known{Supplier: who, Mandate: m}, err
	})

	slices.SortStableFunc(all, func(a, b bidding.Known) int {
		return cmp.Compare(b.Mandate.At.UnixMicro(), a.Mandate.At.UnixMicro())
	})
	return all, err
}

// AddMandate stores a supplier's mandate, and refuses beyond the quota. It does nothing if the mandate in force
// has the same file.
func (w *Writer) AddMandate(ctx context.Context, m bidding.Mandate) error {
	if err := db.CheckText(m.Name, m.Type); err != nil {
		return err
	}

	body, err := db.Encode(m)
	if err != nil {
		return err
	}

	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		if _, err := lockSupplier(tx, "id = ?", m.Supplier); err != nil {
			return err
		}

		rows, err := mandateRows(tx, m.Supplier)
		if err != nil {
			return err
		}
		earlier, err := db.Convert(rows, mandateRow.toMandate)
		if err != nil {
			return err
		}
		if differs, err := bidding.Mandates(earlier).Admit(m); !differs {
			return err
		}

		row := mandateRow{ID: m.ID, Supplier: m.Supplier, At: db.Micros(m.At), Body: body}
		if len(rows) > 0 {
			row.At = max(row.At, rows[len(rows)-1].At+1) // case time may stand still
		}
		return db.ErrorOf(tx.Create(&row), "keep a mandate")
	})
}

// JudgeMandate adds a verdict to a supplier's mandate, audits it, and returns the mandate. Repeating the last
// verdict does nothing.
func (w *Writer) JudgeMandate(
	ctx context.Context, supplier, id string, v bidding.Verdict,
) (m bidding.Mandate, err error) {
	if err := db.CheckText(v.Why, v.By); err != nil {
		return m, err
	}
	err = w.db.Transaction(ctx, func(tx *gorm.DB) error {
		row, err := db.One[mandateRow](db.ForUpdate(tx).Where("supplier = ? AND id = ?", supplier, id), "a mandate",
			db.NotFound(bidding.CodeMandate, "未找到该授权委托书。"))
		if err != nil {
			return err
		}
		if m, err = row.toMandate(); err != nil {
			return err
		}

		before := len(m.Verdicts)
		if m, err = m.Judge(v); err != nil || len(m.Verdicts) == before {
			return err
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
		return w.auditSupplier(tx, what, supplier, m.Last().Why)
	})
	return m, err
}

// auditSupplier writes to the audit log what an official did about a supplier.
func (w *Writer) auditSupplier(tx *gorm.DB, what, supplier, why string) error {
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
