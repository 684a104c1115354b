package polls_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func readCaseAs(w *pollstest.Voting, login string) cases.CaseDetail {
	w.T.Helper()
	return servertest.ReadOK[cases.CaseDetail](
		w.T,
		w.As(login).Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil),
	)
}

func TestThoseWhoAnswerAnObjectionHearOfIt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		about, by, tab, told string
		begin                func(*testing.T, ...func(*ballot.Terms)) *pollstest.Voting
	}{
		{about: "roll", by: "street", tab: "roll", told: worker, begin: pollstest.Preparing},
		{about: "result", by: "witness", tab: "objections", told: string(directorsPost.Role), begin: pollstest.Opened},
	} {
		w := withClerk(c.begin(t))
		told := new(outbox)
		w.API.Messages = told
		body := map[string]string{"about": c.about, "who": "示例-业主甲", "text": "有人上门施压"}
		o := servertest.Read[ballot.Objection](t, w.As(c.by).Do(http.MethodPost, samplePollPath+"/objections", body))

		require.Len(t, told.list, 1)
		require.Equal(t, c.told, told.list[0].To.User+string(told.list[0].To.Role))
		for _, m := range told.list {
			require.Equal(t, []string{c.by}, m.Except)
			require.Equal(t, samplePollPath+"?tab="+c.tab, m.Page)
			require.NotRegexp(t, "业主甲|施压", fmt.Sprint(m))
		}

		waiting := procedure.MatterFact{Title: "异议", Text: "1 件待答复"}
		require.Contains(t, readCaseAs(w, "director").Matter.Facts, waiting)
		answer := w.As("director").Do(http.MethodPost, samplePollPath+"/objections/"+o.ID+"/answer",
			`{"answer":"不属实","upheld":false}`)
		servertest.Expect(t, 204, answer)
		require.NotContains(t, readCaseAs(w, "director").Matter.Facts, waiting)
	}
}

func TestThePageOfAnOpenVoteSaysWhereToComplain(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	require.Contains(t, w.Get("/gs/"+servertest.PollNumber).Body.String(), "对表决过程有异议的，可向")
}

func TestADisputedCountIsReportedAndDoesNotReadAsPassed(t *testing.T) {
	t.Parallel()
	w := passedVote(t)
	told := new(outbox)
	w.API.Messages = told

	dispute := pollactivities.Dispute{Number: servertest.PollNumber, By: "示例-监票", At: servertest.Monday}
	for range 2 {
		require.NoError(t, w.Activities.DisputePoll(t.Context(), dispute))
	}
	require.Len(t, told.list, 1)
	require.Equal(t, "XW-01", told.list[0].To.Unit)
	require.Equal(t, procedure.StreetOffice, told.list[0].To.Role)
	require.Equal(t, ballot.OutcomeDisputed, readRow(w).Outcome.Code)
	require.Contains(t, readCaseAs(w, "director").Matter.Facts[0].Text, "通过（有异议，待街道决定）")

	w.Answered(consent.Ruling, consent.Annul)
	require.NoError(t, w.Activities.VoidPoll(t.Context(), servertest.PollNumber))
	board := servertest.ReadOK[polls.Board](t, w.As("director").Do(http.MethodGet, samplePollPath, nil))
	require.Equal(t, "监票人对计票有异议。街道已决定：表决无效。", board.Contested)
	last := board.Path[len(board.Path)-1]
	require.Equal(t, []string{"表决无效", "done"}, []string{last.Title, last.State})
}

func TestTheStreetHearsOfDenialsOnceAndLearnsWhoPrintedTheCodes(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	run := ballot.LetterRun{By: "director", Name: "示例-打印人", First: "0001", Last: "0012", Letters: 12}
	run.At = servertest.Monday
	require.NoError(t, w.Polls.AddLetters(t.Context(), servertest.PollNumber, "", run))
	for _, no := range []string{"0001", "0002", "0003"} {
		w.Votes(no, ballot.Yes)
	}
	w.Counted()

	told := new(outbox)
	w.API.Messages = told
	street := procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}
	w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: consent.Ruling.Name, Round: 1, Holder: street})
	readBrief := func() string {
		return w.As("street").Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil).Body.String()
	}

	servertest.Expect(t, 204, recordCall(w, "witness", "0001", "voted"))
	require.Empty(t, told.list)
	require.NotContains(t, readBrief(), "示例-打印人")

	servertest.Expect(t, 204, recordCall(w, "witness", "0002", "denied"))
	servertest.Expect(t, 204, recordCall(w, "witness", "0003", "denied"))
	require.Len(t, told.list, 1)
	require.Equal(t, procedure.StreetOffice, told.list[0].To.Role)
	require.NotRegexp(t, "000[23]", told.list[0].Remark)
	require.Contains(t, readBrief(), "通知信由示例-打印人打印")
	require.Contains(t, readBrief(), "（有异议，待街道决定）")
}

func TestACountOrSettlementWithoutADeadlineIsStillChased(t *testing.T) {
	t.Parallel()
	for _, stage := range []procedure.Stage{consent.Count, consent.Settle} {
		w := pollstest.Opened(t)
		director := procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
		w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: stage.Name, Round: 1, Holder: director})
		isStalledAfter := func(days int) bool {
			items, err := w.Store.Reader().PastExpectedAt(t.Context(), servertest.Monday.AddDate(0, 0, days))
			require.NoError(t, err)
			return slices.ContainsFunc(items, func(i awaited.Item) bool { return i.Stage == stage.Name })
		}

		require.False(t, isStalledAfter(7), stage.Name)
		require.True(t, isStalledAfter(30), stage.Name)
	}
}
