package polls_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/verify"
)

func open(c *servertest.Client, code string) polls.OpenedVote {
	c.T.Helper()
	return servertest.ReadOK[polls.OpenedVote](c.T,
		c.Do(http.MethodPost, "/vote/open", map[string]string{"code": code}))
}

// TestVoteWithCode: a resident opens the vote, casts, changes the ballot, and gets the same receipt for
// the same request.
func TestVoteWithCode(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	c, code := w.Client(), codeOf(w, "0003")
	require.False(t, voter(w, "0003").Signed)
	seen := open(c, strings.ToLower(strings.ReplaceAll(code, "-", " ")))
	require.Equal(t, "听雨花园外墙改造", seen.Poll.Title)
	require.Contains(t, seen.Poll.Notice, "计票单位：业主")
	require.Equal(t, "槐荫社区", seen.Poll.Organiser)
	require.Equal(t, "https://vote.example/gs/"+servertest.PollNumber, seen.Poll.PublicLink)
	require.Equal(t, ballot.Open, seen.Poll.State)
	require.Empty(t, seen.Ballots)
	require.True(t, voter(w, "0003").Signed, "opening the page is logging in")
	require.NotContains(t, c.Do(http.MethodPost, "/vote/open", map[string]string{"code": code}).Body.String(), "示例-业主",
		"a code shows no name")

	require.NotEmpty(t, seen.Poll.Personal.Text)
	body := map[string]any{"code": code, "choice": "yes", "notice": seen.Poll.Personal.Version}
	first := servertest.Read[polls.ReceiptView](t, c.Keyed("0123456789abcdef", http.MethodPost, "/vote/cast", body))
	require.Equal(t, ballot.Yes, first.Choice)
	require.Equal(t, "https://vote.example/gs/"+servertest.PollNumber+"?receipt="+first.Tracker, first.Link)
	again := servertest.Read[polls.ReceiptView](t,
		w.Client().Keyed("0123456789abcdef", http.MethodPost, "/vote/cast", body))
	require.Equal(t, first, again)
	require.Equal(t, 1, voter(w, "0003").N)
	kept := servertest.Read[record.Page[polls.BallotView]](t,
		w.As("director").Do(http.MethodGet, "/polls/"+servertest.PollNumber+"/voters/0003/ballots", nil)).Items
	require.Equal(t, seen.Poll.Personal.Version, kept[0].Notice, "which notice was shown stays with the ballot")
	body["choice"] = "no"
	servertest.RefusedWith(t, c.Keyed("0123456789abcdef", http.MethodPost, "/vote/cast", body), 409, ballot.CodeAgain)
	body["receipt"] = first.Tracker
	second := servertest.Read[polls.ReceiptView](t, c.Do(http.MethodPost, "/vote/cast", body))
	require.True(t, second.Replaces)

	// The receipts are found again with the code and the last receipt, the one that counts first.
	require.Equal(t, []polls.ReceiptView{second, first}, openWith(w, code, second.Tracker).Ballots)
	require.Empty(t, open(c, codeOf(w, "0005")).Ballots, "another's receipts are shown")

	// Two voters may have the same key: each has a receipt of its own.
	other := servertest.Read[polls.ReceiptView](t, c.Keyed("0123456789abcdef", http.MethodPost, "/vote/cast",
		map[string]string{"code": codeOf(w, "0004"), "choice": "yes"}))
	require.NotEqual(t, first.Tracker, other.Tracker)

	servertest.RefusedWith(t, c.Keyed("", http.MethodPost, "/vote/cast", body), 422, "idempotency.missing")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/vote/cast", `{"code":"`+code+`","choice":"maybe"}`), 422,
		"input.invalid")
	w.Ends()
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/vote/cast", body), 409, ballot.CodeOver)
	late := openWith(w, code, second.Tracker)
	require.Equal(t, ballot.Closed, late.Poll.State, "the page still shows what happened")
	require.Len(t, late.Ballots, 2)
}

// TestOpeningMarksOnlyInTheWindow: a look before the window or after the close is no logging in during the vote.
func TestOpeningMarksOnlyInTheWindow(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		move   time.Duration
		signed bool
	}{"before": {-time.Hour - time.Second, false}, "control": {0, true}, "after": {24 * time.Hour, false}} {
		w := pollstest.Opened(t)
		w.Later(c.move)
		open(w.Client(), codeOf(w, "0003"))
		require.Equal(t, c.signed, voter(w, "0003").Signed, name)
	}
}

