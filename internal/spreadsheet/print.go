package spreadsheet

import (
	"errors"
	"strings"
	"unicode"

	"github.com/xuri/excelize/v2"
)

// printedWidth is the sum of the column widths that one A4 landscape page takes while its text stays readable.
const printedWidth = 180

// setUpPrinting fits the sheet to the width of one or more A4 landscape pages. Every page has the headings and
// the first column.
func (s sheetLayout) setUpPrinting(book *excelize.File) error {
	const a4 = 9
	const sideMargin = 0.4 // inches
	across := s.pagesAcross()
	repeated := "'" + s.name + "'!$1:$1"
	if across > 1 {
		repeated = "'" + s.name + "'!$A:$A," + repeated
	}

	return errors.Join(
		book.SetSheetProps(s.name, &excelize.SheetPropsOptions{FitToPage: new(true)}),
		book.SetPageLayout(s.name, &excelize.PageLayoutOptions{
			Size:        new(a4),
			Orientation: new("landscape"),
			FitToWidth:  &across,
			FitToHeight: new(0),
			PageOrder:   new("overThenDown"),
		}),
		book.SetPageMargins(s.name, &excelize.PageLayoutMarginsOptions{
			Left:   new(sideMargin),
			Right:  new(sideMargin),
			Top:    new(0.75),
			Bottom: new(0.75),
			Header: new(0.3),
			Footer: new(0.3),
		}),
		book.SetHeaderFooter(s.name, &excelize.HeaderFooterOptions{
			OddHeader: "&C" + strings.ReplaceAll(s.title, "&", "&&") + "　&A",
			OddFooter: "&C第 &P 页，共 &N 页",
		}),
		book.SetDefinedName(&excelize.DefinedName{Name: "_xlnm.Print_Titles", RefersTo: repeated, Scope: s.name}),
	)
}

// pagesAcross returns how many pages the columns need side by side, if each page begins with the first column.
func (s sheetLayout) pagesAcross() int {
	pages := 1
	used := 0.0
	for _, c := range s.columns {
		if used+c.width > printedWidth {
			pages++
			used = s.columns[0].width
		}
		used += c.width
	}
	return pages
}

// rowHeight returns a height that is enough for the wrapped texts of a printed row, or 0 for the default. LibreOffice
// 7.4 would print only their first lines.
func (s sheetLayout) rowHeight(row []any) float64 {
	const lineHeight = 16 // points
	lines := 1
	for n, cell := range row[:min(len(row), len(s.columns))] {
		text, _ := cell.(string)
		lines = max(lines, countWrappedLines(text, s.columns[n].width))
	}

	if lines == 1 || !s.printed {
		return 0
	}
	return float64(min(lines*lineHeight, excelize.MaxRowHeight))
}

// countWrappedLines estimates the lines of a text in a column that is so many digits wide.
func countWrappedLines(text string, width float64) (lines int) {
	const chineseWidth = 2.2
	for paragraph := range strings.SplitSeq(text, "\n") {
		lines++
		used := 0.0
		for _, r := range paragraph {
			needed := 1.0
			if r > unicode.MaxASCII {
				needed = chineseWidth
			}
			if used+needed > width {
				lines++
				used = 0
			}
			used += needed
		}
	}
	return lines
}
