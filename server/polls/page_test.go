package polls

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gin-gonic/gin"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// TestResultComesFirst: the page begins with what everybody asks, and draws it to scale.
func TestResultComesFirst(t *testing.T) {
	t.Parallel()
	weight := func(heads int64) rules.Weight { return rules.Weight{Heads: heads, Area: heads * 8_000} }
	show := func(totals rules.Totals) string {
		verdict, err := rules.Judge(sample(t).Rule, totals)
		require.NoError(t, err)
		r := &ballot.Result{Totals: totals, Verdict: verdict}
		out := httptest.NewRecorder()
		g, _ := gin.CreateTestContext(out)
		g.Request = httptest.NewRequest(http.MethodGet, "/", nil)

		noticeTemplate.Send(g, slog.Default(), http.StatusOK, noticePage{
			Poll: PublicPoll{
				State:    ballot.Final,
				Result:   r,
				Headline: verdict.Headline(),
				Bars:     resultBars(ballot.Result{Verdict: verdict}),
				counting: rules.ByOwner,
			},
			Rows: countRows(ballot.Result{Totals: totals}),
		})

		_, page, _ := strings.Cut(out.Body.String(), "</h1>")
		return strings.TrimSpace(page)
	}

	totals := rules.Totals{
		Counting: rules.ByOwner,
		All:      weight(80),
		Yes:      weight(45),
		No:       weight(10),
		Abstain:  weight(4),
	}

	page := show(totals)
	require.True(t, strings.HasPrefix(page, `<p class="result">通过：同意 45/59 人</p>`), page[:200])
	bars, _, _ := strings.Cut(page, "表决事项")
	for _, shown := range []string{
		"业主人数",
		"专有部分面积",
		"参与 59/80 人，至少需 54 人：<strong>达到",
		"同意 45/59 人，至少需 45 人：<strong>达到",
		"未表决 21",
		"同意 3,600.00/4,720.00 平方米，至少需 3,540.00 平方米",
		`<rect x="0.00%" y="20%" width="56.25%"`,
		`<rect x="56.25%" y="20%" width="12.50%"`,
		`<line x1="67.50%"`,
		`<line x1="56.25%"`,
	} {
		require.Contains(t, bars, shown)
	}

	totals.Yes, totals.No = weight(44), weight(11)
	require.Contains(t, show(totals)[:60], "未通过：同意 44/59 人<")
}

func TestAPostponedVoteShowsNoDaysThatHavePassed(t *testing.T) {
	t.Parallel()
	opens := time.Date(2027, 3, 18, 0, 0, 0, 0, time.UTC)
	var page noticePage
	page.Poll.Opens, page.Poll.Closes = &opens, new(opens.AddDate(0, 0, 7))
	page.Poll.Now = opens
	require.Contains(t, page.Window(), "3月18日")
	page.Poll.Postponed = "因清册尚未确定而推迟。"
	require.Equal(t, "已推迟，另行公告。", page.Window())
}