// TestWrongCodes: every wrong code has the same answer, and after ten of them an address is told to take its time. A
// right code is let in all the while, from that address too: an estate may share it.
func TestWrongCodes(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	c := w.Client()
	c.Addr = "192.0.2.1:5"
	wrong := func(i int) *httptest.ResponseRecorder {
		code := []string{"0000-0000-0000-0000", "x", strings.Repeat("9", 64), "投票码", codeOf(w, "0003")[:18]}[i%5]
		path, body := "/vote/open", map[string]string{"code": code}
		if i%2 == 1 {
			path, body["choice"] = "/vote/cast", "yes"
		}
		return c.Do(http.MethodPost, path, body)
	}
	answers := map[string]bool{}
	for i := range 10 {
		r := wrong(i)
		servertest.RefusedWith(t, r, 404, ballot.CodeCode)
		answers[r.Body.String()] = true
	}
	for i := range 10 {
		r := wrong(i)
		servertest.RefusedWith(t, r, 429, "vote.too_many")
		require.Equal(t, "61", r.Header().Get("Retry-After"))
		open(c, codeOf(w, "0003"))
	}
	require.Len(t, answers, 1)
	require.Equal(t, 200,
		c.Do(http.MethodPost, "/vote/cast", map[string]string{"code": codeOf(w, "0003"), "choice": "yes"}).Code)

	w.After(time.Minute)
	servertest.RefusedWith(t, wrong(0), 404, ballot.CodeCode)
	servertest.RefusedWith(t, wrong(0), 429, "vote.too_many")
	c.Addr = "192.0.2.2:5"
	servertest.RefusedWith(t, wrong(0), 404, ballot.CodeCode)
}

// TestFailedLookupIsNoGuess: a fault of the database is neither a wrong code nor a way to learn about one.
func TestFailedLookupIsNoGuess(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	w.API.Store = broken{w.Polls}
	for range 11 {
		servertest.RefusedWith(t, w.Client().Do(http.MethodPost, "/vote/open", map[string]string{"code": "x"}), 500,
			"server.fault")
	}
	w.API.Store = w.Polls
	open(w.Client(), codeOf(w, "0003"))
}

// TestCodesAreInNoLog reads the log and the whole database after requests with codes, right and wrong.
func TestCodesAreInNoLog(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	c, code := w.Client(), codeOf(w, "0003")
	open(c, code)
	require.Equal(t, 200, c.Do(http.MethodPost, "/vote/cast", map[string]string{"code": code, "choice": "yes"}).Code)

	c.Do(http.MethodPost, "/vote/open", map[string]string{"code": "7777-7777-7777-7777"})
	c.Do(http.MethodPost, "/vote/open", `{"code":"`+code+`","extra":1}`)
	c.Do(http.MethodPost, "/vote/cast", `{"code":"`+code+`"`)
	letters := w.As("director").Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/letters", `{}`)
	require.Contains(t, letters.Body.String(), code, "control: here it is shown")
	require.Contains(t, printed(w, "director", "letters", "").Body.String(), code)
	require.Contains(t, printedText(w, "director", "letters", ""), code)

	w.API.Store = broken{w.Polls}
	c.Do(http.MethodPost, "/vote/open", map[string]string{"code": code})
	require.Contains(t, w.Log.String(), `"route":"/vote/open"`)
	stored := w.Log.String()
	pools, err := w.Store.Pools()
	require.NoError(t, err)
	var file string
	require.NoError(t, pools["read"].QueryRowContext(t.Context(),
		"SELECT file FROM pragma_database_list WHERE name = 'main'").Scan(&file))
	files, err := filepath.Glob(file + "*")
	require.NoError(t, err)

	for _, name := range files { // with what is not yet in the one file
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		stored += string(content)
	}

	require.Contains(t, stored, voter(w, "0003").Pseudonym, "control: what is stored is read")
	for _, part := range []string{code, strings.ReplaceAll(code, "-", ""), code[:9], "7777-7777", "77777777"} {
		require.NotContains(t, stored, part)
	}
}

