package store

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/db"
)

// This file stores the people whom an import has deferred (electorate.Report.Deferred). They have rows like the
// voters, and so are encrypted like them, but belong to no version of the roll.

// noVersion is the Until of a deferred person's row.
const noVersion = -1

func deferredRows(tx *gorm.DB, number string) *gorm.DB {
	return tx.Where("case_number = ? AND until = ?", number, noVersion)
}

// DeferredVoters returns the deferred people of a roll, each with a key as its number.
func (r *Reader) DeferredVoters(ctx context.Context, number string) ([]electorate.Elector, error) {
	return r.readBesideRoll(ctx, number, noVersion)
}

// readBesideRoll returns the people who belong to no version of a roll, and have mark as their Until.
func (r *Reader) readBesideRoll(ctx context.Context, number string, mark int) ([]electorate.Elector, error) {
	var rows []voterRow
	result := r.db.Read(ctx).Where("case_number = ? AND until = ?", number, mark).Order("no").Find(&rows)
	if result.Error != nil || len(rows) == 0 {
		return nil, db.ErrorOf(result, "read the people beside a voters' roll")
	}
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}
	return decryptVoters(people, rows)
}

// dropBesideRoll deletes the people who belong to no version of a roll: the deferred and the housemates.
func dropBesideRoll(tx *gorm.DB, number string) error {
	result := tx.Delete(&voterRow{}, "case_number = ? AND until < 0", number)
	return db.ErrorOf(result, "delete the people beside a voters' roll")
}

// updateDeferred stores further deferred people of a roll. It deletes those who are among them or among added, the
// people who have just become voters.
func (w *Writer) updateDeferred(tx *gorm.DB, number string, further, added []electorate.Elector) error {
	var rows []voterRow
	if err := deferredRows(tx, number).Find(&rows).Error; err != nil {
		return fmt.Errorf("read the deferred voters: %w", err)
	}
	named := slices.Concat(further, added)
	for _, row := range rows {
		prints := electorate.Prints{Number: row.Number, Shown: row.Shown}
		if !slices.ContainsFunc(named, func(v electorate.Elector) bool { return v.Same(prints) }) {
			continue
		}
		if err := deferredRows(tx, number).Where("no = ?", row.No).Delete(&voterRow{}).Error; err != nil {
			return fmt.Errorf("delete a deferred voter: %w", err)
		}
	}

	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return err
	}
	batch := rand.Text()[:8] // a key of an earlier import names nobody else
	for i, person := range further {
		person.No = batch + electorate.FormatNumber(i)
		row, err := voterRow{CaseNumber: number, No: person.No, Until: noVersion}.withVoter(people, person)
		if err != nil {
			return err
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("store a deferred voter: %w", err)
		}
	}
	return nil
}
