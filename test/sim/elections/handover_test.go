package elections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// requireHandoverDue requires the tasks of the handover and the supervisors, and the election's page, to
// name these last days.
func (e *ScriptedElection) requireHandoverDue(days ...string) {
	e.T.Helper()
	stages := []string{"handover", "leaders"}
	require.Equal(e.T, days, slicex.Map(stages, func(stage string) string { return LastDayOf(e.OpenTask(stage)) }))
	require.Equal(e.T, days, e.Days(stages...))
}

func TestHandover_ALateReviewDoesNotMoveItsPeriod(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Vote(850, ScriptedWinners)
		e.To("2026-12-01")
		e.Do(e.Street, "review", "agree", nil)
		e.requireHandoverDue("2026-12-02", "2026-12-07")
	})
}

func TestHandover_ThatOpensAfterItsPeriodIsDueOnTheNextWorkdayAndNamesTheLegalDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.To("2026-12-04")
		e.Vote(850, ScriptedWinners)
		require.Equal(t, "2026-12-07", LastDayOf(e.OpenTask("handover")))
		require.Contains(t, e.OpenTask("handover").Subject, "2026年12月2日")
		require.Empty(t, e.OpenTask("leaders").Subject)
	})
}

func TestSupervisors_AreCheckedAgainstANewResult(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedReview()
		runnerUp := sim.Object{"supervisors": []string{"主乙"}}
		e.Do(e.Street, "leaders", "submit", runnerUp)
		e.ProposeRecount(e.Street, 1).Must()
		sim.ConfirmCorrection(e.Case)
		winners := append([]string{"主乙"}, FiveWinners[1:]...)
		e.Sheet("一站", 90, 90, EvenVotes(80, winners...))
		e.Sheet("二站", 150, 150, EvenVotes(120, winners...))
		e.Confirm()
		require.Contains(t, e.OpenStages(), "leaders")
		e.Refused(e.Try(e.Street, "leaders", "submit", runnerUp), "election.supervisor", "主乙已当选")
		e.takeOffice(e.Street)
		require.Equal(t, procedure.Completed, e.Case.Case.State)
		require.Contains(t, e.LastNotice("监督委员会"), VoterName(1))
	})
}

func TestHandover_RunsFromTheBallotThatCompletesTheCommittee(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilSecondBallot()
		require.Equal(t, []string{"2026-12-04"}, e.Days("handover"))
		e.Vote(850, map[string]int{"委乙": 600})
		e.To("2026-11-30")
		e.Do(e.Street, "review", "agree", nil)
		e.requireHandoverDue("2026-12-04", "2026-12-09")
	})
}

func TestHandover_OpensWithTheResult(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedReview()
		e.requireHandoverDue("2026-12-02", "2026-12-07")
		for _, stage := range []string{"handover", "leaders"} { // the former director still has the post
			told := strings.Join(FindingTexts(sim.TaskAs(e.Case, e.Street, stage).Brief.Findings), "")
			sim.RequireWords(t, told, "主甲已当选", "新一届居民委员会")
		}
		e.Paper("handover", "", "印章")
		e.Street.Post("/cases/"+e.Number+"/forecast", sim.Object{}).Must()
		e.To("2026-12-01")
		task := e.OpenTask("handover").ID
		e.Do(e.Street, "review", "agree", nil)
		require.Equal(t, task, e.OpenTask("handover").ID)
		e.Paper("certificates", "", "主甲")
		require.False(t, e.ProposeRecount(e.Organiser, 1).OK(), "the result is on file")
	})
}

func TestHandover_IsNotForADirectorWithoutASeat(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilElected()
		supervisors := sim.Object{"supervisors": []string{"监甲", "监乙", "监丙"}}
		require.False(t, e.Try(e.Director, "leaders", "submit", supervisors).OK())
		require.Equal(t, procedure.StreetOffice, e.OpenTask("leaders").Holder.Role)

		clerk := withoutCommitteePost(e, "社甲")[0]
		nameClerk(e, e.Street, clerk).Must()
		e.Refused(e.Try(e.Director, "handover", "submit", nil), "task.recused", "新一届居民委员会")
		e.Do(clerk, "handover", "submit", nil)

		post, _ := findDueDirector(e.W, ScriptedCommunity)
		e.Do(seatDirector(e.W, post), "leaders", "submit", supervisors)
	})
}

func TestHandover_IsNotForSuchADirectorAsTheClerkEither(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		nameClerk(e, e.Street, e.Director).Must()
		e.Vote(850, ScriptedWinners)
		require.Equal(t, procedure.StreetOffice, e.OpenTask("leaders").Holder.Role)
		require.False(t, e.Try(e.Director, "handover", "submit", nil).OK())

		var page cases.CaseDetail
		e.Street.Get("/cases/" + e.Number).Into(&page)
		require.True(t, page.Clerks[len(page.Clerks)-1].Active, "he does the other clerical work, such as a recount")
	})
}

func TestHandover_WaitsWhileTheResultIsInDoubtAndIsNotRepeated(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedReview()
		e.Do(e.Street, "handover", "submit", nil)
		e.Do(e.Street, "review", "object", nil)
		require.Equal(t, []string{"bar"}, e.OpenStages())
		e.Do(e.Street, "bar", "abandon", nil)
		require.ElementsMatch(t, []string{"review", "leaders"}, e.OpenStages())

		e.ProposeRecount(e.Street, 1).Must()
		sim.ConfirmCorrection(e.Case)
		require.Equal(t, []string{"count"}, e.OpenStages())
		e.Sheet("一站", 90, 90, EvenVotes(80, FiveWinners...))
		e.Sheet("二站", 150, 150, EvenVotes(121, FiveWinners...))
		e.Confirm()
		require.ElementsMatch(t, []string{"review", "leaders"}, e.OpenStages())
	})
}

func TestElection_EachTaskIsDueOnTheDayOfThePlan(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.FileElection()
		planned := map[string]string{}
		for _, step := range e.Board().Line {
			planned[step.Key] = e.Days(step.Key)[0]
		}
		planned["nomination"] = planned["nomination_to"]
		planned["candidates_meeting"] = planned["vote"] // no law sets its day
		planned["count"] = planned["vote"]
		planned["witness"] = planned["vote"]
		e.UntilMethod()
		e.Method()
		e.untilGroupedReview()
		for _, task := range e.Tasks {
			if task.Due != nil {
				require.Equal(t, planned[task.Stage], LastDayOf(task), task.Stage)
			}
		}
	})
}
