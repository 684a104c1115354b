package mishaps

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func TestCountSheetsAreEnteredAgainWithoutAComplaint(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		e.Refused(e.ProposeRecount(e.Organiser, 1), "count.ballot", "尚未公布结果")
		e.Vote(850, elections.ScriptedWinners)
		e.Refused(e.ProposeRecount(e.Director, 1), "count.forbidden", "选举委员会")
		require.True(t, e.Board().Ballots[0].MayCorrect)

		e.ProposeRecount(e.Street, 1).Must()
		require.False(t,
			sim.SendAnswer(e.Case, procedure.ConfirmationStage, procedure.Agree, sim.Reply{By: e.Street}).OK(),
			"a second person confirms",
		)
		e.Refused(e.Try(e.Street, "review", "agree", nil), "correction.holds", "计票单")
		sim.ConfirmCorrection(e.Case)
		require.Equal(t, []string{"count"}, e.OpenStages())
		require.False(t, e.Try(e.Organiser, "count", "submit", nil).OK(), "the old sheets do not count")
		e.W.LoseEngine()
		e.Vote(850, map[string]int{"主乙": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委戊": 580})

		sim.RequireWords(t, e.LastNotice("选举结果"), "计票单已更正，理由：两人都抄错了一行。本公告代替", "主乙的主任得票：原为 200 票，现为 600 票",
			"主甲：原公布当选，现不再当选：按更正后的计票单未当选", "主乙：原未当选，现当选主任")
		require.Contains(t, e.LastNotice("计票单更正公告"), "理由：两人都抄错了一行。")
		require.NotContains(t, strings.Join(e.NoticeTexts(""), ""), "清点")
		e.Do(e.Street, "review", "agree", nil)
		require.NotContains(t, e.Paper("certificates", "", "主乙："), "主甲")
		e.Refused(e.ProposeRecount(e.Organiser, 1), "correction.final", "选举结果申诉")
	})
}

func TestAnUnusedLaterBallotIsCancelledByARecount(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilSecondBallot()

		e.Recounts(e.Organiser, 1)
		e.Vote(850, elections.ScriptedWinners)

		require.Len(t, e.Board().Ballots, 1)
		require.Contains(t, e.Seated(), "委乙")
		require.ElementsMatch(t, elections.StagesAfterResult, e.OpenStages())
	})
}

func TestAUsedLaterBallotStandsIfTheRecountChangesNoOutcome(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilSecondBallot()
		e.Vote(700, map[string]int{"委丙": 400, "委乙": 300})

		e.Recounts(e.Organiser, 1)
		require.Len(t, e.Board().Ballots, 1, "the second ballot is held back")
		e.Vote(850, elections.WinnersBut("委乙", 410))

		require.Len(t, e.Board().Ballots, 2)
		e.Do(e.Street, "review", "agree", nil)
		require.True(t, sits(e, "委丙"))
	})
}

func TestAUsedLaterBallotIsSetAsideInPublicIfTheOutcomeChanges(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilSecondBallot()
		e.Vote(700, map[string]int{"委丙": 400, "委乙": 300})

		e.Recounts(e.Organiser, 1)
		e.Vote(850, elections.WinnersBut("委甲", 300))

		sim.RequireWords(t, e.LastNotice("投票作废公告"), "第 2 次投票作废", "不再当选的人员：委甲、委丙")
		e.W.LoseEngine()
		e.Submit("arrange", sim.Object{"next": "2026-11-26"})
		e.To("2026-11-26")
		require.Equal(t, 3, e.Board().Ballots[1].N)
		e.Vote(700, map[string]int{"委甲": 400})
		e.Do(e.Street, "review", "agree", nil)
		require.NotContains(t, e.Paper("certificates", "", "委甲：", "委乙："), "委丙")
		require.False(t, sits(e, "委丙"))
	})
}

