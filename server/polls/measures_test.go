package polls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// twelve is an open vote of twelve owners with 80 m² each, of whom some have voted.
func twelve(yes, no int64) pollStanding {
	weight := func(n int64) rules.Weight { return rules.Weight{Heads: n, Area: n * 8_000} }
	rule, _ := rules.FindConsentRule("cc278.special")
	return pollStanding{
		poll: ballot.Poll{
			Terms: ballot.Terms{Rule: rule, Options: rules.RollOptions{Counting: rules.ByOwner}},
			State: ballot.Open,
			All:   weight(12),
		},
		totals: rules.Totals{Counting: rules.ByOwner, All: weight(12), Yes: weight(yes), No: weight(no)},
	}
}

func (v pollStanding) tests(t *testing.T, measure int) []TestView {
	t.Helper()
	views, err := v.measures()
	require.NoError(t, err)
	return views[measure].Tests
}

// Each test stands in the words of the rule; while results are hidden, only those that ask who takes part.
func TestMeasures(t *testing.T) {
	t.Parallel()
	v := twelve(1, 1)
	views, err := v.measures()
	require.NoError(t, err)
	require.Len(t, views, 2)
	require.Equal(t, []string{"业主人数", "人", "专有部分面积", "平方米"}, []string{
		views[0].Title, views[0].Unit, views[1].Title, views[1].Unit,
	})
	heads := views[0].Tests
	require.Len(t, heads, 2)
	heads[0].Key, heads[1].Key = "", ""
	require.Equal(t, []TestView{
		{Title: "参与／全体", Quorum: true, Shown: "2/12，16.66%", Ratio: "2/3 以上", Needed: "8 人", Least: 8},
		{Title: "同意／参与", Shown: "1/2，50.00%", Ratio: "3/4 以上", Needed: "2 人", Least: 2},
	}, heads)
	require.Equal(t, "160.00/960.00，16.66%", views[1].Tests[0].Shown)
	require.True(t, twelve(9, 0).tests(t, 0)[1].Met)

	v.poll.Hidden = true
	require.Len(t, v.tests(t, 0), 1)
	require.True(t, v.tests(t, 0)[0].Quorum)
	v.poll.State = ballot.Closed
	require.Len(t, v.tests(t, 0), 2)

	nobody := twelve(0, 0).tests(t, 0)[1]
	require.Empty(t, nobody.Needed, "there is nobody to compare with")
	require.Zero(t, nobody.Least)
}

// Whom the silent follow is known at the close: until then they are counted with nobody.
func TestMeasures_SilentFollow(t *testing.T) {
	t.Parallel()
	v := twelve(2, 0)
	v.poll.Rule.Silent = rules.SilentFollows
	require.Equal(t, "2/12，16.66%", v.tests(t, 0)[0].Shown)
	v.poll.State = ballot.Closed
	require.Equal(t, "12/12，100.00%", v.tests(t, 0)[0].Shown)
}

func TestMayVote(t *testing.T) {
	t.Parallel()
	closes := time.Date(2026, 9, 22, 0, 0, 0, 0, time.UTC)
	before := closes.Add(-time.Second)
	by := func(c ballot.Channel) []ballot.Receipt { return []ballot.Receipt{{Channel: c}} }
	p := ballot.Poll{State: ballot.Open, Closes: &closes, Terms: ballot.Terms{Revisable: true}}
	require.True(t, mayVote(p, before, nil))
	require.True(t, mayVote(p, before, by(ballot.Web)))
	require.False(t, mayVote(p, before, by(ballot.Paper)), "a ballot on paper stands")
	require.True(t, mayVote(p, before, by(ballot.Door)), "nobody else has the last word at somebody's door")
	require.False(t, mayVote(p, closes, nil))
	p.Revisable = false
	require.False(t, mayVote(p, before, by(ballot.Web)))
	p.State = ballot.Closed
	require.False(t, mayVote(p, before, nil))
}
