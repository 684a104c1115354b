package store

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// The private fields of a form (procedure.Private) are encrypted when the form enters the store, and decrypted
// when it leaves. Each case has a random key, which the installation's key ring encrypts. Hashes cover the
// ciphertext: they verify without any key, and cannot be used to test a guess. Erasure deletes the key and
// changes no other row of the record.

// encryptedMember is the member of a stored form that holds its private fields, encrypted.
const encryptedMember = "$private"

type privateKeyRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Secret     string
	Fields     string
	Filled     bool
	Retained   bool
	Former     string
	FormerSeal string
}

func (privateKeyRow) TableName() string { return "private_keys" }

// privateKey encrypts and decrypts the private fields of one case. A nil key is that of a case without any:
// it changes nothing.
type privateKey struct {
	row    privateKeyRow
	fields []string
	lock   *seal.Lock // nil: erased
}

// privateOwner returns the associated data that ties an encrypted key to its case.
func privateOwner(number string) string { return "private fields " + number }

// privateFields returns the private fields of a filing's procedure, with procedure.ObjectionField if it has
// investigations. retained says that the law requires keeping them («retained» in its ui.json).
func (r *Reader) privateFields(tx *gorm.DB, f procedure.Filing) (fields []string, retained bool, err error) {
	var c projection.CaseDoc
	c.Kind = f.Kind
	c.Version = f.Version
	c.District = f.District
	p, err := r.ProcedureOfCase(tx, c)
	if err != nil || p == nil {
		return nil, false, err
	}

	private, err := p.Private()
	fields = slices.Sorted(maps.Keys(private))
	if len(p.Investigations) > 0 {
		fields = append(fields, procedure.ObjectionField)
	}

	if err != nil || len(fields) == 0 {
		return nil, false, err
	}
	var ui struct{ Retained string }
	err = json.Unmarshal(p.UI, &ui)
	return fields, ui.Retained != "", err
}

// createPrivateKey generates and stores the key of a case. It returns nil if the form has no private fields, or
// the case has a key.
func (s *Store) createPrivateKey(tx *gorm.DB, number string, f procedure.Filing) (*privateKey, error) {
	fields, retained, err := s.privateFields(tx, f)
	if err != nil || len(fields) == 0 {
		return nil, err
	}

	var secret seal.Key
	_, _ = rand.Read(secret[:]) // never fails
	row := privateKeyRow{CaseNumber: number, Retained: retained}
	if row.Secret, err = s.vault.Seal(string(secret[:]), privateOwner(number)); err != nil {
		return nil, err
	}
	if row.Fields, err = db.Encode(fields); err != nil {
		return nil, err
	}

	created := db.Once(tx, "case_number").Create(&row)
	if created.Error != nil || created.RowsAffected == 0 {
		return nil, created.Error
	}
	lock := secret.Lock()
	return &privateKey{row: row, fields: fields, lock: &lock}, nil
}

// findPrivateKey returns the row of a case's key without decrypting it, or nil if the case has none.
func findPrivateKey(tx *gorm.DB, number string) (*privateKeyRow, error) {
	row, found, err := db.Optional[privateKeyRow](tx.Where("case_number = ?", number), "the key of the private fields")
	if !found {
		return nil, err
	}
	return &row, nil
}

// loadPrivateKey returns a case's decrypted key, or nil if it has none. An erased key has a nil lock. It may return
// ErrPrivateLocked.
func (r *Reader) loadPrivateKey(tx *gorm.DB, number string) (*privateKey, error) {
	row, err := findPrivateKey(tx, number)
	if err != nil || row == nil {
		return nil, err
	}
	return r.openPrivateKey(*row)
}

