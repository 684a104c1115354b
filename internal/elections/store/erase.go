package store

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/rolls"
)

// eraseNames erases the personal data of a roll and its objections. Each voter's group and traits stay for statistics.
func (w *Writer) eraseNames(tx *gorm.DB, number string) error {
	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return err
	}

	if err := dropBesideRoll(tx, number); err != nil {
		return err
	}

	var objections []objectionRow
	for _, done := range []*gorm.DB{
		tx.Exec("UPDATE electorate_voters SET name = '', number = '', shown = '', body = '' WHERE case_number = ?",
			number),
		tx.Exec("UPDATE electorates SET anonymous = TRUE WHERE case_number = ?", number),
		tx.Where("case_number = ?", number).Find(&objections),
	} {
		if done.Error != nil {
			return fmt.Errorf("erase who is on the voters' roll: %w", done.Error)
		}
	}

	for _, row := range objections {
		row.Body, err = rolls.Reseal(people, row.encryptionLabel(), row.Body,
			func(o electorate.Appeal) electorate.Appeal {
				return electorate.Appeal{
					ID:       o.ID,
					Text:     rolls.Erased,
					At:       o.At,
					Due:      o.Due,
					Upheld:   o.Upheld,
					Answered: o.Answered,
					By:       o.By,
				}
			})
		if err != nil {
			return err
		}
		if err := tx.Save(&row).Error; err != nil {
			return fmt.Errorf("erase an objection: %w", err)
		}
	}

	return people.DropTexts(tx)
}
