package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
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
	sheet := buildChoicesSheet(p, ballot.Review{}, []ballot.Voter{
		{No: "0001", Choice: ballot.Yes, Channel: ballot.Paper, Signed: true},
		{No: "0002", Signed: true},
		{No: "0003", Uncounted: ballot.UncountedAside},
	}, []ballot.Arrival{{Voter: "0001", IsByProxy: true}}, nil)

	require.NotContains(t, sheet.Heads, areaHead)
	require.Equal(t, []any{"同意", "纸质（受托代投）"}, sheet.Rows[0][6:8])
	require.Equal(t, []any{"未表决", "", "", "已签收或已打开投票页，计入弃权"}, sheet.Rows[1][6:])
	require.Equal(t, []any{"交票未计入", "", "", ""}, sheet.Rows[2][6:])
	require.Contains(t, sheet.Rows, []any{"注", "本次表决已作废，无表决结果。"})
}

func TestTheRemarkSaysWhyABallotDoesNotCountOrHasReplacedAnother(t *testing.T) {
	t.Parallel()
	unsigned := ballot.PaperBallot{State: ballot.PaperAside, Aside: &ballot.Aside{Reason: "未签名"}}
	reentered := ballot.PaperBallot{State: ballot.PaperCounted, Earlier: []ballot.EarlierPaper{{Counted: true}}}
	second := ballot.Voter{Choice: ballot.Yes, Channel: ballot.Paper, N: 2}
	for want, c := range map[string]struct {
		voter ballot.Voter
		paper ballot.PaperBallot
	}{
		"": {voter: ballot.Voter{Choice: ballot.Yes, Channel: ballot.Paper, N: 1}},
		"所交表决票未计入：未签名；按规则计入多数意见":      {voter: ballot.Voter{Uncounted: ballot.UncountedAside}, paper: unsigned},
		"所交表决票未计入：未经两人录入一致；按规则计入多数意见": {voter: ballot.Voter{Uncounted: ballot.UncountedWaiting}},
		"此前已在网上投票，以纸质票为准":             {voter: second},
		"经两人重新录入，以重新录入的为准":            {voter: second, paper: reentered},
	} {
		require.Equal(t, want, writeRemark(c.voter, c.paper, rules.SilentFollows, ""))
	}
}
