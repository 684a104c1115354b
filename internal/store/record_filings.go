package store

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file stores and reads filings. A filing is the form, with its title and files, with which a case was started.

type filingRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Command    string
	Title      string
	Form       string
	FormHash   string
	Reapplies  string
	Files      string
	At         int64
	KeyID      string
	UID        string `gorm:"column:uid"` // see CaseUID
}

func (filingRow) TableName() string { return "filings" }

func findFiling(tx *gorm.DB, number string) (_ filingRow, found bool, _ error) {
	return db.Optional[filingRow](tx.Where("case_number = ?", number), "the filing")
}

// CaseUID returns the random id that a case got when it was stored. Unlike its number, no other case has it after any
// restore. It is empty for a case that an earlier release stored, and for an unknown number.
func (r *Reader) CaseUID(ctx context.Context, number string) (string, error) {
	uids, err := ReadCaseUIDs(r.db.Read(ctx), []string{number})
	return uids[number], err
}

// ReadCaseUIDs returns the random ids of some cases, by number.
func ReadCaseUIDs(tx *gorm.DB, numbers []string) (map[string]string, error) {
	var rows []filingRow
	if err := tx.Select("case_number", "uid").Where("case_number IN ?", numbers).Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the random ids of cases: %w", err)
	}
	return slicex.Index(rows, func(row filingRow) (string, string) { return row.CaseNumber, row.UID }), nil
}

// CaseFiling returns the current form of a case, with all its versions if it was corrected (补正). The first version is
// stored as it was filed, and each correction in the fields of its event: the hashes of the log cover both.
func (r *Reader) CaseFiling(ctx context.Context, number string) (record.Filing, error) {
	return r.readFiling(ctx, number, true)
}

// CaseForm returns a case's current form, decrypted (see readFiling). Unlike CaseFiling it skips earlier corrections,
// which may be dozens.
func (r *Reader) CaseForm(ctx context.Context, number string) (json.RawMessage, error) {
	if past, is := procedure.PastOf(ctx, number); is && past.Form != nil {
		return past.Form, nil
	}
	filing, err := r.readFiling(ctx, number, false)
	return filing.Form, err
}

// readFiling returns a case's filing with its current form, decrypted, or with the form of the command that ctx names
// (procedure.AsOf). Without allVersions it reads only the last correction. It returns CodeCase for an unknown case.
func (r *Reader) readFiling(ctx context.Context, number string, allVersions bool) (record.Filing, error) {
	row, err := readStoredFiling(r.db.Read(ctx), number)
	if err != nil {
		return record.Filing{}, err
	}

	form, files, err := r.decodeFiling(row)
	if err != nil {
		return record.Filing{}, err
	}

	filing := record.Filing{
		Case:          number,
		Form:          form,
		FormHash:      row.FormHash,
		Attachments:   files,
		At:            db.Moment(row.At),
		Command:       row.Command,
		PrivateErased: row.key != nil && r.isErased(*row.key),
	}
	if err := r.applyCorrections(ctx, &filing, row.amended, allVersions); err != nil {
		return filing, err
	}

	return filing, r.applyCommandForm(ctx, &filing)
}

// storedFiling is a filing's row with what it takes to read the current form.
type storedFiling struct {
	filingRow
	key     *privateKeyRow // nil: the case has no private fields
	amended []int64        // see CaseDoc.Amended
}

// readStoredFiling takes one statement, since most pages of a case read its form. A case that has not started yet has
// no row in cases.
func readStoredFiling(tx *gorm.DB, number string) (storedFiling, error) {
	var row storedFiling
	row.CaseNumber = number
	var secret, fields sql.NullString
	var body string
	err := tx.Raw(`SELECT f.command, f.form, f.form_hash, f.files, f.at, k.secret, k.fields, coalesce(c.body, '{}')
		FROM filings AS f
		LEFT JOIN private_keys AS k ON k.case_number = f.case_number
		LEFT JOIN cases AS c ON c.number = f.case_number
		WHERE f.case_number = ?`, number).
		Row().Scan(&row.Command, &row.Form, &row.FormHash, &row.Files, &row.At, &secret, &fields, &body)
	if errors.Is(err, sql.ErrNoRows) {
		return row, errNoFiling(tx, number)
	}
	if err != nil {
		return row, fmt.Errorf("read the filing: %w", err)
	}

	if secret.Valid {
		row.key = &privateKeyRow{CaseNumber: number, Secret: secret.String, Fields: fields.String}
	}
	doc, err := projection.DecodeOfCase[projection.CaseDoc](number, body)
	row.amended = doc.Amended
	return row, err
}

