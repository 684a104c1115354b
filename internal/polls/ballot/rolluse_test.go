package ballot_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// TestUses takes the usual words for what counts alike, and asks once for each word of which only a person knows
// whether it has a vote.
func TestUses(t *testing.T) {
	t.Parallel()
	for word, use := range map[string]rules.UnitUse{
		"商住":   rules.NonResidential,
		"商住两用": rules.NonResidential,
		"公寓":   rules.Residential,
		"人防车位": rules.Parking,
	} {
		report := brought(t, rules.ByOwner, "", owned("0001", "用途", word))
		require.Empty(t, report.Questions, word)
		require.Len(t, report.Lines, 1, word)
		assert.Equal(t, use, report.Lines[0].Use, word)
	}
	for _, word := range []string{"储藏室", "储藏间", "阁楼", "地下室", "杂物间", "其他"} {
		rows := []row{owned("0001"), owned("0002", "用途", word), owned("0003", "用途", word)}
		open := brought(t, rules.ByOwner, "", rows...)
		require.Len(t, open.Questions, 1, word)
		assert.Contains(t, open.Questions[0].Text, "第 3 行的用途为“"+word+"”")
		for answer, use := range map[string]rules.UnitUse{
			"非住宅": rules.NonResidential,
			"住宅":  rules.Residential,
			"车位":  rules.Parking,
		} {
			report := brought(t, rules.ByOwner, answer, rows...)
			require.Empty(t, report.Bad, word)
			require.Len(t, report.Lines, 3, word)
			assert.Equal(t, use, report.Lines[2].Use, word)
		}

		report := brought(t, rules.ByOwner, "none", rows...)
		require.Empty(t, report.Bad, word)
		assert.Len(t, report.Lines, 1, word)
		assert.Equal(t, 1, report.Rows, word)
		require.Len(t, report.Left, 2, word)
		assert.Equal(t, "用途是“"+word+"”", report.Left[0].Why)
	}
}