// openPrivateKey decrypts the stored key of a case. It may return ErrPrivateLocked.
func (r *Reader) openPrivateKey(row privateKeyRow) (_ *privateKey, err error) {
	number := row.CaseNumber
	k := &privateKey{row: row}
	if !r.isErased(row) {
		secret, ok := r.vault.Open(row.Secret, privateOwner(number))
		if r.vault == nil { // the program has no key at all, which is no fault of the case
			return nil, fmt.Errorf("%s: %w", number, ErrPrivateLocked)
		}
		if !ok || len(secret) != len(seal.Key{}) {
			return nil, damage.Of(number, ErrPrivateLocked)
		}
		k.lock = new(seal.Key([]byte(secret)).Lock())
	}
	k.fields, err = db.Decode[[]string](row.Fields)
	return k, damage.Of(number, err)
}

// isErased reports whether the key of a case has been erased, or lost with a key of the installation.
func (r *Reader) isErased(row privateKeyRow) bool {
	return row.Secret == "" || r.vault.isLost(row.Secret, privateOwner(row.CaseNumber))
}

// ErrPrivateLocked says that the store has not been given the key that decrypts a case's private fields.
var ErrPrivateLocked = errors.New("保密字段无法解密：缺少该数据库的密钥（ballot.key 或 GONGZHI_BALLOT_KEY）")

// encryptForm returns form with its private fields moved into the encrypted member "$private", and sets the column
// filled of the key's row. If the key was erased, it drops those fields. A nil key returns form unchanged.
func (k *privateKey) encryptForm(tx *gorm.DB, form []byte) ([]byte, error) {
	var members map[string]json.RawMessage
	if k == nil || json.Unmarshal(form, &members) != nil {
		return form, nil
	}

	private := map[string]json.RawMessage{}
	for name, value := range members {
		if name == encryptedMember || name == procedure.ObjectionField || slices.Contains(k.fields, name) {
			private[name] = value
			delete(members, name)
		}
	}

	if len(private) == 0 {
		return form, nil
	}
	if k.lock == nil {
		return json.Marshal(members)
	}

	text, err := json.Marshal(private)
	if err != nil {
		return nil, err
	}
	if members[encryptedMember], err = json.Marshal(k.lock.SealColumn(encryptedMember, text)); err != nil {
		return nil, err
	}

	if !k.row.Filled {
		if err := tx.Model(&k.row).Update("filled", true).Error; err != nil {
			return nil, fmt.Errorf("note the private fields: %w", err)
		}
	}

	return json.Marshal(members)
}

// decryptForm reverses encryptForm. After erasure the form has no private fields.
func (k *privateKey) decryptForm(form []byte) ([]byte, error) {
	var members map[string]json.RawMessage
	var sealed string
	if k == nil || !hasEncryptedFields(form) || json.Unmarshal(form, &members) != nil ||
		json.Unmarshal(members[encryptedMember], &sealed) != nil {
		return form, nil
	}
	delete(members, encryptedMember)
	if k.lock != nil {
		text, ok := k.lock.OpenText(encryptedMember, sealed)
		if !ok || json.Unmarshal([]byte(text), &members) != nil {
			return nil, damage.Of(k.row.CaseNumber, errors.New("the private fields were altered"))
		}
	}
	return json.Marshal(members)
}

// hasEncryptedFields reports whether a stored form has encrypted private fields. It is cheap, and saves
// the query for a key.
func hasEncryptedFields(form []byte) bool {
	return bytes.Contains(form, []byte(`"`+encryptedMember+`":`))
}

// decryptCaseForm decrypts a stored form with the key of its case.
func (r *Reader) decryptCaseForm(tx *gorm.DB, number string, form []byte) ([]byte, error) {
	if !hasEncryptedFields(form) {
		return form, nil
	}
	k, err := r.loadPrivateKey(tx, number)
	if err != nil {
		return nil, err
	}
	return k.decryptForm(form)
}

// decryptEvents decrypts the fields of one case's events in place.
func (r *Reader) decryptEvents(tx *gorm.DB, list []procedure.Event) error {
	if !slices.ContainsFunc(list, func(e procedure.Event) bool { return hasEncryptedFields(e.Fields) }) {
		return nil
	}
	k, err := r.loadPrivateKey(tx, list[0].Case)
	for i := 0; err == nil && i < len(list); i++ {
		list[i].Fields, err = k.decryptForm(list[i].Fields)
	}
	return err
}

