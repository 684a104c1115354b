package table

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// What the user changes in the Grid arrives among the answers, under the IDs that the Grid has given out.

// NotImported is the answer that takes a column, a row or a sheet of the Grid out of the import.
const NotImported = leaveOut

// addedColumn precedes the heading in the key of a column that the file does not have: +监护人.
const addedColumn = "+"

// lineID identifies a line of the nth sheet by its place and its text as the file has it, so that a correction never applies to
// another row of a changed file. The first call must precede any correction of the line.
func (l *line) lineID(sheet int) string {
	if l.id == "" {
		l.id = fmt.Sprintf("row:%d:%d:%.12s", sheet, l.number, digest(lineText(*l)))
	}
	return l.id
}

// rowID returns the ID of a line in the Grid. Blocks that stand side by side share their lines.
func (b *block) rowID(l *line) string {
	return l.lineID(b.sheetIndex) + ":" + strconv.Itoa(b.firstColumn)
}

// sheetID returns the ID of the block in the Grid.
func (b *block) sheetID() string {
	return digest("sheet", b.sheet, strconv.Itoa(b.headRow()), strconv.Itoa(b.firstColumn))
}

// correctCells writes the cells that the user has corrected into the sheets. It ignores an answer whose ID names no line of this file.
func (t *Table) correctCells(sheets []sheet) {
	for id, text := range t.Answers {
		parts := strings.SplitN(id, ":", 6) // row, sheet, number, digest, block, column
		if len(parts) < 5 || parts[0] != "row" {
			continue
		}
		n, err := strconv.Atoi(parts[1])
		if err != nil || n < 0 || n >= len(sheets) {
			continue
		}
		number, _ := strconv.Atoi(parts[2]) // no line has the number 0
		rows := sheets[n].rows
		i, found := slices.BinarySearchFunc(rows, number, func(l line, number int) int { return l.number - number })
		if !found || rows[i].lineID(n) != strings.Join(parts[:4], ":") || len(parts) == 5 {
			continue
		}
		if at, _, ok := parseCellName(parts[5] + "1"); ok && at < t.spec.Limits.Columns {
			t.correctCell(rows[i:], n, at, parts[4], Cell{Text: trimValue(text)})
		}
	}
}

// correctCell puts c into the column at of the first of rows, and of the rows that are merged with it there and have no correction.
// block is the last part of their IDs.
func (t *Table) correctCell(rows []line, sheet, at int, block string, c Cell) {
	first := &rows[0]
	old := cellAt(first.cells, at)
	first.cells = append(first.cells, make([]Cell, max(at+1-len(first.cells), 0))...)
	first.cells[at] = c
	if old.Joined || old.Text == "" {
		return
	}
	c.Joined = c.Text != ""
	for i := 1; i < len(rows); i++ {
		l := &rows[i]
		if _, corrected := t.Answers[l.lineID(sheet)+":"+block+":"+columnName(at)]; corrected {
			continue
		}
		if below := cellAt(l.cells, at); !below.Joined || below.Text != old.Text {
			return
		}
		l.cells[at] = c
	}
}

// answerOn returns what the user has answered under the ID of a line followed by suffix, or "".
func (t *Table) answerOn(b *block, l *line, suffix string) string {
	if l.id == "" { // correctCells has given an ID to each line that an answer names
		return ""
	}
	return t.Answers[b.rowID(l)+suffix]
}

// meaningIDs returns the IDs under which the meaning of the sheet's column at is answered and remembered: exact holds for tables with
// the same headings, loose for this heading in any table of the Spec.
func (t *Table) meaningIDs(b *block, at int) (exact, loose string) {
	spec := "meaning\n" + t.spec.Code + "\n" + t.Head(t.spec.Subject)
	return digest(spec, b.headingsKey(), columnName(at)), digest(spec, b.head(at).key())
}

// columnByHead returns the index of the Spec's column with this heading, or -1.
func (t *Table) columnByHead(head string) int {
	return slices.IndexFunc(t.spec.Columns, func(c Column) bool { return c.Head == head })
}

// applyMeanings changes best and more (see names.find) by the meanings that the user has given to the sheet's columns, and lists
// those columns in b.chosen. A chosen column replaces the one that the headings suggest, or joins it if that may have Several entries.
func (f *finder) applyMeanings(b *block, best, more map[int][]int) {
	b.chosen = map[int]bool{}
	if len(f.Answers) == 0 {
		return
	}
	for at := range b.width() {
		exact, loose := f.meaningIDs(b, at)
		answer := f.Answers[exact]
		if _, known := f.names.lookup(b.head(at)); answer == "" && !known && b.head(at) != nil {
			if i := f.columnByHead(f.Answers[loose]); i >= 0 && best[i] == nil {
				answer = f.Head(i)
			}
		}
		column := f.columnByHead(answer)
		if !b.owns(at) || column < 0 && answer != NotImported {
			continue
		}
		b.chosen[at] = true
		f.remember(exact, answer)
		f.remember(loose, answer)
		dropSheetColumn(best, at)
		dropSheetColumn(more, at)
		switch {
		case column < 0:
		case f.spec.Columns[column].Several && best[column] != nil:
			more[column] = append(more[column], at)
		default:
			best[column] = append(slices.DeleteFunc(best[column], func(other int) bool { return !b.chosen[other] }), at)
		}
	}
	promoteFurther(best, more)
}

// dropSheetColumn removes the sheet's column at from columns, which lists those of each column of the Spec.
func dropSheetColumn(columns map[int][]int, at int) {
	for i, cells := range columns {
		columns[i] = slices.DeleteFunc(slices.Clone(cells), func(other int) bool { return other == at })
		if len(columns[i]) == 0 {
			delete(columns, i)
		}
	}
}