// errNoFiling returns the error for a number without a filing: CodeCase, and a *damage.Error too if the case exists.
func errNoFiling(tx *gorm.DB, number string) error {
	_, exists, err := db.Optional[projection.CaseRow](
		db.Fresh(tx).Select("number").Where("number = ?", number),
		"the case",
	)
	if exists {
		return damage.Of(number, db.NotFound(CodeCase, "申请内容已丢失"))
	}
	return cmp.Or(err, error(db.NotFound(CodeCase, "未找到编号为 %s 的办件", number)))
}

// decodeFiling returns the filed form, decrypted, and the ids of its files.
func (r *Reader) decodeFiling(row storedFiling) (form []byte, files []string, err error) {
	files, err = db.Decode[[]string](row.Files)
	if err == nil && IsBrokenJSON([]byte(row.Form)) {
		err = ErrBrokenJSON
	}
	if err != nil {
		return nil, nil, damage.Of(row.CaseNumber, fmt.Errorf("the filing: %w", err))
	}

	form, err = r.decryptFiledForm(row)
	return form, files, err
}

// decryptFiledForm is decryptCaseForm for a form whose key has been read with it.
func (r *Reader) decryptFiledForm(row storedFiling) ([]byte, error) {
	form := []byte(row.Form)
	if row.key == nil || !hasEncryptedFields(form) {
		return form, nil
	}
	k, err := r.openPrivateKey(*row.key)
	if err != nil {
		return nil, err
	}
	return k.decryptForm(form)
}

// applyCommandForm replaces the form by that of the command which the context names (procedure.AsOf), even if it has no
// event yet. The commands of a forecast are not stored, and leave the form unchanged.
func (r *Reader) applyCommandForm(ctx context.Context, f *record.Filing) error {
	id := procedure.FormCommand(ctx, f.Case)
	if id == "" {
		return nil
	}

	c, err := r.Command(ctx, id)
	if procedure.IsNotFound(err) || (err == nil && (c.Case != f.Case || len(c.Fields) == 0)) {
		return nil
	}
	if err != nil {
		return err
	}

	if c.Amended != nil && c.Amended.Part != nil {
		c.Fields = c.Amended.Part.Apply(f.Form, c.Fields)
	}
	if f.Form, err = canonicalForm(c.Fields); err != nil {
		return err
	}

	f.FormHash = db.Hash(f.Form)
	return nil
}

// applyCorrections applies the corrections of a case, which are the events amended, to its filing and lists them in
// Versions: all in order, or only the last.
func (r *Reader) applyCorrections(ctx context.Context, f *record.Filing, amended []int64, all bool) error {
	if len(amended) == 0 {
		return nil
	}

	if !all {
		amended = amended[len(amended)-1:]
	}
	q := r.db.Read(ctx).Where("case_number = ? AND seq IN ?", f.Case, amended).Order("seq")
	list, err := db.List(q, "the corrections", eventRow.event)
	if err != nil {
		return err
	}
	if err := r.decryptEvents(r.db.Read(ctx), list); err != nil {
		return err
	}

	f.Versions = []record.FormVersion{{Version: 1, Form: f.Form, FormHash: f.FormHash, At: f.At}}
	for i, e := range list {
		form, err := canonicalForm(e.Fields)
		if err != nil {
			return err
		}

		var answer struct{ Stage string }
		if err := json.Unmarshal(e.Data, &answer); err != nil {
			return fmt.Errorf("read the correction: %w", err)
		}
		by, err := authorOfForm(r.db.Read(ctx), e)
		if err != nil {
			return err
		}

		f.Form, f.FormHash = form, db.Hash(form)
		f.Attachments = append(f.Attachments, e.Files...)
		f.Versions = append(f.Versions, record.FormVersion{
			Version:    i + 2,
			Form:       form,
			FormHash:   f.FormHash,
			At:         e.At,
			By:         by.Title(),
			Seq:        e.Seq,
			Stage:      answer.Stage,
			Command:    e.Command,
			Correction: e.Type == procedure.CaseCorrected,
		})
	}

	return nil
}

// IsFilingPending reports whether a case was filed and has neither started nor been refused.
func (r *Reader) IsFilingPending(ctx context.Context, number string) (waits bool, err error) {
	err = r.db.Read(ctx).Raw(`SELECT EXISTS (SELECT 1 FROM filings f JOIN commands c ON c.id = f.command
		WHERE f.case_number = ? AND c.state = 'pending')`, number).Row().Scan(&waits)
	return waits, err
}
