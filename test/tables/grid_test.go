package tables

import (
	"bytes"
	"encoding/csv"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
)

// grid is a sheet. In a workbook, a cell left is merged into the one to its left, a cell up into the one above, and
// text behind strike is struck through. Behind comment stands a comment on the cell, and behind fill its colour.
type grid [][]string

const (
	left    = "<"
	up      = "^"
	strike  = "~"
	comment = "¶"
	fill    = "§"
)

func (i importer) clean() grid {
	g := grid{slices.Clone(i.heads)}
	for n, name := range subjects {
		g = append(g, i.row(n, name))
	}
	return g
}

// banner returns a row that is merged across the table.
func (i importer) banner(text string) []string {
	return append([]string{text}, slices.Repeat([]string{left}, len(i.heads)-1)...)
}

// with returns the grid with one more column.
func (g grid) with(cells ...string) grid {
	for n, text := range cells {
		g[n] = append(g[n], text)
	}
	return g
}

func (g grid) set(row, column int, text string) grid {
	g[row][column] = text
	return g
}

func (g grid) csv(t *testing.T) file {
	var out bytes.Buffer
	w := csv.NewWriter(&out)
	for _, row := range g {
		row = slices.Clone(row)
		for at, text := range row {
			if text == left || text == up {
				row[at] = ""
			}
		}
		require.NoError(t, w.Write(row))
	}
	w.Flush()
	return file{"a.csv", out.Bytes()}
}

func (g grid) html() file {
	var out strings.Builder
	for _, row := range g {
		out.WriteString("<tr>")
		for _, text := range row {
			out.WriteString("<td>" + html.EscapeString(text) + "</td>")
		}
		out.WriteString("</tr>")
	}
	return file{"a.xls", []byte("<html><meta charset=utf-8><table>" + out.String() + "</table></html>")}
}

func (g grid) xlsx(t *testing.T) file { return workbook(t, []string{"Sheet1"}, g) }

func workbook(t *testing.T, names []string, sheets ...grid) file {
	t.Helper()
	book := excelize.NewFile()
	require.NoError(t, book.SetSheetName("Sheet1", names[0]))
	struck, err := book.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
	require.NoError(t, err)

	cell := func(row, column int) string {
		name, err := excelize.CoordinatesToCellName(column+1, row+1)
		require.NoError(t, err)
		return name
	}

	for n, g := range sheets {
		sheet := names[n]
		_, err := book.NewSheet(sheet)
		require.NoError(t, err)

		for r, row := range g {
			for c, text := range row {
				text, note, commented := strings.Cut(text, comment)
				if commented {
					require.NoError(t, book.AddComment(sheet, excelize.Comment{Cell: cell(r, c), Text: note}))
				}

				text, colour, coloured := strings.Cut(text, fill)
				if coloured {
					style, err := book.NewStyle(&excelize.Style{
						Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{colour}},
					})
					require.NoError(t, err)
					require.NoError(t, book.SetCellStyle(sheet, cell(r, c), cell(r, c), style))
				}

				switch kept, gone, partly := strings.Cut(text, strike); {
				case text == left || text == up || text == "":
					continue
				case !partly:
					require.NoError(t, book.SetCellStr(sheet, cell(r, c), text))
				case kept == "":
					require.NoError(t, book.SetCellStr(sheet, cell(r, c), gone))
					require.NoError(t, book.SetCellStyle(sheet, cell(r, c), cell(r, c), struck))
				default:
					require.NoError(t, book.SetCellRichText(sheet, cell(r, c), []excelize.RichTextRun{
						{Text: gone, Font: &excelize.Font{Strike: true}},
						{Text: kept},
					}))
				}

				right, bottom := c, r
				for right+1 < len(row) && row[right+1] == left {
					right++
				}
				for bottom+1 < len(g) && c < len(g[bottom+1]) && g[bottom+1][c] == up {
					bottom++
				}

				if right > c || bottom > r {
					require.NoError(t, book.MergeCell(sheet, cell(r, c), cell(bottom, right)))
				}
			}
		}
	}

	out, err := book.WriteToBuffer()
	require.NoError(t, err)
	require.NoError(t, book.Close())
	return file{"a.xlsx", out.Bytes()}
}

// opened returns the first sheet of a workbook.
func opened(t *testing.T, content []byte) grid {
	t.Helper()
	book, err := excelize.OpenReader(bytes.NewReader(content))
	require.NoError(t, err)
	rows, err := book.GetRows(book.GetSheetName(0))
	require.NoError(t, err)
	require.NoError(t, book.Close())
	for n := range rows {
		rows[n] = append(rows[n], make([]string, len(rows[0])-len(rows[n]))...)
	}
	return rows
}