// TestPublicRoutesNeedNoSession, and tell nobody's name.
func TestPublicRoutesNeedNoSession(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	c := w.Client()
	for _, number := range []string{"XW-BJ-2026-999", "x"} {
		servertest.RefusedWith(t, c.Do(http.MethodGet, "/public/polls/"+number, nil), 404, ballot.CodePoll)
	}
	r := c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber, nil)
	require.Equal(t, 200, r.Code)
	require.NotContains(t, r.Body.String(), "示例-", "no name of an official or a resident")
	p := servertest.Read[polls.PublicPoll](t, r)
	require.Equal(t, int64(2), p.Checkpoints[0].Size, "newest first")
	require.Len(t, p.Roll.Fingerprint, 64)
	require.Nil(t, p.Result)
	require.Empty(t, p.Export)
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber+"/export", nil), 409,
		ballot.CodeNotOpen)
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber+"/receipts/ZZZ", nil), 404,
		ballot.CodeReceipt)
	receipts, err := w.Polls.Ballots(t.Context(), servertest.PollNumber, "0001")
	require.NoError(t, err)
	typed := strings.NewReplacer("0", "o", "1", "l").Replace(strings.ToLower(receipts[0].Tracker))
	proof := servertest.Read[ballot.Proof](t,
		c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber+"/receipts/"+typed, nil))
	require.Equal(t, receipts[0].Leaf, proof.Leaf)
	require.NoError(t, ballot.VerifyProof(proof, p.Verifier))

	w.Counted()
	p = servertest.Read[polls.PublicPoll](t, c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber, nil))
	require.Equal(t, "初步统计结果", p.ResultTitle)
	require.Equal(t, "/api/v1/public/polls/"+servertest.PollNumber+"/export", p.Export)
	r = c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber+"/export", nil)
	require.Equal(t, "application/x-ndjson", r.Header().Get("Content-Type"))
	recounted, err := verify.Known{Key: p.Verifier}.Verify(r.Body)
	require.NoError(t, err)
	require.True(t, recounted.OK(), "%+v", recounted.Checks)
	require.Equal(t, p.Result.Totals.Yes.Area, recounted.Totals.Yes.Area)
}

// TestEarlierVote: a vote that began before ballots were sealed is published as it was announced.
func TestEarlierVote(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Sealed = false })
	w.Counted()
	text := w.Client().Do(http.MethodGet, "/public/polls/"+servertest.PollNumber+"/export", nil).Body.String()
	require.Contains(t, text, `"format":"gongzhi.vote/1"`)
	recounted, err := verify.Verify(strings.NewReader(text))
	require.NoError(t, err)
	require.True(t, recounted.OK(), "%+v", recounted.Checks)
}

// leaves is a store of votes whose ledger is read by a function.
type leaves struct {
	polls.Store
	read func() ([]ballot.LeafRow, error)
}

func (l leaves) Leaves(context.Context, string, int64, int) ([]ballot.LeafRow, error) {
	return l.read()
}

// TestExportsAreFew: each reads the whole poll. One that breaks off does not look whole, and gives its slot back.
func TestExportsAreFew(t *testing.T) {
	t.Parallel()
	const most = 2 // at the same time
	w := pollstest.Over(t)
	path := "/public/polls/" + servertest.PollNumber + "/export"
	reads := func(f func() ([]ballot.LeafRow, error)) { w.API.Store = leaves{w.Polls, f} }
	reads(func() ([]ballot.LeafRow, error) { return nil, errors.New("disk") })
	servertest.RefusedWith(t, w.Client().Do(http.MethodGet, path, nil), 500, "server.fault")

	for range most + 1 {
		n := 0
		reads(func() ([]ballot.LeafRow, error) {
			n++
			if n > 1 {
				return nil, errors.New("disk")
			}
			full := make([]ballot.LeafRow, 10_000) // more than a page, and than what is held back
			for i := range full {
				full[i].Text = strings.Repeat("x", 100)
			}
			return full, nil
		})
		require.PanicsWithValue(t, http.ErrAbortHandler, func() { w.Client().Do(http.MethodGet, path, nil) })
	}

	writing := make(chan bool)
	finish := make(chan bool)
	done := make(chan int)
	reads(func() ([]ballot.LeafRow, error) { writing <- true; <-finish; return nil, nil })
	for range most {
		c := w.Client()
		go func() { done <- c.Do(http.MethodGet, path, nil).Code }()
		<-writing
	}

	r := w.Client().Do(http.MethodGet, path, nil)
	servertest.RefusedWith(t, r, 429, "export.busy")
	require.NotEmpty(t, r.Header().Get("Retry-After"))
	close(finish)
	for range most {
		require.Equal(t, 200, <-done)
	}
}
