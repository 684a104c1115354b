package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// displays starts the clock of something that is on display for a fortnight.
func displays(v *pollstest.Voting, clock string) calendar.Deadline {
	v.T.Helper()
	d, err := calendar.Official().Deadline(servertest.Monday,
		calendar.Within(calendar.Period{N: 15, Unit: calendar.Day}), nil)
	require.NoError(v.T, err)
	d.Ledger = nil // as recorded
	v.Record(servertest.PollNumber, procedure.ClockStarted, procedure.Clocked{Clock: clock, Title: "公示", Deadline: d})
	return d
}

// Without a roll the next step is to import one: publishing is refused with the reason, on the board
// and by the API alike.
func TestNothingIsPublishedBeforeThereIsARoll(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	task := w.Awaits(consent.Roll)
	b := board(w, "director")
	require.Equal(t, "导入清册", b.Next.Label)
	require.Equal(t, "/polls/"+servertest.PollNumber+"?tab=roll", b.Next.Link)
	require.Nil(t, b.Paper)
	require.Nil(t, board(w, "street").Next, "it is not his turn")
	publish := `{"action":"answer","answer":"publish"}`
	servertest.RefusedWith(t, w.As("director").Do(http.MethodPost, "/tasks/"+task+"/actions", publish), 409,
		ballot.CodeRoll)

	w.Enrol()
	b = board(w, "director")
	require.Equal(t, "预览并公示清册", b.Next.Label)
	require.Contains(t, b.Paper.Text, "12 张表决票，12 人、专有部分面积 960.00 平方米")
	require.Equal(t, 200, w.As("director").Do(http.MethodPost, "/tasks/"+task+"/actions", publish).Code)
}

// The notice is shown before it is published, with its days, the cost and who pays.
func TestTheNoticeIsShownBeforeItIsPublished(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	w.Awaits(consent.Scheme)
	b := board(w, "director")
	require.Equal(t, procedure.Submit, b.Paper.Answer)
	require.Equal(t, "槐荫社区居民委员会", b.Paper.Signed)
	for _, says := range []string{"预算 60 万元，从维修资金列支。", "00:00 至", "24:00。", "表决通知信"} {
		require.Contains(t, b.Paper.Text, says)
	}
}

// No letter and no ballot sheet leaves without the days on which people vote. A notice of before that did not name them
// is followed by the window.
func TestNothingIsPrintedWithoutDates(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	const sheets = "/polls/" + servertest.PollNumber + "/sheets/print"
	servertest.RefusedWith(t, w.As("director").Do(http.MethodGet, sheets, nil), 409, ballot.CodeRoll)
	w.Freeze()
	require.False(t, board(w, "director").May.Letters)
	servertest.RefusedWith(t, w.As("director").Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/letters", `{}`),
		409, ballot.CodeTerms)
	servertest.RefusedWith(t, w.As("director").Do(http.MethodGet, sheets, nil), 409, ballot.CodeTerms)

	d := displays(w, "notice")
	letters := servertest.Read[polls.Letters](t,
		w.As("director").Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/letters", `{}`))
	require.True(t, letters.Poll.Opens.Equal(d.Due))
	require.Equal(t, "2026-11-09", calendar.DateOf(voting.LastMoment(*letters.Poll.Closes)).String())
	printed := servertest.Read[polls.PrintSheets](t, w.As("director").Do(http.MethodGet, sheets, nil))
	require.Len(t, printed.Items, 12)
	require.True(t, printed.Poll.Opens.Equal(d.Due))
}

// TestWhoHasSeenTheRoll: looking is on record once a day, printing each time, and whoever may know the people sees it.
func TestWhoHasSeenTheRoll(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	const at = "/polls/" + servertest.PollNumber
	require.Empty(t, board(w, "director").Readings)
	for _, path := range []string{
		"/voters", "/voters?text=业主03", "/roll/lines", "/voters/0001/ballots", "/voters?print=true",
		"/voters?print=true&after=0003", "/voters?print=true", "/sheets/print?after=0003", "/sheets/print?after=0006",
	} {
		require.Equal(t, http.StatusOK, w.As("director").Do(http.MethodGet, at+path, nil).Code, path)
	}

	require.Equal(t, http.StatusOK, w.As("auditor").Do(http.MethodGet, at+"/voters", nil).Code)
	require.Equal(t, http.StatusForbidden, w.As("operator").Do(http.MethodGet, at+"/voters", nil).Code)
	var seen []string
	for _, r := range board(w, "street").Readings {
		seen = append(seen, r.Name+" "+r.What)
	}

	require.Equal(t, []string{"示例-褚一 查看名单", "示例-郑八 打印表决票", "示例-郑八 打印走访单", "示例-郑八 打印走访单", "示例-郑八 查看名单"}, seen)
	require.Empty(t, board(w, "operator").Readings)
}

// The way of the vote: what is done, where it stands, and its days.
func TestPath(t *testing.T) {
	t.Parallel()
	states := map[string]string{}
	for _, s := range board(pollstest.Opened(t), "director").Path {
		states[s.Key] = s.State
	}
	require.Equal(t, "now", states["vote"])
	require.Equal(t, "todo", states["result"])
	require.Equal(t, "done", states["display"])
}
