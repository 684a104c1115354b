package store

import (
	"encoding/json"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/personal"
	"gongzhi/internal/store/db"
)

// privateRetention returns the hooks that erase the private fields of cases after their retention period, unless
// the law keeps them.
func (s *Store) privateRetention() Personal {
	return Personal{
		Rolls:      gorm.Expr("SELECT case_number FROM private_keys WHERE filled AND NOT retained"),
		SealFormer: func(*gorm.DB, string) error { return nil }, // see encryptLegacyPrivateFields
		Erase:      map[personal.Part]func(*gorm.DB, string) error{personal.Private: s.erasePrivate},
	}
}

// erasePrivate deletes the key of a case's private fields, their attachments, the digests of its identity numbers, and
// the drafts and preparations of answers to its tasks, which may repeat those fields.
func (s *Store) erasePrivate(tx *gorm.DB, number string) error {
	if err := tx.Model(&privateKeyRow{CaseNumber: number}).Update("secret", "").Error; err != nil {
		return fmt.Errorf("delete the key of the private fields: %w", err)
	}
	if err := erasePrivateAttachments(tx, number); err != nil {
		return fmt.Errorf("delete the private papers: %w", err)
	}
	if err := tx.Where("case_number = ?", number).Delete(&casePersonRow{}).Error; err != nil {
		return fmt.Errorf("delete the digests of identity numbers: %w", err)
	}

	var drafts []draftRow
	err := tx.Where("id LIKE 'opinion-%' AND kind = (SELECT kind FROM cases WHERE number = ?)", number).
		Find(&drafts).Error
	if err != nil {
		return fmt.Errorf("read the kept answers: %w", err)
	}

	for _, row := range drafts {
		d, err := s.vault.decryptDraft(row)
		var about struct{ Case string }
		if err == nil && json.Unmarshal(d.Form, &about) == nil && about.Case == number {
			err = tx.Delete(&row).Error
		}
		if err != nil {
			return fmt.Errorf("delete a kept answer: %w", err)
		}
	}

	var preparations []preparationRow
	if err := tx.Where("state <> 'submitted'").Find(&preparations).Error; err != nil {
		return fmt.Errorf("read the preparations: %w", err)
	}

	for _, row := range preparations {
		p, err := s.vault.decryptPreparation(row)
		if err == nil && p.Case == number {
			err = tx.Delete(&row).Error
		}
		if err != nil {
			return fmt.Errorf("delete a preparation: %w", err)
		}
	}

	return nil
}

func erasePrivateAttachments(tx *gorm.DB, number string) error {
	key, err := findPrivateKey(tx, number)
	if err != nil || key == nil {
		return err
	}
	fields, err := db.Decode[[]string](key.Fields)
	if err != nil {
		return err
	}
	return eraseFieldAttachments(tx, number, fields)
}
