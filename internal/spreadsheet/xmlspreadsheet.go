package spreadsheet

import (
	"cmp"
	"encoding/xml"
	"io"
	"slices"
	"strings"
)

// xmlSpreadsheet is the state of reading XML Spreadsheet 2003, which many programs export under the name .xls.
type xmlSpreadsheet struct {
	spec     Spec
	used     usage
	styles   map[string]style
	styleID  string // the id of the style that is being read
	from1904 bool
	sheets   []sheet
	notes    []Note

	name    string
	hidden  bool
	grid    grid
	columns []string // the style id of each column

	at          place
	rowStyle    string
	skip        struct{ rows, columns int } // that the current row and cell cover besides their own
	cell        storedCell
	whole, rest []byte
	comment     []byte
}

func readXMLSpreadsheet(content []byte, spec Spec) ([]sheet, []Note, error) {
	text, ok := decodeMarkup(content)
	if !ok {
		return nil, nil, spec.errUnknownEncoding()
	}

	decoder := xml.NewDecoder(&elementLimiter{from: strings.NewReader(text)})
	decoder.CharsetReader = func(_ string, from io.Reader) (io.Reader, error) { return from, nil }
	decoder.Entity = xml.HTMLEntity
	x := &xmlSpreadsheet{spec: spec, styles: map[string]style{}}
	x.grid = grid{spec: spec, used: &x.used}

	err := walkXML(decoder, func(open []string, token xml.Token) error {
		switch t := token.(type) {
		case xml.StartElement:
			return x.startElement(open, t)
		case xml.EndElement:
			return x.endElement(open)
		case xml.CharData:
			x.addText(open, t)
		}
		return nil
	})
	if err == nil && len(x.sheets) == 0 {
		err = errShape
	}

	return x.sheets, x.notes, err
}

func (x *xmlSpreadsheet) startElement(open []string, t xml.StartElement) error {
	switch {
	case isWithin(open, "Date1904"):
		x.from1904 = true
	case slices.Contains(open, "Styles"):
		return x.readStyle(open, t)
	case isWithin(open, "Workbook", "Worksheet"):
		x.name = attribute(t, "Name")
		x.hidden = false
		x.columns = nil
		x.at = place{}
		x.skip.rows = 0
		x.grid = grid{spec: x.spec, used: &x.used}
	case isWithin(open, "Table", "Column"):
		first := max(intAttribute(t, "Index")-1, len(x.columns))
		for len(x.columns) < min(first, x.spec.Limits.Columns) {
			x.columns = append(x.columns, "")
		}
		for len(x.columns) < min(first+1+intAttribute(t, "Span"), x.spec.Limits.Columns) {
			x.columns = append(x.columns, attribute(t, "StyleID"))
		}
	case isWithin(open, "Table", "Row"):
		x.at = place{
			row:    cmp.Or(intAttribute(t, "Index"), x.at.row+x.skip.rows+1),
			column: -1,
			hidden: isTrue(attribute(t, "Hidden")),
		}
		x.rowStyle = attribute(t, "StyleID")
		x.skip.rows = max(intAttribute(t, "Span"), 0)
		x.skip.columns = 0
	case isWithin(open, "Table", "Row", "Cell"):
		return x.startCell(t)
	case isWithin(open, "Cell", "Data"):
		x.cell.kind, x.cell.stored = attribute(t, "Type"), true
	}
	return nil
}

func (x *xmlSpreadsheet) readStyle(open []string, t xml.StartElement) error {
	s := x.styles[x.styleID]
	switch {
	case isWithin(open, "Style"):
		x.styleID, s = attribute(t, "ID"), x.styles[attribute(t, "Parent")]
	case isWithin(open, "Font"):
		s.struck = isTrue(attribute(t, "StrikeThrough"))
		s.tint.font = hexColour(attribute(t, "Color"))
	case isWithin(open, "Interior"):
		s.tint.fill = hexColour(attribute(t, "Color"))
	case isWithin(open, "NumberFormat"):
		look := s
		s = parseNumberFormat(attribute(t, "Format"))
		s.struck, s.tint = look.struck, look.tint
	}

	x.styles[x.styleID] = s
	if len(x.styles) > maxStyles {
		return errSize
	}
	return nil
}

func (x *xmlSpreadsheet) startCell(t xml.StartElement) error {
	x.at.column = cmp.Or(intAttribute(t, "Index"), x.at.column+x.skip.columns+2) - 1
	x.skip.columns = intAttribute(t, "MergeAcross")
	down := intAttribute(t, "MergeDown")
	if x.at.row < 1 || x.at.column < 0 || x.skip.columns < 0 || down < 0 {
		return errShape
	}

	id := cmp.Or(attribute(t, "StyleID"), x.rowStyle)
	if id == "" && x.at.column < len(x.columns) {
		id = x.columns[x.at.column]
	}
	x.cell = storedCell{style: x.styles[id], formula: attribute(t, "Formula") != ""}
	x.whole = x.whole[:0]
	x.rest = x.rest[:0]
	x.comment = x.comment[:0]

	return x.grid.merge(mergedRange{
		top:    x.at.row,
		left:   x.at.column,
		bottom: x.at.row + down,
		right:  x.at.column + x.skip.columns,
	})
}

// addText appends character data to the current cell, or reads from it whether the sheet is hidden.
func (x *xmlSpreadsheet) addText(open []string, text []byte) {
	switch {
	case isWithin(open, "WorksheetOptions", "Visible"):
		x.hidden = strings.Contains(string(text), "Hidden")
	case slices.Contains(open, "Comment"):
		x.comment = append(x.comment, text...)
	case slices.Contains(open, "Data"):
		x.whole = append(x.whole, text...)
		// A run of rich text has its own font.
		if !slices.Contains(open, "S") && (!x.cell.style.struck || !isWithin(open, "Data")) {
			x.rest = append(x.rest, text...)
		}
	}
}

// endElement stores the cell or the sheet that has ended. A hidden sheet is dropped with a note.
func (x *xmlSpreadsheet) endElement(open []string) error {
	switch {
	case isWithin(open, "Table", "Row", "Cell"):
		return x.endCell()
	case isWithin(open, "Workbook", "Worksheet"):
		if len(x.sheets)+len(x.notes) == maxParts {
			return errSize
		}
		if x.hidden {
			x.notes = append(x.notes, hiddenSheetNote(x.name))
			return nil
		}
		rows, err := x.grid.finish()
		x.sheets, x.grid = append(x.sheets, sheet{name: x.name, rows: rows}), grid{spec: x.spec, used: &x.used}
		return err
	}
	return nil
}

func (x *xmlSpreadsheet) endCell() error {
	value, format := trimValue(string(x.whole)), x.cell.style
	c := Cell{Text: value}
	switch x.cell.kind {
	case "Number":
		c = format.numberCell(value, x.from1904)
	case "DateTime":
		c = format.dateCell(value)
	case "Boolean":
		c = yesNoCell(value)
	case "Error":
		c.Fault = true
	}

	c.Formula = x.cell.formula && (c.Text != "" || !x.cell.stored)
	rest := format.unstruckText(c.Text)
	if c.Text == value {
		rest = trimValue(string(x.rest))
	}

	err := x.grid.put(x.at, c, rest)
	x.grid.paint(x.at, format.tint)
	x.grid.comment(x.at.row, string(x.comment))
	return err
}
