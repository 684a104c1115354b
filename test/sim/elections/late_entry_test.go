package elections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// dayOfLastNotice returns the day that the latest notice bears.
func (e *ScriptedElection) dayOfLastNotice() string {
	notices := sim.EventsOf[procedure.Posted](e.Case, procedure.NoticePosted)
	return calendar.DateOf(notices[len(notices)-1].Value.From).String()
}

func TestElection_ACountThatIsTypedLaterKeepsThePollingDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedPoll()
		e.To("2026-11-24")
		e.countBothStations(GroupedVoters/3, FiveWinners...)
		e.W.LoseEngine()

		counted := sim.FindAnswered(t, e.Case, "count")
		require.Equal(t, "2026-11-22", counted.HappenedOn.String())
		require.True(t, counted.Backfilled)
		require.False(t, counted.Late)
		require.False(t, sim.FindAnswered(t, e.Case, "witness").Late)
		require.Equal(t, "2026-11-22", e.dayOfLastNotice())
		require.NotContains(t, e.Paper("filing", ""), "11月24日")
		require.Contains(t, e.Paper("filing", ""), "11月22日")

		sim.SendAnswer(e.Case, "handover", "submit", sim.Reply{By: e.Street, Happened: "2026-11-23"}).Must()
		require.Equal(t, []string{"2026-11-23"}, e.LastCells("统计", "工作移交"))
	})
}

func TestElection_ASundaysCountThatIsTypedOnMondayKeepsItsDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedPoll()
		e.To("2026-11-23")
		e.countBothStations(GroupedVoters/3, FiveWinners...)

		require.Equal(t, "2026-11-22", e.dayOfLastNotice())
	})
}

func TestElection_ARecountOnALaterDayKeepsItsOwnDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilElected()
		e.To("2026-11-24")
		e.Recounts(e.Organiser, 1)
		e.To("2026-11-26")
		e.Vote(850, WinnersBut("委乙", 500))

		require.Equal(t, "2026-11-26", e.dayOfLastNotice())
	})
}

func TestElection_TheHeadNamesTheDayOnWhichAPollResumes(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Decided(e.Organiser, StageSuspend, sim.Object{"boxes": []string{"一站"}, "seal": "票箱已封存"})
		e.Decided(e.Street, StageRuling, sim.Object{
			"boxes":      []string{"一站"},
			"outcome":    "resume",
			"poll_day":   "2026-11-24",
			"poll_hours": "8:00 至 12:00",
		})

		var page cases.CaseDetail
		e.Street.Get("/cases/" + e.Number).Into(&page)
		require.Contains(t, page.Matter.Facts[0].Text, "11月24日")
	})
}

func TestElection_ACandidatesMeetingIsRecordedAfterThePoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilMethod()
		e.Method()
		e.UntilGroupedFinal()
		e.Submit("final", GroupedArrangements())
		meeting := e.OpenTask("candidates_meeting").ID
		e.To("2026-11-23")
		e.countBothStations(GroupedVoters/3, FiveWinners...)

		var dropped cases.TaskDetail
		e.Street.Get("/tasks/" + meeting).Into(&dropped)
		require.Nil(t, dropped.Task.Missed)
		warnings := func() string {
			return strings.Join(FindingTexts(sim.TaskAs(e.Case, e.Street, "review").Brief.Findings), "\n")
		}
		require.Contains(t, warnings(), "候选人见面会未登记")

		e.Refused(e.Decide(e.Organiser, "late_meeting", sim.Object{"met_on": "2026-11-24"}), "election.meeting", "今天")
		sim.SendAnswer(e.Case, "late_meeting", "submit",
			sim.Reply{By: e.Organiser, Opinion: "在服务中心召开", Form: sim.Object{"met_on": "2026-11-19"}}).Must()

		require.NotContains(t, warnings(), "候选人见面会未登记")
		require.Equal(t, []string{"2026-11-19"}, e.Days("candidates_meeting"))
		require.Equal(t, []string{"done"}, e.states("candidates_meeting"))
		require.Equal(t, []string{"2026-11-19"}, e.LastCells("统计", "候选人见面会"))
	})
}
