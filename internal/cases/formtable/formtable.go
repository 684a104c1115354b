// Package formtable turns the forms of one procedure's cases into the columns of a spreadsheet. It reads only a form's
// JSON Schema and layout, so built-in and designed procedures are treated alike.
package formtable

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
)

// HiddenCell stands for a field that the reader may not see, whether or not it has a value.
const HiddenCell = "（无权查看）"

// Form is the form of one case.
type Form struct {
	Schema, UI json.RawMessage
	Values     json.RawMessage // only those that the reader may see
	Hidden     []string        // the fields that the reader may not see
}

// Column is a field of the form, or a member of a field that is an object.
type Column struct {
	Title string
	IsDay bool // its cells are days as YYYY-MM-DD

	field string
}

// Table collects forms, which may be of different versions. A field keeps the title of the first form that has it,
// and has a column for each unit and type that it has had.
type Table struct {
	unitName func(code string) string
	layouts  []*layout
	columns  []Column
	indexes  map[columnKey]int
	rows     []row
}

// columnKey is the same for the values that may stand in one column.
type columnKey struct {
	path, unit      string
	isNumber, isDay bool
}

type row struct {
	cells  []any // by the index of the column
	hidden []string
}

// New returns an empty table. unitName returns the name of a unit.
func New(unitName func(code string) string) *Table {
	return &Table{unitName: unitName, indexes: map[columnKey]int{}}
}

// AddColumns adds the columns of a form, but no row.
func (t *Table) AddColumns(form Form) error {
	_, err := t.findLayout(form)
	return err
}

// Add appends a row for a form.
func (t *Table) Add(form Form) error {
	l, err := t.findLayout(form)
	if err != nil {
		return err
	}

	var values map[string]any
	decoder := json.NewDecoder(bytes.NewReader(form.Values))
	decoder.UseNumber()
	if err := decoder.Decode(&values); len(form.Values) > 0 && err != nil {
		return fmt.Errorf("read a form: %w", err)
	}

	cells := make([]any, len(t.columns))
	for _, leaf := range l.leaves {
		cells[t.indexes[l.key(leaf)]] = l.cell(leaf, leaf.valueIn(values))
	}
	t.rows = append(t.rows, row{cells: cells, hidden: form.Hidden})
	return nil
}

// findLayout returns the layout of a form. The fields of a new layout that the table lacks become columns.
func (t *Table) findLayout(form Form) (*layout, error) {
	for _, l := range t.layouts {
		if bytes.Equal(l.schema, form.Schema) && bytes.Equal(l.ui, form.UI) {
			return l, nil
		}
	}

	l, err := readLayout(form, t.unitName)
	if err != nil {
		return nil, err
	}
	t.layouts = append(t.layouts, l)

	for _, leaf := range l.leaves {
		if _, isKnown := t.indexes[l.key(leaf)]; isKnown {
			continue
		}
		t.indexes[l.key(leaf)] = len(t.columns)
		t.columns = append(t.columns, Column{
			Title: cmp.Or(l.heading(leaf), leaf.path),
			IsDay: l.key(leaf).isDay,
			field: leaf.steps[0],
		})
	}
	return l, nil
}

// Columns returns a column for every field, also if no row has a value in it. They are in the order of the first form,
// followed by the fields that only later forms have.
func (t *Table) Columns() []Column { return t.columns }

// Row returns the cells of the form that was added as the ith. A cell is a string, a float64, or nil for a blank.
func (t *Table) Row(i int) []any {
	r := t.rows[i]
	cells := make([]any, len(t.columns))
	copy(cells, r.cells)
	for n, column := range t.columns {
		if slices.Contains(r.hidden, column.field) {
			cells[n] = HiddenCell
		}
	}
	return cells
}

// HasValue reports whether the value of a field is filled in.
func HasValue(value json.RawMessage) bool {
	return !slices.Contains([]string{"", "null", `""`, "[]", "{}"}, string(value))
}
