package polls_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

const publicPagePath = "/gs/" + servertest.PollNumber

// withOffice is a reader whose every form names an office.
type withOffice struct{ polls.Reader }

func (withOffice) CaseForm(context.Context, string) (json.RawMessage, error) {
	return []byte(`{"office_address":"社区服务站二楼","office_phone":"010-5550100"}`), nil
}

func TestWhatResidentsReadNamesTheOffice(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	w.API.Reader = withOffice{w.API.Reader}
	displays(w, "roll")
	read := map[string]string{"roll": w.Get(publicPagePath + "/roll").Body.String()}

	w.Freeze()
	w.Begin()
	read["page"] = w.Get(publicPagePath).Body.String()
	read["letter"] = printedText(w, "director", "letters", "")
	read["ballot"] = printedText(w, "director", "sheets", "")
	for what, text := range read {
		require.Contains(t, text, "社区服务站二楼", what)
		require.Contains(t, text, "010-5550100", what)
	}
}

func TestAnObjectorReadsTheAnswerWithTheCode(t *testing.T) {
	t.Parallel()
	w := pollstest.Over(t)
	director := w.As("director")
	raise := func() ballot.Objection {
		body := `{"about":"result","who":"示例-业主甲","text":"票录错了"}`
		return servertest.Read[ballot.Objection](t, director.Do(http.MethodPost, pollPath+"/objections", body))
	}
	page := func(code string) string { return w.Get(publicPagePath + "?objection=" + code).Body.String() }
	other, own := raise(), raise()
	require.Contains(t, page(own.Code), "已登记，尚未答复")

	const answer = "已对照原票，录入无误"
	servertest.Expect(t, 204, director.Do(http.MethodPost, pollPath+"/objections/"+own.ID+"/answer",
		map[string]any{"answer": answer, "upheld": false}))
	answered := page(strings.ToLower(strings.ReplaceAll(own.Code, "-", "")))
	require.Contains(t, answered, "已答复：异议不成立")
	require.Contains(t, answered, "可向监票人或所在街道反映")
	require.Contains(t, answered, answer)
	require.NotContains(t, answered, "示例-业主甲")

	for _, code := range []string{"", other.Code, own.ID} {
		require.NotContains(t, page(code), answer)
	}
	require.Contains(t, page("0000"), "未找到该查询码")

	listed := func(login string) string {
		r := w.As(login).Do(http.MethodGet, pollPath+"/objections", nil)
		return servertest.Read[record.Page[ballot.Objection]](t, r).Items[1].Code
	}
	require.Equal(t, own.Code, listed("director"))
	require.Empty(t, listed("operator"), "the answer is withheld from this reader")
}

func TestACanvasserGetsTheAddressesThatAreLeft(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	director, clerk := w.As("director"), w.As("clerk")
	const path = pollPath + "/door/homes"
	homes := func(query string) []polls.DoorHome {
		return servertest.Read[record.Page[polls.DoorHome]](t, clerk.Do(http.MethodGet, path+query, nil)).Items
	}
	require.Equal(t, 404, clerk.Do(http.MethodGet, path, nil).Code)

	servertest.Expect(t, 204, director.Do(http.MethodPost, pollPath+"/canvassers", `{"users":["clerk"]}`))
	servertest.Expect(t, 200, director.Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0003","choice":"no"}`))
	require.Equal(t, []polls.DoorHome{
		{No: "0003", Address: voter(w, "0003").Address, Waiting: true},
		{No: "0004", Address: voter(w, "0004").Address},
	}, homes("?limit=2"))
	require.Empty(t, homes("?building=9"))
	for _, building := range []string{"1", "1号楼", "１栋"} {
		require.Len(t, homes("?building="+url.QueryEscape(building)), 10, building)
	}
	require.Len(t, board(w, "director").Readings, 1)

	voted := polls.DoorHome{No: "0001", Address: voter(w, "0001").Address, Voted: true}
	require.Equal(t, []polls.DoorHome{voted}, homes("?voter=0001"))
	require.Empty(t, homes("?voter=0099"))

	servertest.Expect(t, 204, director.Do(http.MethodPost, pollPath+"/canvassers", `{"users":[]}`))
	servertest.Expect(t, 204, director.Do(http.MethodPost, pollPath+"/enterers", `{"users":["clerk"]}`))
	require.Equal(t, []polls.DoorHome{voted}, homes("?voter=0001"))
	require.Equal(t, 404, clerk.Do(http.MethodGet, path, nil).Code, "an enterer gets no list")
}

func TestNoAddressesBeforeTheVote(t *testing.T) {
	t.Parallel()
	r := pollstest.Preparing(t).As("director").Do(http.MethodGet, pollPath+"/door/homes", nil)
	servertest.RefusedWith(t, r, 409, ballot.CodeNotOpen)
}

func TestTheResultPageLeadsWithTheResultAndFoldsTheProofs(t *testing.T) {
	t.Parallel()
	page := pollstest.Over(t).Get(publicPagePath).Body.String()
	shown := regexp.MustCompile(`(?s)<details>.*?</details>`).ReplaceAllString(page, "")
	result, _, _ := strings.Cut(shown, "<h2>表决事项")
	for _, first := range []string{"表决不成立", "对结果有异议的", "不同意"} {
		require.Contains(t, result, first)
	}
	for _, proof := range []string{"SHA-256", "检查点", "gongzhi verify"} {
		require.Contains(t, page, proof)
		require.NotContains(t, shown, proof)
	}
}
