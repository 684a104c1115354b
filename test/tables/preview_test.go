package tables

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

// readWith reads a file with the changes that were made in its preview.
func (i importer) readWith(t *testing.T, f file, changes map[string]string) result {
	t.Helper()
	got, err := i.read(f.name, f.content, changes)
	require.NoError(t, err)
	return got
}

func states(s spreadsheet.GridSheet) (all []string) {
	for _, r := range s.Rows {
		all = append(all, r.State)
	}
	return all
}

// eachImporter runs a test for every importer, with what that reads from its clean table.
func eachImporter(t *testing.T, test func(t *testing.T, i importer, clean result)) {
	t.Parallel()
	for who, i := range importers {
		t.Run(who, func(t *testing.T) { test(t, i, i.answered(t, i.clean().csv(t))) })
	}
}

func TestCellIsCorrectedInPlace(t *testing.T) {
	eachImporter(t, func(t *testing.T, i importer, clean result) {
		f := withBanners(i, i.clean().set(2, i.subject, "#REF!")).xlsx(t)
		sheet := i.readWith(t, f, nil).Grid.Sheets[0]
		require.Equal(t, []string{"good", "bad", "good", "good"}, states(sheet))
		require.NotContains(t, fmt.Sprint(sheet), card(1), "identity numbers are masked")
		row := sheet.Rows[1]
		require.Equal(t, sheet.Columns[i.subject].Key, row.Marks[0].Column)

		changes := map[string]string{row.ID + ":" + row.Marks[0].Column: subjects[1]}
		got := i.readWith(t, f, changes)
		require.Equal(t, clean.entries, got.entries)
		require.Equal(t, row.ID, got.Grid.Sheets[0].Rows[1].ID)
		require.Empty(t, got.Remembered(), "no cell is stored for the next file")

		other := withBanners(i, i.clean().set(2, i.subject, "郑五")).xlsx(t)
		require.Contains(t, i.readWith(t, other, changes).subjects, "郑五",
			"the correction is not applied to another row")
	})
}

func TestRowAndSheetAreTakenOut(t *testing.T) {
	eachImporter(t, func(t *testing.T, i importer, clean result) {
		g := i.clean().with("备注", "", "已注销", "", "")
		f := workbook(t, []string{"东", "西"}, g[:4], grid{g[0], g[4]})
		first := i.readWith(t, f, nil)
		require.Equal(t, []string{"good", "doubt", "good"}, states(first.Grid.Sheets[0]))
		got := i.readWith(t, f, map[string]string{
			first.Grid.Sheets[0].Rows[1].ID: spreadsheet.NotImported,
			first.Grid.Sheets[1].ID:         spreadsheet.NotImported,
		})
		require.Empty(t, got.Questions, "nothing is asked about a row that is out")
		require.Equal(t, []string{clean.entries[0], clean.entries[2]}, got.entries)
		require.Equal(t, []string{"good", "left", "good"}, states(got.Grid.Sheets[0]))
		require.Len(t, got.Grid.Sheets, 2)
	})
}

func TestColumnsAreNamedAndRemembered(t *testing.T) {
	eachImporter(t, func(t *testing.T, i importer, clean result) {
		unknown := func() grid {
			g := i.clean()
			for at := range g[0] {
				g[0][at] = "栏目" + string([]rune("甲乙丙丁戊己庚")[at])
			}
			return g
		}
		changes := map[string]string{}
		for at, c := range i.readWith(t, unknown().csv(t), nil).Grid.Sheets[0].Columns {
			changes[c.ID] = clean.Grid.Sheets[0].Columns[at].Meaning
		}
		got := i.readWith(t, unknown().csv(t), changes)
		require.Equal(t, clean.entries, got.entries)

		next := unknown().with("特长", "初中", "高中", "本科", "初中")
		for _, row := range next {
			slices.Reverse(row)
		}
		require.Equal(t, clean.entries, i.readWith(t, next.csv(t), got.Remembered()).entries,
			"also with other columns, in another order")
	})
}

func TestChosenMeaningReplacesTheHeading(t *testing.T) {
	t.Parallel()
	i := importers["owners"]
	f := i.clean().with("丈量", "81", "81", "81", "81").csv(t)
	columns := i.readWith(t, f, nil).Grid.Sheets[0].Columns
	got := i.readWith(t, f, map[string]string{columns[7].ID: columns[3].Meaning})
	require.Empty(t, got.Questions)
	require.Equal(t, "4 heads, 324 of 324 m²", got.total)
	require.Equal(t, spreadsheet.NotImported, got.Grid.Sheets[0].Columns[3].Meaning)
}

// A value for which the file has no column is entered in one that the preview adds.
func TestMissingValueIsEntered(t *testing.T) {
	t.Parallel()
	i := importers["voters"]
	f := i.clean().set(2, i.word, "社区工作者").csv(t)
	sheet := i.readWith(t, f, nil).Grid.Sheets[0]
	added := sheet.Columns[len(sheet.Columns)-1]
	require.Equal(t, "到社区工作日期", added.Head)
	got := i.readWith(t, f, map[string]string{sheet.Rows[1].ID + ":" + added.Key: "2020-01-06"})
	require.Equal(t, subjects, slices.SortedFunc(slices.Values(got.subjects), func(a, b string) int {
		return slices.Index(subjects, a) - slices.Index(subjects, b)
	}))
	require.Contains(t, got.Grid.Sheets[0].Rows[1].Cells, "2020-01-06")
}

func TestCorrectionOfAMergedCellHoldsForItsRows(t *testing.T) {
	t.Parallel()
	i := importers["households"]
	f := i.clean().set(2, 0, up).set(3, 0, up).xlsx(t)
	got := i.readWith(t, f, map[string]string{i.readWith(t, f, nil).Grid.Sheets[0].Rows[0].ID + ":A": "7"})
	var buildings []string
	for _, r := range got.Grid.Sheets[0].Rows {
		buildings = append(buildings, r.Cells[0])
	}
	require.Equal(t, []string{"7", "7", "7", "1"}, buildings)
}

func TestLargeTableListsItsMarkedRows(t *testing.T) {
	t.Parallel()
	g := grid{{"楼栋", "房号", "户主"}}
	for n := range 1500 {
		g = append(g, []string{fmt.Sprint(n), "101", "陈一"})
	}
	sheet := importers["households"].readWith(t, g.set(1400, 2, "待定").csv(t), nil).Grid.Sheets[0]
	require.Equal(t, 1500, sheet.Total)
	require.Len(t, sheet.Rows, 1001)
	require.Equal(t, 1401, sheet.Rows[1000].Row)
}

// The kind of a list is not remembered: the three lists of a district have the same headings.
func TestKindOfAListIsAskedForEachFile(t *testing.T) {
	t.Parallel()
	got := importers["list"].answered(t, grid{{"序号", "事项"}, {"1", "调解纠纷"}}.csv(t), "all:职责")
	require.Empty(t, got.Remembered())
}

func TestSubtotalsLeaveOutARemovedRow(t *testing.T) {
	t.Parallel()
	for _, who := range []string{"voters", "staff"} {
		i := importers[who]
		f := i.clean().csv(t)
		removed := map[string]string{i.readWith(t, f, nil).Grid.Sheets[0].Rows[1].ID: spreadsheet.NotImported}
		count := 0
		for _, group := range i.readWith(t, f, removed).Subtotals.Groups {
			require.NotEmpty(t, group.Name, who)
			count += group.Count
		}
		require.Equal(t, 3, count, who)
	}
}
