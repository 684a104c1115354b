package polls_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	pollapi "gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func TestTheListOfVisitsNamesBallotsThatWereHandedIn(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	handInUncounted(w)

	r := w.As("director").Do(http.MethodGet, pollPath+"/voters?limit=5", nil)
	voters := servertest.Read[record.Page[pollapi.VoterView]](t, r).Items
	require.Equal(t, []ballot.Uncounted{"", "", ballot.UncountedAside, ballot.UncountedWaiting, ""},
		slicex.Map(voters, func(v pollapi.VoterView) ballot.Uncounted { return v.Uncounted }))

	text := printedText(w, "director", "visits", "")
	require.Equal(t, 1, strings.Count(text, "已交票，未计入"))
	require.Equal(t, 1, strings.Count(text, "已交票，待复录"))
}

func TestABallotStatesItsRuleForSpoiledBallots(t *testing.T) {
	t.Parallel()
	text := printedText(pollstest.Opened(t), "director", "sheets", "")
	require.Contains(t, text, polls.SpoiledRuleText)
	require.NotContains(t, text, "无效票")

	text = printedText(pollstest.Opened(t, pollstest.InVersion(2)), "director", "sheets", "")
	require.Contains(t, text, "限选一项，在方框内打「√」；多选、不选或涂改无法辨认的，为无效票。")
	require.NotContains(t, text, polls.SpoiledRuleText)
}
