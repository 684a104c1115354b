package record

import (
	"encoding/json"
	"strings"
	"time"

	"gongzhi/internal/procedure"
)

// Register is a table (台账) whose rows are written by cases.
type Register struct {
	Title   string           `json:"title"`
	Columns []RegisterColumn `json:"columns" doc:"the columns, in the order in which cases brought them; the first names the row"`
	States  []string         `json:"states" doc:"the states that rows have or had"`
	Rows    int              `json:"rows"`
}

// RegisterColumn is a column of a register.
type RegisterColumn struct {
	Title   string              `json:"title"`
	Type    procedure.FieldType `json:"type"`
	Private bool                `json:"private,omitempty" doc:"whether the value is read from the case, by those who may read the field there"`

	Places  int                `json:"places,omitempty" doc:"the number of decimal places of a number"`
	Unit    string             `json:"unit,omitempty" doc:"the unit of a number"`
	Columns []procedure.Column `json:"columns,omitempty" doc:"the columns of a value that consists of rows"`
}

// RegisterCell is a value with the type that it had in the form from which it came, because two procedures may mean
// different things by one column title.
type RegisterCell struct {
	RegisterColumn
	Value json.RawMessage `json:"value"`
}

// RegisterRow merges what the cases of a unit have written under one key, as far as the reader may read it.
type RegisterRow struct {
	ID      string
	Unit    string
	Name    RegisterCell   // as it was typed last
	Cells   []RegisterCell // the newest value of each other column that was ever filled
	Private []PrivateCell  // the oldest first
	State   string
	Entries []RegisterEntry // the oldest first

	IsUnpaid bool // the bank has returned a payment of one of its cases, and it has not been made again
}

// UnpaidMark follows the state of a row that IsUnpaid, wherever that is shown. It is never stored.
const UnpaidMark = "（银行退票，未到账）"

// ShownState returns the state as pages and exports have it.
func (r RegisterRow) ShownState() string {
	if r.IsUnpaid {
		return r.State + UnpaidMark
	}
	return r.State
}

// PrivateCell says where the value of a private column is kept.
type PrivateCell struct {
	RegisterColumn
	Case, Field string
}

// RegisterReader is somebody who reads registers. The zero value reads only what is open to the district.
type RegisterReader struct {
	Scope Scope
	Posts []ReadingPost
}

// AllEntries reads every entry. It is for counts and for the titles of registers, never for their rows.
var AllEntries = RegisterReader{Scope: Scope{{Everything: true}}}

// ReadingPost reads the entries that name its role, of the units at and below a path.
type ReadingPost struct {
	Role procedure.Role
	Path string
}

// RegisterEntry is the change that one case or import made to a row.
type RegisterEntry struct {
	Case       string // its number, or 导入
	ImportedBy string
	CaseTitle  string // empty where the reader may not see the case
	Visible    bool
	At         time.Time
	State      string            // empty: it left it as it was
	Replaced   [][2]RegisterCell // values that it wrote over, each with the new one
}

// RegisterFilter selects rows of one register of a district.
type RegisterFilter struct {
	Reader   RegisterReader
	District string
	Register string
	Unit     string // subtree of this unit code; empty: all
	State    string
	Text     string // in anything that was ever written into the row
	ID       string // this row only
	After    string
	Limit    int
}

// NormalizeName normalizes a name for comparison in registers. It applies NormalizeForSearch and removes all spaces.
func NormalizeName(text string) string {
	return strings.Join(strings.Fields(NormalizeForSearch(text)), "")
}
