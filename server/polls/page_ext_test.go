package polls_test

import (
	"context"
	"errors"
	"html/template"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// TestNoticePage: the page of a vote is whole without a script, a style or a session, and tells no name.
func TestNoticePage(t *testing.T) {
	t.Parallel()
	const question = `同意吗<script>alert(1)</script>`
	w := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Question = question })
	roll, err := w.Polls.RollVersions(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	r := w.Get("/gs/" + servertest.PollNumber)
	page := r.Body.String()
	require.Equal(t, 200, r.Code)
	require.Equal(t, "text/html; charset=utf-8", r.Header().Get("Content-Type"))
	require.Equal(t, "no-store", r.Header().Get("Cache-Control"))
	require.Empty(t, r.Result().Cookies())
	require.NotContains(t, page, "<script")
	require.Contains(t, page, template.HTMLEscapeString(question))
	require.NotContains(t, page, "示例-")
	for _, shown := range []string{
		"正在表决",
		"2026年9月21日（周一） 09:00 至 2026年9月22日（周二） 10:00",
		roll[0].Fingerprint,
		"计票单位：业主",
		"12 人，专有部分面积 960.00 平方米",
		"每人最多接受 3 户委托",
		"gongzhi/" + servertest.PollNumber + "\n2\n",
		`<img class="qr" src="data:image/png;base64,iVBOR`,
	} {
		require.Contains(t, page, shown)
	}
	require.NotContains(t, page, "<h2>初步统计结果")
	require.NotContains(t, page, "/export")

	w.Counted()
	page = w.Get("/gs/" + servertest.PollNumber).Body.String()
	for _, shown := range []string{
		"<h2>初步统计结果",
		"参与未达规定比例，表决不成立",
		"16.66%（2/12）",
		"不少于 2/3",
		"异议期内",
		"表决截止均生成一条记录",
		"/api/v1/public/polls/" + servertest.PollNumber + "/export",
	} {
		require.Contains(t, page, shown)
	}
	finished, err := w.Activities.FinishPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Empty(t, finished.Why)
	require.NotContains(t, w.Get("/gs/"+servertest.PollNumber).Body.String(), "<h2>初步统计结果")
}

// TestReceiptInWords: a ballot is told as its voter knows it, in Chinese time; the record itself is folded away. Nobody
// has the receipt that somebody makes up.
func TestReceiptInWords(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	r := w.Votes("0001", ballot.Yes)
	typed := strings.ToLower(r.Tracker[:4] + "-" + r.Tracker[4:8] + "-" + r.Tracker[8:12] + "-" + r.Tracker[12:])
	page := w.Get("/gs/" + servertest.PollNumber + "?receipt=" + typed).Body.String()
	require.Contains(t, page, "第 1 条")
	require.Contains(t, page, "您的表决意见：同意，9月21日 10:00 收到<")

	before, folded, _ := strings.Cut(page, "<details>")
	require.NotContains(t, before, "choice yes")
	require.Contains(t, folded, template.HTMLEscapeString(r.Leaf))
	page = w.Get("/gs/" + servertest.PollNumber + "?receipt=%3Cb%3E").Body.String()
	require.Contains(t, page, "回执核对")
	require.NotContains(t, page, "您的表决意见：")
	require.NotContains(t, page, "<b>")

	w.Later(servertest.Monday.AddDate(1, 0, 0).Sub(servertest.Monday))
	require.Contains(t, w.Get("/gs/"+servertest.PollNumber+"?receipt="+typed).Body.String(), "2026年9月21日 10:00 收到")
}

// TestListOfBallots: after the count everybody reads what was chosen, and finds nobody's ballot but the own one.
func TestListOfBallots(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	receipts, err := w.Polls.Ballots(t.Context(), servertest.PollNumber, "0001")
	require.NoError(t, err)
	own := ballot.ListedAs(receipts[0].Leaf)
	list, check := "/gs/"+servertest.PollNumber+"/ballots", "/gs/"+servertest.PollNumber+"?receipt="+receipts[0].Tracker
	require.Equal(t, 404, w.Get(list).Code)
	require.NotContains(t, w.Get(check).Body.String(), own, "there is no list yet")

	w.Counted()
	page := w.Get(list).Body.String()
	before, _, found := strings.Cut(page, own)
	require.True(t, found)
	require.Contains(t, before, "<h2>"+receipts[0].Choice.Label())
	require.Contains(t, w.Get(check).Body.String(), list+"#"+own)
	require.Contains(t, w.Get("/gs/"+servertest.PollNumber).Body.String(), list)

	for _, telling := range []string{voter(w, "0001").Pseudonym, receipts[0].Tracker, receipts[0].At.Format("15:04")} {
		require.NotContains(t, page, telling)
	}
	_, voters, found := strings.Cut(page, "<h2>名单（12 张表决票）")
	require.True(t, found)
	require.NotContains(t, voters, receipts[0].Choice.Label())
	require.Equal(t, 2, strings.Count(voters, "<td>已投票</td>"))
	require.Equal(t, 10, strings.Count(voters, "<td>未投票</td>"))
}

