package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func TestAVoteWithoutAQuorumHasItsOwnEndAndKeepsItsState(t *testing.T) {
	t.Parallel()
	over := pollstest.Over(t)
	counted, err := over.Activities.CountPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.True(t, counted.LacksQuorum)

	for name, outcome := range map[string]procedure.Outcome{
		"today":              {State: procedure.Rejected, Cause: procedure.NoQuorum, Result: "表决不成立"},
		"an earlier release": {State: procedure.Rejected, Result: counted.Short + "。同一方案在某日之后方可再次表决"},
	} {
		w := pollstest.NewVoting(t)
		w.Record(servertest.PollNumber, procedure.CaseClosed, procedure.Closed{Outcome: outcome})
		director := w.As("director")

		c := servertest.Read[record.Page[record.Case]](t, director.Do(http.MethodGet, "/cases", nil)).Items[0]
		require.Equal(t, []string{"rejected", "未通过", "不成立"}, []string{string(c.State), c.StateName, c.EndName}, name)

		graph := director.Do(http.MethodGet, "/cases/"+servertest.PollNumber+"/graph", nil)
		require.Contains(t, graph.Body.String(), `"title":"不成立"`, name)
	}
}
