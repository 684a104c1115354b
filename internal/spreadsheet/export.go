package spreadsheet

import (
	"slices"
	"time"

	"github.com/xuri/excelize/v2"
)

// Yuan converts an amount in fen (1/100 yuan) to a numeric cell in yuan. Both decimals are exact below 10 trillion
// yuan.
func Yuan(fen int64) any { return float64(fen) / 100 }

// Worksheet is one sheet of an exported workbook.
type Worksheet struct {
	Name  string
	Heads []any
	Rows  [][]any
	Texts []float64 // widths of the leading text columns; the others get numberWidth

	isCaveat bool
}

// WithCaveat returns sheets and a last sheet with a caveat about their content, unless that is empty. Every printed
// page refers to this sheet.
func WithCaveat(sheets []Worksheet, caveat string) []Worksheet {
	if caveat == "" {
		return sheets
	}
	return append(sheets, Worksheet{
		Name:     caveatSheet,
		Heads:    []any{caveatSheet},
		Rows:     [][]any{{caveat}},
		Texts:    []float64{80},
		isCaveat: true,
	})
}

const caveatSheet = "查看范围"

const numberWidth = 9

// Workbook returns the sheets as .xlsx, set up for printing under title. Texts stay text, except in the columns whose
// headings are among dateHeads: there a day or a time becomes a date cell that shows the same characters.
func Workbook(title string, sheets []Worksheet, dateHeads ...string) ([]byte, error) {
	bold := &excelize.Style{NumFmt: textFormat, Font: &excelize.Font{Bold: true}, Alignment: wrapAlignment()}
	wrapped := &excelize.Style{Alignment: wrapAlignment()} // on paper, the next cell would cut a long text off
	if slices.ContainsFunc(sheets, func(s Worksheet) bool { return s.isCaveat }) {
		title += "（另见「" + caveatSheet + "」）"
	}

	layouts := make([]sheetLayout, len(sheets))
	for i, s := range sheets {
		l := sheetLayout{name: s.Name, rows: s.Rows, printed: true, title: title}
		for n, head := range s.Heads {
			c := columnLayout{head: head, width: numberWidth, headStyle: bold, cellStyle: wrapped}
			if n < len(s.Texts) {
				c.width = s.Texts[n]
			}
			text, _ := head.(string)
			c.dates = slices.Contains(dateHeads, text)
			l.columns = append(l.columns, c)
		}
		layouts[i] = l
	}

	return writeXLSX(layouts)
}

// dateStyles maps each layout in which exports write a day or a time to the style that shows it alike.
var dateStyles = map[string]*excelize.Style{
	time.DateOnly:      {CustomNumFmt: new(`yyyy\-mm\-dd`), Alignment: wrapAlignment()},
	"2006-01-02 15:04": {CustomNumFmt: new(`yyyy\-mm\-dd\ hh:mm`), Alignment: wrapAlignment()},
	time.DateTime:      {CustomNumFmt: new(`yyyy\-mm\-dd\ hh:mm:ss`), Alignment: wrapAlignment()},
}

// textStyle keeps a text that looks like a formula from becoming one when somebody edits its cell.
var textStyle = &excelize.Style{NumFmt: textFormat, Alignment: wrapAlignment()}

// formatCell returns the value to write for a cell, and its style, which is nil if that of the column will do.
func formatCell(value any, inDateColumn bool) (any, *excelize.Style) {
	text, _ := value.(string)
	if looksLikeFormula(text) {
		return text, textStyle
	}
	if inDateColumn {
		for layout, style := range dateStyles {
			// spreadsheets disagree about earlier days
			if at, err := time.Parse(layout, text); err == nil && at.Year() > 1900 {
				return at, style
			}
		}
	}
	return value, nil
}

func wrapAlignment() *excelize.Alignment { return &excelize.Alignment{WrapText: true, Vertical: "top"} }
