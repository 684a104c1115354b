package polls_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

const choicesPath = pollPath + "/choices.xlsx"

func TestTheTableOfChoicesHasTheBallotsThatCount(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, withholding)
	w.Votes("0001", ballot.Abstain)
	aside := w.As("director").Do(http.MethodPost, pollPath+"/sheets/aside", `{"voter":"0004","ground":"unsigned"}`)
	require.Equal(t, http.StatusOK, aside.Code, aside.Body.String())
	w.Counted()

	book := filetest.OpenWorkbook(t, download(t, w.As("director"), choicesPath))
	rows := filetest.Rows(t, book, "表决明细")
	require.Equal(t,
		[]string{"0001", "1号楼101室", "1-1-101", "示例-业主01", "示例-业主01", "80", "1", "弃权", "网上", "2026-09-21 10:00"},
		rows[1][:10])
	require.Equal(t, []string{"不同意", "纸质"}, rows[2][7:9])
	require.Equal(t, "网上重新投票，以最后一次为准", rows[1][10])
	require.Equal(t, "未表决", rows[3][7])
	require.Equal(t, []string{"交票未计入", "", "", "所交表决票未计入：未签名"}, rows[4][7:11])
	require.Equal(t, []string{"合计", "", "", "", "", "960", "12"}, rows[13][:7])
	require.Equal(t,
		[][]string{
			{"同意", "0", "0"}, {"不同意", "1", "80"}, {"弃权", "1", "80"}, {"交票未计入", "1", "80"},
			{"未表决", "9", "720"}, {"合计", "12", "960"},
		},
		filetest.Rows(t, book, "汇总")[1:])

	require.Len(t, board(w, "director").Readings, 1)
	exports, err := w.Store.AuditEntries(t.Context(), record.AuditFilter{Kind: record.AuditExport, Limit: 10})
	require.NoError(t, err)
	require.Len(t, exports.Items, 1)
	require.Equal(t, servertest.PollNumber, exports.Items[0].Thing)
}

func TestOnlyACountedVoteHasATableOfChoices(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Hidden = true })
	servertest.RefusedWith(t, w.As("director").Do(http.MethodGet, choicesPath, nil), 409, ballot.CodeNotOpen)
	require.False(t, board(w, "director").May.Table)

	w.Counted()
	require.True(t, board(w, "director").May.Table)
	require.False(t, board(w, "operator").May.Table)
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodGet, choicesPath, nil), 403, "poll.persons")

	elsewhere := pollstest.Elsewhere(t).As("director")
	servertest.RefusedWith(t, elsewhere.Do(http.MethodGet, choicesPath, nil), 409, ballot.CodeTerms)
}

func TestEitherVotersAreToldOfTheTableOrItSaysSo(t *testing.T) {
	t.Parallel()
	for version, isTold := range map[procedure.StepsVersion]bool{1: false, 2: false, 3: true} {
		w := pollstest.Opened(t, pollstest.InVersion(version))
		screen := open(w.Client(), codeOf(w, "0003")).Poll
		for _, text := range []string{
			screen.Caution,
			screen.ReadBy,
			printedText(w, "director", "sheets", ""),
			printedText(w, "director", "letters", ""),
			printedText(w, "director", "visits", ""),
		} {
			require.Equal(t, isTold, strings.Contains(text, "可能报送住房城乡建设主管部门"), version)
		}
		require.Equal(t, isTold, strings.Contains(screen.ReadBy, "街道社区办"), version)

		w.Counted()
		rows := filetest.Rows(t, filetest.OpenWorkbook(t, download(t, w.As("auditor"), choicesPath)), "表决明细")
		require.Equal(t, !isTold, strings.Contains(fmt.Sprint(rows), "未告知表决人"), version)
	}
}
