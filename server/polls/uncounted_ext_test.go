package polls_test

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/verify"
)

// handInUncounted sets the ballot 0003 aside, enters 0004 once, and withdraws an entry under the wrong number 0005.
// The voter 0001, whose web ballot counts, also hands in an unsigned paper.
func handInUncounted(w *pollstest.Voting) {
	w.T.Helper()
	for _, request := range [][2]string{
		{"/sheets/aside", `{"voter":"0001","ground":"unsigned"}`},
		{"/sheets/aside", `{"voter":"0003","ground":"unsigned"}`},
		{"/sheets", `{"voter":"0004","choice":"no"}`},
		{"/sheets", `{"voter":"0005","choice":"no"}`},
		{"/sheets/aside", `{"voter":"0005","reason":"票号有误","mistyped":true}`},
	} {
		r := w.As("director").Do(http.MethodPost, pollPath+request[0], request[1])
		require.Equal(w.T, http.StatusOK, r.Code, r.Body.String())
	}
}

func TestOnePersonCannotSetASpoiledBallotAside(t *testing.T) {
	t.Parallel()
	const spoiled = `{"voter":"0003","reason":"表决意见无法辨认"}`
	older := pollstest.VoteWorld(t, pollstest.InVersion(2))
	require.Equal(t, http.StatusOK, older.As("director").Do(http.MethodPost, pollPath+"/sheets/aside", spoiled).Code)

	w := pollstest.VoteWorld(t)
	post := func(path, body string) *httptest.ResponseRecorder {
		return w.As("director").Do(http.MethodPost, pollPath+path, body)
	}
	servertest.RefusedWith(t, post("/sheets/aside", spoiled), 422, ballot.CodeSheet)
	servertest.RefusedWith(t, post("/sheets/aside", `{"voter":"0001","reason":"涂改"}`), 422, ballot.CodeSheet)
	require.Equal(t, 422, post("/sheets/aside", `{"voter":"0003","ground":"illegible"}`).Code)

	late := servertest.Read[ballot.PaperBallot](
		t,
		post("/sheets/aside", `{"voter":"0004","ground":"late","reason":"次日交来"}`),
	)
	require.Equal(t, "截止后收到：次日交来", late.Aside.Reason)

	require.Equal(t, http.StatusOK, post("/sheets", `{"voter":"0002","choice":"yes","again":"录入有误"}`).Code)
	restored := servertest.Read[ballot.PaperBallot](t, post("/sheets/aside", `{"voter":"0002","reason":"原录入无误"}`))
	require.Equal(t, ballot.PaperCounted, restored.State, "a new entry is withdrawn without a ground")
}

func TestAVoterSeesThatHisBallotWasHandedIn(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	handInUncounted(w)

	for no, want := range map[string]ballot.Uncounted{
		"0001": "",
		"0003": ballot.UncountedAside,
		"0004": ballot.UncountedWaiting,
		"0005": "",
		"0006": "",
	} {
		r := w.Client().Do(http.MethodPost, "/vote/open", polls.CodeInput{Code: codeOf(w, no)})
		require.Equal(t, want, servertest.Read[polls.OpenedVote](t, r).Uncounted, no)
	}
}

func TestThePublicListNamesABallotThatWasSetAside(t *testing.T) {
	t.Parallel()
	for _, version := range []procedure.StepsVersion{1, 3} {
		w := pollstest.VoteWorld(t, pollstest.InVersion(version))
		handInUncounted(w)
		r := w.As("street").Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0004","choice":"no"}`)
		require.Equal(t, http.StatusOK, r.Code)
		w.Counted()

		list := "/gs/" + servertest.PollNumber + "/ballots"
		page := w.Get(list).Body.String()
		require.Equal(t, 3, strings.Count(page, "<td>已投票</td>"))
		require.Equal(t, 1, strings.Count(page, "<td>已交票，未计入</td>"))
		require.Equal(t, 8, strings.Count(page, "<td>未投票</td>"))
		require.NotContains(t, page, "未签名")
		result := w.Get("/gs/" + servertest.PollNumber).Body.String()
		require.Contains(t, result, `交票未计入</th><td class="right">1</td>`)
		require.Contains(t, result, `>未表决</th><td class="right">8</td>`)

		export := w.Client().Do(http.MethodGet, "/public"+pollPath+"/export", nil).Body.Bytes()
		report, err := verify.Verify(bytes.NewReader(export))
		require.NoError(t, err)
		require.True(t, report.OK(), "%+v", report.Checks)

		w.CloseCase(servertest.PollNumber, procedure.Completed)
		periods := personal.Periods{Phones: 30, Names: 365}
		for _, years := range []int{2, 3} {
			require.NoError(t, w.Store.EraseExpired(t.Context(), periods, servertest.Monday.AddDate(years, 0, 0)))
		}
		require.Equal(t, 9, strings.Count(w.Get(list).Body.String(), "<td>未表决或交票未计入</td>"),
			"after the erasure nobody knows whose ballot it was")
	}
}
