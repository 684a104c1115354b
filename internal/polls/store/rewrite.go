package store

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

// rewriteLines replaces the stored body of each line of a poll's roll, in all versions, by the result of body.
func rewriteLines(tx *gorm.DB, number string, body func(pollLineRow) (string, error)) error {
	for last := (pollLineRow{}); ; {
		var rows []pollLineRow
		err := tx.Where("poll = ? AND (version, code) > (?, ?)", number, last.Version, last.Code).
			Order("version, code").
			Limit(rollBatch).
			Find(&rows).Error
		if err != nil {
			return fmt.Errorf("read the roll: %w", err)
		}
		if len(rows) == 0 {
			return nil
		}

		for i, row := range rows {
			if rows[i].Body, err = body(row); err != nil {
				return err
			}
		}

		if err := db.Replace(tx, "poll", "version", "code").Create(&rows).Error; err != nil {
			return fmt.Errorf("write the roll anew: %w", err)
		}
		last = rows[len(rows)-1]
	}
}

// rewritePersons passes the persons of a roll to change in batches, and stores the changed rows.
func rewritePersons(tx *gorm.DB, number string, change func([]personRow) error) error {
	for after := ""; ; {
		var rows []personRow
		err := tx.Where("poll = ? AND no > ?", number, after).Order("no").Limit(rollBatch).Find(&rows).Error
		if err != nil {
			return fmt.Errorf("read the persons: %w", err)
		}
		if len(rows) == 0 {
			return nil
		}
		if err := change(rows); err != nil {
			return err
		}
		if err := db.Replace(tx, "poll", "no").Create(&rows).Error; err != nil {
			return fmt.Errorf("write the persons anew: %w", err)
		}
		after = rows[len(rows)-1].No
	}
}

// rewriteObjections replaces the stored body of each objection of a poll by the result of body.
func rewriteObjections(tx *gorm.DB, number string, body func(objectionRow) (string, error)) (err error) {
	var rows []objectionRow
	if err := tx.Where("poll = ?", number).Find(&rows).Error; err != nil {
		return fmt.Errorf("read the objections: %w", err)
	}
	for i, row := range rows {
		if rows[i].Body, err = body(row); err != nil {
			return err
		}
	}
	return db.Replace(tx, "poll", "id").CreateInBatches(&rows, rollBatch).Error
}
