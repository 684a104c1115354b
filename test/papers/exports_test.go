//go:build drill

package papers

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/table"
)

func TestDrillPapersOfWideExports(t *testing.T) {
	const leastPoints = 6.5
	sheets := []table.Sheet{
		{Name: "合同", Texts: []float64{18, 30, 24, 30, 12, 12, 14, 14, 14}},
		{Name: "办件", Texts: []float64{18, 40, 16, 10, 12, 16, 28, 12, 16, 22, 18, 12, 17, 17, 40}},
		{Name: "表决", Texts: []float64{18, 40, 16, 22, 18, 28, 14, 12, 12, 10, 10, 10, 10, 12, 20, 48, 16, 22, 12}},
	}
	for i, s := range sheets {
		row := slices.Repeat([]any{"听雨花园外墙保温改造"}, len(s.Texts))
		row[0] = "甲"
		sheets[i].Heads = slices.Repeat([]any{"栏目"}, len(s.Texts))
		sheets[i].Rows = [][]any{row}
	}
	content, err := table.Workbook("列表", sheets)
	require.NoError(t, err)
	dir := t.ArtifactDir()
	path := save(t, dir, "export.xlsx", content)
	for i, page := range printWithLibreOffice(t, dir, []string{path})[0] {
		first := slices.IndexFunc(page.Words, func(w box) bool { return w.Text == "甲" })
		require.NotEqual(t, -1, first, "page %d lacks the first column", i+1)
		size := page.Words[first].Right - page.Words[first].Left // a Chinese character is as wide as its size
		t.Logf("page %d is set in %.1f points", i+1, size)
		assert.GreaterOrEqual(t, size, leastPoints, "page %d", i+1)
		var text strings.Builder
		for _, w := range page.Words {
			text.WriteString(w.Text)
		}
		assert.Equal(t, strings.Count(text.String(), "听"), strings.Count(text.String(), "造"), "page %d cuts texts off", i+1)
	}
}
