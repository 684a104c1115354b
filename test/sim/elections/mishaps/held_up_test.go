package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func streetsMessages(e *elections.ScriptedElection) string {
	e.W.RunPeriodicWork()
	return string(e.Street.Get("/me/messages").Must().Body)
}

// untilLateWithdrawal leaves too few candidates two days before the poll.
func untilLateWithdrawal(e *elections.ScriptedElection) {
	e.UntilGroupedFinal()
	e.Submit("final", elections.GroupedArrangements())
	e.Submit("candidates_meeting", nil)
	e.To("2026-11-20")
	e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
}

func TestHeldUp_TheStreetAndTheResidentsAreTold(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		untilLateWithdrawal(e)
		require.Contains(t, streetsMessages(e), "候选人不足")
		require.Equal(t, "2026-11-20", elections.LastDayOf(e.OpenTask("renomination")))
		require.NotContains(t, e.ResidentsPage(), "暂不投票")
		e.Submit("renomination",
			sim.Object{"people": elections.ScriptedPeople(append([]string{"主丙"}, elections.ScriptedNames...)...)})
		require.Equal(t, "2026-11-21", elections.LastDayOf(e.OpenTask("revetting")))

		e.To("2026-11-22")
		require.Contains(t, streetsMessages(e), "的投票无法开始")
		require.Contains(t, e.ResidentsPage(), "暂不投票")
		require.NotContains(t, e.ResidentsPage(), "今天是投票日")
		e.Do(e.Street, "revetting", "agree", nil)
		require.Contains(t, e.ResidentsPage(), "暂不投票")
		require.Empty(t, sim.DutiesOf(e.Street), "a task asks for the new day")
		require.Contains(t, e.W.ReadPage(e.Number).Sentence.Text, "12月4日", "the day on which the new one is expected")
		e.Do(e.Street, "new_day", "submit", sim.Object{"day": "2026-11-29"})
		e.Street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()
		require.NotContains(t, e.ResidentsPage(), "暂不投票")
	})
}

func TestHeldUp_TheStreetOwesANewDayIfThePreparationsStopEarly(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.FileElection()
		e.To("2026-11-21")
		require.Empty(t, sim.DutiesOf(e.Street))
		e.To("2026-11-22")
		require.Len(t, sim.DutiesOf(e.Street), 1)
		require.Contains(t, streetsMessages(e), "无法如期投票")
		e.To("2026-11-24")
		e.W.RunPeriodicWork()
		require.True(t, e.W.Operator.Get("/incidents?kind=silent").Mentions("无法如期投票"))
		e.Move("2027-02-28").Must()
		require.Empty(t, sim.DutiesOf(e.Street))
	})
}

func TestHeldUp_AMovedDayMovesTheTasksAndNeedsItsArrangements(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		untilLateWithdrawal(e)
		e.Move("2026-11-29").Must()
		require.Equal(t, "2026-11-26", e.OpenTask("renomination").Day)
		e.Renominate("主丙")
		e.To("2026-11-29")
		require.Contains(t, e.ResidentsPage(), "暂不投票")
		require.Contains(t, streetsMessages(e), "投票安排")
	})
}

func TestHeldUp_AWithdrawalOnTheDayClosesThePoll(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilGroupedPoll()
		require.Contains(t, e.ResidentsPage(), "今天是投票日")
		e.Decided(e.Organiser, "early_leave", sim.Object{"withdrawn": []string{"主乙"}})
		require.Contains(t, e.ResidentsPage(), "暂不投票")
		require.Contains(t, streetsMessages(e), "投票无法开始")
		e.Street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()
	})
}

func TestHeldUp_TheStreetHasAWorkingDayBeforeAMondayPoll(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilGroupedFinal()
		e.Submit("final", elections.GroupedArrangements())
		e.Move("2026-11-30").Must()
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		require.Equal(t, "2026-11-26", elections.LastDayOf(e.OpenTask("renomination")))
		e.W.LoseEngine()
		e.Street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()
	})
}