func TestAnOrderedRecountReopensItsBallot(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilOneSeatIsOpen()
		e.Submit("arrange", sim.Object{"next": "2026-11-24"})

		e.Complain(nil).Do(e.Street, "decide", "recount", nil)

		e.W.Observe()
		require.Contains(t, e.OpenStages(), "count")
		e.Organiser.Get("/cases/" + e.Number + "/documents").Must()
		sim.ReadPaper(t, e.Organiser, e.Case, "election.count_sheet", "委甲")
		e.To("2026-11-24")
		require.Len(t, e.Board().Ballots, 1, "the second ballot does not open")
		e.Vote(850, elections.ScriptedWinners)
		require.Len(t, e.NoticeTexts("重新清点公告"), 1)
		sim.RequireWords(t, e.LastNotice("选举结果"), "选票已重新清点", "委乙的委员得票：原为 400 票")
		e.Do(e.Street, "review", "agree", nil)
		require.True(t, sits(e, "委乙"))
	})
}

func TestNoLaterCountPassesForAnOrderedRecount(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilSecondBallot()
		// while it is pending, the order cannot reopen the ballot
		sim.Correct(e.Case, e.Street, sim.Object{"term": 8}).Must()
		e.Complain(sim.Object{"ballot": 1}).Do(e.Street, "decide", "recount", nil)
		sim.ConfirmCorrection(e.Case)
		e.Vote(700, map[string]int{"委丙": 400, "委乙": 300})

		e.Refused(e.Try(e.Street, "review", "agree", nil), "election.recount_ordered", "第 1 次投票")

		e.Recounts(e.Organiser, 1)
		e.Vote(850, elections.ScriptedWinners)
		e.Do(e.Street, "review", "agree", nil)
		require.Equal(t, []bool{true, false}, []bool{sits(e, "委乙"), sits(e, "委丙")})
	})
}

func TestAfterTheFilingAComplaintSeatsTheTrueWinner(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilClosed()
		complaint := e.Complain(sim.Object{"ballot": 1})
		complaint.Do(e.Street, "decide", "recount", nil)
		complaint.Do(e.Street, "recount", "reseat", nil)
		reseat := func(winner string, votes int) *sim.Response {
			form := sim.Object{"reseated": []sim.Object{{"announced": "主甲", "winner": winner, "votes": votes}}}
			return sim.SendAnswer(complaint.Case, "reseat", procedure.Submit,
				sim.Reply{By: e.Street, Form: form, Attach: true})
		}
		e.Refused(reseat("副乙", 600), "ruling.reseated", "主任一栏未找到副乙")
		e.Refused(reseat("主乙", 300), "ruling.reseated", "至少须 426 票")

		reseat("主乙", 600).Must()

		require.Contains(t, complaint.LastNotice("当选人更正公告"), "主乙得 600 票，当选")
		require.NotContains(t, e.Paper("certificates", "", "主乙：", "您于2026年11月22日当选"), "主甲")
		require.Contains(t, e.Seated(), "主乙")
		require.Equal(t, 5, sitting(e))
		require.True(t, sits(e, "主乙"))
		require.False(t, sits(e, "主甲"))
	})
}

func TestTheSheetsOfARecallAreEnteredAgain(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		e.CallRecall("2026-12-06")
		e.To("2026-12-06")
		e.Vote(800, map[string]int{"委甲": 600})
		require.Equal(t, []string{"change"}, e.OpenStages())

		e.Recounts(e.Organiser, 1)
		e.Vote(800, map[string]int{"委甲": 60})

		require.Equal(t, procedure.Rejected, e.Case.Case.State)
		require.True(t, sits(e, "委甲"))
	})
}

func TestPollsCloseEarlyOnceEverybodyHasVoted(t *testing.T) {
	for name, issued := range map[string]int{"as reported": 1000, "the sheets show otherwise": 850} {
		t.Run(name, func(t *testing.T) {
			elections.ScriptElection(t, func(e *elections.ScriptedElection) {
				closePolls := func(by *sim.Actor, issued int) *sim.Response {
					return by.Do("PUT", "/elections/"+e.Number+"/ballots/1/close", sim.Object{"issued": issued})
				}
				e.UntilPoll("一站")
				e.Refused(closePolls(e.Organiser, 999), "count.polling", "全部人员投票")
				e.Refused(closePolls(e.Director, 1000), "count.forbidden", "选举委员会")

				closePolls(e.Organiser, 1000).Must()

				e.Sheet("一站", issued, issued, elections.ScriptedWinners)
				require.True(t, e.W.Now().Before(e.Board().Ballots[0].Closes))
				require.Equal(t, issued == 1000, e.At("witness"))
			})
		})
	}
}
