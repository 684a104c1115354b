package polls_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

const samplePollPath = "/polls/" + servertest.PollNumber

func castWith(w *pollstest.Voting, code, choice, receipt string) *httptest.ResponseRecorder {
	body := map[string]string{"code": code, "choice": choice, "receipt": receipt}
	return w.Client().Do(http.MethodPost, "/vote/cast", body)
}

func openWith(w *pollstest.Voting, code, receipt string) polls.OpenedVote {
	w.T.Helper()
	body := map[string]string{"code": code, "receipt": receipt}
	return servertest.ReadOK[polls.OpenedVote](w.T, w.Client().Do(http.MethodPost, "/vote/open", body))
}

// reissueCode gives a voter a new code, and returns it as the voter's letter has it.
func reissueCode(w *pollstest.Voting, no string) string {
	w.T.Helper()
	director := w.As("director")
	servertest.Expect(w.T, 204,
		director.Do(http.MethodPost, samplePollPath+"/letters/reissue", map[string]string{"voter": no}))

	letters := servertest.ReadOK[polls.Letters](w.T, director.Do(http.MethodPost, samplePollPath+"/letters", `{}`))
	for _, l := range letters.Items {
		if l.No == no {
			return l.Code
		}
	}
	return ""
}

// TestCodeAloneReadsAndChangesNothing: neither the code, another voter's receipt nor the organiser's pages open a
// ballot, even where the organiser may read choices.
func TestCodeAloneReadsAndChangesNothing(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	code := codeOf(w, "0003")
	first := w.Votes("0003", ballot.No)

	for _, wrong := range []string{"", w.Votes("0004", ballot.Yes).Tracker} {
		seen := openWith(w, code, wrong)
		require.True(t, seen.Voted)
		require.True(t, seen.Locked)
		require.False(t, seen.MayVote)
		require.Empty(t, seen.Ballots)
		servertest.RefusedWith(t, castWith(w, code, "yes", wrong), 409, ballot.CodeNeedsReceipt)
	}

	listed := servertest.ReadOK[record.Page[polls.BallotView]](t,
		w.As("director").Do(http.MethodGet, samplePollPath+"/voters/0003/ballots", nil)).Items
	require.Empty(t, listed[0].Tracker)
	require.Empty(t, listed[0].Leaf, "the tracker is computed from it")

	seen := openWith(w, code, strings.ToLower(first.Tracker))
	require.True(t, seen.MayVote)
	require.Equal(t, ballot.No, seen.Ballots[0].Choice)

	second := servertest.ReadOK[polls.ReceiptView](t, castWith(w, code, "abstain", first.Tracker))
	require.Len(t, openWith(w, code, second.Tracker).Ballots, 2)
	outdated := openWith(w, code, first.Tracker)
	require.True(t, outdated.Locked)
	require.Len(t, outdated.Ballots, 1, "an earlier receipt shows no later choice")
	servertest.RefusedWith(t, castWith(w, code, "yes", first.Tracker), 409, ballot.CodeNeedsReceipt)
}

// TestPaperReplacesWebBallot: it needs no signed list, and neither receipt shows the other ballot.
func TestPaperReplacesWebBallot(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	code := codeOf(w, "0003")
	web := w.Votes("0003", ballot.Yes)
	servertest.Expect(t, 200, typeSheet(w, "director", "0003", "no", ""))
	require.EqualValues(t, 1, countSheets(w).Waiting, "half entered, it holds up the count")
	paper := servertest.ReadOK[polls.SheetResult](t, typeSheet(w, "street", "0003", "no", "")).Receipt
	require.Equal(t, ballot.No, voter(w, "0003").Choice)

	require.True(t, openWith(w, code, "").Replaced)
	for _, tracker := range []string{web.Tracker, paper.Tracker} {
		seen := openWith(w, code, tracker)
		require.Len(t, seen.Ballots, 1)
		require.Equal(t, tracker, seen.Ballots[0].Tracker)
		servertest.RefusedWith(t, castWith(w, code, "yes", tracker), 409, ballot.CodeVoted)
	}
}

func TestDoorBallotIsNotChangedWithItsReceipt(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	servertest.Expect(t, 200, w.As("director").Do(http.MethodPost, samplePollPath+"/door",
		`{"voter":"0003","choice":"no","files":["p1"],"witness_user":"street"}`))
	door := servertest.ReadOK[polls.DoorResult](t,
		w.As("street").Do(http.MethodPost, samplePollPath+"/door", `{"voter":"0003","choice":"no"}`))
	servertest.RefusedWith(t, castWith(w, codeOf(w, "0003"), "yes", door.Tracker), 409, ballot.CodeVoted)
}

// TestReissuedCode: it ends each code before it, is recorded, and opens no ballot.
func TestReissuedCode(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	receipt := w.Votes("0003", ballot.No)
	ended := []string{codeOf(w, "0003"), reissueCode(w, "0003")}
	code := reissueCode(w, "0003")
	for _, old := range ended {
		servertest.RefusedWith(t, castWith(w, old, "yes", receipt.Tracker), 409, ballot.CodeEnded)
	}

	require.Empty(t, openWith(w, code, "").Ballots)
	servertest.RefusedWith(t, castWith(w, code, "yes", ""), 409, ballot.CodeNeedsReceipt)
	servertest.Expect(t, 200, castWith(w, code, "abstain", receipt.Tracker))

	letter := printedText(w, "director", "letters", "&filter=text%3D0003")
	require.Contains(t, letter, code)
	require.NotContains(t, letter, codeOf(w, "0004"))

	board := servertest.ReadOK[polls.Board](t, w.As("witness").Do(http.MethodGet, samplePollPath, nil))
	require.Len(t, board.Reissues, 2)
	require.Equal(t, "director", board.Reissues[0].By)
}

func TestEarlierRulesKeepTheirCodes(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t, pollstest.InVersion(1))
	r := w.As("director").Do(http.MethodPost, samplePollPath+"/letters/reissue", `{"voter":"0003"}`)
	servertest.RefusedWith(t, r, 409, ballot.CodeTerms)

	w.Votes("0003", ballot.No)
	code := codeOf(w, "0003")
	require.Equal(t, ballot.No, open(w.Client(), code).Ballots[0].Choice)
	require.True(t, servertest.Read[polls.ReceiptView](t, castWith(w, code, "yes", "")).Replaces)

	w.Counted()
	r = w.As("witness").Do(http.MethodGet, samplePollPath+"/spot-check", nil)
	servertest.RefusedWith(t, r, 409, ballot.CodeCall)
}
