package store

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// encryptLegacyData encrypts the personal data of a poll that was stored before rolls were encrypted.
func (w *Writer) encryptLegacyData(tx *gorm.DB, number string) error {
	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return err
	}

	err = rewriteLines(tx, number, func(row pollLineRow) (string, error) {
		return people.SealText(row.encryptionLabel(), row.Body), nil
	})
	if err != nil {
		return err
	}
	if err := encryptPersons(tx, people, number); err != nil {
		return err
	}
	if err := encryptAgents(tx, people, number); err != nil {
		return err
	}

	var sheets []paperRow
	if err := tx.Where("poll = ?", number).Find(&sheets).Error; err != nil {
		return fmt.Errorf("read the sheets: %w", err)
	}
	for i, row := range sheets {
		sheets[i].Body = people.SealText(row.encryptionLabel(), row.Body)
	}

	if err := db.Replace(tx, "poll", "voter").CreateInBatches(&sheets, rollBatch).Error; err != nil {
		return fmt.Errorf("seal the sheets: %w", err)
	}
	return rewriteObjections(tx, number, func(row objectionRow) (string, error) {
		return people.SealText(objectionLabel(row.ID), row.Body), nil
	})
}

// encryptAgents encrypts the names of proxies. They are not part of the leaves' texts, so the ledger stays valid.
func encryptAgents(tx *gorm.DB, people rolls.Roll, number string) error {
	var agents []string
	err := tx.Model(&leafRow{}).Where("poll = ? AND proxy <> ''", number).Distinct().Pluck("proxy", &agents).Error
	if err != nil {
		return fmt.Errorf("read who represents somebody: %w", err)
	}

	for _, agent := range agents {
		for _, of := range []any{&leafRow{}, &voterRow{}} {
			err := tx.Model(of).Where("poll = ? AND proxy = ?", number, agent).
				Update("proxy", people.EncryptAgent(agent)).Error
			if err != nil {
				return fmt.Errorf("seal who represents somebody: %w", err)
			}
		}
	}

	return nil
}

// encryptPersons encrypts the voters' personal data that was stored in clear, and adds their search texts.
func encryptPersons(tx *gorm.DB, people rolls.Roll, number string) error {
	return rewritePersons(tx, number, func(rows []personRow) error {
		texts := make([]rolls.Text, len(rows))
		for i, row := range rows {
			v, err := db.Decode[ballot.Voter](row.Body)
			if err != nil {
				return err
			}
			texts[i], rows[i].Body = searchTexts(v), people.SealText(personLabel(row.No), row.Body)
		}
		return people.AddTexts(tx, texts)
	})
}
