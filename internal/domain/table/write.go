package table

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

func (s sheetLayout) write(book *excelize.File) error {
	for i, c := range s.columns { // first: cells inherit the style of their column
		if err := s.writeColumn(book, i+1, c); err != nil {
			return err
		}
	}
	if err := s.writeRows(book); err != nil {
		return err
	}
	if s.printed {
		if err := s.setUpPrinting(book); err != nil {
			return err
		}
	}
	return book.SetPanes(s.name, &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"})
}

func (s sheetLayout) writeRows(book *excelize.File) error {
	styleIDs := map[*excelize.Style]int{}
	for i, row := range s.rows {
		for n, value := range row {
			value, style := formatCell(value, n < len(s.columns) && s.columns[n].dates)
			cell, err := excelize.CoordinatesToCellName(n+1, i+2)
			if err = errors.Join(err, book.SetCellValue(s.name, cell, value)); err != nil {
				return err
			}
			if style == nil {
				continue
			}
			if _, known := styleIDs[style]; !known {
				styleIDs[style], err = book.NewStyle(new(*style)) // a copy, since exports share the styles
			}
			if err = errors.Join(err, book.SetCellStyle(s.name, cell, cell, styleIDs[style])); err != nil {
				return err
			}
		}
	}
	return nil
}

// writeColumn writes the style, width, heading and drop-down list of column n, counted from 1.
func (s sheetLayout) writeColumn(book *excelize.File, n int, c columnLayout) error {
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

	head := name + "1"
	style, err := book.NewStyle(c.headStyle)
	return errors.Join(
		err,
		book.SetColWidth(s.name, name, name, c.width),
		book.SetCellValue(s.name, head, c.head),
		book.SetCellStyle(s.name, head, head, style),
	)
}
