package procedure

import (
	"context"
	"encoding/json"
	"time"
)

// A register (台账) is a table into which cases write rows, such as a list of local organisations, resources or
// projects. It is not declared anywhere. It exists once a case has written into it, and has the columns that cases have
// written.

// Registered is the payload of RegisterEntered. The recorder adds the values, from the form in force, as
// the event's Fields.
type Registered struct {
	Register string `json:"register"` // its title: 驻区单位
	// Columns are what is written. The first names the row.
	Columns []Column `json:"columns"`
	State   string   `json:"state,omitempty"` // the row's new state: 结对中; empty: unchanged
	// Readers and Key are empty where the definition has chosen none: see WithDefaults.
	Readers  RegisterReaders `json:"readers,omitempty"`
	Posts    []Role          `json:"posts,omitempty"` // the readers, with ReadersPosts
	Key      RegisterKey     `json:"key,omitempty"`
	KeyField string          `json:"key_field,omitempty"` // set with KeyField
	// Set is the unit or period that has a row of its own. Sources are the columns whose values lie in
	// tables of the form.
	Set     Set      `json:"set,omitzero"`
	Sources []Source `json:"sources,omitempty"`
	// Replaces is the event of an earlier entry that a correction writes again, and EnteredAt the time of that entry.
	Replaces  int64     `json:"replaces,omitempty"`
	EnteredAt time.Time `json:"entered_at,omitzero"`
	// Withdrawn is set if the correction removes that entry instead.
	Withdrawn bool `json:"withdrawn,omitempty"`
}

// Column is a field of a form in a register. Fields of the same title are the same column, whatever the procedure.
type Column struct {
	Title string    `json:"title"`
	Field string    `json:"field"`
	Type  FieldType `json:"type"`
	// Private is set if the value stays in the case: neither the event nor the register holds it.
	Private bool `json:"private,omitempty"`

	Places  int      `json:"places,omitempty"`  // the decimal places of a number
	Unit    string   `json:"unit,omitempty"`    // the unit of a number
	Columns []Column `json:"columns,omitempty"` // the columns of rows
}

// FieldType is what a field of a form holds.
type FieldType string

// The field types, each with its JSON representation.
const (
	FieldText   FieldType = "text"   // one line
	FieldLong   FieldType = "long"   // several
	FieldPhone  FieldType = "phone"  // a string
	FieldNumber FieldType = "number" // an integer of the last decimal place
	FieldMoney  FieldType = "money"  // an integer, in fen (分)
	FieldDate   FieldType = "date"   // 2026-11-20
	FieldChoice FieldType = "choice" // its title
	FieldYes    FieldType = "yes"    // a boolean
	FieldUnit   FieldType = "unit"   // its code
	FieldUnits  FieldType = "units"  // a list of codes

	FieldChoices FieldType = "choices" // a list of titles
	FieldID      FieldType = "id"      // an identity number, as a string
	FieldAccount FieldType = "account" // the number of a bank account, as a string of digits
	FieldRows    FieldType = "rows"    // a list of objects, one member for each column
	FieldFile    FieldType = "file"    // a list of attachment ids
)

// Registers reads the rows that earlier cases have written, so that forms can be prefilled.
type Registers interface {
	// Registered returns the row with a name: that of the filer's unit, or else the newest in its district; nil if
	// there is none. It reads the entries that are merged by name, and either open to the district or from the
	// filer's own cases.
	Registered(ctx context.Context, district string, by Actor, register, name string) (*KnownRow, error)
}

// KnownRow is a register row used to prefill a form.
type KnownRow struct {
	Values map[string]json.RawMessage // keyed by the titles of their columns
	Case   string                     // the number of the case that wrote the row last
}
