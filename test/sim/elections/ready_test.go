package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

func TestCount_WaitsOnTheDeskIfItsSheetsCameBeforeItsTask(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilMethod()
		e.Method()
		e.UntilGroupedPoll()
		e.Sheet("二站", 150, 150, EvenVotes(120, FiveWinners...))
		e.Decided(e.Street, StageVoidBox, sim.Object{"boxes": []string{"一站"}, "box_voters": 1})
		count := e.OpenTask("count").ID
		e.W.Housekeep()
		e.W.Observe()
		isCount := func(row cases.TaskRow) bool { return row.Task.ID == count }
		row := slicex.First(sim.DeskTasksOf(e.Organiser, e.Number), isCount)
		require.NotEmpty(t, row.Task.Day, "it is reminded of")

		sim.Act(e.Organiser, count, sim.Object{"action": "answer", "answer": "submit", "opinion": "已核对。"}).Must()
		e.W.Observe()
		require.Equal(t, []string{"witness"}, e.OpenStages())
	})
}
