package tables

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// gridOf returns the table whose rows are separated by semicolons, and whose cells by commas.
func gridOf(text string) (g grid) {
	for row := range strings.SplitSeq(text, ";") {
		g = append(g, strings.Split(row, ","))
	}
	return g
}

func TestANoteMarksTheRowsThatItRefersTo(t *testing.T) {
	t.Parallel()
	i := importers["owners"]
	homes := gridOf(
		"序号,楼栋,单元,房号,建筑面积,业主;1,1号楼,2,301,80㎡,陈一;2*,1号楼,2,302,80㎡,林二;3,2号楼,1,301,80㎡,周三、郑五;4,2号楼,1,302※,80㎡,吴四",
	)
	for note, want := range map[string][]int{
		"注：序号带*的已被征收": {3}, "注：带※的已被征收": {5}, "注：2号楼301为物业用房": {4}, "注：二号楼1单元301、302室为物业用房": {4, 5},
		"注：十二号楼301另议": nil, "注：1-2-301另议": {2}, "注：郑五的房屋已被征收": {4}, "注：共301户，2026-09-01核对，面积单位为㎡": nil, "填表人：陈一": nil,
	} {
		for place, f := range map[string]file{
			"below": append(slices.Clone(homes), []string{note}).xlsx(t),
			"sheet": workbook(t, []string{"清册", "说明"}, homes, grid{{"情况说明"}, {note}}),
		} {
			got := i.readWith(t, f, nil)
			require.Empty(t, got.Questions, "%s %s", place, note)
			require.Equal(t, want, got.doubtfulRows(), "%s %s", place, note)
		}
	}

	f := append(slices.Clone(homes), []string{"注：2号楼301为物业用房"}).xlsx(t)
	require.Equal(t, []string{"陈一", "林二", "吴四"}, i.answered(t, f, "~none").subjects)
}

func TestNamingTheColumnsOfASheetRaisesNoQuestion(t *testing.T) {
	t.Parallel()
	i := importers["owners"]
	f := workbook(t, []string{"业主", "Sheet2"}, gridOf("云杉花园业主清册;楼栋,房号,业主,建筑面积;1,101,陈一,80;1,102,林二,80"),
		gridOf("LD,FH,XM,MJ;2,101,周三,80;2,102,吴四,80"))
	first, answers := i.readWith(t, f, nil), map[string]string{}
	for at, c := range first.Grid.Sheets[1].Columns {
		answers[c.ID] = first.Grid.Sheets[0].Columns[at].Meaning
	}
	got := i.readWith(t, f, answers)
	require.Empty(t, got.Questions)
	require.Empty(t, got.Doubts)
	require.Equal(t, subjects, got.subjects)
}

func TestAbsentNumbersAreStatedOnce(t *testing.T) {
	t.Parallel()
	f := workbook(t, []string{"第1组", "第2组"}, gridOf("姓名,出生年月,住址;陈一,1950.1,1-101"), gridOf("姓名,出生年月,住址;林二,1951.2,2-101"))
	got, statements := importers["voters"].readWith(t, f, nil), 0
	for _, q := range got.Assumed {
		require.NotEqual(t, "证件号码", q.Column)
	}
	for _, n := range got.Notes {
		if strings.Contains(n.Text, "证件号码") { // one note may name it twice
			statements++
		}
	}
	require.Equal(t, 1, statements)
	require.Equal(t, subjects[:2], got.subjects)
}
