package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestCount_EndsIfItsSheetsCameBeforeItsTask(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("election", sim.Object{"version": 3, "community": scriptedCommunity, "term": 7, "day": "2026-11-22", "chooser": "representatives"})
		e.untilMethod()
		e.method()
		e.untilShortPoll()
		e.sheet("二站", 150, 150, evenVotes(120, fiveWinners...))
		e.decided(e.street, stageVoidBox, sim.Object{"boxes": []string{"一站"}, "box_voters": 1})
		path := "/tasks/" + e.open("count").ID + "/actions"
		e.W.Housekeep()
		e.W.Observe()
		require.Equal(t, []string{"witness"}, e.openStages())

		answer := sim.Object{"action": "answer", "answer": "submit"}
		e.organiser.Post(path, answer).Must()
		e.refused(e.street.Post(path, answer), "task.closed", "已先一步")
	})
}
