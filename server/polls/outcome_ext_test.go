package polls_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/width"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

const (
	publicPage = "/gs/" + servertest.PollNumber
	publicData = "/api/v1/public" + pollPath
)

func readRow(w *pollstest.Voting) polls.PollRow {
	return servertest.ReadOK[record.Page[polls.PollRow]](w.T, w.As("director").Do(http.MethodGet, "/polls", nil)).
		Items[0]
}

// uphold registers and upholds an objection to the result, and returns its code.
func uphold(w *pollstest.Voting, who, line string) string {
	c, body := w.As("director"), map[string]string{"about": "result", "who": who, "line": line, "text": "票被遗漏"}
	o := servertest.ReadOK[ballot.Objection](w.T, c.Do(http.MethodPost, pollPath+"/objections", body))
	answer := c.Do(http.MethodPost, pollPath+"/objections/"+o.ID+"/answer", `{"answer":"属实","upheld":true}`)
	servertest.Expect(w.T, http.StatusNoContent, answer)
	return o.Code
}

func TestThePublicSeesNoFigureBeforeTheWitnessHasAnswered(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	replaced := w.Votes("0001", ballot.No)
	w.Votes("0001", ballot.Yes)
	w.Ends()
	_, err := w.Activities.CountPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)

	require.Contains(t, w.Get(publicPage).Body.String(), "正在计票")
	require.Equal(t, "正在计票", open(w.Client(), codeOf(w, "0002")).Poll.Result)
	require.Equal(t, "正在计票", readRow(w).Result)
	require.Equal(t, "正在计票", readCaseAs(w, "director").Matter.Facts[0].Text)
	require.Contains(t, printedText(w, "witness", "tally", ""), "不成立（待监票）")
	download(t, w.As("witness"), pollPath+"/export")

	// The closing entry has the totals, and a receipt's proof can contain its hash.
	leaves, err := w.Polls.Leaves(t.Context(), servertest.PollNumber, 2, 1)
	require.NoError(t, err)
	require.Equal(t, http.StatusNotFound, w.Get(publicData+"/receipts/"+ballot.Tracker(leaves[0].Text)).Code)

	requireNothingPublic := func() {
		page := w.Get(publicPage + "?receipt=" + width.Widen.String(replaced.Tracker)).Body.String()
		require.Contains(t, page, "本票已记入投票记录")
		require.NotContains(t, page, "1/12")
		require.NotRegexp(t, `"totals"|1/12|"export"`, w.Get(publicData).Body.String())
		require.Equal(t, http.StatusConflict, w.Get(publicData+"/export").Code)
		require.Equal(t, http.StatusNotFound, w.Get(publicPage+"/ballots").Code)
	}
	requireNothingPublic()
	require.NoError(t, w.Activities.VoidPoll(t.Context(), servertest.PollNumber))
	requireNothingPublic()
}

func TestEveryViewHasTheSameOutcome(t *testing.T) {
	t.Parallel()
	finish := func(w *pollstest.Voting) {
		require.NoError(w.T, w.Polls.FinishPoll(w.T.Context(), servertest.PollNumber))
	}
	for label, c := range map[string]struct {
		vote func(*testing.T) *pollstest.Voting
		then func(*pollstest.Voting)
	}{
		"初步统计结果：通过": {passedVote, func(*pollstest.Voting) {}},
		"待街道决定":     {passedVote, func(w *pollstest.Voting) { uphold(w, "示例-业主10", "") }},
		"通过":        {passedVote, finish},
		"不成立":       {pollstest.Over, finish},
	} {
		w := c.vote(t)
		c.then(w)

		row := readRow(w)
		require.Equal(t, label, row.Result)
		require.Equal(t, label == "通过", row.Passed, label)
		require.Equal(t, label, open(w.Client(), codeOf(w, "0001")).Poll.Result)
		book := filetest.OpenWorkbook(t, download(t, w.As("director"), "/polls.xlsx"))
		require.Contains(t, filetest.Rows(t, book, "表决")[1], label)
		require.Contains(t, w.Get(publicPage).Body.String(), row.Prospects.Text)
		require.Equal(t, row.Outcome, board(w, "director").Outcome)
		require.Equal(t, row.Outcome, servertest.ReadOK[polls.PublicPoll](t, w.Get(publicData)).Outcome)
	}
}

func TestThePapersNameAnUpheldObjectionAndTheRuling(t *testing.T) {
	t.Parallel()
	const found = "1 名网上投票人否认曾投票；4 件对结果的异议经答复成立。"
	w := passedVote(t)
	code := uphold(w, "家属", "1号楼1单元1001室")
	uphold(w, "家属", "9")
	uphold(w, "示例-业主12", "隔壁")
	uphold(w, "示例-业主11", "")
	servertest.Expect(t, http.StatusNoContent, recordCall(w, "witness", "0002", "denied"))

	requireEverywhere := func(ruling string) {
		book := filetest.OpenWorkbook(t, download(t, w.As("director"), choicesPath))
		rows := filetest.Rows(t, book, "表决明细")
		require.Contains(t, rows[2], "本人否认曾投票，见表后注")
		require.Contains(t, rows[9], "涉及本户的异议成立，见表后注")
		require.Contains(t, rows[10], "涉及本户的异议成立，见表后注")
		require.NotContains(t, strings.Join(rows[11], "")+strings.Join(rows[12], ""), "异议", "they are the objectors")
		require.Equal(t, []string{"注", found + ruling}, rows[14][:2])
		require.Contains(t, rows[15][1], "2 件未指明涉及哪一户")

		require.Contains(t, printedText(w, "director", "tally", ""), found+ruling)
		voter := w.Client().Do(http.MethodPost, "/vote/open", map[string]string{"code": codeOf(w, "0010")})
		require.Contains(t, voter.Body.String(), found+ruling)
		require.Contains(t, w.Get(publicPage).Body.String(), found+ruling)
		require.Contains(t, w.Get(publicPage+"?objection="+code).Body.String(), "<p>"+ruling)

		list := w.Get(publicPage + "/ballots").Body.String()
		require.Contains(t, list, found+ruling)
		require.NotContains(t, list, "<td>未投票")
	}
	requireEverywhere("票数不作更改，结果是否有效须由街道决定。")

	w.Answered(consent.Ruling, procedure.Keep)
	finished, err := w.Activities.FinishRuledPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	const stands = "街道已决定：结果有效，票数不作更改。"
	require.Equal(t, found+stands, finished.Ruled)
	requireEverywhere(stands)

	call := record.PastCall{Activity: "FinishRuledPoll", Args: []any{servertest.PollNumber}}
	past, err := pollactivities.PastActivityResults(w.Activities)(t.Context(), call)
	require.NoError(t, err)
	require.Equal(t, finished, past[0])
}
