package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/features/elections/count"
	"gongzhi/store/db"
)

// ChangeBallot runs f while a ballot is locked, and saves what f changed of it.
func (w *Writer) ChangeBallot(ctx context.Context, number string, n int, f func(*count.Ballot) error) error {
	return w.changeBallot(ctx, number, n, func(_ *gorm.DB, b *count.Ballot) error { return f(b) })
}

// nextRound drops a ballot's result and sets the sheets of some stations aside, or all if none is named. The others are copied to the new round.
func nextRound(tx *gorm.DB, number string, b *count.Ballot, stations []string) error {
	var kept []sheetRow
	if len(stations) > 0 {
		if err := tx.Where("case_number = ? AND n = ? AND round = ? AND station NOT IN ?", number, b.N, b.Round, stations).Find(&kept).Error; err != nil {
			return fmt.Errorf("read the count sheets: %w", err)
		}
	}
	b.Result = nil
	b.Round++
	for _, row := range kept {
		sheet, err := db.Decode[count.Sheet](row.Body)
		if err != nil {
			return err
		}
		row.Round, sheet.Kept = b.Round, true
		if row.Body, err = db.Encode(sheet); err != nil {
			return err
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("keep the count sheet: %w", err)
		}
	}
	return nil
}

// ReopenStations drops the result of a ballot that is in a round, and sets the sheets of some stations aside. It is idempotent.
func (w *Writer) ReopenStations(ctx context.Context, number string, n, round int, stations []string) error {
	return w.changeBallot(ctx, number, n, func(tx *gorm.DB, b *count.Ballot) error {
		if b.Round != round {
			return nil
		}
		return nextRound(tx, number, b, stations)
	})
}
