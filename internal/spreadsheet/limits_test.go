package spreadsheet_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// It measures the allocations of the process, so it does not run in parallel.
func TestAFileOfSeparatorsIsRefusedInLittleMemory(t *testing.T) {
	const size = 10 << 20
	for name, c := range map[string]struct {
		line, why string
		most      uint64
	}{
		"commas":         {",", "列数过多", 3 * size},
		"one word":       {"a", "", 15 * size},
		"lines of them":  {strings.Repeat(",", 999) + "\n", "", 3 * size},
		"far right cell": {strings.Repeat(",", 62) + "a\n", "文件过大", 15 * size},
	} {
		content := []byte(strings.Repeat(c.line, size/len(c.line)))
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := spreadsheet.Read(t.Context(), "a.csv", content, homes, nil)
		runtime.ReadMemStats(&after)
		require.ErrorContains(t, err, c.why, name)
		require.Less(t, after.TotalAlloc-before.TotalAlloc, c.most, name)
	}

	padded, err := spreadsheet.Read(t.Context(), "a.csv",
		[]byte(strings.ReplaceAll(clean, "\n", strings.Repeat(",", 1000)+"\n")), homes, nil)
	require.NoError(t, err, "a spreadsheet writes the empty columns that were once formatted")
	require.Len(t, padded.Rows, 2)
}

// homesFile returns a file with so many homes among titles, blank lines, repeated headings, a row with only its
// number, and a total.
func homesFile(t *testing.T, name string, count int) []byte {
	t.Helper()
	const heads = "序号,楼栋,房号,建筑面积,用途,业主姓名\n"
	text := "业主清册\n\n" + heads
	for n := range count {
		text += fmt.Sprintf("%d,1,%d,80,住宅,示例-甲\n", n+1, 101+n)
		if n == 1 {
			text += "\n小计,,,160\n" + heads
		}
	}

	text += "9999\n合计,,,800\n制表人：示例-乙\n"
	if name == "a.csv" {
		return []byte(text)
	}
	var rows [][]any
	for line := range strings.SplitSeq(text, "\n") {
		rows = append(rows, slicex.Map(strings.Split(line, ","), func(cell string) any { return cell }))
	}

	content, err := spreadsheet.Workbook("清册", []spreadsheet.Worksheet{{Name: "清册", Heads: rows[0], Rows: rows[1:]}})
	require.NoError(t, err)
	return content
}

func TestOnlyDataCountsTowardsTheLimitOfRows(t *testing.T) {
	t.Parallel()
	spec := homes
	spec.Limits.Rows = 10
	for _, name := range []string{"a.csv", "a.xlsx"} {
		full, err := spreadsheet.Read(t.Context(), name, homesFile(t, name, 10), spec, nil)
		require.NoError(t, err)
		require.Len(t, full.Rows, 10)
		for _, count := range []int{11, 1100} {
			_, err = spreadsheet.Read(t.Context(), name, homesFile(t, name, count), spec, nil)
			require.ErrorContains(t, err, "最多 10 行")
			require.NotRegexp(t, "MB|CSV", err.Error())
		}
	}
}

func TestTooManyRowsAreRefusedBeforeAnyQuestion(t *testing.T) {
	t.Parallel()
	content := []byte("楼栋,建筑面积,用途,业主姓名,业主姓名\n1,80,住宅,陈一,林二\n2,80,住宅,周三,吴四\n")
	require.Empty(t, read(t, "a.csv", content, nil).Rows, "no row is read until the column of names is chosen")
	spec := homes
	spec.Limits.Rows = 1
	_, err := spreadsheet.Read(t.Context(), "a.csv", content, spec, nil)
	require.ErrorContains(t, err, "行数过多")
}

func TestALargeFileIsToldOnlyOfItsSize(t *testing.T) {
	t.Parallel()
	content := make([]byte, homes.Limits.File+1)
	for name, advisesCSV := range map[string]bool{"a.csv": false, "a.xlsx": true} {
		_, err := spreadsheet.Read(t.Context(), name, content, homes, nil)
		require.ErrorContains(t, err, "最多 10 MB")
		require.NotRegexp(t, "行|解压", err.Error())
		require.Equal(t, advisesCSV, strings.Contains(err.Error(), "CSV"))
	}
}
