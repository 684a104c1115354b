package polls_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

func TestAReplacedBallotHasNoNumberOnTheList(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	first := w.Votes("0001", ballot.No)
	other := w.Votes("0002", ballot.No)
	last := w.Votes("0001", ballot.Yes)
	check := func(r ballot.Receipt) string {
		return w.Get("/gs/" + servertest.PollNumber + "?receipt=" + r.Tracker).Body.String()
	}
	const replaced = "已被此后提交的表决票替代"
	require.NotContains(t, check(first), replaced,
		"whoever has taken the receipt cannot press the voter to change back")

	w.Counted()
	require.Contains(t, check(first), replaced)
	require.NotContains(t, check(first), ballot.ListedAs(first.Leaf))
	for _, counted := range []ballot.Receipt{other, last} {
		require.NotContains(t, check(counted), replaced)
		require.Contains(t, check(counted), ballot.ListedAs(counted.Leaf))
	}
}

func TestTheBallotPaperStatesTheWorkAndItsCost(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Effect, terms.Cost = "改建北门车棚", "18万元" })
	text := printedText(w, "director", "sheets", "")
	require.Contains(t, text, "改建北门车棚")
	require.Contains(t, text, "18万元")
}

func TestThePageOfAVoteElsewhereStatesNoRulesOfThisPlatform(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t, func(terms *ballot.Terms) { terms.Platform, terms.Extension = "市投票平台", 10 })
	w.Freeze()
	page := w.Get("/gs/" + servertest.PollNumber).Body.String()
	require.Contains(t, page, "在市投票平台表决")
	for _, untrue := range []string{"尚未确定", "尚未开始", "可更改", "委托", "延长一次", "回执", "检查点"} {
		require.NotContains(t, page, untrue)
	}
}
