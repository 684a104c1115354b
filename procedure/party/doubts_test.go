package party

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/rules"
)

func TestImplausibleCountsNeedAnExplanation(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	for says, m := range map[string]Meeting{
		"":            {Issued: 40, Returned: 39, Votes: votes(38, 36, 35, 5)},
		"发出选票只有 30 张": {Issued: 30, Returned: 30, Votes: votes(28, 26, 25, 10)},
		"只收回 20 张":    {Issued: 40, Returned: 20, Votes: votes(18, 16, 15, 10), Fewer: 30},
		"赞成票合计只有 0 票": {Issued: 40, Returned: 40, Votes: votes(0, 0, 0, 0), Fewer: 30},
	} {
		m.Held, m.Due, m.Present = today, 40, 40
		f := Form{Term: 5, Seats: 3, People: six[:4], Meeting: m}
		blocked := func() bool {
			return slices.ContainsFunc(Check(f, Assembly.Name, pack.Values(), today, History{}), func(found procedure.Finding) bool {
				return found.Level == procedure.Block
			})
		}
		require.Equal(t, says != "", blocked(), says)
		f.Explanation = "已核对"
		require.False(t, blocked(), says)
		facts, err := f.Facts(rules.District{}, "槐荫社区", "0101")
		require.NoError(t, err)
		stage, subject := facts.Approving()
		require.Contains(t, subject, says)
		require.Equal(t, says != "", stage.Options[0].Opinion, says)
	}
}
