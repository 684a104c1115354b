package tables

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/electorate"
	"gongzhi/rules"
)

// TestFiles reads files that were once misread or refused. Each is named after its importer.
func TestFiles(t *testing.T) {
	t.Parallel()
	const four, three = "4 heads, 320 of 320 m²", "3 heads, 320 of 320 m²"
	files := map[string]struct {
		answers, total string
		bad            []int
		subject        string // one that must be there
	}{
		"p02a-households.xlsx": {total: "4 heads, 0 of 0 m²"},
		"p02b-list.xlsx":       {total: "duty assist negative"},
		"p02c-owners.xlsx":     {total: four},
		"p03a-list.xlsx":       {answers: "负面 负面 负面 none", total: "negative negative negative"},
		"p03b-list.xlsx":       {total: "negative negative negative", subject: "要求社区协助填报企业清单"},
		"p03c-list.xlsx":       {answers: "负面", total: "duty negative"},
		"p04a-owners.xlsx":     {answers: "keep yes", total: three},
		"p04b-voters.xlsx":     {answers: "fix", total: "4 voters in 1 groups", bad: []int{6}},
		"p05a-owners.xlsx":     {answers: "none not:2", total: three},
		"p05b-owners.xlsx":     {answers: "keep fix", total: "3 heads, 240 of 240 m²", bad: []int{3}, subject: "示例陈一"},
		"p05c-households.xlsx": {answers: "none none none none none", total: "1 heads, 0 of 0 m²"},
		"p05d-voters.xlsx":     {answers: "none none none", total: "1 voters in 1 groups"},
		"p06a-owners.xlsx":     {answers: "none", total: "3 heads, 240 of 240 m²"},
		"p06b-owners.xlsx":     {answers: "none", total: four, subject: "示例褚七"},
		"p07a-owners.xlsx":     {total: four},
		"p07b-owners.csv":      {total: four},
		"p08a-owners.xlsx":     {total: "4 heads, 320 of 359 m²"},
		"p08b-voters.xlsx":     {total: "4 voters in 1 groups"},
		"p09a-owners.xlsx":     {total: four, subject: "示例陈一+示例冯六"},
		"p09b-voters.xlsx":     {total: "8 voters in 1 groups"},
		"p09c-households.xlsx": {total: "4 heads, 0 of 0 m²"},
		"p09d-residents.xlsx":  {total: "3 heads, 0 of 0 m²"},
		"p09e-owners.xlsx":     {total: "4 heads, 320 of 346 m²"},
		"p09f-staff.xlsx":      {total: "2026-10-01 to 2027-09-30"},
		"p10a-contract.xlsx":   {total: "100,000.00, in advance 30,000.00"},
		"p10b-contract.xlsx":   {total: "100,000.00, in advance 30,000.00", subject: "审核评估"},
		"p10c-contract.xlsx":   {total: "100,000.00, in advance 30,000.00"},
		"p10d-contract.xlsx":   {total: "1,234.56, in advance 0.00"},
		"p11a-voters.xlsx":     {total: "3 voters in 1 groups", bad: []int{2}},
		"p11b-voters.xlsx":     {total: "4 voters in 1 groups"},
		"p11c-delegates.xlsx":  {total: "3 voters in 1 groups", bad: []int{3}},
		"p11d-staff.xlsx":      {}, // both posts are vacant
		"p12a-voters.xlsx":     {total: "4 voters in 1 groups"},
		"p12b-voters.xlsx":     {total: "4 voters in 1 groups"},
		"p13a-owners.xlsx":     {total: four},
		"p13b-voters.xlsx":     {total: "4 voters in 1 groups"},
		"p13c-voters.xlsx":     {answers: "none", total: "3 voters in 1 groups"},
		"p13d-households.xlsx": {total: "4 heads, 0 of 0 m²"},
		"p13e-owners.xls":      {total: four},
		"p14-households.xlsx":  {total: "2 heads, 0 of 0 m²"},

		"p107b-households.xlsx": {answers: "none", total: "4 heads, 0 of 0 m²"},
		"p108a-voters.xlsx":     {answers: "none none", total: "4 voters in 1 groups"},
		"p108b-voters.xlsx":     {answers: "none", total: "4 voters in 1 groups"},
		"p108c-voters.xlsx":     {answers: "not:0", total: "4 voters in 1 groups"},
		"p108d-voters.xlsx":     {answers: "keep none none", total: "4 voters in 1 groups"},
		"p108e-owners.xlsx":     {total: "3 heads, 560 of 560 m²", bad: []int{4}},
		"p109a-owners.xlsx":     {answers: "no", total: "3 heads, 240 of 240 m²"},
		"p109b-owners.xlsx":     {answers: "each no yes", total: three},
		"p110a-residents.xlsx":  {answers: "column:户主姓名 rows rows", total: "7 heads, 0 of 0 m²", subject: "徐建国"},
		"p110b-owners.xlsx":     {answers: "column:建筑面积（平方米）", total: "4 heads, 330 of 330 m²"},
		"p111-households.xlsx":  {total: "72 heads, 0 of 0 m²"},
		"p113a-owners.xlsx":     {total: "4 heads, 372 of 372 m²"},
		"p113b-voters.xlsx":     {total: "4 voters in 1 groups"},
	}

	for _, name := range slices.Sorted(maps.Keys(files)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, who, _ := strings.Cut(strings.TrimSuffix(name, filepath.Ext(name)), "-")
			want := files[name]
			got := importers[who].answered(t, load(t, name), strings.Fields(want.answers)...)
			require.Equal(t, want.bad, got.badRows(), "%+v", got.Bad)
			require.Equal(t, want.total, got.total, "%+v", got.Summary)
			if want.subject != "" {
				require.Contains(t, got.subjects, want.subject)
			}
		})
	}
}

func load(t *testing.T, path string) file {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("testdata", path))
	require.NoError(t, err)
	return file{filepath.Base(path), content}
}

// Of a street's workbook, each community imports its own sheet.
func TestSheetsOfOtherCommunities(t *testing.T) {
	t.Parallel()
	f := load(t, "p107a-voters.xlsx")
	for community, voters := range map[string]int{"潮声社区": 4, "灯塔社区": 3} {
		o := electorate.Occasion{
			Day:       calendar.Date{Year: 2026, Month: 11, Day: 22},
			Mode:      rules.AllVoters,
			Community: community,
		}
		asked, err := electorate.Read(t.Context(), f.name, f.content, o)
		require.NoError(t, err)
		require.Len(t, asked.Questions, 1)
		o.Answers = map[string]string{asked.Questions[0].ID: "none"}
		got, err := electorate.Read(t.Context(), f.name, f.content, o)
		require.NoError(t, err)
		require.Len(t, got.Voters, voters)
		require.Equal(t, 7-voters, got.LeftRows)
	}
}
