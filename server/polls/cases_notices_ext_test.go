package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/wording"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// TestNoticeLeadsToItsVote: a notice of a vote names the page on which everybody reads the vote. A result may also be
// that of an election, which has no such page.
func TestNoticeLeadsToItsVote(t *testing.T) {
	t.Parallel()
	w := pollstest.Over(t)
	w.Record(servertest.PollNumber, procedure.NoticePosted, procedure.Posted{
		Notice: servertest.PollNumber + ".n1",
		What:   consent.NoticeResult,
		Title:  "表决结果公告",
		From:   servertest.Monday,
	})
	c := w.As("stranger")
	n := servertest.Read[cases.NoticeView](t, c.Do(http.MethodGet, "/notices/"+servertest.PollNumber+".n1", nil))
	require.Equal(t, "/gs/"+servertest.PollNumber, n.PublicPage)
	require.Equal(t, http.StatusOK, w.Get(n.PublicPage).Code)
	p := servertest.Read[polls.PublicPoll](t, c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber, nil))
	require.Contains(t, p.Headline, "参与 2/12 人")
	require.Len(t, p.Bars, 2)

	f := servertest.New(t, pollstest.With)
	f.Record(servertest.SampleNumber, procedure.NoticePosted, procedure.Posted{
		Notice: "e1",
		What:   consent.NoticeResult,
		Title:  "选举结果",
	})
	require.Empty(t,
		servertest.Read[cases.NoticeView](t, f.As("clerk").Do(http.MethodGet, "/notices/e1", nil)).PublicPage)
}

func TestAnOperatorsCopyHasTheCorrectionsOfItsOriginal(t *testing.T) {
	t.Parallel()
	const number = servertest.PollNumber
	w := pollstest.Over(t)
	notice := procedure.Posted{What: consent.NoticeAccounts, Title: "决算公告", From: servertest.Monday}
	read := func(id string) cases.NoticeView {
		return servertest.Read[cases.NoticeView](t, w.As("stranger").Do(http.MethodGet, "/notices/"+number+id, nil))
	}
	postCopy := func(id, text string) {
		notice.Notice, notice.Text = number+id, text
		w.RecordCommand(servertest.NewCommand("operator", number), procedure.NoticePosted, notice)
	}

	notice.Notice, notice.Text = number+".n1", "原文"
	w.Record(number, procedure.NoticePosted, notice)
	text := read(".n1").Text // with what the notice encloses
	correction := wording.CorrectionNotice(notice)
	correction.Notice = number + ".n3"
	postCopy(".n2", text)
	w.RecordCommand(servertest.NewCommand("director", number), procedure.NoticePosted, correction)
	postCopy(".n4", text)
	postCopy(".n5", "另文")

	for id, want := range map[string][]string{".n2": {correction.Notice}, ".n4": {correction.Notice}, ".n5": nil} {
		n := read(id)
		require.Equal(t, want, n.CorrectedBy, id)
		require.Equal(t, want != nil, n.State == hook.NoticeAmended, id)
	}
}
