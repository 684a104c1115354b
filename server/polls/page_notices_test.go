package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
)

func TestTheListOfNoticesRepeatsNoCorrectedEnclosure(t *testing.T) {
	t.Parallel()
	var poll PublicPoll
	poll.Enclosures = []PublicEnclosure{{What: "vote", Notice: "n1"}, {What: "progress", Notice: "n2"}}
	text := blocks.Text("原文")

	var isShown []bool
	for _, n := range listNotices([]record.Notice{
		{ID: "n1", Body: text, CorrectedBy: []string{"n3"}},
		{ID: "n2", Body: text, CorrectedBy: []string{"n4"}},
		{ID: "n3", Body: text, Corrects: "n1"},
		{ID: "n4", Body: text, Corrects: "n2"},
		{ID: "n5", Body: text, CorrectedBy: []string{"n4"}}, // an operator's copy of n2
	}, poll) {
		isShown = append(isShown, n.Body.String() == "原文")
	}
	require.Equal(t, []bool{false, false, true, false, true}, isShown)
}