// broken is the store of votes while its database is not well.
type broken struct{ polls.Store }

var errDisk = errors.New("relation polls does not exist")

func (broken) Poll(context.Context, string) (ballot.Poll, error) { return ballot.Poll{}, errDisk }

func (broken) VoterByCode(context.Context, ballot.Digest) (string, string, error) {
	return "", "", errDisk
}

func TestNoticePageMissing(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	for _, path := range []string{
		"/gs/XW-BJ-2026-999",
		"/gs/",
		"/gs/a/b",
		"/gs/%2e%2e",
		"/gs/a/b/roll",
		"/gs//roll",
		"/gs/" + servertest.PollNumber + "/ballots/roll",
	} {
		r := w.Get(path)
		require.Equal(t, http.StatusNotFound, r.Code, path)
		require.Contains(t, r.Body.String(), "未找到该表决")
	}

	w.API.Store = broken{w.Polls}
	r := w.Get("/gs/" + servertest.PollNumber)
	require.Equal(t, 500, r.Code)
	require.NotContains(t, r.Body.String(), errDisk.Error())
}

// TestNoticeSaysWhatFollows: what it takes in whole numbers, what follows either way, and the end as people say it.
func TestNoticeSaysWhatFollows(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t, func(terms *ballot.Terms) {
		terms.Effect = "更换外墙保温，预算 60 万元，从维修资金列支。"
		terms.Extension = 10
		terms.Rule.Conditions = []string{"被占用专有部分的业主书面同意"}
	})
	w.Freeze()
	require.NoError(t, w.Activities.OpenPoll(t.Context(), pollactivities.Window{
		Number: servertest.PollNumber,
		Opens:  servertest.Monday,
		Closes: calendar.DateOf(servertest.Monday).AddDays(1).End(),
	}))
	const numbers = "同意至少 9 人（全体 12 人均参与时）；仅 8 人参与时，至少 6 人。"
	follows := []string{"更换外墙保温", "被占用专有部分的业主书面同意，由街道办事处确认", "延长一次，共 10 日"}
	page := w.Get("/gs/" + servertest.PollNumber).Body.String()
	for _, shown := range append(follows, "至 2026年9月22日（周二） 24:00", numbers) {
		require.Contains(t, page, shown)
	}
	opened := open(w.Client(), codeOf(w, "0003"))
	require.Contains(t, strings.Join(opened.Poll.Plain, ""), numbers)
	require.Subset(t, strings.Split(strings.Join(append(opened.Poll.Passes, opened.Poll.Fails...), "。"), "。"),
		[]string{"表决事项不予实施"})

	page = pollstest.Preparing(t).Get("/gs/" + servertest.PollNumber).Body.String()
	for _, gone := range append(follows, numbers) {
		require.NotContains(t, page, gone, "nothing is said that is not so")
	}
}

func TestNoticeStatesTheCostFirstAndInItsLines(t *testing.T) {
	t.Parallel()
	const cost = "总价：96 万元\n业主分摊：56 万元"
	w := pollstest.Preparing(t, func(terms *ballot.Terms) { terms.Effect = cost })
	top, rest, _ := strings.Cut(w.Get("/gs/"+servertest.PollNumber).Body.String(), "<dt>组织单位")
	require.Contains(t, top, `<dd class="text">`+cost)
	require.NotContains(t, rest, cost)
}

// TestRollOnTheWall: the roll is there to print once it is on display, without the names that nobody needs.
func TestRollOnTheWall(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	require.Contains(t, w.Get("/gs/"+servertest.PollNumber+"/roll").Body.String(), "清册尚未公示")
	const asks = "请核对本人信息，如有错误，请在截止前向"
	require.NotContains(t, w.Get("/gs/"+servertest.PollNumber).Body.String(), asks)
	until := displays(w, "roll").Day.Long()
	top, _, _ := strings.Cut(w.Get("/gs/"+servertest.PollNumber).Body.String(), "表决事项</h2>")
	require.Contains(t, top, "清册正在公示，至"+until+" 24:00截止。"+asks, "who looks for the own line finds it first")
	require.Contains(t, top, `href="/gs/`+servertest.PollNumber+`/roll"`)
	r := w.Get("/gs/" + servertest.PollNumber + "/roll")
	require.Equal(t, 200, r.Code)
	require.Contains(t, r.Body.String(), "1-1-101")
	require.NotContains(t, r.Body.String(), "示例-业主01")
}
