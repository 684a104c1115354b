package reporting_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
)

// shows reads a page as one of the people.
func shows(w *servertest.World, who, path string, into any) {
	w.T.Helper()
	r := w.As(who).Do(http.MethodGet, path, nil)
	require.Equal(w.T, 200, r.Code, r.Body.String())
	require.NoError(w.T, json.Unmarshal(r.Body.Bytes(), into))
}

func spell(unit string, days, count, late int) record.SpellSum {
	return record.SpellSum{
		What: record.SpellTask, Kind: "admission", Stage: "review", Unit: unit, Days: days, Count: count, Dated: count, Late: late, Red: late,
	}
}

func TestDueBoard(t *testing.T) {
	t.Parallel()
	w := servertest.New(t) // Monday, 21 September 2026, 10:00
	w.Figures.Cells = []record.DueCell{
		{Unit: "XW-CZ", Column: "2026-09-22", Count: 3, Yellow: 2}, {Unit: "XW-CZ", Column: "overdue", Count: 1, Red: 1},
		{Unit: "XW-01", Column: "2026-09-22", Count: 4},
	}
	var v, own reporting.DueBoardView
	shows(w, "office", "/board/deadlines?days=7", &v)
	require.Equal(t, "2026-09-21", v.Today)
	require.Len(t, v.Days, 8)
	require.Equal(t, reporting.DueDay{Day: "2026-09-25", Off: true}, v.Days[4], "中秋节")
	require.Equal(t, reporting.DueDay{Day: "2026-09-28"}, v.Days[7])
	require.Equal(t, "2026-09-28", w.Figures.Due.Last)
	require.Equal(t, w.Now.UTC(), w.Figures.Due.Now.UTC())
	require.Equal(t, []string{"XW-01", "XW-CZ"}, []string{v.Units[0].Unit, v.Units[1].Unit}, "as the tree is written")
	require.Equal(t, "区财政局", v.Units[1].Name)
	require.Equal(t, 4, v.Units[1].Count)
	require.Equal(t, []reporting.DueCell{{Column: "2026-09-22", Count: 7, Yellow: 2}, {Column: "overdue", Count: 1, Red: 1}}, slices.SortedFunc(
		slices.Values(v.Total.Cells), func(a, b reporting.DueCell) int { return strings.Compare(a.Column, b.Column) }))

	// A street sees its own subtree only.
	shows(w, "street", "/board/deadlines", &own)
	require.Len(t, own.Units, 1)
	require.Equal(t, "XW-01", own.Units[0].Unit)
	require.Equal(t, 4, own.Total.Count)
	servertest.RefusedWith(t, w.As("street").Do(http.MethodGet, "/board/deadlines?days=61", nil), 422, "input.invalid")
}

func TestDueTasks(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	var p record.Page[reporting.DueTask]
	shows(w, "member", "/board/deadlines/tasks?column=2026-09-22&holder=XW-CZ&unit=XW&days=30", &p)
	require.Equal(t, "2026-09-22", w.Figures.Due.Column)
	require.Equal(t, "XW-CZ", w.Figures.Due.Holder)
	require.Equal(t, "XW", w.Figures.Due.Unit)
	require.Equal(t, "2026-10-21", w.Figures.Due.Last)
	require.NotEmpty(t, p.Items)
	for _, one := range p.Items {
		require.Equal(t, "XW-CZ", one.Holder.Unit)
	}
	servertest.RefusedWith(t, w.As("member").Do(http.MethodGet, "/board/deadlines/tasks", nil), 422, "input.invalid")
}

