package spreadsheet

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// This file applies the edits that the user makes in the preview of an import (the Grid). The file itself stays as it
// is. Each edit arrives among the answers to the import's questions, under an ID that the Grid has given out.

// NotImported is the answer that takes a column, a row or a sheet of the Grid out of the import.
const NotImported = leaveOut

// addedColumn precedes the heading in the key of a column that the user has added, as in +监护人 (guardian).
const addedColumn = "+"

// serialRows is how many lines from the top of a sheet are searched for the heading 序号 (serial number).
const serialRows = 20

// keyLines gives each line a key that depends on its cells and not on its place, so that an edit follows its row in a
// changed file and never reaches another. A first column 序号 does not count, because an inserted row renumbers it.
// Equal lines are told apart by their order and count: once a duplicate is deleted, its edits do not pass to its twin.
func keyLines(sheets []sheet) {
	var text []byte
	lines := 0
	for _, s := range sheets {
		lines += len(s.rows)
	}

	count, seen := make(map[uint64]int, lines), map[uint64]int{}
	for _, s := range sheets {
		numbered := slices.ContainsFunc(s.rows[:min(len(s.rows), serialRows)], func(l line) bool {
			return removeSpaces(cellAt(l.cells, 0).Text) == "序号"
		})
		for i := range s.rows {
			text = text[:0]
			for at, c := range s.rows[i].cells {
				if c.Text != "" && (at > 0 || !numbered) {
					text = append(binary.AppendUvarint(append(text, 0), uint64(at)), c.Text...)
				}
			}
			s.rows[i].key = hashKey(text)
			count[s.rows[i].key]++
		}
	}

	for _, s := range sheets {
		for i, l := range s.rows {
			if count[l.key] > 1 {
				seen[l.key]++
				s.rows[i].key = hashKey(fmt.Appendf(nil, "%x %d/%d", l.key, seen[l.key], count[l.key]))
			}
		}
	}
}

func hashKey(text []byte) uint64 {
	sum := sha256.Sum256(text)
	return binary.BigEndian.Uint64(sum[:])
}

// lineID returns the part of a row's ID that names its line.
func (l *line) lineID() string { return "row:" + strconv.FormatUint(l.key, 16) }

// rowID returns the ID of a line in the Grid. Blocks that stand side by side share their lines.
func (b *block) rowID(l *line) string { return l.lineID() + ":" + strconv.Itoa(b.firstColumn) }

// sheetID returns the ID of the block in the Grid.
func (b *block) sheetID() string {
	return digest("sheet", b.sheet, strconv.Itoa(b.headRow()), strconv.Itoa(b.firstColumn))
}

// hasRowEdits reports whether an answer names a line.
func (t *Table) hasRowEdits() bool {
	for id := range t.Answers {
		if strings.HasPrefix(id, "row:") {
			return true
		}
	}
	return false
}

// correctCells marks the lines that answers name, and writes the cells that the user has corrected into the sheets. It
// ignores an answer whose ID names no line of this file.
func (t *Table) correctCells(sheets []sheet) {
	t.Answers = withCurrentRowIDs(t.Answers, sheets)
	edits := map[string][]string{} // by lineID, the rest of each answer's ID
	for id := range t.Answers {
		if parts := strings.SplitN(id, ":", 3); len(parts) == 3 {
			edits[parts[0]+":"+parts[1]] = append(edits[parts[0]+":"+parts[1]], parts[2])
		}
	}

	for _, s := range sheets {
		for i := range s.rows {
			for _, rest := range edits[s.rows[i].lineID()] {
				s.rows[i].edited = true
				block, column, isCell := strings.Cut(rest, ":")
				if at, _, ok := parseCellName(column + "1"); ok && isCell && at < t.spec.Limits.Columns {
					t.correctCell(s.rows[i:], at, block, Cell{Text: trimValue(t.Answers[s.rows[i].lineID()+":"+rest])})
				}
			}
		}
	}
}

// correctCell puts c into the column at of the first of rows, and of the rows that are merged with it there and have no
// correction. block is the last part of their IDs.
func (t *Table) correctCell(rows []line, at int, block string, c Cell) {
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
		if _, corrected := t.Answers[l.lineID()+":"+block+":"+columnName(at)]; corrected {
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
	if !l.edited {
		return ""
	}
	return t.Answers[b.rowID(l)+suffix]
}

// meaningIDs returns the IDs under which the meaning of the sheet's column at is answered and remembered: exact holds
// for tables with the same headings, loose for this heading in any table of the Spec.
func (t *Table) meaningIDs(b *block, at int) (exact, loose string) {
	spec := "meaning\n" + t.spec.Code + "\n" + t.Head(t.spec.Subject)
	return digest(spec, b.headingsKey(), columnName(at)), digest(spec, b.head(at).key())
}

// columnByHead returns the index of the Spec's column with this heading, or -1.
func (t *Table) columnByHead(head string) int {
	return slices.IndexFunc(t.spec.Columns, func(c Column) bool { return c.Head == head })
}

// applyMeanings changes best and more (see names.find) by the meanings that the user has given to the sheet's columns,
// and lists those columns in b.chosen. A chosen column replaces the one that the headings suggest, or joins it if that
// may have Several entries.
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
		if !b.owns(at) || (column < 0 && answer != NotImported) {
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

// withCurrentRowIDs returns answers, and under today's IDs also those that name a line as the release a58e6f1 did: by
// its sheet, its number and a digest of its text. It must precede any correction of the lines.
func withCurrentRowIDs(answers map[string]string, sheets []sheet) map[string]string {
	current := maps.Clone(answers)
	for id, answer := range answers {
		var n, number int
		_, err := fmt.Sscanf(id, "row:%d:%d:", &n, &number)
		if err != nil || n < 0 || n >= len(sheets) {
			continue
		}
		rows := sheets[n].rows
		i, found := slices.BinarySearchFunc(rows, number, func(l line, number int) int { return l.number - number })
		if !found {
			continue
		}
		rest, ok := strings.CutPrefix(id, fmt.Sprintf("row:%d:%d:%.12s:", n, number, digest(lineText(rows[i]))))
		if ok {
			current[rows[i].lineID()+":"+rest] = answer
		}
	}
	return current
}
