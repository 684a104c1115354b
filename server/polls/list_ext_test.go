package polls_test

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// TestListOfVotes: a vote is listed for whoever sees its case, with its turnout, its chance and its next step,
// and for nobody else.
func TestListOfVotes(t *testing.T) {
	t.Parallel()
	list := func(w *pollstest.Voting, login, query string) []polls.PollRow {
		return servertest.Read[record.Page[polls.PollRow]](t,
			w.As(login).Do(http.MethodGet, "/polls?limit=20"+query, nil)).Items
	}
	w := pollstest.VoteWorld(t)
	for _, login := range []string{"street2", "stranger", "member"} {
		require.Empty(t, list(w, login, ""), login)
	}
	for _, login := range []string{"operator", "street", "director"} {
		require.Len(t, list(w, login, "&state=open&unit=XW-01&text=听雨"), 1, login)
	}
	for _, query := range []string{"&state=final", "&unit=XW-02", "&text=车库"} {
		require.Empty(t, list(w, "operator", query), query)
	}
	row := list(w, "director", "")[0]
	require.Equal(t, []string{servertest.PollNumber, "听雨花园外墙改造", "听雨花园", "槐荫社区", "业主"}, []string{
		row.Number, row.Title, row.Estate, row.UnitName, row.Counting,
	})
	require.Equal(t, []int64{2, 12}, []int64{row.Turnout.Ballots, row.Turnout.Voters})
	require.Equal(t, "16.66%", row.Turnout.HeadsPercent)
	require.Equal(t, polls.PollNext{
		Title: "投票",
		Who:   "业主",
		Day:   "2026-09-22",
		State: procedure.Running,
		Left:  &wording.TimeLeft{Text: "剩余 1 日", Tone: wording.ToneYellow},
	}, row.Next)
	require.Equal(t, row.Next.Left, board(w, "director").Left, "the board has the same figure")
	require.Equal(t, "open", row.Prospects.Chance)
	servertest.RefusedWithin(t, w.As("director").Do(http.MethodGet, "/polls?state=cats", nil), 422, "input.choice")

	w.Counted()
	due := time.Date(2026, 9, 25, 0, 0, 0, 0, calendar.Zone)
	w.OpenTask(servertest.PollNumber, procedure.Opened{
		Stage:  consent.Count.Name,
		Title:  consent.Count.Title,
		Due:    &due,
		Day:    "2026-09-24",
		Holder: procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector, RoleName: "社区主任"},
	})
	row = list(w, "director", "")[0]
	require.Equal(t, []string{"over", "初步统计结果：不成立"}, []string{row.Prospects.Chance, row.Result})
	require.Equal(t, []string{"计票", "2026-09-24", "剩余 2 日"}, []string{row.Next.Title, row.Next.Day, row.Next.Left.Text})

	// What is hidden is hidden here too: this vote fails, and the list does not tell.
	for hidden, chance := range map[bool]string{false: "fails", true: "open"} {
		w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Hidden = hidden })
		for _, no := range []string{"0001", "0002", "0003", "0004"} {
			w.Votes(no, ballot.No)
		}
		require.Equal(t, chance, list(w, "director", "")[0].Prospects.Chance)
	}
}

// TestWhoSeesTheFilesOfABallot: who took them; then whoever may know who is on the roll, once the results are open.
func TestWhoSeesTheFilesOfABallot(t *testing.T) {
	t.Parallel()
	for _, hidden := range []bool{false, true} {
		w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Hidden = hidden })
		w.Uploads("mandate", "application/pdf", "director")
		see := func(login string) int { return w.As(login).Do(http.MethodGet, "/attachments/p1", nil).Code }

		cast := func() polls.BallotView {
			return servertest.Read[record.Page[polls.BallotView]](t,
				w.As("street").Do(http.MethodGet, "/polls/"+servertest.PollNumber+"/voters/0006/ballots", nil)).Items[0]
		}
		require.Equal(t, 404, see("street"), "loose")

		n := "/polls/" + servertest.PollNumber + "/door"
		r := w.As("director").Do(http.MethodPost, n,
			`{"voter":"0006","choice":"no","files":["p1","mandate"],"proxy":"0002","witness":"示例-周六"}`)
		require.Equal(t, 200, r.Code, r.Body.String())
		servertest.Expect(t, 200,
			w.As("street").Do(http.MethodPost, n, `{"voter":"0006","choice":"no","proxy":"0002"}`))
		b := cast()
		require.Equal(t, []string{"示例-郑八", "示例-周六", "0002"}, []string{b.By, b.Second, b.Proxy},
			"who entered it shows no choice")

		may := map[string]int{
			"director": 200,
			"street":   200,
			"auditor":  200,
			"operator": 404,
			"street2":  404,
			"stranger": 404,
		}

		if hidden {
			require.Empty(t, b.Files)
			require.Equal(t, []int{200, 404, 404}, []int{see("director"), see("street"), see("auditor")},
				"only who took it")
			w.Ends()
			b = cast()
		}

		require.Equal(t, "票.jpg", b.Files[0].Name)
		for login, want := range may {
			require.Equal(t, want, see(login), login)
		}
	}
}

// forgetful cannot keep who took letters out.
type forgetful struct{ polls.Store }

func (forgetful) AddLetters(context.Context, string, string, ballot.LetterRun) error {
	return errors.New("disk")
}

// TestLettersAreKept: who took codes out is on the board, and no code goes out unless it is kept.
func TestLettersAreKept(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	n := "/polls/" + servertest.PollNumber
	require.Empty(t, board(w, "director").Letters)
	require.Equal(t, 200,
		w.As("director").Do(http.MethodPost, n+"/letters", `{"building":"1","silent":true,"limit":4}`).Code)
	want := ballot.LetterRun{
		N:        1,
		By:       "director",
		Name:     "示例-郑八",
		At:       servertest.Monday.UTC(),
		Building: "1",
		Silent:   true,
		First:    "0003",
		Last:     "0006",
		Letters:  4,
	}
	for _, login := range []string{"director", "auditor"} {
		runs := board(w, login).Letters
		require.Len(t, runs, 1)
		runs[0].At = runs[0].At.UTC()
		require.Equal(t, want, runs[0])
	}
	require.Empty(t, board(w, "operator").Letters)
	require.Equal(t, 200, w.As("director").Do(http.MethodPost, n+"/letters", `{"building":"9"}`).Code)
	require.Len(t, board(w, "director").Letters, 1, "nobody lives there")

	w.API.Store = forgetful{w.Polls}
	r := w.As("director").Do(http.MethodPost, n+"/letters", `{}`)
	servertest.RefusedWith(t, r, 500, "server.fault")
	require.NotContains(t, r.Body.String(), codeOf(w, "0003"))
}
