package polls_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

func TestPageSaysHowToVote(t *testing.T) {
	t.Parallel()
	top := func(w *pollstest.Voting) string {
		before, _, found := strings.Cut(w.Get("/gs/"+servertest.PollNumber).Body.String(), "<h2>表决事项")
		require.True(t, found)
		return before
	}

	open := pollstest.Opened(t)
	for _, shown := range []string{
		"如何投票", "请在2026年9月22日（周二） 10:00前", `href="/v"`, "纸质票", "上门收票", "委托他人", "补领",
	} {
		require.Contains(t, top(open), shown)
	}
	require.NotContains(t, top(pollstest.Opened(t, func(terms *ballot.Terms) { terms.Proxies = 0 })), "委托他人")

	open.Ends()
	require.NotContains(t, top(open), "如何投票")
	require.NotContains(t, top(pollstest.Preparing(t)), "如何投票")

	elsewhere := top(pollstest.Elsewhere(t))
	require.Contains(t, elsewhere, "本次表决在市业主电子投票平台进行")
	require.NotContains(t, elsewhere, "如何投票")
}
