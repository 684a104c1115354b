package spreadsheet

import (
	"errors"
	"fmt"

	"github.com/xuri/excelize/v2"
)

// sheetLayout describes one sheet to write: a frozen heading row and the rows below it.
type sheetLayout struct {
	name    string
	columns []columnLayout
	rows    [][]any
	// maxRows is how many rows below the headings get the drop-down lists.
	maxRows int
	// printed sets the sheet up for printing, with title in the page header.
	printed bool
	title   string
}

type columnLayout struct {
	head      any
	width     float64
	headStyle *excelize.Style
	cellStyle *excelize.Style // nil: the default
	choices   []string        // the values of a drop-down list; empty: none
	dates     bool            // texts that are days or times become date cells
}

// writeXLSX returns an .xlsx file of the sheets; all exports use it. A string becomes a text cell, never a formula.
// It becomes a date only in a column of dates.
func writeXLSX(sheets []sheetLayout) (content []byte, err error) {
	book := excelize.NewFile()
	defer func() {
		if e := book.Close(); err == nil && e != nil {
			err = fmt.Errorf("workbook: %w", e)
		}
	}()

	for i, s := range sheets {
		if i == 0 {
			err = book.SetSheetName("Sheet1", s.name)
		} else {
			_, err = book.NewSheet(s.name)
		}
		if err = errors.Join(err, s.write(book)); err != nil {
			return nil, fmt.Errorf("workbook: sheet %s: %w", s.name, err)
		}
	}

	out, err := book.WriteToBuffer()
	if err != nil {
		return nil, fmt.Errorf("workbook: %w", err)
	}
	return out.Bytes(), nil
}

// write sets the sheet up and then streams its rows, so that no cell is kept as an object. A sheet cannot be changed
// once its stream has begun.
func (s sheetLayout) write(book *excelize.File) error {
	heads := make([]any, len(s.columns))
	for i, c := range s.columns {
		if err := s.setUpColumn(book, i+1, c); err != nil {
			return err
		}
		style, err := book.NewStyle(c.headStyle)
		if err != nil {
			return err
		}
		heads[i] = excelize.Cell{StyleID: style, Value: c.head}
	}

	if s.printed {
		if err := s.setUpPrinting(book); err != nil {
			return err
		}
	}
	frozen := &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}
	if err := book.SetPanes(s.name, frozen); err != nil {
		return err
	}

	stream, err := book.NewStreamWriter(s.name)
	if err != nil {
		return err
	}
	if err := stream.SetRow("A1", heads, excelize.RowOpts{Height: s.rowHeight(s.heads())}); err != nil {
		return err
	}
	if err := s.writeRows(book, stream); err != nil {
		return err
	}
	return stream.Flush()
}

func (s sheetLayout) heads() (heads []any) {
	for _, c := range s.columns {
		heads = append(heads, c.head)
	}
	return heads
}

func (s sheetLayout) writeRows(book *excelize.File, stream *excelize.StreamWriter) (err error) {
	styleIDs := map[*excelize.Style]int{}
	var cells []any
	for i, row := range s.rows {
		cells = cells[:0]
		for n, value := range row {
			value, style := formatCell(value, n < len(s.columns) && s.columns[n].dates)
			if style == nil { // the cell inherits the style of its column
				cells = append(cells, value)
				continue
			}
			if _, known := styleIDs[style]; !known {
				if styleIDs[style], err = book.NewStyle(new(*style)); err != nil { // a copy: exports share the styles
					return err
				}
			}
			cells = append(cells, excelize.Cell{StyleID: styleIDs[style], Value: value})
		}

		if err := stream.SetRow(fmt.Sprint("A", i+2), cells, excelize.RowOpts{Height: s.rowHeight(row)}); err != nil {
			return err
		}
	}
	return nil
}

// setUpColumn sets the style, width and drop-down list of column n, counted from 1.
func (s sheetLayout) setUpColumn(book *excelize.File, n int, c columnLayout) error {
	name, err := excelize.ColumnNumberToName(n)
	if err != nil {
		return err
	}

	if c.cellStyle != nil {
		style, err := book.NewStyle(c.cellStyle)
		if err = errors.Join(err, book.SetColStyle(s.name, name, style)); err != nil {
			return err
		}
	}

	if len(c.choices) > 0 {
		list := excelize.NewDataValidation(true)
		list.SetSqref(fmt.Sprintf("%s2:%s%d", name, name, s.maxRows+1))
		if err := errors.Join(list.SetDropList(c.choices), book.AddDataValidation(s.name, list)); err != nil {
			return err
		}
	}

	return book.SetColWidth(s.name, name, name, c.width)
}
