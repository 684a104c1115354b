package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure/slicex"
	"gongzhi/test/sim"
)

func TestCount_WaitsOnTheDeskIfItsSheetsCameBeforeItsTask(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("election", sim.Object{
			"version":   3,
			"community": scriptedCommunity,
			"term":      7,
			"day":       "2026-11-22",
			"chooser":   "representatives",
		})
		e.untilMethod()
		e.method()
		e.untilShortPoll()
		e.sheet("二站", 150, 150, evenVotes(120, fiveWinners...))
		e.decided(e.street, stageVoidBox, sim.Object{"boxes": []string{"一站"}, "box_voters": 1})
		count := e.open("count").ID
		e.W.Housekeep()
		e.W.Observe()
		isCount := func(row cases.TaskRow) bool { return row.Task.ID == count }
		row := slicex.First(sim.DeskTasksOf(e.organiser, e.Number), isCount)
		require.NotEmpty(t, row.Task.Day, "it is reminded of")

		sim.Act(e.organiser, count, sim.Object{"action": "answer", "answer": "submit", "opinion": "已核对。"}).Must()
		e.W.Observe()
		require.Equal(t, []string{"witness"}, e.openStages())
	})
}
