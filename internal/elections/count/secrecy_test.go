package count

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func TestAFailedBallotOfMobileBoxesAloneHasNoVotes(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	box := agreed(t, "东箱", counted(3, 3, map[string]int64{"甲": 3}))

	r, err := b.Count(nil, []Sheet{agreed(t, "会场", counted(20, 20, map[string]int64{"甲": 20})), box}, nil)
	require.NoError(t, err)
	require.Equal(t, rules.ElectionTooFew, r.Result.State)
	require.NotEmpty(t, r.Sheet.Offices)

	b = b.withDecision(elections.Decision{Measure: elections.VoidBox, Stations: []string{"会场"}})
	r, err = b.Count(nil, []Sheet{box}, nil)
	require.NoError(t, err)
	require.EqualValues(t, 3, r.Sheet.Returned)
	require.Empty(t, r.Sheet.Offices)
	require.Empty(t, r.Result.Offices)
}

func TestNoExplanationOfVotesIsPublishedBesideAMobileBox(t *testing.T) {
	t.Parallel()
	sheets := []Sheet{
		agreed(t, "会场", counted(70, 70, map[string]int64{"甲": 60})),
		agreed(t, "东箱", counted(3, 3, map[string]int64{"甲": 1})),
	}
	sheets[0].First.Explanation = "十张是空白票"
	sheets[1].First.Explanation = "两位老人没有选"

	r, err := hallAndBox(t).Count(nil, sheets, nil)

	require.NoError(t, err)
	require.Equal(t, []elections.Questioned{{Station: "会场", Doubts: []string{"各栏的票数须核对"}}}, r.Doubts)
}

func TestABoxThatIsMixedWithNoPapersCountsAsAlone(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	e := withBox(counted(0, 0, map[string]int64{"甲": 1}), 3)
	e.Explanation = "两位老人没有选"
	sheets := b.AddMixedBoxes(enterAtHall(t, b, e, e))

	r, err := b.Count(nil, sheets, nil)

	require.NoError(t, err)
	require.Equal(t, []elections.Questioned{{Station: "会场", Doubts: []string{"发出和收回的选票均为 0"}}}, r.Doubts)
	require.Empty(t, r.Sheet.Offices)
	require.False(t, b.mayUseVotes(sheets, "会场"))
	require.False(t, b.mayUseVotes(sheets, "东箱"))
}

func TestAResultWithoutVotesNamesNoWriteIn(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t).withDecision(elections.Decision{Measure: elections.VoidBox, Stations: []string{"会场"}})
	box := agreed(t, "东箱", counted(3, 3, map[string]int64{"甲": 2, "丙": 1}))
	box.First.Women = []string{"丙"}
	box.Second.Women = box.First.Women

	r, err := b.Count(nil, []Sheet{box}, nil)

	require.NoError(t, err)
	require.Empty(t, r.Sheet.Offices)
	require.Equal(t, b.Election.Women, r.Women)
}

func TestTheRemarkOnTooManyPapersQuotesNothingAboutAMobileBox(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	sheets := []Sheet{
		agreed(t, "会场", counted(70, 70, map[string]int64{"甲": 70})),
		agreed(t, "东箱", counted(3, 3, map[string]int64{"甲": 3})),
	}
	sheets[0].First.Explanation = "有别站的选民"
	sheets[1].First.Explanation = "三位老人都选了甲"

	require.Equal(t, "发出选票 3 张，在本站投票的小组仅有 2 名选民", b.DescribeExcess(sheets, "东箱", 2))
	require.Contains(t, b.DescribeExcess(sheets, "会场", 60), "有别站的选民")

	sheets[0] = agreed(t, "会场", counted(70, 70, map[string]int64{"甲": 60}))
	sheets[0].First.Explanation = "十张是空白票"
	require.NotContains(t, b.DescribeExcess(sheets, "会场", 60), "空白票")
}
