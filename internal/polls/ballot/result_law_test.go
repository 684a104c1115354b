package ballot

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// judgedResult returns the result of a vote in which all take part, and each owner has 90 m².
func judgedResult(t *testing.T, rule string, counting rules.Counting, yes, no int64) Result {
	t.Helper()
	weigh := func(heads int64) rules.Weight {
		if counting != rules.ByOwner {
			return rules.Weight{Heads: heads}
		}
		return rules.Weight{Heads: heads, Area: heads * 90_00}
	}
	totals := rules.Totals{Counting: counting, All: weigh(yes + no), Yes: weigh(yes), No: weigh(no)}

	found, err := rules.FindConsentRule(rule)
	require.NoError(t, err)
	verdict, err := rules.Judge(found, totals)
	require.NoError(t, err)
	return Result{Totals: totals, Verdict: verdict}
}

func TestAResultThatMissesArticle278SaysSo(t *testing.T) {
	t.Parallel()
	lift := judgedResult(t, "lift.two_thirds_heads", rules.ByOwner, 8, 4)
	require.Contains(t, lift.Tally().ForNotice(), "通过：同意 8/12 人。本次表决的人数和面积未达到《民法典》第二百七十八条")
	require.Contains(t, lift.Headline(), "但未达到《民法典》")

	households := judgedResult(t, "seed75.of_all", rules.ByHousehold, 9, 3)
	require.Contains(t, households.Tally().ForNotice(), "须另行组织业主表决")
	require.False(t, households.MissesArt278())

	for _, silent := range []Result{
		judgedResult(t, "lift.two_thirds_heads", rules.ByOwner, 9, 3),
		judgedResult(t, "lift.two_thirds_heads", rules.ByOwner, 7, 5),
		judgedResult(t, "seed75.of_all", rules.ByHousehold, 8, 4),
		judgedResult(t, "lift.cc278", rules.ByOwner, 9, 3),
	} {
		require.NotContains(t, silent.Tally().ForNotice()+silent.Headline(), "民法典")
	}
}

func TestANoticeGivesTheRequiredShareOfEachTest(t *testing.T) {
	t.Parallel()
	notice := judgedResult(t, "cc278.ordinary", rules.ByOwner, 6, 6).Tally().ForNotice()
	require.Contains(t, notice, "参与 12/12 人，达到规定比例（2/3 以上）")
	require.Contains(t, notice, "同意 6/12 人，未达到规定比例（超过 1/2）")
}
