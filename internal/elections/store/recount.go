package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/store/db"
)

// This file starts the recount of a ballot (a round of voting). The old count sheets are kept: the ballot's Round
// goes up by one, and only the sheets with the current Round are counted.

// ChangeBallot runs f while a ballot is locked, and saves what f changed of it.
func (w *Writer) ChangeBallot(ctx context.Context, number string, n int, f func(*count.Ballot) error) error {
	return w.changeBallot(ctx, number, n, func(_ *gorm.DB, b *count.Ballot) error { return f(b) })
}

// startRecount clears b.Result and increments b.Round, so that the named stations, or all if none is named, are counted
// again. It copies the sheets of the other stations to the new count round. The caller saves b.
func startRecount(tx *gorm.DB, number string, b *count.Ballot, stations []string) error {
	var kept []sheetRow
	if len(stations) > 0 {
		err := tx.Where("case_number = ? AND n = ? AND round = ? AND station NOT IN ?", number, b.N, b.Round, stations).
			Find(&kept).Error
		if err != nil {
			return fmt.Errorf("read the count sheets: %w", err)
		}
	}
	b.Result = nil
	b.Round++
	return copySheetsToRound(tx, kept, b.Round)
}

// restoreSheet copies the count sheet that has key's primary key, if it exists, to the given count round, and sets
// Kept on the copy.
func restoreSheet(tx *gorm.DB, key sheetRow, round int) error {
	var rows []sheetRow
	err := tx.Where("case_number = ? AND n = ? AND round = ? AND station = ?",
		key.CaseNumber, key.N, key.Round, key.Station).Find(&rows).Error
	if err != nil {
		return fmt.Errorf("read the count sheet: %w", err)
	}
	return copySheetsToRound(tx, rows, round)
}

func copySheetsToRound(tx *gorm.DB, rows []sheetRow, round int) error {
	for _, row := range rows {
		sheet, err := db.Decode[count.Sheet](row.Body)
		if err != nil {
			return err
		}
		row.Round, sheet.Kept = round, true
		if row.Body, err = db.Encode(sheet); err != nil {
			return err
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("keep the count sheet: %w", err)
		}
	}
	return nil
}
