package store

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
	"gongzhi/rules/identity"
)

// This file decides who may read the entries of a register (台账, a table that cases fill). Each entry takes its
// readers and its key from the procedure definition under which its case was filed. A user sees each row as assembled
// from only the entries that this user may read.

// readableEntries selects the entries that a reader may read. table is the name or alias of register_entries.
func readableEntries(r record.RegisterReader, table string) db.Condition {
	list := []db.Condition{db.Where(table+".readers = ?", string(procedure.ReadersDistrict))}
	if len(r.Scope) > 0 {
		c := visibility.To(r.Scope, casesTable, "number")
		list = append(list, db.Where(
			"EXISTS (SELECT 1 FROM cases WHERE cases.number = "+table+".case_number AND "+c.SQL()+")", c.Args()...,
		))
		list = append(list, readableImports(r.Scope, table))
	}
	for _, p := range r.Posts {
		named := db.Where("replace("+table+".readers, ?, '') <> "+table+".readers", ","+string(p.Role)+",")
		list = append(list, named.And(db.Where(table+".unit IN (SELECT code FROM units WHERE path >= ? AND path < ?)",
			p.Path, p.Path+string(db.MaxRune))))
	}
	return db.Either(list)
}

func queryReadableEntries(tx *gorm.DB, r record.RegisterReader) *gorm.DB {
	c := readableEntries(r, entriesTable)
	return db.Fresh(tx).Table(entriesTable).Where(c.SQL(), c.Args()...)
}

// readersColumn returns the value of the column readers: «district», «case», or the roles of the named posts,
// each between commas.
func readersColumn(p procedure.Registered) string {
	if p.Readers != procedure.ReadersPosts {
		return string(p.Readers)
	}
	var b strings.Builder
	for _, role := range p.Posts {
		b.WriteString("," + string(role))
	}
	return b.String() + ","
}

// keyMember holds the digest of the key among the fields of an event. No field can have this name.
const keyMember = "#key"

// documentNumber normalises an identity number, a credit code or the number of another document. It is empty for a text
// that does not identify anybody for certain, such as a masked number or 无.
func documentNumber(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) != nil {
		return ""
	}
	return normalizeDocumentNumber(text)
}

// normalizeDocumentNumber returns a credit code or a document number in the form in which it is compared, or ""
// if it is neither.
func normalizeDocumentNumber(text string) string {
	if code, valid := identity.CreditCode(text); valid {
		return code
	}
	n, _ := identity.ReadNumber(text) // the zero Number if it is none
	if n.Hidden() == "" && n.Complete() {
		return n.Shown()
	}
	return n.Hidden()
}

// keyDigester returns a function that digests a document number for one register. It uses the installation's first
// secret, so a rotation does not split rows.
func (s *Store) keyDigester(tx *gorm.DB, register string) (func(number string) json.RawMessage, error) {
	secret, err := s.safe.Secret(tx, "")
	if err != nil {
		return nil, fmt.Errorf("the key of a register's row: %w", err)
	}
	key := secret.For("gongzhi register key 1")
	return func(number string) json.RawMessage {
		return json.RawMessage(`"` + hex.EncodeToString(key.Digest(register+"\x00"+number)) + `"`)
	}, nil
}

// rowKey returns the key that groups entries into a register row: "" if the register groups by name, else the digest of
// the key field or, without one, a key made from the case number, which gives the entry a row of its own.
func rowKey(p procedure.Registered, number string, values map[string]json.RawMessage) string {
	switch {
	case p.Key == procedure.KeyName:
		return ""
	case p.Key == procedure.KeyField && values[keyMember] != nil:
		return "field " + normalValue(values[keyMember])
	}
	return strings.TrimSpace(strings.Join([]string{"case", number, p.Columns[0].Field, p.Set.Unit, p.Set.Period}, " "))
}

// UpgradeRegisters recomputes the register entries of earlier releases to give them readers and keys. Until then only
// users who see an entry's case can read the entry. It is safe to repeat, and to run from several processes at once.
func (s *Store) UpgradeRegisters(ctx context.Context) error {
	var numbers []string
	err := s.db.Read(ctx).Table(entriesTable).
		Where("readers = ''").
		Distinct().Order("case_number").
		Pluck("case_number", &numbers).Error
	if err != nil {
		return fmt.Errorf("look for register entries without readers: %w", err)
	}
	return s.refoldInBatches(ctx, numbers, func(tx *gorm.DB, w rowset) error { return saveEntries(tx, w.entries) })
}
