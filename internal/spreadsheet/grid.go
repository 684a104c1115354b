package spreadsheet

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// maxMergedCells limits how many cells merged ranges may fill: one range in a tiny file could otherwise
// produce millions.
const maxMergedCells = 2 << 20

// usage counts what all sheets of a file hold, against the limits.
type usage struct {
	rows   int
	cells  int
	spread int // cells that merged ones have filled
}

// grid collects the cells of one sheet, in any order, whatever the format of the file.
type grid struct {
	spec   Spec
	used   *usage
	lines  []line
	index  map[int]int // the positions of lines, by row number
	merged []mergedRange
}

// mergedRange is a range of merged cells; the first one holds the value. Rows count from 1, columns from 0.
type mergedRange struct{ top, left, bottom, right int }

type place struct {
	row    int  // from 1
	column int  // from 0
	hidden bool // the row is hidden
}

// put stores a cell unless it is empty, and sets its Fault and Struck. rest is its text without the struck-through
// part. put fails beyond the size limits, and if the place already has a different value.
func (g *grid) put(p place, c Cell, rest string) error {
	c.Fault = c.Fault || isErrorValue(c.Text)
	c.Struck = rest != c.Text
	if c == (Cell{}) {
		return nil
	}

	l := g.getOrAddLine(p.row)
	l.hidden = l.hidden || p.hidden
	beyond := p.column >= g.spec.Limits.Columns
	if !beyond {
		g.widen(l, p.column)
	}

	if g.used.rows > g.spec.Limits.Rows+maxBesides {
		return g.spec.errTooManyRows()
	}
	if g.used.cells > maxCells {
		return g.spec.errTooManyCells()
	}
	if beyond { // only a sheet that has the table is refused for it
		l.tooWide = true
		return nil
	}
	if old := l.cells[p.column]; old != (Cell{}) && old != c {
		return errShape
	}

	l.setCell(p.column, c, rest)
	return nil
}

// paint gives a colour to a cell that put has stored. An empty cell has none.
func (g *grid) paint(p place, t tint) {
	at, known := g.index[p.row]
	if t == (tint{}) || !known || p.column >= len(g.lines[at].cells) {
		return
	}
	l := &g.lines[at]
	l.tints = append(l.tints, make([]tint, max(p.column+1-len(l.tints), 0))...)
	l.tints[p.column] = t
}

// commentAuthor is the line with which a spreadsheet begins a comment.
var commentAuthor = regexp.MustCompile(`^[^\n]{0,30}[:：]\s*\n`)

// comment adds the text of a comment to a row that has a cell. It must be called before finish.
func (g *grid) comment(row int, text string) {
	at, known := g.index[row]
	text = strings.TrimSpace(commentAuthor.ReplaceAllStringFunc(text, func(author string) string {
		if isAlarming(author) {
			return author
		}
		return ""
	}))
	if known && text != "" && len(g.lines[at].comment) < gridText {
		g.lines[at].comment = strings.TrimPrefix(g.lines[at].comment+entrySeparator+text, entrySeparator)
	}
}

// setCell stores c in the column, and for a struck-through cell also rest, the part of its text that is
// not struck through.
func (l *line) setCell(column int, c Cell, rest string) {
	l.cells[column] = c
	if c.Struck && rest != "" {
		if l.rest == nil {
			l.rest = map[int]string{}
		}
		l.rest[column] = rest
	}
}

func (g *grid) getOrAddLine(row int) *line {
	at, known := g.index[row]
	if !known {
		at = len(g.lines)
		width := 0
		if at == 0 {
			g.index = map[int]int{}
		} else {
			width = len(g.lines[at-1].cells)
		}
		g.index[row] = at
		g.lines = append(g.lines, line{number: row, cells: make([]Cell, 0, width)})
		g.used.rows++
	}
	return &g.lines[at]
}

// widen adds empty cells to a line until it has the column.
func (g *grid) widen(l *line, column int) {
	if more := column + 1 - len(l.cells); more > 0 {
		l.cells = append(l.cells, make([]Cell, more)...)
		g.used.cells += more
	}
}

// merge records a merged range, cut off at the last allowed column. It ignores a single cell, and fails beyond
// maxMergedCells ranges.
func (g *grid) merge(m mergedRange) error {
	m.right = min(m.right, g.spec.Limits.Columns-1)
	if m.left > m.right || (m.left == m.right && m.top == m.bottom) {
		return nil
	}
	if len(g.merged) == maxMergedCells {
		return errSize
	}
	g.merged = append(g.merged, m)
	return nil
}

// finish copies each merged range's value to its cells in existing rows, and returns the sorted lines. It fails
// beyond the size limits.
func (g *grid) finish() ([]line, error) {
	slices.SortFunc(g.lines, func(a, b line) int { return cmp.Compare(a.number, b.number) })
	slices.SortFunc(g.merged, func(a, b mergedRange) int { return cmp.Compare(a.top, b.top) })
	type value struct {
		mergedRange
		cell Cell
		rest string
	}

	var open []value
	next := 0
	for i := range g.lines {
		l := &g.lines[i]
		open = slices.DeleteFunc(open, func(v value) bool { return v.bottom < l.number })
		for ; next < len(g.merged) && g.merged[next].top <= l.number; next++ {
			m := g.merged[next]
			if m.top < l.number || m.left >= len(l.cells) || l.cells[m.left] == (Cell{}) {
				continue // empty
			}
			open = append(open, value{mergedRange: m, cell: l.cells[m.left], rest: l.rest[m.left]})
			if len(open) > g.spec.Limits.Columns {
				return nil, errShape // they overlap, which no spreadsheet allows
			}
		}

		for _, v := range open {
			g.widen(l, v.right)
			for at := v.left; at <= v.right; at++ {
				if l.cells[at] == (Cell{}) {
					v.cell.Joined, v.cell.Across = true, at > v.left
					l.setCell(at, v.cell, v.rest)
				}
			}
			g.used.spread += v.right - v.left + 1
			if g.used.spread > maxMergedCells || g.used.cells > maxCells {
				return nil, errSize
			}
		}
	}

	return g.lines, nil
}