func TestPerformance(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Figures.Cells = []record.DueCell{{Unit: "XW-01", Column: record.DueOverdue, Count: 2}, {Unit: "XW-01", Column: "2026-09-22", Count: 9}}
	returned := spell("XW-CZ", 5, 1, 0)
	returned.Returned = 1
	w.Figures.Sums = []record.SpellSum{
		spell("XW-CZ", 1, 6, 0), spell("XW-CZ", 3, 2, 0), returned, spell("XW-CZ", 9, 1, 1),
		{What: record.SpellWait, Kind: "admission", Unit: "XW-CZ", Court: "专家评审", Days: 4, Count: 2},
		{What: record.SpellWait, Kind: "admission", Unit: "XW-CZ", Court: "专家评审", Days: 7, Count: 1},
	}
	var v, chosen, own reporting.PerformanceView
	shows(w, "office", "/reports/performance", &v)
	require.Equal(t, "2026-07-01", v.From, "the quarter so far")
	require.Equal(t, "2026-09-21", v.To)
	want := reporting.Figures{Count: 10, Median: 1, P90: 5, Longest: 9, Dated: 10, Late: 1, LatePercent: 10, Returned: 1, ReturnedPercent: 10, Red: 1}
	require.Equal(t, want, v.Figures)
	require.Equal(t, 4, v.Cases, "answers are not cases")
	require.Len(t, v.Months, 6)
	require.Equal(t, []string{"2026-04", "2026-09"}, []string{v.Months[0].Month, v.Months[5].Month})
	require.Equal(t, want, v.Months[5].Figures)
	require.Len(t, v.Kinds, 1)
	require.Equal(t, 4, v.Kinds[0].Cases)
	require.Equal(t, want, v.Kinds[0].Stages[0].Figures)
	require.Equal(t, "区财政局", v.Kinds[0].Stages[0].Units[0].Name)
	require.Len(t, v.Units, 2, "a unit that answered nothing and is late is among them")
	require.Equal(t, reporting.UnitFigures{Unit: "XW-01", Name: "梧桐里街道办事处", OverdueNow: 2}, v.Units[0])
	require.Equal(t, []reporting.WaitFigures{{Court: "专家评审", Count: 3, Days: 15, Median: 4, P90: 7, Longest: 7}}, v.Waits)

	shows(w, "office", "/reports/performance?from=2026-09-01&to=2026-09-30&kind=refusal&unit=XW-CZ", &chosen)
	require.Contains(t, w.Figures.Spells, record.SpellFilter{
		From: calendar.Date{Year: 2026, Month: time.September, Day: 1}, To: calendar.Date{Year: 2026, Month: time.September, Day: 30},
		Kind: procedure.Kind("refusal"), Unit: "XW-CZ",
	})
	require.Equal(t, "区财政局", chosen.Name)
	for _, bad := range []string{"from=2026-09-01", "to=2026-09-01", "from=2026-9-1&to=2026-09-02", "from=2026-02-30&to=2026-03-01"} {
		servertest.RefusedWith(t, w.As("office").Do(http.MethodGet, "/reports/performance?"+bad, nil), 422, "report.period")
	}

	// A street has no part in these figures, and is not told of them.
	shows(w, "street", "/reports/performance", &own)
	require.Zero(t, own.Figures.Count)
	require.Empty(t, own.Kinds)
	require.Len(t, own.Units, 1)
}

// What somebody writes into a name is no formula in the workbook.
func TestPerformanceXLSX(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	name := "=HYPERLINK(\"http://example.invalid\")"
	require.NoError(t, w.ChangeUnit(t.Context(), "XW-CZ", record.UnitChange{Name: &name}))
	w.Figures.Sums = []record.SpellSum{spell("XW-CZ", 2, 3, 1), {What: record.SpellWait, Unit: "XW-CZ", Court: "+1", Days: 4, Count: 2}}
	r := w.As("office").Do(http.MethodGet, "/reports/performance.xlsx?from=2026-09-01&to=2026-09-30&unit=XW-CZ", nil)
	require.Equal(t, 200, r.Code)
	require.Equal(t, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", r.Header().Get("Content-Type"))
	require.Contains(t, r.Header().Get("Content-Disposition"), "2026-09-01")
	book, err := excelize.OpenReader(bytes.NewReader(r.Body.Bytes()))
	require.NoError(t, err)
	defer func() { require.NoError(t, book.Close()) }()
	require.Equal(t, []string{"环节", "按月", "单位", "等待外部", "说明"}, book.GetSheetList(), "it opens on the figures")
	rows, err := book.GetRows("单位")
	require.NoError(t, err)
	require.Equal(t, []string{
		"'=HYPERLINK(\"http://example.invalid\")", "0", "3", "2", "2", "2", "3", "1", "33", "0", "0", "0", "0", "1",
	}, rows[1])
	rows, err = book.GetRows("等待外部")
	require.NoError(t, err)
	require.Equal(t, []string{"'+1", "2", "8", "4", "4", "4"}, rows[1])
	for _, sheet := range book.GetSheetList() {
		layout, err := book.GetPageLayout(sheet)
		require.NoError(t, err)
		require.Equal(t, []any{1, 0}, []any{*layout.FitToWidth, *layout.FitToHeight}, "%s is as wide as a page, and as long as it is", sheet)
		rows, err := book.GetRows(sheet)
		require.NoError(t, err)
		for y, row := range rows {
			for x := range row {
				cell, err := excelize.CoordinatesToCellName(x+1, y+1)
				require.NoError(t, err)
				formula, err := book.GetCellFormula(sheet, cell)
				require.NoError(t, err)
				require.Empty(t, formula)
			}
		}
	}
}
