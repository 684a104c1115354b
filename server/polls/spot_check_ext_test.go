package polls_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	pollapi "gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func readSpotCheck(w *pollstest.Voting, by string) pollapi.SpotCheckView {
	w.T.Helper()
	return servertest.ReadOK[pollapi.SpotCheckView](w.T, w.As(by).Do(http.MethodGet, samplePollPath+"/spot-check", nil))
}

func recordCall(w *pollstest.Voting, by, no, answer string) *httptest.ResponseRecorder {
	return w.As(by).Do(http.MethodPost, samplePollPath+"/spot-check", map[string]string{"voter": no, "answer": answer})
}

// TestWitnessFindsForgedBallots: in the last hour the organiser votes for three silent households, for one of them
// with a reissued code. The witness is given all three, and their denial takes the result to the street.
func TestWitnessFindsForgedBallots(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	require.NoError(t, w.Activities.ExtendPoll(t.Context(), pollactivities.Window{
		Number: servertest.PollNumber,
		N:      1,
		Closes: servertest.Monday.AddDate(0, 0, 3),
	}))
	for _, no := range []string{"0001", "0002", "0003", "0004", "0005", "0006", "0007", "0008"} {
		w.Votes(no, ballot.Yes)
	}
	servertest.Expect(t, 200, castWith(w, codeOf(w, "0009"), "no", w.Votes("0009", ballot.Yes).Tracker))
	w.Hands("0001", ballot.No)

	w.Later(71 * time.Hour)
	forged := map[string]string{"0010": codeOf(w, "0010"), "0011": codeOf(w, "0011"), "0012": reissueCode(w, "0012")}
	for _, code := range forged {
		servertest.Expect(t, 200, castWith(w, code, "yes", ""))
	}
	w.Counted()

	check := readSpotCheck(w, "witness")
	require.Equal(t, ballot.WebFigures{Web: 11, Changed: 1, NewCode: 1, LastDay: 3, Replaced: []string{"0001"}},
		check.WebFigures)
	require.True(t, check.MayRecord)
	require.Len(t, check.Calls, ballot.MaxCalls)
	require.Empty(t, readSpotCheck(w, "director").Calls, "the organiser does not learn who is asked")
	servertest.RefusedWith(t, recordCall(w, "director", "0010", "voted"), 403, "poll.forbidden")
	servertest.RefusedWith(t, recordCall(w, "witness", "0001", "voted"), 404, ballot.CodeCall)

	w.Counted()
	require.Equal(t, check.Calls, readSpotCheck(w, "auditor").Calls, "another count makes no other draw")

	for _, call := range check.Calls {
		answer := "voted"
		if forged[call.Voter] != "" {
			answer = "denied"
		} else if call.Voter == "0009" {
			answer = "unreached"
		}
		servertest.Expect(t, 204, recordCall(w, "witness", call.Voter, answer))
	}
	servertest.Expect(t, 204, recordCall(w, "witness", "0010", "denied"))
	servertest.RefusedWith(t, recordCall(w, "witness", "0010", "voted"), 409, ballot.CodeCall)

	denials, err := w.Polls.Objections(t.Context(), servertest.PollNumber, "result")
	require.NoError(t, err)
	require.Len(t, denials, len(forged))
	for _, denial := range denials {
		require.NotRegexp(t, "001[012]", denial.ID, "those who may not know the voter can read the id")
	}

	const told = "系统随机抽取 10 名网上投票人，监票人已询问 9 名，其中 3 名否认曾投票"
	tally, err := w.Activities.CountPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Contains(t, tally.ForNotice(), told)
	require.Contains(t, w.Client().Do(http.MethodGet, "/public"+samplePollPath, nil).Body.String(),
		`"calls":{"drawn":10,"asked":9,"denied":3}`)
	require.Contains(t, w.Get("/gs/"+servertest.PollNumber).Body.String(), "3 名网上投票人否认曾投票。票数不作更改，结果是否有效须由街道决定")

	finished, err := w.Activities.FinishPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Contains(t, finished.Why, "请报街道决定")
	require.NoError(t,
		ballot.CheckPrecondition(t.Context(), w.Polls, servertest.PollNumber, polls.OnUpheldObjection, time.Time{}))
	requireRecount(w)
}

func TestWhoPrintedCodesAsksNobody(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	run := ballot.LetterRun{By: "witness", First: "0001", Last: "0001", Letters: 1, At: servertest.Monday}
	require.NoError(t, w.Polls.AddLetters(t.Context(), servertest.PollNumber, "", run))
	w.Counted()

	check := readSpotCheck(w, "witness")
	require.Empty(t, check.Calls)
	require.NotEmpty(t, check.Barred)
	servertest.RefusedWith(t, recordCall(w, "witness", "0001", "voted"), 403, "poll.had_codes")
}

func TestFinalResultTakesNoCall(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	w.Counted()
	require.NoError(t, w.Polls.FinishPoll(t.Context(), servertest.PollNumber))
	servertest.RefusedWith(t, recordCall(w, "witness", "0001", "denied"), 409, ballot.CodeCall)
}
