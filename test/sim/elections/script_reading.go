package elections

import (
	"bytes"
	"net/http"
	"slices"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

// Row is the election's row on the street's board.
func (e *ScriptedElection) Row() elections.ElectionRow {
	var page struct{ Items []elections.ElectionRow }
	e.Street.Get("/elections").Into(&page)
	require.Len(e.T, page.Items, 1)
	return page.Items[0]
}

func (e *ScriptedElection) Totals() (t elections.ElectionTotals) {
	e.Street.Get("/elections/totals").Into(&t)
	return t
}

// LastCells returns some columns of the last row of a sheet of the workbook.
func (e *ScriptedElection) LastCells(sheet string, heads ...string) []string {
	rows := e.Cells(sheet, heads...)
	return rows[len(rows)-1]
}

// Cells returns some columns of a sheet of the workbook, without the headings.
func (e *ScriptedElection) Cells(sheet string, heads ...string) (all [][]string) {
	book, err := excelize.OpenReader(bytes.NewReader(e.Street.Do(http.MethodGet, "/elections.xlsx", nil).Must().Body))
	require.NoError(e.T, err)
	defer func() { require.NoError(e.T, book.Close()) }()
	rows, err := book.GetRows(sheet)
	require.NoError(e.T, err)

	for _, row := range rows[1:] {
		row = append(row, make([]string, len(rows[0]))...)
		var cells []string
		for _, head := range heads {
			require.Contains(e.T, rows[0], head)
			cells = append(cells, row[slices.Index(rows[0], head)])
		}
		all = append(all, cells)
	}

	return all
}

func FindingTexts(found procedure.Findings) []string {
	return slicex.Map(found, func(f procedure.Finding) string { return string(f.Level) + " " + f.Message })
}

func (e *ScriptedElection) ResidentsPage() string {
	return string(e.W.Stranger("居民").Get("/" + urlpath.Public + e.Number).Must().Body)
}

// PaperAs asks for the Word file of an election's paper. query may add an id.
func (e *ScriptedElection) PaperAs(by *sim.Actor, kind, query string) *sim.Response {
	return by.Get("/documents/election." + kind + "/docx?case=" + e.Number + query)
}

// Paper returns the text of a paper, and checks that it says some things.
func (e *ScriptedElection) Paper(kind, query string, says ...string) string {
	e.T.Helper()
	r := e.PaperAs(e.Street, kind, query)
	require.True(e.T, r.OK(), "%s: %s", kind, r)
	return sim.RequireWords(e.T, documenttest.TextOf(e.T, r.Body), says...)
}

func (e *ScriptedElection) PaperWaits(kind, waitsFor string) {
	e.T.Helper()
	e.Refused(e.PaperAs(e.Street, kind, ""), "document.not_yet", waitsFor)
}
