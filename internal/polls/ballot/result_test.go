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
	require.Contains(t, poll.PublicResult().Tally().ForNotice(), "不同意 2 人、210.00 平方米；弃权 1 人、")
	poll.WithholdAreas = true
	require.Contains(t, poll.PublicResult().Tally().ForNotice(),
		"其中：同意 5 人；不同意 2 人；弃权 1 人；未表决 1 人、100.00 平方米。\n")
}

func TestTheMarksExplainBallotsThatAreInNoPart(t *testing.T) {
	t.Parallel()
	r := Result{SetAside: 1, Uncounted: &UncountedWeight{All: rules.Weight{Heads: 1}}}
	require.Equal(t, "共有 1 张纸质票未计入，均已注明原因", r.Marks())
	r.SetAside = 2
	require.Equal(t, "共有 2 张纸质票未计入，均已注明原因，其中 1 张的表决人另有表决票已计入", r.Marks())
}

func TestThePartsOfAResultAddUpToTheRoll(t *testing.T) {
	t.Parallel()
	homes := func(n int64) rules.Weight { return rules.Weight{Heads: n, Area: n * 80_00} }
	totals := rules.Totals{All: homes(48), Yes: homes(30), No: homes(4), Abstain: homes(2), Signed: homes(4)}
	uncounted := &UncountedWeight{All: homes(3), Signed: homes(1)}

	for _, row := range []struct {
		silent    rules.Silent
		uncounted *UncountedWeight
		want      map[string]int64
	}{
		{silent: rules.SilentAbsent, want: map[string]int64{"未表决或交票未计入": 12}},
		{silent: rules.SilentAbsent, uncounted: uncounted, want: map[string]int64{"交票未计入": 3, "未表决": 9}},
		{silent: rules.SilentAbstains, uncounted: uncounted, want: map[string]int64{
			"已签收或已打开投票页而未表决，计入弃权":   3,
			"已签收或已打开投票页而交票未计入，计入弃权": 1,
			"交票未计入": 2,
			"未表决":   6,
		}},
		{silent: rules.SilentFollows, uncounted: uncounted, want: map[string]int64{
			"交票未计入，按规则计入多数意见": 3,
			"未表决，按规则计入多数意见":   9,
		}},
	} {
		result := Result{Totals: totals, SetAside: 4, Uncounted: row.uncounted}
		result.Verdict.Silent = row.silent
		for _, withholds := range []bool{false, true} {
			poll := Poll{Result: &result}
			poll.WithholdAreas = withholds
			got := map[string]int64{}
			for _, part := range poll.PublicResult().Parts()[3:] {
				got[part.Name] = part.Weight.Heads
				require.Equal(t, homes(part.Weight.Heads), part.Weight)
			}
			require.Equal(t, row.want, got)
		}
	}
}
