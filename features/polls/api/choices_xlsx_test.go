package api

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/rules"
)

func TestTheTableOfChoicesHasALimit(t *testing.T) {
	t.Parallel()
	require.NoError(t, checkChoiceTable(ballot.Poll{State: ballot.Final, Voters: maxTableVoters}))

	err := checkChoiceTable(ballot.Poll{State: ballot.Final, Voters: maxTableVoters + 1})
	require.EqualValues(t, "export.many", procedure.AsError(err).Code)
}

func TestAHouseholdsTableHasNoAreasAndSaysHowSilenceCounts(t *testing.T) {
	t.Parallel()
	p := ballot.Poll{State: ballot.Void, Result: &ballot.Result{Verdict: rules.Verdict{Silent: rules.SilentAbstains}}}
	p.Options.Counting = rules.ByHousehold
	sheet := buildChoicesSheet(p, []ballot.Voter{
		{No: "0001", Choice: ballot.Yes, Channel: ballot.Paper, Signed: true},
		{No: "0002", Signed: true},
		{No: "0003", Uncounted: ballot.UncountedAside},
	}, []ballot.Arrival{{Voter: "0001", IsByProxy: true}})

	require.NotContains(t, sheet.Heads, areaHead)
	require.Equal(t, []any{"同意", "纸质（受托代投）"}, sheet.Rows[0][6:8])
	require.Equal(t, []any{"未表决", "", "", "已签收或已打开投票页，计入弃权"}, sheet.Rows[1][6:])
	require.Equal(t, []any{"交票未计入", "", "", ""}, sheet.Rows[2][6:])
	require.Contains(t, sheet.Rows, []any{"注", "本次表决已作废。"})
}
