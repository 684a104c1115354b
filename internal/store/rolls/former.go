package rolls

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/store/db"
)

// Early releases stored rolls (voter lists) in plain text. This file encrypts them, and then erases the old plain text
// from the database's files.

// unencryptedRollRow names a roll that is still in plain text. The empty name asks for a Wipe.
type unencryptedRollRow struct {
	Roll string `gorm:"primaryKey"`
}

func (unencryptedRollRow) TableName() string { return "unsealed_rolls" }

// EncryptLegacy calls seal to encrypt each roll still in plain text whose case number the subquery among selects. Each
// roll has its own transaction, so an interrupted run continues at the next start. Several programs may run it at once.
func EncryptLegacy(
	ctx context.Context, d *db.DB, among clause.Expr, seal func(tx *gorm.DB, number string) error,
) error {
	for {
		var left []unencryptedRollRow
		if err := d.Read(ctx).
			Where("roll <> '' AND roll IN (?)", among).
			Order("roll").
			Limit(1).
			Find(&left).Error; err != nil {
			return fmt.Errorf("look for rolls that are not sealed: %w", err)
		}

		if len(left) == 0 {
			return nil
		}

		err := d.Transaction(ctx, func(tx *gorm.DB) error {
			var own []unencryptedRollRow
			if err := db.ForUpdate(tx).Where("roll = ?", left[0].Roll).Find(&own).Error; err != nil || len(own) == 0 {
				return err // no row: another program has encrypted it
			}
			if err := seal(tx, own[0].Roll); err != nil {
				return err
			}
			return tx.Delete(&own[0]).Error
		})
		if err != nil {
			return fmt.Errorf("seal the roll of %s: %w", left[0].Roll, err)
		}
	}
}

// WipeLater stores a request that the next Wipe vacuum the tables.
func WipeLater(tx *gorm.DB) error {
	return tx.Exec("INSERT INTO unsealed_rolls (roll) VALUES ('') ON CONFLICT DO NOTHING").Error
}

// Wipe vacuums the tables of personal data to erase old plain text, if that is requested and all rolls are encrypted.
// It needs as much free disk space as the tables take; if it fails, the next start tries again.
func Wipe(ctx context.Context, d *db.DB) error {
	var due []unencryptedRollRow
	if err := d.Read(ctx).Limit(2).Find(&due).Error; err != nil || len(due) != 1 || due[0].Roll != "" {
		return err
	}

	var err error
	if d.Postgres() {
		err = d.Write(ctx).Exec(
			`VACUUM FULL poll_lines, poll_persons, poll_voters, poll_leaves, poll_sheets, poll_objections,
			electorate_voters, electorate_objections, suppliers, filings, commands, events, drafts, preparations`,
		).Error
	} else if err = d.Write(ctx).Exec("VACUUM").Error; err == nil {
		err = d.Write(ctx).Exec("PRAGMA wal_checkpoint(TRUNCATE)").Error
	}

	if err != nil {
		return fmt.Errorf("wipe what was not sealed: %w", err)
	}
	return d.Write(ctx).Where("roll = ''").Delete(&unencryptedRollRow{}).Error
}
