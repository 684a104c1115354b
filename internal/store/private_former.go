package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// Earlier releases stored private fields in plain text, and their hashes cover the plain text. Those hashes stay. A row
// is checked against its hash when it is encrypted, and the hash of the encrypted row is kept with the case's key, for
// when the row cannot be decrypted.

// legacyHashes are the hashes of encrypted rows by sequence number; 0 is the filing's form.
type legacyHashes map[int64]string

// encryptLegacyPrivateFields encrypts the private fields, drafts and preparations that an earlier release stored in
// plain text. Each case has its own transaction, so an interrupted run continues at the next start. Several programs
// may run it at once.
func (s *Store) encryptLegacyPrivateFields(ctx context.Context) error {
	if err := each.IgnoreBadItems(s.ReloadPublished(ctx)); err != nil {
		return err
	}

	all := slices.Clone(s.published.compiled)
	for _, versions := range s.published.last.Load().versions {
		for _, v := range versions {
			all = append(all, v.Procedure)
		}
	}

	var kinds []procedure.Kind
	for _, p := range all {
		if private, _ := p.Private(); len(private) > 0 && !slices.Contains(kinds, p.Kind) {
			kinds = append(kinds, p.Kind)
		}
	}

	var numbers []string
	err := s.db.Read(ctx).Raw(`SELECT f.case_number FROM filings f LEFT JOIN cases c ON c.number = f.case_number
		WHERE (c.number IS NULL OR c.kind IN ?) AND NOT EXISTS (SELECT 1 FROM private_keys k WHERE k.case_number = f.case_number)
		ORDER BY 1`, kinds).Scan(&numbers).Error
	if err != nil {
		return fmt.Errorf("look for private fields that are not encrypted: %w", err)
	}

	for _, number := range numbers {
		err := s.db.Transaction(ctx, func(tx *gorm.DB) error { return s.encryptLegacyCase(tx, number) })
		if err != nil {
			return fmt.Errorf("encrypt the private fields of %s: %w", number, err)
		}
	}

	return db.Wrap(s.db.Transaction(ctx, s.encryptLegacyDrafts), "encrypt drafts and preparations")
}

// encryptLegacyCase creates the key of a case, encrypts the private fields of its filing, events and commands, and
// stores the hashes of the encrypted rows. It does nothing if the case has a key already, or no private fields.
func (s *Store) encryptLegacyCase(tx *gorm.DB, number string) error {
	var filing filingRow
	if err := tx.Where("case_number = ?", number).Take(&filing).Error; err != nil {
		return err
	}

	first, err := findCommand(tx, filing.Command)
	if err != nil {
		return err
	}
	start, err := first.command()
	if err != nil || start.Filing == nil {
		return err
	}

	k, err := s.createPrivateKey(tx, number, *start.Filing)
	if err != nil || k == nil {
		return err
	}
	former := legacyHashes{}
	form, err := k.encryptForm(tx, []byte(filing.Form))
	if err != nil {
		return err
	}

	if string(form) != filing.Form && db.Hash([]byte(filing.Form)) == filing.FormHash {
		former[0] = db.Hash(form)
	}
	if err := tx.Model(&filing).Update("form", string(form)).Error; err != nil {
		return err
	}
	if err := k.encryptLegacyEvents(tx, former); err != nil {
		return err
	}
	if err := k.encryptLegacyCommands(tx, first); err != nil {
		return err
	}
	if k.row.Former, err = db.Encode(former); err != nil {
		return err
	}

	if k.row.FormerSeal, err = s.vault.Seal(k.row.Former, legacyHashesOwner(number)); err != nil {
		return err
	}
	if err := tx.Model(&k.row).Select("former", "former_seal").Updates(k.row).Error; err != nil {
		return err
	}

	return rolls.WipeLater(tx)
}

// legacyHashesOwner returns the associated data that ties encrypted legacyHashes to their case.
func legacyHashesOwner(number string) string { return "former hashes " + number }

// encryptLegacyEvents encrypts the private fields in the stored answers of k's case, and adds the new hashes of intact
// answers to former.
func (k *privateKey) encryptLegacyEvents(tx *gorm.DB, former legacyHashes) error {
	var rows []eventRow
	err := tx.Where("case_number = ? AND type = ? AND fields <> ''", k.row.CaseNumber, procedure.TaskAnswered).
		Find(&rows).Error
	if err != nil {
		return err
	}

	for _, row := range rows {
		e, err := row.event()
		if err != nil {
			return err
		}
		whole := e.Sum() == e.Hash
		if e.Fields, err = k.encryptForm(tx, e.Fields); err != nil {
			return err
		}
		if bytes.Equal(e.Fields, []byte(row.Fields)) {
			continue
		}
		if whole {
			former[e.Seq] = e.Sum()
		}
		if err := tx.Model(&row).Update("fields", string(e.Fields)).Error; err != nil {
			return err
		}
	}

	return nil
}

