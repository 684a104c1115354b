package projection

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// This file applies the events by which a case writes into a register (台账), a table that cases fill. Each write is
// stored as a separate entry that belongs to one case. So cases that write the same row do not wait for each other, and
// the entries of one case can be recomputed without the others.

// RegisterEntryRow is one event, or one imported row, that wrote into a register.
type RegisterEntryRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey;autoIncrement:false"`
	District   string
	Register   string
	Unit       string
	RowID      string
	NameID     string
	RowKey     string // see RowKey
	Readers    string // see ReadersColumn
	At         int64
	State      string
	Name       string
	Search     string
	Heads      string // []record.RegisterColumn
	Body       string // []StoredCell: those that were filled or are private, the name first
	ImportedBy string // the name of the user who imported the entry; empty if a case wrote it

	withdrawn bool // SaveEntries deletes it
}

// StoredCell is a cell with its value, or a private one with the field of the case that has the value.
type StoredCell struct {
	record.RegisterCell
	Field string `json:"field,omitempty"`
}

func (RegisterEntryRow) TableName() string { return EntriesTable }

// NormalValue returns a form value as the text that is compared and searched. It is empty for a field that
// was not filled in.
func NormalValue(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) != nil {
		text = string(value)
	}
	// Remove NUL, because PostgreSQL would reject the text, and the case's events in the same transaction with it.
	text = record.NormalizeName(strings.ReplaceAll(text, "\x00", ""))
	if text == "[]" {
		return ""
	}
	return text
}

// foldRegisterEntered adds an entry to a register, unless e's actor is a person or the first column, which names
// the row, is empty.
func foldRegisterEntered(f *Fold, e procedure.Event, p procedure.Registered) error {
	if len(e.Fields) == 0 || len(p.Columns) == 0 || !e.Actor.IsSystem() {
		return nil
	}

	values, err := db.Decode[map[string]json.RawMessage](string(e.Fields))
	if err != nil {
		return err
	}
	if NormalValue(values[p.Columns[0].Field]) == "" {
		return nil
	}

	// Events of earlier releases do not say which columns a resident has filled in.
	if p.Readers == "" && f.Doc.InitiatorRole == procedure.Resident && p.Register != procedure.ProjectList {
		p.Readers = procedure.ReadersCase
	}

	row := RegisterEntryRow{
		CaseNumber: f.Number,
		Seq:        e.Seq,
		District:   f.Doc.District,
		Unit:       f.Doc.Unit,
		At:         db.Micros(e.At),
	}

	if p.Replaces != 0 {
		row.Seq = p.Replaces
		row.At = db.Micros(p.EnteredAt)
		row.withdrawn = p.Withdrawn
		f.entries = slices.DeleteFunc(f.entries, func(o RegisterEntryRow) bool { return o.Seq == row.Seq })
	}
	err = row.Fill(p.WithDefaults(), values)
	f.entries = append(f.entries, row)
	return err
}

// Fill sets the entry's register, name, keys, readers, cells and search text from values. The caller sets its
// other fields first.
func (e *RegisterEntryRow) Fill(p procedure.Registered, values map[string]json.RawMessage) (err error) {
	source, label := e.CaseNumber, e.CaseNumber
	if e.ImportedBy != "" {
		source, label = fmt.Sprintf("%s/%d", e.CaseNumber, e.Seq), importedLabel
	}

	var heads []record.RegisterColumn
	var cells []StoredCell
	var words []string
	for _, c := range p.Columns {
		head := record.RegisterColumn{
			Title:   c.Title,
			Type:    c.Type,
			Private: c.Private,
			Places:  c.Places,
			Unit:    c.Unit,
			Columns: c.Columns,
		}

		heads = append(heads, head)
		if c.Private {
			if e.ImportedBy == "" { // an import has no case that keeps the value
				cells = append(cells, StoredCell{record.RegisterCell{RegisterColumn: head}, c.Field})
			}
			continue
		}

		value, filled := values[c.Field]
		if !filled {
			continue
		}
		cells = append(cells, StoredCell{RegisterCell: record.RegisterCell{RegisterColumn: head, Value: value}})

		if c.Places > 0 || c.Type == procedure.FieldChoices || c.Type == procedure.FieldRows {
			words = append(words, record.NormalizeName(strings.ReplaceAll(c.Text(value), "\x00", "")))
		} else if !slices.Contains(unsearchableTypes, c.Type) {
			words = append(words, NormalValue(value))
		}
	}

	e.Register = p.Register
	e.State = p.State
	e.Name = NormalValue(values[p.Columns[0].Field])
	e.RowKey = RowKey(p, source, values)
	e.Readers = readersColumn(p)
	e.NameID = db.KeyOf(p.Register, e.Name)
	e.RowID, e.Search = e.ComputeRowID(), strings.Join(append(words, record.NormalizeName(label)), "\n")
	if e.Heads, err = db.Encode(heads); err != nil {
		return err
	}

	e.Body, err = db.Encode(cells)
	return err
}

