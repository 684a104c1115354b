package table

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// Yuan is an amount as a spreadsheet sums it. Below 10 trillion yuan it has two exact decimals.
func Yuan(fen int64) any { return float64(fen) / 100 }

// Sheet is one sheet: its headings and rows.
type Sheet struct {
	Name  string
	Heads []any
	Rows  [][]any
	Texts []float64 // widths of the first columns, which hold names; figures are narrow
}

const figureWidth = 9

// Workbook is what people open in Excel or WPS, and print.
func Workbook(title string, sheets []Sheet) (content []byte, err error) {
	book := excelize.NewFile()
	defer func() {
		if e := book.Close(); err == nil && e != nil {
			err = fmt.Errorf("workbook: %w", e)
		}
	}()
	for i, p := range sheets {
		if err := addSheet(book, i, p, title); err != nil {
			return nil, fmt.Errorf("workbook: sheet %s: %w", p.Name, err)
		}
	}
	out, err := book.WriteToBuffer()
	if err != nil {
		return nil, fmt.Errorf("workbook: %w", err)
	}
	return out.Bytes(), nil
}

func addSheet(book *excelize.File, i int, p Sheet, title string) error {
	if i == 0 {
		if err := book.SetSheetName("Sheet1", p.Name); err != nil {
			return err
		}
	} else if _, err := book.NewSheet(p.Name); err != nil {
		return err
	}
	bold, err := book.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Vertical: "top"}})
	if err != nil {
		return err
	}
	for n, row := range append([][]any{p.Heads}, p.Rows...) {
		for m, cell := range row {
			if text, ok := cell.(string); ok {
				row[m] = SafeCell(text)
			}
		}
		if err := book.SetSheetRow(p.Name, "A"+strconv.Itoa(n+1), &row); err != nil {
			return err
		}
	}
	last, err := excelize.CoordinatesToCellName(len(p.Heads), 1)
	if err != nil {
		return err
	}
	if err := book.SetCellStyle(p.Name, "A1", last, bold); err != nil {
		return err
	}
	for n := range p.Heads {
		column, err := excelize.ColumnNumberToName(n + 1)
		if err != nil {
			return err
		}
		width := float64(figureWidth)
		if n < len(p.Texts) {
			width = p.Texts[n]
		}
		if err := book.SetColWidth(p.Name, column, column, width); err != nil {
			return err
		}
	}
	if err := onOnePage(book, p.Name, title); err != nil {
		return err
	}
	return book.SetPanes(p.Name, &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"})
}

// onOnePage prints a sheet as wide as a page (A4, landscape), with its headings on every page.
func onOnePage(book *excelize.File, name, title string) error {
	yes := true
	a4 := 9
	landscape := "landscape"
	wide := 1
	high := 0
	return errors.Join(
		book.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: &yes}),
		book.SetPageLayout(name, &excelize.PageLayoutOptions{Size: &a4, Orientation: &landscape, FitToWidth: &wide, FitToHeight: &high}),
		book.SetHeaderFooter(name, &excelize.HeaderFooterOptions{OddHeader: "&C" + strings.ReplaceAll(title, "&", "&&") + "　&A", OddFooter: "&C第 &P 页，共 &N 页"}),
		book.SetDefinedName(&excelize.DefinedName{Name: "_xlnm.Print_Titles", RefersTo: "'" + name + "'!$1:$1", Scope: name}),
	)
}