// encryptedRequestPrefix is the prefix of an encrypted request digest. The digest covers the form, so a guess could be
// tested against it.
const encryptedRequestPrefix = "private:"

// encryptCommand returns the row of a command, with its private fields and its digest encrypted.
func (k *privateKey) encryptCommand(tx *gorm.DB, c record.Command) (_ commandRow, err error) {
	if k != nil && k.lock != nil && (c.Filing != nil || len(c.Fields) > 0) {
		c.Request = encryptedRequestPrefix + k.lock.SealText(c.ID, c.Request)
	}
	if c.Fields, err = k.encryptForm(tx, c.Fields); err != nil {
		return commandRow{}, err
	}
	return newCommandRow(c)
}

// decryptCommand reverses encryptCommand. After erasure the digest matches no request.
func (r *Reader) decryptCommand(tx *gorm.DB, row commandRow) (record.Command, error) {
	c, err := row.command()
	sealed, is := strings.CutPrefix(c.Request, encryptedRequestPrefix)
	if err != nil || !is {
		return c, err
	}
	k, err := r.loadPrivateKey(tx, row.CaseNumber)
	if err != nil || k == nil {
		return c, err
	}
	if k.lock != nil {
		c.Request, _ = k.lock.OpenText(c.ID, sealed)
	}
	c.Fields, err = k.decryptForm(c.Fields)
	return c, err
}

// Drafts and preparations belong to no case yet, and are encrypted whole with the key ring.

func draftAssociatedData(user, id string) string { return "draft " + user + " " + id }

func preparationAssociatedData(id string) string { return "preparation " + id }

// encryptedPrefix begins every text that the vault has encrypted, and no JSON.
const encryptedPrefix = "v1."

// decryptOrPlain decrypts stored with the associated data owner, or returns it unchanged if an earlier release
// wrote it in plain text.
func (v *Vault) decryptOrPlain(stored, owner string) (string, error) {
	if !strings.HasPrefix(stored, encryptedPrefix) {
		return stored, nil
	}
	text, ok := v.Open(stored, owner)
	if !ok {
		return "", fmt.Errorf("%s: %w", owner, ErrPrivateLocked)
	}
	return text, nil
}

func (v *Vault) encryptDraft(row draftRow) (_ draftRow, err error) {
	if row.Title, err = v.Seal(row.Title, draftAssociatedData(row.UserID, row.ID)); err != nil {
		return row, err
	}
	row.Form, err = v.Seal(row.Form, draftAssociatedData(row.UserID, row.ID))
	return row, err
}

// decryptDraft returns a lost draft with an empty form, so that it can still be replaced and deleted.
func (v *Vault) decryptDraft(row draftRow) (_ record.Draft, err error) {
	if v.isLost(row.Form, draftAssociatedData(row.UserID, row.ID)) {
		row.Title, row.Form = "密钥已丢失，内容无法打开", "{}"
	}
	if strings.HasPrefix(row.Form, encryptedPrefix) {
		var title error
		row.Title, title = v.decryptOrPlain(row.Title, draftAssociatedData(row.UserID, row.ID))
		row.Form, err = v.decryptOrPlain(row.Form, draftAssociatedData(row.UserID, row.ID))
		if err = errors.Join(title, err); err != nil {
			return record.Draft{}, err
		}
	}
	return row.draft()
}

// decryptPreparation returns a lost preparation without a state or an author, so that nobody sees it, and a new one can
// replace it.
func (v *Vault) decryptPreparation(row preparationRow) (record.Preparation, error) {
	if v.isLost(row.Body, preparationAssociatedData(row.ID)) {
		return record.Preparation{ID: row.ID, Unit: row.Unit, Version: row.Version}, nil
	}

	body, err := v.decryptOrPlain(row.Body, preparationAssociatedData(row.ID))
	if err != nil {
		return record.Preparation{}, err
	}
	return db.Decode[record.Preparation](body)
}
