package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

func TestTheWarningOfANewDisplayNamesTheLinesAndItsGround(t *testing.T) {
	t.Parallel()
	sold := ballot.RollChange{Changed: []string{"7-1-302"}, MaxLines: 2, LacksObjection: true}
	require.Equal(t, "与公示的清册相比，更改 1 行（7-1-302）。", describeRollChange(sold))
	require.NotContains(t, describeRestartGround(sold, ballot.Resident, true), "无需重新公示")

	sold.AwaitsAnswer = true
	require.Contains(t, describeRestartGround(sold, ballot.Resident, true), "请先答复并采纳")
	require.Contains(t, describeRestartGround(sold, ballot.Resident, false), "每次更正都须重新公示")
	require.Contains(t, describeRestartGround(sold, ballot.Owners278, false), "公示满 15 日")

	sold.Added = []string{"1", "2", "3", "4", "5", "6"}
	require.Contains(t, describeRollChange(sold), "新增 6 行（1、2、3、4、5 等）")
	require.Contains(t, describeRestartGround(sold, ballot.Resident, true), "超过 2 行")

	sold.Removed = []string{"7-1-101"}
	require.Contains(t, describeRestartGround(sold, ballot.Resident, true), "被删除")
}
