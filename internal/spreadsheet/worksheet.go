package spreadsheet

import (
	"encoding/xml"
	"slices"
	"strconv"
	"strings"
)

// This file reads the cells of one worksheet of an .xlsx file from its XML stream.

type sheetReader struct {
	book     *workbook
	grid     grid
	at       place
	numbered bool // the row states its number
	started  bool // the part has an element
	cell     storedCell
	value    []byte // the content of the cell's v
	inline   runReader
	numbers  cellNumbers
}

// cellNumbers places cells whose names are mere numbers. These may count the columns, the rows or all cells.
type cellNumbers struct {
	seen              bool
	least, most, last int
}

// column returns the column of a cell whose reference is the mere number n instead of a name such as B3, and remembers
// n. before is the previous cell's column, or -1 at the start of a row. A gap in the numbers leaves empty cells.
func (c *cellNumbers) column(n, before int) int {
	column := 0
	switch {
	case !c.seen:
		column, c.least = before+1, n
	case before >= 0:
		column = before + max(n-c.last, 1)
	case n <= c.most: // the numbers start again in each row
		column = max(n-c.least, 0)
	}
	c.seen = true
	c.most = max(c.most, n)
	c.last = n
	return column
}

// storedCell is what is known of the cell that is being read.
type storedCell struct {
	kind    string
	style   style
	formula bool
	stored  bool // it has a value, be it empty
}

func (b *workbook) readSheet(name string) ([]line, error) {
	s := &sheetReader{book: b, grid: grid{spec: b.spec, used: &b.used}}
	err := b.parsePart(name, func(open []string, token xml.Token) error {
		if slices.Contains(open, "is") {
			s.inline.visit(open, token)
			return nil
		}
		switch t := token.(type) {
		case xml.StartElement:
			return s.startElement(open, t)
		case xml.CharData:
			if isWithin(open, "c", "v") {
				s.value = append(s.value, t...)
			}
		case xml.EndElement:
			if isWithin(open, "row", "c") {
				return s.endCell()
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	if !s.started {
		return nil, errShape
	}
	if err := b.readComments(name, &s.grid); err != nil {
		return nil, err
	}

	return s.grid.finish()
}

// readComments adds the comments of the sheet whose part is called name to its grid.
func (b *workbook) readComments(name string, g *grid) error {
	related, err := b.relationships(name)
	part := b.findPart(related, "comments", "")
	if err != nil || part == "" {
		return err
	}

	var runs runReader
	row := 0
	return b.parsePart(part, func(open []string, token xml.Token) error {
		runs.visit(open, token)
		if !isWithin(open, "comment") {
			return nil
		}
		switch t := token.(type) {
		case xml.StartElement:
			_, row, _ = parseCellName(attribute(t, "ref"))
		case xml.EndElement:
			g.comment(row, runs.takeText().whole)
		}
		return nil
	})
}

// startElement handles the start of a row, cell, formula, value or merged range.
func (s *sheetReader) startElement(open []string, t xml.StartElement) error {
	s.started = true
	switch {
	case isWithin(open, "sheetData", "row"):
		s.at = place{row: s.at.row + 1, column: -1, hidden: isTrue(attribute(t, "hidden"))}
		s.numbered = attribute(t, "r") != ""
		if s.numbered {
			s.at.row = intAttribute(t, "r")
		}
		if s.at.row < 1 {
			return errShape
		}
	case isWithin(open, "row", "c"):
		s.cell, s.value = storedCell{kind: attribute(t, "t")}, s.value[:0]
		if n := intAttribute(t, "s"); n >= 0 && n < len(s.book.styles) {
			s.cell.style = s.book.styles[n]
		}
		return s.moveTo(attribute(t, "r"))
	case isWithin(open, "c", "f"):
		s.cell.formula = true
	case isWithin(open, "c", "v"):
		s.cell.stored = true
	case isWithin(open, "mergeCells", "mergeCell"):
		from, to, isRange := strings.Cut(attribute(t, "ref"), ":")
		if !isRange {
			return nil
		}
		left, top, ok := parseCellName(from)
		right, bottom, also := parseCellName(to)
		if !ok || !also {
			return errShape
		}
		return s.grid.merge(mergedRange{
			top:    min(top, bottom),
			left:   min(left, right),
			bottom: max(top, bottom),
			right:  max(left, right),
		})
	}
	return nil
}

// moveTo sets s.at from a cell's reference: B3, B or a mere number. An empty reference means the next column.
func (s *sheetReader) moveTo(name string) error {
	if name == "" {
		s.at.column++
		return nil
	}

	if isDigits(name) {
		n, err := strconv.ParseUint(name, 10, 31)
		if err != nil {
			return errShape
		}
		s.at.column = s.numbers.column(int(n), s.at.column)
		return nil
	}

	column, row, ok := parseCellName(name)
	if !ok {
		column, row, ok = parseCellName(name + "0") // only the column is named
	}
	if !ok {
		return errShape
	}

	s.at.column = column
	if !s.numbered && row > s.at.row {
		s.at.row = row
	}
	return nil
}

// endCell converts the value that has been read by the cell's type and format, and stores it in the grid.
func (s *sheetReader) endCell() error {
	value := strings.TrimSpace(string(s.value))
	format := s.cell.style
	text := s.inline.takeText()
	var c Cell
	switch kind := s.cell.kind; {
	case value == "" || (kind == "inlineStr" && text.whole != ""):
		c.Text = text.whole
	case kind == "s":
		n, err := strconv.Atoi(value)
		if err != nil || n < 0 || n >= len(s.book.shared) {
			return errShape
		}
		text = s.book.sharedText(n)
		c.Text = text.whole
	case kind == "" || kind == "n":
		c = format.numberCell(value, s.book.from1904)
	case kind == "b":
		c = yesNoCell(value)
	case kind == "d":
		c = format.dateCell(value)
	case kind == "e":
		c = Cell{Text: value, Fault: true}
	default:
		c.Text = trimValue(unescape(value))
	}

	// The result of =IF(A1="","",…) is an empty cell; a formula that was never calculated has no result at all.
	c.Formula = s.cell.formula && (c.Text != "" || s.cell.kind != "str" || !s.cell.stored)
	rest := format.unstruckText(c.Text)
	if c.Text == text.whole {
		rest = text.rest(format)
	}

	err := s.grid.put(s.at, c, rest)
	s.grid.paint(s.at, format.tint)
	return err
}

func yesNoCell(value string) Cell {
	if isTrue(value) {
		return Cell{Text: "是"}
	}
	if value == "0" || strings.EqualFold(value, "false") {
		return Cell{Text: "否"}
	}
	return Cell{Text: value}
}
