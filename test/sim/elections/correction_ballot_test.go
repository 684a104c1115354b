package elections

import (
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// proposeRecount has by propose that the sheets of a ballot are entered again.
func (e *scriptedElection) proposeRecount(by *sim.Actor, ballot int) *sim.Response {
	defer e.W.Observe()
	return by.Post("/cases/"+e.Number+"/corrections", sim.Object{"ballot": ballot, "reason": "两人都抄错了一行。"})
}

// recounts is proposeRecount with its confirmation.
func (e *scriptedElection) recounts(by *sim.Actor, ballot int) {
	e.t.Helper()
	e.proposeRecount(by, ballot).Must()
	sim.ConfirmCorrection(e.Case)
}

// winnersBut returns the votes of the scripted winners, with other votes for one person.
func winnersBut(name string, votes int) map[string]int {
	all := maps.Clone(scriptedWinners)
	all[name] = votes
	return all
}

// untilSecondBallot enters 委乙's votes as too few, and plays to the morning of the second ballot.
func (e *scriptedElection) untilSecondBallot() {
	e.untilOneSeatIsOpen()
	e.submit("arrange", sim.Object{"next": "2026-11-24"})
	e.to("2026-11-24")
}

func TestCountSheetsAreEnteredAgainWithoutAComplaint(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.refused(e.proposeRecount(e.organiser, 1), "count.ballot", "还没有公布结果")
		e.vote(850, scriptedWinners)
		e.refused(e.proposeRecount(e.director, 1), "count.forbidden", "选举委员会")
		require.True(t, e.board().Ballots[0].MayCorrect)

		e.proposeRecount(e.street, 1).Must()
		require.False(t,
			sim.SendAnswer(e.Case, procedure.ConfirmationStage, procedure.Agree, sim.Reply{By: e.street}).OK(),
			"a second person confirms",
		)
		e.refused(e.try(e.street, "review", "agree", nil), "correction.holds", "计票单")
		sim.ConfirmCorrection(e.Case)
		require.Equal(t, []string{"count"}, e.openStages())
		require.False(t, e.try(e.organiser, "count", "submit", nil).OK(), "the old sheets do not count")
		e.W.LoseEngine()
		e.vote(850, map[string]int{"主乙": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委戊": 580})

		sim.RequireWords(t, e.lastNotice("选举结果"), "计票单已经更正，理由：两人都抄错了一行。本公告代替", "主乙的主任得票：原为 200 票，现为 600 票",
			"主甲：原来公布当选，现在不再当选：按更正以后的计票单没有当选", "主乙：原来没有当选，现在当选主任")
		require.Contains(t, e.lastNotice("计票单更正公告"), "理由：两人都抄错了一行。")
		require.NotContains(t, strings.Join(e.notices(""), ""), "清点")
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("certificates", "", "主乙："), "主甲")
		e.refused(e.proposeRecount(e.organiser, 1), "correction.final", "选举结果申诉")
	})
}

func TestAnUnusedLaterBallotIsCancelledByARecount(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilSecondBallot()

		e.recounts(e.organiser, 1)
		e.vote(850, scriptedWinners)

		require.Len(t, e.board().Ballots, 1)
		require.Contains(t, e.seated(), "委乙")
		require.Equal(t, []string{"review"}, e.openStages())
	})
}

func TestAUsedLaterBallotStandsIfTheRecountChangesNoOutcome(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilSecondBallot()
		e.vote(700, map[string]int{"委丙": 400, "委乙": 300})

		e.recounts(e.organiser, 1)
		require.Len(t, e.board().Ballots, 1, "the second ballot is held back")
		e.vote(850, winnersBut("委乙", 410))

		require.Len(t, e.board().Ballots, 2)
		e.do(e.street, "review", "agree", nil)
		require.True(t, e.sits("委丙"))
	})
}

func TestAUsedLaterBallotIsSetAsideInPublicIfTheOutcomeChanges(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilSecondBallot()
		e.vote(700, map[string]int{"委丙": 400, "委乙": 300})

		e.recounts(e.organiser, 1)
		e.vote(850, winnersBut("委甲", 300))

		sim.RequireWords(t, e.lastNotice("投票作废公告"), "第 2 次投票作废", "现在不再当选：委甲、委丙")
		e.W.LoseEngine()
		e.submit("arrange", sim.Object{"next": "2026-11-26"})
		e.to("2026-11-26")
		require.Equal(t, 3, e.board().Ballots[1].N)
		e.vote(700, map[string]int{"委甲": 400})
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("certificates", "", "委甲：", "委乙："), "委丙")
		require.False(t, e.sits("委丙"))
	})
}

