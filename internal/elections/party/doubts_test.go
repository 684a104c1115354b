package party

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestImplausibleCountsWithoutAnExplanationRaiseADoubt(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)

	for says, m := range map[string]Meeting{
		"":           {Issued: 40, Returned: 39, Votes: votes(38, 36, 35, 5)},
		"发出选票仅 30 张": {Issued: 30, Returned: 30, Votes: votes(28, 26, 25, 10)},
		"仅收回 20 张":   {Issued: 40, Returned: 20, Votes: votes(18, 16, 15, 10), Fewer: 30},
		"赞成票合计仅 0 票": {Issued: 40, Returned: 40, Votes: votes(0, 0, 0, 0), Fewer: 30},
	} {
		m.Held = today
		m.Due = 40
		m.Present = 40
		f := Form{Version: versions.Latest(), Term: 5, Seats: 3, People: six[:4], Meeting: m}
		doubted := func() bool {
			found := Check(f, Assembly.Name, pack.Values(), today, State{})
			require.False(t, slices.ContainsFunc(found, func(f procedure.Finding) bool {
				return f.Level == procedure.Block
			}), says)
			return slices.ContainsFunc(found, func(f procedure.Finding) bool { return f.Doubt })
		}
		require.Equal(t, says != "", doubted(), says)
		f.Explanation = "已核对"
		require.False(t, doubted(), says)
		facts, err := f.Facts(rules.District{}, "槐荫社区", "0101")
		require.NoError(t, err)
		stage, subject := facts.ApprovalStage(Approval), facts.ApprovalSubject()
		require.Contains(t, subject, says)
		require.Equal(t, says != "", stage.Options[0].Opinion, says)
	}
}
