package api_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	pollapi "gongzhi/features/polls/api"
	"gongzhi/features/polls/pollstest"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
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
	p := servertest.Read[pollapi.PublicPoll](t, c.Do(http.MethodGet, "/public/polls/"+servertest.PollNumber, nil))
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
