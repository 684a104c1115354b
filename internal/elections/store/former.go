package store

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// encryptFormerRoll encrypts the voters and objections of a roll that an earlier release stored in plain text.
func (w *Writer) encryptFormerRoll(tx *gorm.DB, number string) error {
	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return err
	}

	var last voterRow
	for {
		var rows []voterRow
		err := tx.Where("case_number = ? AND (no, since) > (?, ?)", number, last.No, last.Since).
			Order("no, since").
			Limit(batchSize).
			Find(&rows).Error
		if err != nil {
			return fmt.Errorf("read the voters: %w", err)
		}
		if len(rows) == 0 {
			break
		}

		var texts []rolls.Text
		for i, row := range rows {
			v, err := db.Decode[electorate.Elector](row.Body)
			if err != nil {
				return err
			}
			rows[i].Name, rows[i].Body =
				people.Name(electorate.NormalizeName(v.Name)), people.SealText(row.encryptionLabel(), row.Body)
			if row.Until == 0 {
				texts = append(texts, searchIndexEntry(v))
			}
		}

		if err := db.Replace(tx, "case_number", "no", "since").Create(&rows).Error; err != nil {
			return fmt.Errorf("seal the voters: %w", err)
		}
		if err := people.AddTexts(tx, texts); err != nil {
			return err
		}

		last = rows[len(rows)-1]
	}

	var objections []objectionRow
	if err := tx.Where("case_number = ?", number).Find(&objections).Error; err != nil || len(objections) == 0 {
		return err
	}
	for i, row := range objections {
		objections[i].Body = people.SealText(row.encryptionLabel(), row.Body)
	}

	return db.Replace(tx, "case_number", "id").CreateInBatches(&objections, batchSize).Error
}
