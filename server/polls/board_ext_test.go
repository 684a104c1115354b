package polls_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func board(v *pollstest.Voting, login string) polls.Board {
	v.T.Helper()
	return servertest.Read[polls.Board](v.T, v.As(login).Do(http.MethodGet, "/polls/"+servertest.PollNumber, nil))
}

func TestBoard(t *testing.T) {
	t.Parallel()
	b := board(pollstest.VoteWorld(t), "director")
	require.Equal(t, "16.66%", b.Turnout.HeadsPercent, "rounded down")
	require.Equal(t, "16.66%", b.Turnout.AreaPercent)
	require.Equal(t, rules.Weight{Heads: 2, Area: 16_000}, b.Turnout.Cast)
	require.Equal(t, []int64{1, 1, 0}, []int64{b.Channels[0].Ballots, b.Channels[1].Ballots, b.Channels[2].Ballots})

	one := rules.Weight{Heads: 1, Area: 8_000}
	require.Equal(t, rules.Totals{
		Counting: rules.ByOwner,
		All:      rules.Weight{Heads: 12, Area: 96_000},
		Yes:      one,
		No:       one,
	}, *b.Totals)
	require.Equal(t, int64(2), b.Checkpoint.Size)
	require.Contains(t, b.Notice, "3/4")
}

// TestCertaintyOnlyOfFinalBallots: a forecast is certain only where no ballot that was cast can still change. A web
// ballot can, though it may not be replaced on the web: paper replaces it by the signed list.
func TestCertaintyOnlyOfFinalBallots(t *testing.T) {
	t.Parallel()
	final := func(terms *ballot.Terms) { terms.Revisable = false }
	revisable := pollstest.Opened(t)
	web := pollstest.Opened(t, final)
	paper := pollstest.Opened(t, final)
	for _, no := range []string{"0001", "0002", "0003", "0004"} {
		revisable.Votes(no, ballot.No)
		web.Votes(no, ballot.No)
		paper.Hands(no, ballot.No)
	}

	for name, c := range map[string]struct {
		w       *pollstest.Voting
		certain bool
	}{"revisable": {revisable, false}, "a web ballot counts": {web, false}, "paper": {paper, true}} {
		f := board(c.w, "director").Forecast
		require.Equal(t, rules.WillFail, f.Prospect, name)
		require.Equal(t, c.certain, f.Certain, name)
	}

	revisable.Ends()
	require.True(t, board(revisable, "director").Forecast.Certain, "after the close nothing changes")
}

// TestHiddenResults: while results are hidden nobody learns how anybody voted, on any route. After the close everything
// is shown: the control.
func TestHiddenResults(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Hidden = true })
	receipts, err := w.Polls.Ballots(t.Context(), servertest.PollNumber, "0001")
	require.NoError(t, err)
	n := "/polls/" + servertest.PollNumber
	b := board(w, "director")
	require.Nil(t, b.Totals)
	require.Nil(t, b.Forecast)
	require.Equal(t, rules.Weight{Heads: 2, Area: 16_000}, b.Cells[0].Cast, "turnout is no result")
	require.Equal(t, [3]rules.Weight{}, [3]rules.Weight{b.Cells[0].Yes, b.Cells[0].No, b.Cells[0].Abstain})
	shown := func() string {
		var all strings.Builder
		for _, path := range []string{n, n + "/voters", n + "/voters/0001/ballots", n + "/sheets"} {
			r := w.As("director").Do(http.MethodGet, path, nil)
			require.Equal(t, 200, r.Code)
			all.WriteString(r.Body.String())
		}
		return all.String()
	}
	telling := []string{`"choice":"yes"`, `"choice":"no"`, "choice yes", receipts[0].Tracker}
	for _, what := range telling {
		require.NotContains(t, shown(), what)
	}
	voters := servertest.Read[record.Page[polls.VoterView]](t, w.As("director").Do(http.MethodGet, n+"/voters", nil))
	require.True(t, voters.Items[0].Voted)
	require.False(t, voters.Items[2].Voted)

	w.Ends()
	for _, what := range telling {
		require.Contains(t, shown(), what)
	}
	require.NotNil(t, board(w, "director").Totals)

	// Whoever can end a vote before its close does not look into it by that.
	void := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Hidden = true })
	require.NoError(t, void.Polls.VoidPoll(t.Context(), servertest.PollNumber))
	w = void
	require.Nil(t, board(w, "director").Totals)
	for _, what := range telling {
		require.NotContains(t, shown(), what)
	}
}
