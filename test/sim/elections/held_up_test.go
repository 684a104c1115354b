package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/test/sim"
)

func (e *scriptedElection) residentsPage() string {
	return string(e.W.Stranger("居民").Get("/" + urlpath.Public + e.Number).Must().Body)
}

func (e *scriptedElection) streetsMessages() string {
	e.W.RunPeriodicWork()
	return string(e.street.Get("/me/messages").Must().Body)
}

// untilLateWithdrawal leaves too few candidates two days before the poll.
func (e *scriptedElection) untilLateWithdrawal() {
	e.untilShortFinal()
	e.submit("final", shortArrangements())
	e.submit("candidates_meeting", nil)
	e.to("2026-11-20")
	e.decided(e.organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
}

func TestHeldUp_TheStreetAndTheResidentsAreTold(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilLateWithdrawal()
		require.Contains(t, e.streetsMessages(), "候选人不够了")
		require.Equal(t, "2026-11-20", lastDayOf(e.open("renomination")))
		require.NotContains(t, e.residentsPage(), "暂不投票")
		e.submit("renomination", sim.Object{"people": scriptedPeople(append([]string{"主丙"}, scriptedNames...)...)})
		require.Equal(t, "2026-11-21", lastDayOf(e.open("revetting")))

		e.to("2026-11-22")
		require.Contains(t, e.streetsMessages(), "的投票不能开始")
		require.Contains(t, e.residentsPage(), "暂不投票")
		require.NotContains(t, e.residentsPage(), "今天是投票日")
		e.do(e.street, "revetting", "agree", nil)
		require.Contains(t, e.residentsPage(), "暂不投票")
		require.Empty(t, sim.DutiesOf(e.street), "a task asks for the new day")
		require.Contains(t, e.W.ReadPage(e.Number).Sentence.Text, "12月4日", "the day on which the new one is expected")
		e.do(e.street, "new_day", "submit", sim.Object{"day": "2026-11-29"})
		e.street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()
		require.NotContains(t, e.residentsPage(), "暂不投票")
	})
}

func TestHeldUp_TheStreetOwesANewDayIfThePreparationsStopEarly(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("election", sim.Object{
			"version":   3,
			"community": scriptedCommunity,
			"term":      7,
			"day":       "2026-11-22",
			"chooser":   "representatives",
		})
		e.to("2026-11-21")
		require.Empty(t, sim.DutiesOf(e.street))
		e.to("2026-11-22")
		require.Len(t, sim.DutiesOf(e.street), 1)
		require.Contains(t, e.streetsMessages(), "不能如期投票")
		e.to("2026-11-24")
		e.W.RunPeriodicWork()
		require.True(t, e.W.Operator.Get("/incidents?kind=silent").Mentions("不能如期投票"))
		e.move("2027-02-28").Must()
		require.Empty(t, sim.DutiesOf(e.street))
	})
}

func TestHeldUp_AMovedDayMovesTheTasksAndNeedsItsArrangements(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilLateWithdrawal()
		e.move("2026-11-29").Must()
		require.Equal(t, "2026-11-26", e.open("renomination").Day)
		e.renominate("主丙")
		e.to("2026-11-29")
		require.Contains(t, e.residentsPage(), "暂不投票")
		require.Contains(t, e.streetsMessages(), "投票安排")
	})
}

func TestHeldUp_AWithdrawalOnTheDayClosesThePoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortPoll()
		require.Contains(t, e.residentsPage(), "今天是投票日")
		e.decided(e.organiser, "early_leave", sim.Object{"withdrawn": []string{"主乙"}})
		require.Contains(t, e.residentsPage(), "暂不投票")
		require.Contains(t, e.streetsMessages(), "投票不能开始")
		e.street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()
	})
}

func TestHeldUp_TheStreetHasAWorkingDayBeforeAMondayPoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortFinal()
		e.submit("final", shortArrangements())
		e.move("2026-11-30").Must()
		e.decided(e.organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		require.Equal(t, "2026-11-26", lastDayOf(e.open("renomination")))
		e.W.LoseEngine()
		e.street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()
	})
}
