package polls_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/verify"
)

func typeSheet(w *pollstest.Voting, by, no, choice, again string) *httptest.ResponseRecorder {
	body := map[string]string{"voter": no, "choice": choice, "again": again}
	return w.As(by).Do(http.MethodPost, samplePollPath+"/sheets", body)
}

func countSheets(w *pollstest.Voting) ballot.PaperCounts {
	w.T.Helper()
	counts, err := w.Polls.PaperCounts(w.T.Context(), servertest.PollNumber)
	require.NoError(w.T, err)
	return counts
}

// requireRecount verifies the public export, and that it holds the ballots of the trackers.
func requireRecount(w *pollstest.Voting, trackers ...string) {
	w.T.Helper()
	get := func(path string) *httptest.ResponseRecorder {
		return w.Client().Do(http.MethodGet, "/public"+samplePollPath+path, nil)
	}
	known := verify.Known{Key: servertest.ReadOK[polls.PublicPoll](w.T, get("")).Verifier}
	for _, tracker := range trackers {
		file, err := json.Marshal(servertest.ReadOK[ballot.Proof](w.T, get("/receipts/"+tracker)))
		require.NoError(w.T, err)
		known.Receipts = append(known.Receipts, string(file))
	}

	report, err := known.Verify(get("/export").Body)
	require.NoError(w.T, err)
	require.True(w.T, report.OK(), "%+v", report.Checks)
}

// TestMiskeyedPaperIsEnteredAgain: the counted ballot stands until two people agree on the new one, and the reason is
// shown only after the count.
func TestMiskeyedPaperIsEnteredAgain(t *testing.T) {
	t.Parallel()
	const reason = "原票是不同意"
	w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Hidden = true })
	listed := func() string {
		return w.As("witness").Do(http.MethodGet, samplePollPath+"/sheets?state=aside", nil).Body.String()
	}
	w.Hands("0002", ballot.Yes)
	servertest.RefusedWith(t, typeSheet(w, "director", "0002", "no", " "), 409, ballot.CodeVoted)
	servertest.RefusedWith(t, typeSheet(w, "director", "0005", "no", reason), 409, ballot.CodeSheet)

	begun := typeSheet(w, "director", "0002", "no", reason)
	servertest.Expect(t, 200, begun)
	require.NotContains(t, begun.Body.String(), `"yes"`)
	require.Equal(t, ballot.Yes, voter(w, "0002").Choice)
	require.EqualValues(t, 1, countSheets(w).Waiting)
	require.NotContains(t, listed(), reason)

	servertest.RefusedWith(t, typeSheet(w, "director", "0002", "no", reason), 409, ballot.CodeSheet)
	receipt := servertest.ReadOK[polls.SheetResult](t, typeSheet(w, "street", "0002", "no", "")).Receipt
	require.Equal(t, ballot.No, voter(w, "0002").Choice)
	servertest.RefusedWith(t, typeSheet(w, "director", "0002", "yes", ""), 409, ballot.CodeVoted)

	w.Counted()
	require.Contains(t, listed(), reason)
	requireRecount(w, receipt.Tracker)
	servertest.RefusedWith(t, typeSheet(w, "director", "0002", "yes", reason), 409, ballot.CodeOver)
}

func TestReentryIsWithdrawn(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	servertest.Expect(t, 200, typeSheet(w, "director", "0002", "yes", "录错了"))
	r := w.As("director").Do(http.MethodPost, samplePollPath+"/sheets/aside", `{"voter":"0002","reason":"原录入无误"}`)
	require.Equal(t, ballot.PaperCounted, servertest.ReadOK[ballot.PaperBallot](t, r).State)
	require.NotContains(t, r.Body.String(), `"choice":"no"`)
	require.Equal(t, ballot.PaperCounts{}, countSheets(w))
	require.Equal(t, ballot.No, voter(w, "0002").Choice)
}

func TestWhoMayNotEnterAgain(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	servertest.Expect(t, 204, w.As("director").Do(http.MethodPost, samplePollPath+"/enterers", `{"users":["clerk"]}`))
	servertest.RefusedWith(t, typeSheet(w, "clerk", "0002", "yes", "录错了"), 403, ballot.CodeSheet)

	unsealed := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Sealed = false })
	servertest.RefusedWith(t, typeSheet(unsealed, "director", "0002", "yes", "录错了"), 409, ballot.CodeVoted)
}

// TestReentryAfterTheCloseKeepsReceiptsValid: the export marks both leaves of a sheet that was entered twice late.
func TestReentryAfterTheCloseKeepsReceiptsValid(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	web := w.Votes("0001", ballot.Yes)
	w.Later(25 * time.Hour)
	ending := pollactivities.Ending{Number: servertest.PollNumber, Days: 3, LateEntry: true}
	_, err := w.Activities.EndVoting(t.Context(), ending)
	require.NoError(t, err)

	servertest.Expect(t, 200, typeSheet(w, "director", "0003", "yes", ""))
	other := servertest.ReadOK[polls.SheetResult](t, typeSheet(w, "street", "0003", "yes", "")).Receipt
	w.Hands("0002", ballot.Yes)
	servertest.Expect(t, 200, typeSheet(w, "director", "0002", "no", "录错了"))
	servertest.Expect(t, 200, typeSheet(w, "street", "0002", "no", ""))

	w.Counted()
	requireRecount(w, web.Tracker, other.Tracker)
}
