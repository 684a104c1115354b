package polls_test

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func TestListOfVotesExports(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	export := func(login, query string) [][]string {
		book := filetest.OpenWorkbook(t, w.As(login).Do(http.MethodGet, "/polls.xlsx"+query, nil).Body.Bytes())
		return filetest.Rows(t, book, "表决")
	}
	rows := export("street", "?state=open&unit=XW-01&text=听雨")
	require.Len(t, rows, 2)

	for head, want := range map[string]string{
		"编号":   servertest.PollNumber,
		"组织单位": "槐荫社区",
		"所属街道": "梧桐里街道办事处",
		"状态":   "表决中",
		"截止":   "2026-09-22",
		"表决人数": "12",
		"已收票数": "2",
		"参与比例": "16.66%",
		"下一步":  "投票",
	} {
		require.Equal(t, want, rows[1][slices.Index(rows[0], head)], head)
	}

	require.Len(t, export("street2", ""), 1, "another street gets the headings alone")
	for _, query := range []string{"?state=final", "?unit=XW-02", "?text=车库"} {
		require.Len(t, export("operator", query), 1, query)
	}
}
