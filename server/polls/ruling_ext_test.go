package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
	"gongzhi/verify"
)

// passedVote returns a counted vote in which nine of twelve owners have agreed.
func passedVote(t *testing.T) *pollstest.Voting {
	t.Helper()
	w := pollstest.Opened(t)
	for _, no := range []string{"0001", "0002", "0003", "0004", "0005", "0006", "0007", "0008", "0009"} {
		w.Votes(no, ballot.Yes)
	}
	w.Counted()
	return w
}

func TestOnlyARulingMakesAResultFinalAgainstAnUpheldObjection(t *testing.T) {
	t.Parallel()
	w := passedVote(t)
	c, path := w.As("director"), "/polls/"+servertest.PollNumber+"/objections"
	o := servertest.Read[ballot.Objection](t,
		c.Do(http.MethodPost, path, `{"about":"result","who":"示例-业主甲","text":"票录错了"}`))
	finished, err := w.Activities.FinishRuledPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Contains(t, finished.Why, "未答复")

	const pending = "是否有效须由街道决定"
	readPage := func() string { return w.Get("/gs/" + servertest.PollNumber).Body.String() }
	require.NotContains(t, readPage(), pending)

	require.Equal(t, 204, c.Do(http.MethodPost, path+"/"+o.ID+"/answer", `{"answer":"属实","upheld":true}`).Code)
	require.Contains(t, readPage(), pending)
	finished, err = w.Activities.FinishPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Contains(t, finished.Why, "报街道")

	finished, err = w.Activities.FinishRuledPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Empty(t, finished.Why)
	poll, err := w.Polls.Poll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Equal(t, ballot.Final, poll.State)
	require.NotContains(t, readPage(), pending)
}

func TestAVoidVoteReadsAsVoidAndCanStillBeRecounted(t *testing.T) {
	t.Parallel()
	const number = servertest.PollNumber
	w := passedVote(t)
	require.NoError(t, w.Activities.VoidPoll(t.Context(), number))
	c := w.As("director")

	row := servertest.Read[record.Page[polls.PollRow]](t, c.Do(http.MethodGet, "/polls", nil)).Items[0]
	require.Equal(t, "表决无效", row.Result)
	require.False(t, row.Passed)
	require.Equal(t, "表决无效",
		servertest.Read[cases.CaseDetail](t, c.Do(http.MethodGet, "/cases/"+number, nil)).Matter.Facts[0].Text)

	page := w.Get("/gs/" + number).Body.String()
	require.Contains(t, page, `<p class="result">表决无效`)
	require.NotContains(t, page, `<p class="result">通过`)
	require.Contains(t, w.Get("/gs/"+number+"/ballots").Body.String(), "本次表决无效")
	require.NotContains(t, w.Get("/gs/"+number+"/ballots").Body.String(), "予以替代")
	require.Contains(t, filetest.Rows(t, filetest.OpenWorkbook(t, download(t, c, choicesPath)), "说明"),
		[]string{"计票结果", "表决无效"})

	report, err := verify.Verify(w.Get("/api/v1/public/polls/" + number + "/export").Body)
	require.NoError(t, err)
	require.True(t, report.OK(), "%+v", report.Checks)
	require.True(t, report.Void)
	require.EqualValues(t, 9, report.Totals.Yes.Heads)
}
