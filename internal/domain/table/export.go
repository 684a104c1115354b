package table

import "github.com/xuri/excelize/v2"

// Yuan converts fen to a numeric cell in yuan. Both decimals are exact below 10 trillion yuan.
func Yuan(fen int64) any { return float64(fen) / 100 }

// Sheet is one sheet of an exported workbook.
type Sheet struct {
	Name  string
	Heads []any
	Rows  [][]any
	Texts []float64 // widths of the leading text columns; the others get numberWidth
}

const numberWidth = 9

// Workbook returns the sheets as .xlsx, set up for printing under title. It escapes their texts in place with SafeCell.
func Workbook(title string, sheets []Sheet) ([]byte, error) {
	bold := &excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: wrapAlignment()}
	wrapped := &excelize.Style{Alignment: wrapAlignment()} // on paper, the next cell would cut a long text off
	layouts := make([]sheetLayout, len(sheets))
	for i, s := range sheets {
		l := sheetLayout{name: s.Name, printed: true, title: title}
		for n, head := range safeCells(s.Heads) {
			c := columnLayout{head: head, width: numberWidth, headStyle: bold, cellStyle: wrapped}
			if n < len(s.Texts) {
				c.width = s.Texts[n]
			}
			l.columns = append(l.columns, c)
		}
		for _, row := range s.Rows {
			l.rows = append(l.rows, safeCells(row))
		}
		layouts[i] = l
	}
	return writeXLSX(layouts)
}

// safeCells applies SafeCell to the strings in row, in place, and returns row.
func safeCells(row []any) []any {
	for i, cell := range row {
		if text, ok := cell.(string); ok {
			row[i] = SafeCell(text)
		}
	}
	return row
}

func wrapAlignment() *excelize.Alignment { return &excelize.Alignment{WrapText: true, Vertical: "top"} }
