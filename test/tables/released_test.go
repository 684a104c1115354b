package tables

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestAnswersOfTheFourthRelease sends the IDs and answers of the release a58e6f1, with which nothing was open.
func TestAnswersOfTheFourthRelease(t *testing.T) {
	t.Parallel()
	homes := gridOf("楼栋,房号,用途,建筑面积,业主;1,101,住宅,80,陈一;1,102,住宅,80,林二")
	for name, c := range map[string]struct {
		who          string
		file         file
		answers      map[string]string
		entries, bad int
	}{
		"a value that is no longer marked": {
			who:     "voters",
			file:    votersWith("资格审查", "不合格", "合格", 2).csv(t),
			answers: map[string]string{"6639fa4cfc095730b308152d": "none"},
			entries: 2,
		},
		"a remembered heading on an unrelated sheet": {
			who:     "owners",
			file:    workbook(t, []string{"清册", "统计"}, homes, gridOf("所在楼,户数;1,2;2,0")),
			answers: map[string]string{"9c3c7264564826705bd8abb7": "楼栋"},
			entries: 2,
		},
		"a wording with a digit": {
			who:     "owners",
			file:    append(homes[:3:3], []string{"1", "103", "B1车位", "13", "周三"}).csv(t),
			entries: 2,
			bad:     1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := importers[c.who].readWith(t, c.file, c.answers)
			require.Empty(t, got.Questions)
			require.Len(t, got.entries, c.entries)
			require.Len(t, got.Bad, c.bad)
		})
	}
}
