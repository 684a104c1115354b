package ballot

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestANoticeGivesEveryChoiceWithoutWithheldAreas(t *testing.T) {
	t.Parallel()
	totals := rules.Totals{
		Counting: rules.ByOwner,
		All:      rules.Weight{Heads: 9, Area: 900_00},
		Yes:      rules.Weight{Heads: 5, Area: 500_00},
		No:       rules.Weight{Heads: 2, Area: 210_00},
		Abstain:  rules.Weight{Heads: 1, Area: 90_00},
	}
	poll := Poll{Result: &Result{Totals: totals}}
	require.Contains(t, poll.PublicResult().Tally().ForNotice(), "不同意 2 人、专有部分面积 210.00 平方米；弃权 1 人、")
	poll.WithholdAreas = true
	require.Equal(t, "同意 5 人；不同意 2 人；弃权 1 人", poll.PublicResult().Tally().Choices)
}
