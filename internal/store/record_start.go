package store

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// StartCase allocates the next case number of the district, procedure and year of Command.At, and stores the form and
// the command that starts the workflow. A repeat with the same command id and request returns the stored command with
// fresh false. It refuses if a claim declared in ctx has changed (see LockClaims), or if the filing exceeds the limit
// of reapplications.
func (s *Store) StartCase(ctx context.Context, in record.StartCase) (stored record.Command, fresh bool, err error) {
	if err := checkStart(in); err != nil {
		return record.Command{}, false, err
	}

	form, err := canonicalForm(in.Form)
	if err != nil {
		return record.Command{}, false, err
	}

	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		c := in.Command
		c.Files = in.Files
		if stored, fresh, err = s.insertOrLoadCommand(tx, c); err != nil || !fresh {
			return err
		}
		if err := LockClaims(tx, claims.TakeClaims(ctx), c.ID); err != nil {
			return err
		}
		if err := numberCase(tx, &stored, in.Prefix); err != nil {
			return err
		}

		sealed, err := s.encryptFiling(tx, stored, form)
		if err != nil {
			return err
		}
		filing, err := newFilingRow(stored, in.Title, sealed)
		if err != nil {
			return err
		}

		filing.KeyID = s.safe.KeyID()
		if err := checkReapplicationLimit(tx, *stored.Filing); err != nil {
			return err
		}
		if err := tx.Create(&filing).Error; err != nil {
			return fmt.Errorf("store the filing: %w", err)
		}
		if err := s.indexPersons(tx, stored); err != nil {
			return err
		}

		return attachWithFields(tx, stored.Case, in.Files, c.Papers)
	})

	return stored, fresh, err
}

// checkStart refuses a request without a valid start command, filing, district or number prefix, or
// with unstorable text.
func checkStart(in record.StartCase) error {
	f := in.Command.Filing
	switch {
	case in.Command.Action != procedure.ActStart || f == nil:
		return db.Invalid(CodeEvent, "发起办件须附申报内容")
	case f.District == "" || in.Prefix == "":
		return db.Invalid(CodeEvent, "缺少所属区或编号前缀")
	}
	if err := checkCommand(in.Command); err != nil {
		return err
	}
	return db.CheckText(in.Title, string(in.Form))
}

// numberCase allocates the next case number with prefix, and sets it on c and c.Filing.
func numberCase(tx *gorm.DB, c *record.Command, prefix string) error {
	year := calendar.DateOf(c.At).Year
	n, err := NextCounterValue(tx, c.Filing.District, prefix, year)
	if err != nil {
		return err
	}
	filing := *c.Filing
	filing.Case, filing.Command = FormatCaseNumber(filing.District, prefix, year, n), c.ID
	c.Case, c.Filing = filing.Case, &filing
	return nil
}

// encryptFiling creates the key of a numbered case's private fields, writes the number and digest into the row of its
// command, and returns the form with those fields encrypted.
func (s *Store) encryptFiling(tx *gorm.DB, c record.Command, form []byte) ([]byte, error) {
	key, err := s.createPrivateKey(tx, c.Case, *c.Filing)
	if err != nil {
		return nil, err
	}
	row, err := key.encryptCommand(tx, c)
	if err != nil {
		return nil, err
	}
	if err := tx.Model(&row).Select("case_number", "request", "body").Updates(row).Error; err != nil {
		return nil, fmt.Errorf("number the command: %w", err)
	}
	return key.encryptForm(tx, form)
}

func newFilingRow(c record.Command, title string, form []byte) (filingRow, error) {
	files, err := db.Encode(append([]string{}, c.Files...))
	return filingRow{
		CaseNumber: c.Case,
		Command:    c.ID,
		Title:      title,
		Form:       string(form),
		FormHash:   db.Hash(form),
		Reapplies:  c.Filing.Follows,
		Files:      files,
		At:         db.Micros(c.At),
		UID:        rand.Text(),
	}, err
}

// canonicalForm returns a form with sorted keys and no white space, so that its hash does not depend on
// how it was typed.
func canonicalForm(form json.RawMessage) ([]byte, error) {
	if len(form) == 0 {
		return []byte("{}"), nil
	}
	var v any
	if err := json.Unmarshal(form, &v); err != nil {
		return nil, db.Invalid(CodeEvent, "申报表不是有效的 JSON")
	}
	return json.Marshal(v)
}

// CountReapplications counts the reapplications (再次申请) of the case number, except withdrawn ones and those
// the engine refused.
func (r *Reader) CountReapplications(ctx context.Context, number string) (int, error) {
	n, err := countReapplications(r.db.Read(ctx), number)
	return int(n), err
}

func countReapplications(tx *gorm.DB, number string) (n int64, err error) {
	if number == "" {
		return 0, nil
	}
	const withdrawn = "EXISTS (SELECT 1 FROM cases WHERE cases.number = filings.case_number AND cases.state = ?)"
	const refused = "EXISTS (SELECT 1 FROM commands WHERE commands.id = filings.command AND commands.state = 'refused')"
	result := tx.Model(&filingRow{}).Where("reapplies = ?", number).
		Where("NOT "+withdrawn+" AND NOT "+refused, string(procedure.Withdrawn)).Count(&n)
	return n, db.ErrorOf(result, "count reapplications")
}

// checkReapplicationLimit refuses f if the case f.Follows is unknown, or has f.Most reapplications already. A zero
// f.Most sets no limit. That case's filing stays locked until the transaction ends, so that the second of two
// concurrent filings counts the first.
func checkReapplicationLimit(tx *gorm.DB, f procedure.Filing) error {
	if f.Follows == "" {
		return nil
	}

	_, err := db.One[filingRow](db.ForUpdate(tx).Where("case_number = ?", f.Follows), "the filing",
		db.NotFound(CodeCase, "未找到编号为 %.40s 的办件", f.Follows))
	if err != nil {
		return err
	}

	n, err := countReapplications(tx, f.Follows)
	if err != nil {
		return err
	}
	if f.Most > 0 && n >= f.Most {
		return db.Conflict(CodeReapplied, "办件 %s 已再次申请，每件最多可再次申请 %d 次", f.Follows, f.Most)
	}

	return nil
}
