package spreadsheet

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// htmlCell is the cell that is being read, or the paragraph outside the tables.
type htmlCell struct {
	open        bool
	whole, rest []byte
	format      string
	number      string // x:num, Excel's stored value
	isNumber    bool
	text        string // x:str
}

func (h *htmlReader) startRow(hidden bool) {
	h.at = place{row: h.at.row + 1, hidden: hidden}
	h.inRow = true
	h.next = 0
}

func (h *htmlReader) endRow() error {
	err := h.endCell()
	h.inRow = false
	return err
}

// startCell stores the previous cell, opens a td or th in the next free column, and records its spans
// as a merged range.
func (h *htmlReader) startCell(t html.Token, look appearance) error {
	if err := h.endCell(); err != nil {
		return err
	}

	if !h.inRow {
		h.startRow(false)
	}
	for h.next < len(h.covered) && h.covered[h.next] >= h.at.row {
		h.next++
	}

	h.at.column = h.next
	h.next += spanAttribute(t, "colspan", maxFields)
	bottom := h.at.row + spanAttribute(t, "rowspan", maxRowSpan) - 1
	for column := h.at.column; column < min(h.next, len(h.covered)); column++ {
		h.covered[column] = max(h.covered[column], bottom)
	}

	h.cell.open = true
	h.cell.format = look.format
	h.cell.text = htmlAttribute(t, "x:str")
	h.cell.number, h.cell.isNumber = htmlAttribute(t, "x:num"), hasAttribute(t, "x:num")
	if look.overflow {
		return nil
	}

	return h.grid.merge(mergedRange{top: h.at.row, left: h.at.column, bottom: bottom, right: h.next - 1})
}

// spanAttribute returns a cell's colspan or rowspan, limited to between 1 and most.
func spanAttribute(t html.Token, name string, most int) int {
	n, err := strconv.Atoi(strings.TrimSpace(htmlAttribute(t, name)))
	if err != nil {
		return 1
	}
	return min(max(n, 1), most)
}

var (
	storedNumber = regexp.MustCompile(`^-?[0-9]+(\.[0-9]+)?(E[-+]?[0-9]+)?$`)
	// shownNumber is a number without a format of its own, or the hashes of a column that is too narrow.
	shownNumber = regexp.MustCompile(`^(-?(0|[1-9][0-9,]*)(\.[0-9]+)?(E[-+]?[0-9]+)?|#+)$`)
)

// endCell stores the cell or the paragraph that has been read.
func (h *htmlReader) endCell() error {
	read := h.cell
	h.cell = htmlCell{whole: read.whole[:0], rest: read.rest[:0]}
	shown := func(text []byte) string { return trimValue(strings.ReplaceAll(string(text), "\u00a0", " ")) }
	c, rest := Cell{Text: shown(read.whole)}, shown(read.rest)
	if c.Text == "" {
		return nil
	}

	if !read.open {
		h.at = place{row: h.at.row + 1}
	}
	if rest != "" && rest != c.Text {
		return h.grid.put(h.at, c, rest)
	}

	switch {
	case read.text != "":
		c.Text = trimValue(read.text)
	case storedNumber.MatchString(read.number) && (read.format != "" || shownNumber.MatchString(c.Text)):
		c = h.cachedStyle(read.format).numberCell(read.number, h.from1904)
	case read.isNumber && storedNumber.MatchString(c.Text) && shownNumber.MatchString(c.Text):
		c = style{}.numberCell(c.Text, false)
	}

	return h.grid.put(h.at, c, style{struck: rest == ""}.unstruckText(c.Text))
}

// cachedStyle returns the style of a number format, parsing each format only once.
func (h *htmlReader) cachedStyle(format string) style {
	s, known := h.formats[format]
	if !known {
		s = parseNumberFormat(format)
		h.formats[format] = s
	}
	return s
}

// splitTables splits rows into sheets; ends holds the last row number of each HTML table. A table with its own headings
// starts a sheet. Any other table continues the one before, because pages often put the title, the headings and the
// rows into three tables.
func splitTables(rows []line, ends []int, known names) []sheet {
	sheets := []sheet{{}}
	headed := false
	for i, end := range ends {
		n := slices.IndexFunc(rows, func(l line) bool { return l.number > end })
		if n < 0 || i == len(ends)-1 {
			n = len(rows)
		}
		if slices.ContainsFunc(rows[:min(n, maxAbove)], func(l line) bool { return len(known.match(l.cells)) > 1 }) {
			if headed {
				sheets = append(sheets, sheet{})
			}
			headed = true
		}
		last := &sheets[len(sheets)-1]
		last.rows, rows = append(last.rows, rows[:n]...), rows[n:]
	}

	if len(sheets) > 1 {
		for i := range sheets {
			sheets[i].name = fmt.Sprintf("表格 %d", i+1)
		}
	}

	return sheets
}
