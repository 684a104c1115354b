package ballot_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// TestBroughtRolls reads rolls as property companies and communities have them: what a careful person reads in them.
func TestBroughtRolls(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]struct {
		good, heads int
		area        int64  // 0.01 m²
		blamed      []int  // rows
		notes       string // what the report says of the whole file
	}{
		"three-sheets.xlsx":       {good: 12, heads: 12, area: 96600, notes: "已读取 3 张工作表"},
		"cover-sheet.xlsx":        {good: 4, heads: 4, area: 32200, notes: "未识别到表头，未读取"},
		"hidden-rows.xlsx":        {good: 4, heads: 4, area: 32200, notes: "文件中有 2 行隐藏行"},
		"merged-developer.xlsx":   {good: 8, heads: 4, area: 65150},
		"merged-building.xlsx":    {good: 4, heads: 4, area: 32200},
		"codes-as-dates.xlsx":     {blamed: []int{2, 3, 4}},
		"rare-lost.csv":           {good: 3, heads: 3, area: 24150, blamed: []int{5, 6}},
		"title-rows.xlsx":         {good: 4, heads: 4, area: 32200, notes: "上方 2 行未读取"},
		"own-headings.xlsx":       {good: 4, heads: 4, area: 32200},
		"area-heading.xlsx":       {good: 4, heads: 4, area: 32200},
		"heading-line-break.xlsx": {good: 4, heads: 4, area: 32200},
		"semicolon.csv":           {good: 4, heads: 4, area: 32200},
		"tab-gbk.csv":             {good: 4, heads: 4, area: 32200},
		"tab-utf16.csv":           {good: 4, heads: 4, area: 32200},
		"co-owner-rows.xlsx":      {good: 3, heads: 3, area: 24150},
		"totals.xlsx":             {good: 4, heads: 4, area: 32200, notes: "合计行，未读取"},
		"areas.xlsx":              {good: 6, heads: 6, area: 152735, blamed: []int{8, 9, 10, 11, 12}, notes: "四舍五入"},
		"tab-after.csv":           {good: 3, heads: 3, area: 24150},
		"apostrophe.csv":          {good: 3, heads: 3, area: 24150},
		"equals-quote.csv":        {good: 3, heads: 3, area: 24150},
	} {
		content, err := os.ReadFile(filepath.Join("testdata", "brought", file))
		require.NoError(t, err)
		report := read(t, file, content, rules.ByOwner)
		assert.Zero(t, spreadsheet.CountUnanswered(report.Questions), file)
		assert.Len(t, report.Lines, want.good, "%s %v", file, report.Bad)

		var blamed []int
		for _, b := range report.Bad {
			blamed = append(blamed, b.Row)
		}
		assert.Equal(t, want.blamed, slices.Compact(blamed), "%s %v", file, report.Bad)

		if want.good == 0 {
			continue
		}

		voters, total, _, err := ballot.BuildVoters("CN-1", report.Lines, rules.RollOptions{
			Counting: rules.ByOwner,
			BuyerKey: rules.ExactSet,
		}, ballot.Secret{1})
		require.NoError(t, err, file)
		assert.Len(t, voters, want.heads, file)
		assert.Equal(t, want.area, total.Area, file)

		var notes strings.Builder
		for _, n := range report.Notes {
			notes.WriteString(n.Text + "\n")
		}
		assert.Contains(t, notes.String(), want.notes, file)
	}
}

// TestRowsOfSeveralSheets: a row of another sheet is named with its sheet.
func TestRowsOfSeveralSheets(t *testing.T) {
	t.Parallel()
	book := excelize.NewFile()
	for i, name := range []string{"1栋", "2栋"} {
		_, err := book.NewSheet(name)
		require.NoError(t, err)
		require.NoError(t, book.SetSheetRow(name, "A1", &[]string{"编号", "楼栋", "房号", "户代表"}))
		require.NoError(t, book.SetSheetRow(name, "A2", &[]string{"1-1-101", name, "101", "示例-甲"}))
		require.NoError(t, book.SetSheetRow(name, "A3", &[]string{fmt.Sprintf("%d-1-102", i+1), name, "102", "示例-乙"}))
	}
	report := read(t, "a.xlsx", saved(t, book), rules.ByHousehold)
	require.NoError(t, book.Close())
	require.Equal(t, []spreadsheet.BadLine{
		{Sheet: "2栋", Row: 2, Column: "编号", Value: "1-1-101", Why: "与工作表“1栋”第 2 行重复"},
	}, report.Bad)
}