// encryptLegacyCommands encrypts the private fields and request digests in the stored commands of k's case.
// start is its filing.
func (k *privateKey) encryptLegacyCommands(tx *gorm.DB, start commandRow) error {
	var rows []commandRow
	if err := tx.Where("case_number = ? AND id <> ?", k.row.CaseNumber, start.ID).Find(&rows).Error; err != nil {
		return err
	}

	for _, row := range append(rows, start) {
		c, err := row.command()
		if err != nil {
			return err
		}
		sealed, err := k.encryptCommand(tx, c)
		if err == nil && sealed.Request != row.Request {
			err = tx.Model(&sealed).Select("request", "body").Updates(sealed).Error
		}
		if err != nil {
			return err
		}
	}

	return nil
}

// encryptLegacyDrafts encrypts plain-text drafts and preparations, except those that another program has
// saved in the meantime.
func (s *Store) encryptLegacyDrafts(tx *gorm.DB) error {
	var drafts []draftRow
	var preparations []preparationRow
	err := errors.Join(tx.Where("form NOT LIKE ?", encryptedPrefix+"%").Find(&drafts).Error,
		tx.Where("body NOT LIKE ?", encryptedPrefix+"%").Find(&preparations).Error)
	if err != nil || len(drafts)+len(preparations) == 0 {
		return err
	}

	for _, row := range drafts {
		if row, err = s.vault.encryptDraft(row); err != nil {
			return err
		}
		err := tx.Model(&row).Where("version = ?", row.Version).Select("title", "form").Updates(row).Error
		if err != nil {
			return err
		}
	}

	for _, row := range preparations {
		body, err := s.vault.Seal(row.Body, preparationAssociatedData(row.ID))
		if err != nil {
			return err
		}
		if err := tx.Model(&row).Where("version = ?", row.Version).Update("body", body).Error; err != nil {
			return err
		}
	}

	return rolls.WipeLater(tx)
}

// legacyVerifier verifies the rows of a case that were encrypted after they had been hashed. The zero
// value accepts none.
type legacyVerifier struct {
	hashes legacyHashes
	key    *privateKey // nil: erased, or the store has no key ring
}

// loadLegacyVerifier returns the verifier for those rows of a case that were encrypted after hashing. The
// verifier accepts nothing if the case has no such rows, or if the key ring shows that the stored list of their
// hashes was altered.
func (r *Reader) loadLegacyVerifier(tx *gorm.DB, number string) (c legacyVerifier, _ error) {
	row, err := findPrivateKey(tx, number)
	if err != nil || row == nil || row.Former == "" {
		return c, err
	}

	if r.vault != nil {
		if text, _ := r.vault.Open(row.FormerSeal, legacyHashesOwner(number)); text != row.Former {
			return c, nil
		}
		if row.Secret != "" {
			if c.key, err = r.loadPrivateKey(tx, number); err != nil {
				return c, err
			}
		}
	}

	c.hashes, err = db.Decode[legacyHashes](row.Former)
	return c, err
}

// acceptsLegacyEvent reports whether e matches the hash noted when it was encrypted and, if c has the key, e.Hash
// after decryption.
func (c legacyVerifier) acceptsLegacyEvent(e procedure.Event) bool {
	if !hasEncryptedFields(e.Fields) || c.hashes[e.Seq] != e.Sum() {
		return false
	}
	var err error
	e.Fields, err = c.key.decryptForm(e.Fields)
	return c.key == nil || (err == nil && e.Sum() == e.Hash)
}

// acceptsLegacyForm reports whether f.Form matches the hash noted when it was encrypted and, if c has the key,
// f.FormHash after decryption.
func (c legacyVerifier) acceptsLegacyForm(f filingRow) bool {
	if c.hashes[0] != db.Hash([]byte(f.Form)) {
		return false
	}
	form, err := c.key.decryptForm([]byte(f.Form))
	return c.key == nil || (err == nil && db.Hash(form) == f.FormHash)
}
