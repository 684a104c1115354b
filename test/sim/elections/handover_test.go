package elections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	"gongzhi/test/sim"
)

// lastDayOf returns the day with which a task's period ends.
func lastDayOf(task cases.TaskView) string { return calendar.DateOf(*task.Due).AddDays(-1).String() }

// requireHandoverDue requires the tasks of the handover and the supervisors, and the election's page, to
// name these last days.
func (e *scriptedElection) requireHandoverDue(days ...string) {
	e.t.Helper()
	stages := []string{"handover", "leaders"}
	require.Equal(e.t, days, slicex.Map(stages, func(stage string) string { return lastDayOf(e.open(stage)) }))
	require.Equal(e.t, days, e.days(stages...))
}

func TestHandover_ALateReviewDoesNotMoveItsPeriod(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.vote(850, scriptedWinners)
		e.to("2026-12-01")
		e.do(e.street, "review", "agree", nil)
		e.requireHandoverDue("2026-12-02", "2026-12-07")
	})
}

func TestHandover_ThatOpensAfterItsPeriodIsDueTodayAndNamesTheLegalDay(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.vote(850, scriptedWinners)
		e.to("2026-12-04")
		e.do(e.street, "review", "agree", nil)
		require.Equal(t, "2026-12-04", lastDayOf(e.open("handover")))
		require.Contains(t, e.open("handover").Subject, "2026年12月2日")
		require.Empty(t, e.open("leaders").Subject)
	})
}

func TestSupervisors_AreCheckedAgainstANewResult(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortReview()
		runnerUp := sim.Object{"supervisors": []string{"主乙"}}
		e.do(e.director, "leaders", "submit", runnerUp)
		e.proposeRecount(e.street, 1).Must()
		sim.ConfirmCorrection(e.Case)
		winners := append([]string{"主乙"}, fiveWinners[1:]...)
		e.sheet("一站", 90, 90, evenVotes(80, winners...))
		e.sheet("二站", 150, 150, evenVotes(120, winners...))
		e.W.Observe()
		e.do(e.witness, "witness", "agree", nil)
		require.Contains(t, e.openStages(), "leaders")
		e.refused(e.try(e.director, "leaders", "submit", runnerUp), "election.supervisor", "主乙已经当选")
		e.takeOffice()
		require.Equal(t, procedure.Completed, e.Case.Case.State)
		require.Contains(t, e.lastNotice("监督委员会"), shortVoterName(1))
	})
}

func TestHandover_RunsFromTheBallotThatCompletesTheCommittee(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilSecondBallot()
		require.Equal(t, []string{"2026-12-04"}, e.days("handover"))
		e.vote(850, map[string]int{"委乙": 600})
		e.to("2026-11-30")
		e.do(e.street, "review", "agree", nil)
		e.requireHandoverDue("2026-12-04", "2026-12-09")
	})
}

func TestHandover_OpensWithTheResultInTheShortElection(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortReview()
		e.requireHandoverDue("2026-12-02", "2026-12-07")
		for _, stage := range []string{"handover", "leaders"} { // in version 2 the former director gets them
			told := strings.Join(findingTexts(sim.TaskAs(e.Case, e.director, stage).Brief.Findings), "")
			sim.RequireWords(t, told, "主甲已经当选", "这是新一届居民委员会的事")
		}
		e.paper("handover", "", "印章")
		e.street.Post("/cases/"+e.Number+"/forecast", sim.Object{}).Must()
		e.to("2026-12-01")
		task := e.open("handover").ID
		e.do(e.street, "review", "agree", nil)
		require.Equal(t, task, e.open("handover").ID)
		e.paper("certificates", "", "主甲")
		require.False(t, e.proposeRecount(e.organiser, 1).OK(), "the result is on file")
	})
}

func TestHandover_WaitsWhileTheResultIsInDoubtAndIsNotRepeated(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortReview()
		e.do(e.director, "handover", "submit", nil)
		e.do(e.street, "review", "object", nil)
		require.Equal(t, []string{"bar"}, e.openStages())
		e.do(e.street, "bar", "abandon", nil)
		require.ElementsMatch(t, []string{"review", "leaders"}, e.openStages())

		e.proposeRecount(e.street, 1).Must()
		sim.ConfirmCorrection(e.Case)
		require.Equal(t, []string{"count"}, e.openStages())
		e.sheet("一站", 90, 90, evenVotes(80, fiveWinners...))
		e.sheet("二站", 150, 150, evenVotes(121, fiveWinners...))
		e.W.Observe()
		e.do(e.witness, "witness", "agree", nil)
		require.ElementsMatch(t, []string{"review", "leaders"}, e.openStages())
	})
}

func TestShortElection_EachTaskIsDueOnTheDayOfThePlan(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.fileShort("representatives")
		planned := map[string]string{}
		for _, step := range e.board().Line {
			planned[step.Key] = e.days(step.Key)[0]
		}
		planned["nomination"], planned["count"], planned["witness"] =
			planned["nomination_to"], planned["vote"], planned["vote"]
		e.untilMethod()
		e.method()
		e.untilShortReview()
		for _, task := range e.Tasks {
			if task.Due != nil {
				require.Equal(t, planned[task.Stage], lastDayOf(task), task.Stage)
			}
		}
	})
}
