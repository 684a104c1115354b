package store

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

// formerSummary is the condition of the index contracts_without_lateness, word for word.
const formerSummary = `summary NOT LIKE ` + summaryWithLateness

// formerRowsUntil is true of a contract whose last entry an earlier release has written, so that its rows_until is
// not known. It is the condition of the index contracts_without_rows_until, word for word.
const formerRowsUntil = `rows_head <> head`

// UpgradeContracts recomputes the contract summaries that an earlier release has written, which lack the data about
// missed and postponed deadlines, or the last day of the payments. It leaves the summary of a contract with damaged
// entries alone. It is safe to repeat, and to run from several processes at once.
func (w *Writer) UpgradeContracts(ctx context.Context, log *slog.Logger) error {
	const batch = 64
	var ids, undated []string
	err := w.db.Read(ctx).Model(&contractRow{}).Where(formerSummary).Order("id").Pluck("id", &ids).Error
	if err != nil {
		return fmt.Errorf("look for contracts of earlier releases: %w", err)
	}
	err = w.db.Read(ctx).Model(&contractRow{}).Where(formerRowsUntil).Pluck("id", &undated).Error
	if err != nil {
		return fmt.Errorf("look for contracts without a last day: %w", err)
	}

	ids = slices.Compact(slices.Sorted(slices.Values(append(ids, undated...))))
	for part := range slices.Chunk(ids, batch) {
		err := w.db.Transaction(ctx, func(tx *gorm.DB) error { return renewSummaries(ctx, tx, log, part) })
		if err != nil {
			return err
		}
	}
	return nil
}

func renewSummaries(ctx context.Context, tx *gorm.DB, log *slog.Logger, ids []string) error {
	var rows []contractRow
	if err := db.ForUpdate(tx).Where("id IN ?", ids).Order("id").Find(&rows).Error; err != nil {
		return fmt.Errorf("lock contracts of earlier releases: %w", err)
	}

	for _, row := range rows {
		b, err := loadBook(tx, row)
		if err != nil || b.Broken > 0 {
			log.WarnContext(ctx, "a damaged contract keeps its summary", "contract", row.ID, "error", err)
			continue
		}
		if err := row.sumUp(b); err != nil {
			return err
		}
		if err := db.ErrorOf(tx.Save(&row), "sum a contract up"); err != nil {
			return err
		}
	}

	return nil
}
