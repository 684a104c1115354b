package polls_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

// TestVotersAreToldWhoReads: the voter's page names the readers of a choice as the notice does, and says
// from when they read.
func TestVotersAreToldWhoReads(t *testing.T) {
	t.Parallel()
	for hidden, from := range map[bool]string{true: "。开票后，", false: "表决期间及截止后，"} {
		w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Hidden = hidden })
		w.Votes("0003", ballot.No)
		told := open(w.Client(), codeOf(w, "0003")).Poll.ReadBy
		require.Contains(t, told, from+polls.NameChoiceReaders(polls.Versions.Latest()))
		require.Equal(t, hidden, strings.Contains(told, "录入或复核纸质票的人"), "a second entry tests a guess")
		for login, name := range map[string]string{
			"director": "主任",
			"street":   "街道",
			"witness":  "监票人",
			"auditor":  "审计",
		} {
			require.Contains(t, told, name)
			read := w.As(login).Do(http.MethodGet, pollPath+"/voters/0003/ballots", nil).Body.String()
			require.Equal(t, !hidden, strings.Contains(read, `"choice":"no"`), login)
		}
	}
}

func TestTheBallotHasItsCostApart(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Effect, terms.Cost = "建充电棚。", "12 万元。" })
	head := open(w.Client(), codeOf(w, "0003")).Poll
	require.Equal(t, []string{"建充电棚。", "12 万元。"}, []string{head.Work, head.Cost})
	require.Equal(t, "建充电棚。\n12 万元。", head.Effect, "papers and older programs read both in one text")
	require.Equal(t, head.Effect, head.Passes[0])
}

// TestOthersReadNoChoices: neither the figures of a building nor an objection tell choices to other
// readers of the case.
func TestOthersReadNoChoices(t *testing.T) {
	t.Parallel()
	w := voted(withRoll(t, slices.Repeat([]int64{8_000}, 12)), 12, 0, 1)
	o := servertest.Read[ballot.Objection](t, w.As("director").Do(http.MethodPost, pollPath+"/objections",
		`{"about":"result","who":"示例-业主甲","text":"我投的是不同意"}`))
	require.Equal(t,
		http.StatusNoContent,
		w.As("director").Do(http.MethodPost, pollPath+"/objections/"+o.ID+"/answer",
			`{"answer":"确是不同意","upheld":false}`).Code,
	)
	for login, reads := range map[string]bool{"auditor": true, "operator": false} {
		c := board(w, login).Cells[0]
		require.Positive(t, c.Cast.Heads)
		require.Equal(t, reads, c.Yes.Heads+c.No.Heads > 0, login)
		require.Equal(t, reads,
			strings.Contains(w.As(login).Do(http.MethodGet, pollPath+"/objections", nil).Body.String(), "是不同意"), login)
	}
}

func TestEqualAreasNeedNoWarningOfLargeHomes(t *testing.T) {
	t.Parallel()
	w := withRoll(t, slices.Repeat([]int64{8_000}, 12), func(terms *ballot.Terms) { terms.WithholdAreas = true })
	require.NotContains(t, board(w, "director").Secrecy.Told, "面积特别大")
}

func TestTheLetterExplainsTheReceiptAndTheCanvasserDoesNot(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	require.Contains(t, printedText(w, "director", "letters", ""), "截止前可更改（须凭回执），以最后一次为准")

	door := w.As("director").Do(http.MethodGet, pollPath+"/door", nil).Body.String()
	for _, told := range []string{door, printedText(w, "director", "visits", "")} {
		require.Contains(t, told, "社区书记和主任、业委会、监票人、街道")
		require.Contains(t, told, "意见一致")
		require.NotContains(t, told, "凭投票码仅可查询")
	}
}