// ComputeRowID returns the id of the register's row to which the entry belongs.
func (e RegisterEntryRow) ComputeRowID() string {
	return db.KeyOf(e.District, e.Register, e.Unit, cmp.Or(e.RowKey, e.Name))
}

// SaveEntries upserts register entries, and deletes the withdrawn ones. It first moves them, in place, to their unit's
// present district and a merged unit's successor.
func SaveEntries(tx *gorm.DB, entries []RegisterEntryRow) error {
	codes := db.Map(entries, func(e RegisterEntryRow) string { return e.Unit })
	units, err := unittable.ByCode(tx, codes)
	if err != nil {
		return err
	}

	for i := range entries {
		if e, u := &entries[i], units[entries[i].Unit]; len(u.Former) > 0 {
			e.District, e.Unit = u.District, cmp.Or(u.MergedInto, u.Code)
			e.RowID = e.ComputeRowID()
		}
	}

	kept := slices.DeleteFunc(slices.Clone(entries), func(e RegisterEntryRow) bool { return e.withdrawn })
	if err := db.Upsert(tx, kept, "case_number", "seq"); err != nil {
		return err
	}

	for _, e := range entries {
		if !e.withdrawn {
			continue
		}
		err := tx.Where("case_number = ? AND seq = ?", e.CaseNumber, e.Seq).Delete(&RegisterEntryRow{}).Error
		if err != nil {
			return fmt.Errorf("withdraw entry %d of %s: %w", e.Seq, e.CaseNumber, err)
		}
	}

	return nil
}

// unsearchableTypes are stored in another form than they are shown, so a search would find what is not on the screen.
var unsearchableTypes = []procedure.FieldType{
	procedure.FieldMoney, procedure.FieldYes, procedure.FieldUnit, procedure.FieldUnits,
}

// Source returns the number of the case that wrote the entry, or ImportedLabel for an imported entry.
func (e RegisterEntryRow) Source() string {
	if e.ImportedBy != "" {
		return importedLabel
	}
	return e.CaseNumber
}

// ApplyTo merges the entry into a row. Cells that the entry lacks stay as they were: not every procedure asks
// for every column.
func (e RegisterEntryRow) ApplyTo(row *record.RegisterRow) error {
	row.ID = e.RowID
	row.Unit = e.Unit
	cells, err := DecodeOfCase[[]StoredCell](e.CaseNumber, e.Body)
	if err != nil {
		row.State = damage.Title
		row.Entries = append(row.Entries, record.RegisterEntry{Case: e.Source(), At: db.Moment(e.At), State: row.State})
		return err
	}

	row.Name = cells[0].RegisterCell
	entry := record.RegisterEntry{Case: e.Source(), ImportedBy: e.ImportedBy, At: db.Moment(e.At), State: e.State}
	for _, stored := range cells[1:] {
		cell := stored.RegisterCell
		if cell.Private {
			row.Private = append(row.Private, record.PrivateCell{
				RegisterColumn: cell.RegisterColumn,
				Case:           e.CaseNumber,
				Field:          stored.Field,
			})
			row.Cells = slices.DeleteFunc(row.Cells, func(c record.RegisterCell) bool { return c.Title == cell.Title })
			continue
		}

		i := slices.IndexFunc(row.Cells, func(c record.RegisterCell) bool { return c.Title == cell.Title })
		if i < 0 {
			row.Cells = append(row.Cells, cell)
			continue
		}

		if NormalValue(row.Cells[i].Value) != NormalValue(cell.Value) {
			entry.Replaced = append(entry.Replaced, [2]record.RegisterCell{row.Cells[i], cell})
		}
		row.Cells[i] = cell
	}

	row.State = cmp.Or(e.State, row.State)
	row.Entries = append(row.Entries, entry)
	return nil
}

// ImportedLabel is shown in place of the case number of an imported entry.
const importedLabel = "导入"

// ReadersColumn returns the value of the column readers: «district», «case», or the roles of the named posts,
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

// KeyMember holds the digest of the key among the fields of an event. No field can have this name.
const KeyMember = "#key"

// RowKey returns the key that groups entries into a register row: "" if the register groups by name, else the digest of
// the key field or, without one, a key made from the case number, which gives the entry a row of its own.
func RowKey(p procedure.Registered, number string, values map[string]json.RawMessage) string {
	switch {
	case p.Key == procedure.KeyName:
		return ""
	case p.Key == procedure.KeyField && values[KeyMember] != nil:
		return "field " + NormalValue(values[KeyMember])
	}
	return strings.TrimSpace(strings.Join([]string{"case", number, p.Columns[0].Field, p.Set.Unit, p.Set.Period}, " "))
}
