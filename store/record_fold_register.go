package store

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// How a case writes into a register (台账). Its entries belong to it alone, like all that is folded: cases that write the same row do not
// wait for each other, and one can be folded anew without the others.

// registerEntryRow is one event that wrote into a register.
type registerEntryRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey;autoIncrement:false"`
	District   string
	Register   string
	Unit       string
	RowID      string
	NameID     string
	At         int64
	State      string
	Name       string
	Search     string
	Heads      string // []record.RegisterColumn
	Body       string // []record.RegisterCell: those that were filled, the name first
}

func (registerEntryRow) TableName() string { return entriesTable }

// detailRow gives an event the values of its columns, by their fields, from the application as it is in force at that moment.
func (s *Store) detailRow(tx *gorm.DB, e *procedure.Event, before []procedure.Event) error {
	var p procedure.Registered
	if json.Unmarshal(e.Data, &p) != nil { // the fold refuses it
		return nil
	}
	var filing filingRow
	err := tx.Where("case_number = ?", e.Case).Take(&filing).Error
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the filing: %w", err)
	}
	answers, err := earlier(tx, e.Case, procedure.TaskAnswered, before)
	if err != nil {
		return err
	}
	opened, err := s.openForm(tx, e.Case, corrected(filing.Form, answers))
	if err != nil {
		return err
	}
	form, err := db.Decode[map[string]json.RawMessage](string(opened))
	if err != nil {
		return fmt.Errorf("the application of %s: %w", e.Case, err)
	}
	values := map[string]json.RawMessage{}
	for _, c := range p.Columns {
		if v := form[c.Field]; typedValue(v) != "" {
			values[c.Field] = v
		}
	}
	e.Fields, err = json.Marshal(values)
	return err
}

// typedValue is a value of a form as it is compared and searched. Empty: the field was left open.
func typedValue(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) != nil {
		text = string(value)
	}
	text = record.Typed(strings.ReplaceAll(text, "\x00", "")) // PostgreSQL would refuse it, and the record of the case with it
	if text == "[]" {
		return ""
	}
	return text
}

// registerEntered folds an entry. One without a name makes no row; its sentence in the record says so.
func registerEntered(f *fold, e procedure.Event, p procedure.Registered) error {
	if len(e.Fields) == 0 || len(p.Columns) == 0 || !e.Actor.System() {
		return nil
	}
	values, err := db.Decode[map[string]json.RawMessage](string(e.Fields))
	if err != nil {
		return err
	}
	name := typedValue(values[p.Columns[0].Field])
	if name == "" {
		return nil
	}
	var heads []record.RegisterColumn
	var cells []record.RegisterCell
	var words []string
	for _, c := range p.Columns {
		head := record.RegisterColumn{Title: c.Title, Type: c.Type}
		heads = append(heads, head)
		value, filled := values[c.Field]
		if !filled {
			continue
		}
		cells = append(cells, record.RegisterCell{RegisterColumn: head, Value: value})
		if !slices.Contains(coded, c.Type) {
			words = append(words, typedValue(value))
		}
	}
	row := registerEntryRow{
		CaseNumber: f.number, Seq: e.Seq, District: f.c.District, Register: p.Register, Unit: f.c.Unit,
		RowID: registerKey(f.c.District, p.Register, f.c.Unit, name), NameID: registerKey(p.Register, name),
		At: db.Micros(e.At), State: p.State, Name: name, Search: strings.Join(append(words, record.Typed(f.number)), "\n"),
	}
	if row.Heads, err = db.Encode(heads); err != nil {
		return err
	}
	row.Body, err = db.Encode(cells)
	f.entries = append(f.entries, row)
	return err
}

// saveEntries writes entries under the district in which their unit lies today, and those of a merged unit under its successor.
func saveEntries(tx *gorm.DB, entries []registerEntryRow) error {
	codes := make([]string, len(entries))
	for i, e := range entries {
		codes[i] = e.Unit
	}
	units, err := unitsByCode(tx, codes)
	if err != nil {
		return err
	}
	for i := range entries {
		if e, u := &entries[i], units[entries[i].Unit]; len(u.Former) > 0 {
			e.District, e.Unit = u.District, cmp.Or(u.MergedInto, u.Code)
			e.RowID = registerKey(e.District, e.Register, e.Unit, e.Name)
		}
	}
	return upsert(tx, entries, "case_number", "seq")
}

// coded are the types whose values people never see as they are kept: a search would find what is not on the screen.
var coded = []procedure.FieldType{procedure.FieldMoney, procedure.FieldYes, procedure.FieldUnit, procedure.FieldUnits}

func registerKey(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:16])
}
