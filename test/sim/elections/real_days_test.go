package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// enterLate answers a stage with the earlier day on which its step was taken.
func (e *ScriptedElection) enterLate(stage string, answer procedure.Answer, day string, fields sim.Object) {
	e.T.Helper()
	reply := sim.Reply{Opinion: "已办理", Form: sim.WholeForm(e.Case, fields), Happened: day}
	if e.OpenTask(stage).Holder.User == e.Organiser.User { // a clerk holds it by name
		reply.By = e.Organiser
	}
	sim.SendAnswer(e.Case, stage, answer, reply).Must()
	e.W.Observe()

	if e.Case.Case.Correction != nil {
		sim.SendAnswer(e.Case, procedure.ConfirmationStage, procedure.Agree, sim.Reply{}).Must()
		e.W.Observe()
	}
	require.Equal(e.T, day, sim.FindAnswered(e.T, e.Case, stage).HappenedOn.String())
}

func TestElection_AClerkWhoIsBehindThePaperFileEntersTheRealDays(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.W.HasCorrections = true // the model reckons its periods from the time of typing
		e.To("2026-10-19")
		fileWithClerks(e)
		e.enterLate("audit", procedure.Publish, "2026-09-24", nil)
		require.Equal(t, "2026-09-24", e.dayOfLastNotice())
		e.enterLate("committee", procedure.Submit, "2026-10-13", sim.Object{"organisers": []string{"选甲", "选乙", "选丙"}})

		e.To("2026-10-29")
		method := sim.Object{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 3}
		e.enterLate("method", procedure.Submit, "2026-10-16", method)
		require.Equal(t, "2026-10-16", e.dayOfLastNotice())
		sim.RequireWords(t, e.LastNotice("选民登记公告"), "自2026年10月18日", "至2026年10月27日")

		e.To("2026-11-05") // the last lawful day for the roll was 2 November
		e.ImportGroupedRoll()
		e.enterLate("roll", procedure.Submit, "2026-10-28", sim.Object{"voters": GroupedVoters})
		require.Equal(t, "2026-10-28", e.dayOfLastNotice())
		sim.RequireWords(t, e.LastNotice("选民名单公告"), "请在2026年11月2日")
		require.Equal(t, []string{"2026-11-09"}, e.Days("decision"), "objections can still be entered")

		e.enterLate(
			"nomination",
			procedure.Submit,
			"2026-10-30",
			sim.Object{"people": ScriptedPeople(ScriptedNames...)},
		)
		e.enterLate("vetting", procedure.Agree, "2026-11-03", nil)
		require.Equal(t, "2026-11-03", e.dayOfLastNotice())

		e.To("2026-11-11")
		e.enterLate("final", procedure.Submit, "2026-11-09", GroupedArrangements())
		require.Equal(t, "2026-11-09", e.dayOfLastNotice())
		e.W.LoseEngine()
	})
}

func TestElection_AVettingIsDatedBeforeItsTaskIfTheNominationsWereEnteredLate(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.W.HasCorrections = true
		fileWithClerks(e)
		e.UntilMethod()
		e.Method()
		e.To("2026-10-28")
		e.ImportGroupedRoll()
		e.Submit("roll", sim.Object{"voters": GroupedVoters})

		e.To("2026-11-05")
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		e.enterLate("vetting", procedure.Agree, "2026-11-03", nil)
	})
}

// untilLateCount plays an election until three days after its first ballot, which is not counted yet.
func (e *ScriptedElection) untilLateCount() {
	e.W.HasCorrections = true
	fileWithClerks(e)
	e.UntilMethod()
	e.Method()
	e.UntilGroupedPoll()
	e.To("2026-11-25")
}

// countBothStations enters the same sheet for each station, and has the witness confirm the result.
func (e *ScriptedElection) countBothStations(papers int, winners ...string) {
	for _, station := range []string{"一站", "二站"} {
		e.Sheet(station, papers, papers, EvenVotes(papers-5, winners...))
	}
	e.Confirm()
}

func TestElection_ASecondBallotOnElectionDayIsEnteredLater(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilLateCount()
		e.countBothStations(GroupedVoters/3, FiveWinners[:4]...)

		e.enterLate("arrange", procedure.Submit, "2026-11-22", sim.Object{"next": "2026-11-22"})
		require.Equal(t, "2026-11-22", e.dayOfLastNotice())
		require.Equal(t, "2026-11-22", e.Board().Ballots[1].Day)
		e.countBothStations(GroupedVoters/3, FiveWinners[4])
		require.Equal(t, "2026-11-22", e.dayOfLastNotice(), "the result was announced on the spot")
		require.Len(t, e.Seated(), 5)
	})
}

func TestElection_ANewDayKeepsTheDayOfItsNotice(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilLateCount()
		e.countBothStations(GroupedVoters/10, FiveWinners...)

		e.enterLate("new_day", procedure.Submit, "2026-11-23", sim.Object{"day": "2026-11-29"})
		require.Equal(t, "2026-11-23", e.dayOfLastNotice())
		e.To("2026-11-26")
		e.enterLate("place", procedure.Submit, "2026-11-23", sim.Object{})
	})
}

func TestByElection_TheSchemeKeepsItsDayBeforeTheFiling(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.W.HasCorrections = true
		e.To("2026-10-19")
		e.File(
			"by-election",
			sim.Object{"community": ScriptedCommunity, "since": "2026-09-20"},
		)

		e.enterLate("scheme", procedure.Submit, "2026-10-12", sim.Object{
			"mode":    "all_voters",
			"size":    5,
			"members": 1,
			"sitting": sittingMembers("主甲", "副甲", "委甲", "委戊"),
			"day":     "2026-11-22",
		})
		require.Equal(t, "2026-10-12", e.dayOfLastNotice())
	})
}

func TestRecall_ACallAndARepeatedVoteKeepTheirDays(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk, colleague := electAndFindClerk(e)
		fileRecallWithClerk(e, clerk)
		e.W.HasCorrections = true

		e.To("2026-11-30") // fewer than ten days are left
		e.enterLate("call", procedure.Submit, "2026-11-25", recallCall("2026-12-06"))
		require.Equal(t, "2026-11-25", e.dayOfLastNotice())

		e.To("2026-12-06")
		e.ClosePolls()
		countInPair(e, clerk, colleague, e.sheetOf("一站", 600, 601, EvenVotes(500, "委甲")))
		e.To("2026-12-09")
		e.enterLate("again", procedure.Submit, "2026-12-07", sim.Object{"next": "2026-12-13"})
		require.Equal(t, "2026-12-07", e.dayOfLastNotice())
	})
}