func TestAnOrderedRecountReopensItsBallot(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilOneSeatIsOpen()
		e.submit("arrange", sim.Object{"next": "2026-11-24"})

		e.complain(nil).do(e.street, "decide", "recount", nil)

		e.W.Observe()
		require.Contains(t, e.openStages(), "count")
		e.organiser.Get("/cases/" + e.Number + "/documents").Must()
		sim.ReadPaper(t, e.organiser, e.Case, "election.count_sheet", "委甲")
		e.to("2026-11-24")
		require.Len(t, e.board().Ballots, 1, "the second ballot does not open")
		e.vote(850, scriptedWinners)
		require.Len(t, e.notices("重新清点公告"), 1)
		sim.RequireWords(t, e.lastNotice("选举结果"), "选票已经重新清点", "委乙的委员得票：原为 400 票")
		e.do(e.street, "review", "agree", nil)
		require.True(t, e.sits("委乙"))
	})
}

func TestNoLaterCountPassesForAnOrderedRecount(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilSecondBallot()
		// while it is pending, the order cannot reopen the ballot
		sim.Correct(e.Case, e.street, sim.Object{"term": 8}).Must()
		e.complain(sim.Object{"ballot": 1}).do(e.street, "decide", "recount", nil)
		sim.ConfirmCorrection(e.Case)
		e.vote(700, map[string]int{"委丙": 400, "委乙": 300})

		e.refused(e.try(e.street, "review", "agree", nil), "election.recount_ordered", "第 1 次投票")
		e.refused(e.try(e.street, "review", "recount", nil), "election.recount_ordered", "第 1 次投票")

		e.recounts(e.organiser, 1)
		e.vote(850, scriptedWinners)
		e.do(e.street, "review", "agree", nil)
		require.Equal(t, []bool{true, false}, []bool{e.sits("委乙"), e.sits("委丙")})
	})
}

func TestAfterTheFilingAComplaintSeatsTheTrueWinner(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilClosed()
		complaint := e.complain(sim.Object{"ballot": 1})
		complaint.do(e.street, "decide", "recount", nil)
		complaint.do(e.street, "recount", "reseat", nil)
		reseat := func(winner string, votes int) *sim.Response {
			form := sim.Object{"reseated": []sim.Object{{"announced": "主甲", "winner": winner, "votes": votes}}}
			return sim.SendAnswer(complaint.Case, "reseat", procedure.Submit,
				sim.Reply{By: e.street, Form: form, Attach: true})
		}
		e.refused(reseat("副乙", 600), "ruling.reseated", "主任一栏没有副乙")
		e.refused(reseat("主乙", 300), "ruling.reseated", "至少要 426 票")

		reseat("主乙", 600).Must()

		require.Contains(t, complaint.lastNotice("当选人更正公告"), "主乙得 600 票，当选")
		require.NotContains(t, e.paper("certificates", "", "主乙：", "您于2026年11月22日当选"), "主甲")
		require.Contains(t, e.seated(), "主乙")
		require.Equal(t, []any{5, true, false}, []any{e.sitting(), e.sits("主乙"), e.sits("主甲")})
	})
}

func TestTheSheetsOfARecallAreEnteredAgain(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.callRecall("2026-12-06")
		e.to("2026-12-06")
		e.vote(800, map[string]int{"委甲": 600})
		require.Equal(t, []string{"change"}, e.openStages())

		e.recounts(e.organiser, 1)
		e.vote(800, map[string]int{"委甲": 60})

		require.Equal(t, procedure.Rejected, e.Case.Case.State)
		require.True(t, e.sits("委甲"))
	})
}

func TestPollsCloseEarlyOnceEverybodyHasVoted(t *testing.T) {
	for name, issued := range map[string]int{"as reported": 1000, "the sheets show otherwise": 850} {
		t.Run(name, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				closePolls := func(by *sim.Actor, issued int) *sim.Response {
					return by.Do("PUT", "/elections/"+e.Number+"/ballots/1/close", sim.Object{"issued": issued})
				}
				e.untilPoll("一站")
				e.refused(closePolls(e.organiser, 999), "count.polling", "每个人都投过票")
				e.refused(closePolls(e.director, 1000), "count.forbidden", "选举委员会")

				closePolls(e.organiser, 1000).Must()

				e.sheet("一站", issued, issued, scriptedWinners)
				require.True(t, e.W.Now().Before(e.board().Ballots[0].Closes))
				require.Equal(t, issued == 1000, e.try(e.organiser, "count", "submit", nil).OK())
			})
		})
	}
}
