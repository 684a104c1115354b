package ballot_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/rules"
)

// What is written is read back as the same roll.
func TestRollFile_IsReadBack(t *testing.T) {
	t.Parallel()
	for c, lines := range map[rules.Counting][]ballot.Line{
		rules.ByOwner:     demorolls.TingyuRoll(),
		rules.ByHousehold: demorolls.HuaiyinHouseholds(),
	} {
		content, err := ballot.RollFile(lines, c)
		require.NoError(t, err)
		report, err := ballot.ReadRoll(t.Context(), "清册.csv", content, ballot.Occasion{Counting: c},
			ballot.DefaultLimits())
		require.NoError(t, err)
		require.Empty(t, report.Bad)
		require.Equal(t, ballot.Fingerprint(lines), ballot.Fingerprint(report.Lines))
	}
}
