package spreadsheet_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/spreadsheet"
	"gongzhi/test/filetest"
)

func TestFormKeepsInputAsText(t *testing.T) {
	t.Parallel()
	content, err := spreadsheet.Form{
		Name:      "清单",
		Columns:   []spreadsheet.Guide{{Head: "事项"}, {Head: "类别", Choices: []string{"职责", "协助"}}},
		Rows:      [][]any{{"=1+1", "1/2"}},
		MaxRows:   9,
		Width:     16,
		Help:      [][]any{{"这一栏"}, nil, {"说明"}},
		HelpWidth: 48,
	}.XLSX()
	require.NoError(t, err)
	book := filetest.OpenWorkbook(t, content)

	rows := filetest.Rows(t, book, "清单")
	require.Equal(t, [][]string{{"事项", "类别"}, {"=1+1", "1/2"}}, rows)
	for _, cell := range []string{"A1", "A2", "B2", "B9"} {
		id, err := book.GetCellStyle("清单", cell)
		require.NoError(t, err)
		style, err := book.GetStyle(id)
		require.NoError(t, err)
		require.Equal(t, 49, style.NumFmt, cell)
	}
	lists, err := book.GetDataValidations("清单")
	require.NoError(t, err)
	require.Len(t, lists, 1)
	require.Equal(t, "B2:B10", lists[0].Sqref)
	help := filetest.Rows(t, book, "填写说明")
	require.Equal(t, [][]string{{"这一栏"}, nil, {"说明"}}, help)
}

func TestAWideSheetIsPrintedOnSeveralPagesWithItsFirstColumn(t *testing.T) {
	t.Parallel()
	for columns, want := range map[int][]any{
		9:  {1, "'表'!$1:$1"},
		10: {2, "'表'!$A:$A,'表'!$1:$1"},
		18: {3, "'表'!$A:$A,'表'!$1:$1"},
	} {
		sheet := spreadsheet.Worksheet{
			Name:  "表",
			Heads: slices.Repeat([]any{"栏目"}, columns),
			Texts: slices.Repeat([]float64{20}, columns),
		}
		content, err := spreadsheet.Workbook("列表", []spreadsheet.Worksheet{sheet})
		require.NoError(t, err)
		book := filetest.OpenWorkbook(t, content)
		layout, err := book.GetPageLayout("表")
		require.NoError(t, err)
		require.Equal(t, want, []any{*layout.FitToWidth, book.GetDefinedName()[0].RefersTo})
	}
}

func TestAnExportHasDatesOnlyInItsDateColumnsAndNoFormula(t *testing.T) {
	t.Parallel()
	shown := [][]string{
		{"标题", "时间"},
		{"=1+1", "2026-10-12"},
		{"2026-10-12", "2026-10-12 12:00"},
		{"-1", "2026-10-12 23:59:59"},
		{"007", "待定"},
	}
	sheet := spreadsheet.Worksheet{Name: "表", Heads: []any{"标题", "时间"}}
	for _, row := range shown[1:] {
		sheet.Rows = append(sheet.Rows, []any{row[0], row[1]})
	}
	content, err := spreadsheet.Workbook("列表", []spreadsheet.Worksheet{sheet}, "时间")
	require.NoError(t, err)
	book := filetest.OpenWorkbook(t, content)
	require.Equal(t, shown, filetest.Rows(t, book, "表"))

	stored, err := book.GetRows("表", excelize.Options{RawCellValue: true})
	require.NoError(t, err)
	require.Equal(t, [][]string{{"=1+1", "46307"}, {"2026-10-12", "46307.5"}}, stored[1:3])
	kind, err := book.GetCellType("表", "A2")
	require.NoError(t, err)
	require.Equal(t, excelize.CellTypeInlineString, kind)
	id, err := book.GetCellStyle("表", "A2")
	require.NoError(t, err)
	style, err := book.GetStyle(id)
	require.NoError(t, err)
	require.Equal(t, 49, style.NumFmt, "it stays text when it is edited")
}
