package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/store/db"
)

// UpgradeContracts computes anew the summaries that an earlier release has written, which lack the kept and missed days. That of
// an altered book stays. It is safe to repeat, and to run from several processes at once.
func (w *Writer) UpgradeContracts(ctx context.Context) error {
	var ids []string
	if err := w.db.Read(ctx).Model(&contractRow{}).Where(`summary NOT LIKE '%"was_late":%'`).Pluck("id", &ids).Error; err != nil {
		return fmt.Errorf("look for contracts of earlier releases: %w", err)
	}
	for _, id := range ids {
		if err := w.db.Transaction(ctx, func(tx *gorm.DB) error { return renewSummary(tx, id) }); err != nil {
			return err
		}
	}
	return nil
}

func renewSummary(tx *gorm.DB, id string) error {
	row, err := db.One[contractRow](db.ForUpdate(tx).Where("id = ?", id), "a contract", noContractError())
	if err != nil {
		return err
	}
	b, err := loadBook(tx, row)
	if err != nil || b.Broken > 0 {
		return err
	}
	if row.Summary, err = db.Encode(b.Summary(id)); err != nil {
		return err
	}
	return db.ErrorOf(tx.Save(&row), "sum a contract up")
}
