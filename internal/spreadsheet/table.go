package spreadsheet

import (
	"context"
	"fmt"
	"slices"
)

// Table is the result of reading a file.
type Table struct {
	// Rows are in the order of the file, with the rejected ones and without those that were left out. There are none
	// while a question about the columns is open.
	Rows []*Row
	// Has says for each column of the Spec whether any sheet has it.
	Has    []bool
	Unused []string // headings that no column has: nothing of them is read
	Notes  []Note
	// UnreadText is the text, without spaces, of the tables that were not understood and that the user
	// has not unticked.
	UnreadText string
	// Corrected is set for a file that was made from Summary.Corrections.
	Corrected bool
	Interview

	spec   Spec
	blocks []*block // the tables of the file, for the Grid
	unread []*block // the sheets that were not understood
	all    []*Row   // Rows, and those that were left out or merged
	totals [][]Cell // the rows that say 合计

	sheetNotes []string      // the sentences on the sheets that are not read
	mentioned  map[*Row]bool // the rows that askMention has asked about
}

// Note tells the user how the file was read: what was skipped, and what was hidden.
type Note struct {
	Sheet string `json:"sheet,omitempty"`
	Row   int    `json:"row,omitempty" doc:"the number of the row; 0 if the note concerns the whole sheet"`
	Text  string `json:"text"`
}

// String returns the note with its position.
func (n Note) String() string {
	switch {
	case n.Row > 0:
		return rowPosition(n.Sheet, n.Row) + "：" + n.Text
	case n.Sheet != "":
		return "工作表“" + n.Sheet + "”：" + n.Text
	}
	return n.Text
}

// Read parses a spreadsheet by spec, and returns its checked rows with any questions and notes. An error refuses the
// whole file. name must have a spreadsheet's extension, but the content decides the format. answers are those to an
// earlier Read's questions and the changes in its Grid, by ID. Read returns the error of ctx soon after ctx has ended.
func Read(ctx context.Context, name string, content []byte, spec Spec, answers map[string]string) (*Table, error) {
	sheets, notes, err := readSheets(name, content, spec)
	if err != nil {
		return nil, err
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	t := &Table{
		spec:      spec,
		Has:       make([]bool, len(spec.Columns)),
		Notes:     notes,
		mentioned: map[*Row]bool{},
		Interview: Interview{Answers: answers},
	}

	edited := t.hasRowEdits()
	if edited {
		keyLines(sheets)
		t.correctCells(sheets)
	}

	err = (&finder{
		Table:    t,
		fileName: name,
		names:    spec.knownHeadings(),
		mentions: map[string]string{},
	}).findTable(sheets)
	if err != nil {
		return nil, err
	}

	if !edited { // only the Grid needs the keys, and a refused file has none
		keyLines(sheets)
	}
	t.blocks = append(t.blocks, t.unread...)
	if err := t.cleanAndCheckRows(ctx); err != nil {
		return nil, err
	}

	return t, nil
}

// CheckTypedRow checks a row from a form by the rules of an import, and returns a Table of that row with its
// errors. texts has one entry for each column of the Spec. Nothing is asked: the person who types a row has the
// document in hand.
func CheckTypedRow(spec Spec, texts []string) *Table {
	row := &Row{Number: 1}
	for column, text := range texts {
		row.SetText(column, trimValue(text))
	}
	t := &Table{spec: spec, Has: make([]bool, len(spec.Columns)), Rows: []*Row{row}, all: []*Row{row}}
	t.tidyCells()
	t.checkCells()
	for i, c := range spec.Columns {
		if c.Kind == Name && row.Text(i) != "" {
			t.checkName(row, i)
		}
	}
	t.Questions, t.Assumed = nil, nil
	return t
}

// cleanAndCheckRows sets t.Rows and runs the shared steps on them: it expands dittos, tidies cells, asks about remarks,
// fills values down, and validates names, words and identity numbers.
func (t *Table) cleanAndCheckRows(ctx context.Context) error {
	t.Rows = slices.Clone(t.all)
	for _, step := range []func(){
		t.copyDittos, t.tidyCells, t.askAnnotations, t.fillDown, t.markMentionedRows, t.Compact, t.readNames,
		t.readWords, t.Compact, t.checkCells, t.checkIdentityNumbers, t.Compact,
	} {
		if err := ctx.Err(); err != nil {
			return err
		}
		step()
	}
	return nil
}

const maxNotes = 200

// Note adds a note on a row, on a sheet (row is 0) or on the file (sheet is "" too). It drops duplicates and
// notes beyond maxNotes.
func (t *Table) Note(sheet string, row int, format string, args ...any) {
	if len(t.Notes) >= maxNotes {
		return
	}
	if n := (Note{Sheet: sheet, Row: row, Text: fmt.Sprintf(format, args...)}); !slices.Contains(t.Notes, n) {
		t.Notes = append(t.Notes, n)
	}
}

// Head returns the heading of a column of the Spec.
func (t *Table) Head(column int) string { return t.spec.Columns[column].Head }

// HasIn reports whether the sheet of a row has a column of the Spec.
func (t *Table) HasIn(row *Row, column int) bool {
	return t.Has[column] && (row.block == nil || row.block.hasColumn(column))
}

// HasThroughout reports whether every sheet has a column of the Spec.
func (t *Table) HasThroughout(column int) bool {
	return t.Has[column] &&
		!slices.ContainsFunc(t.blocks, func(b *block) bool { return b.sources != nil && !b.hasColumn(column) })
}

// Total returns a column's cell in the file's total row (合计). It returns false if the cell is empty or there is not
// exactly one such row.
func (t *Table) Total(column int) (Cell, bool) {
	if len(t.totals) != 1 || t.totals[0][column].Text == "" {
		return Cell{}, false
	}
	return t.totals[0][column], true
}
