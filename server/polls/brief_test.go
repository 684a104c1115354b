package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func TestTheResultOfABriefAddsUpToTheRoll(t *testing.T) {
	t.Parallel()
	homes := func(n int64) rules.Weight { return rules.Weight{Heads: n, Area: n * 80_00} }
	totals := rules.Totals{All: homes(48), Yes: homes(37), No: homes(2), Abstain: homes(2)}
	readRows := func(r ballot.Result) [][]string {
		var b hook.Brief
		addResult(&b, r)
		return slicex.Map(b.Tables[len(b.Tables)-1].Rows, func(row hook.BriefRow) []string { return row.Cells })
	}

	poll := ballot.Poll{Result: &ballot.Result{Totals: totals}}
	require.Equal(t, [][]string{
		{"同意", "37", "2,960.00"},
		{"不同意", "2", "160.00"},
		{"弃权", "2", "160.00"},
		{"未表决", "7", "560.00"},
		{"清册总数", "48", "3,840.00"},
	}, readRows(*poll.Result))

	poll.WithholdAreas = true
	require.Equal(t,
		[][]string{{"同意", "37"}, {"不同意", "2"}, {"弃权", "2"}, {"未表决", "7"}, {"清册总数", "48"}},
		readRows(*poll.PublicResult()))
}
