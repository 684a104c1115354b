package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// annul declares the whole election void, and returns the script of the ruling.
func (e *scriptedElection) annul(ground string) *scriptedElection {
	e.t.Helper()
	void := e.another(e.street, "election-void", e.about(nil))
	void.do(e.street, "annul", "submit", sim.Object{"scope": "whole", "ground": ground, "reason": "经查属实"})
	return void
}

// votedAfterPreselection plays to a result. 主戊 has failed the vetting; the pre-selection has put 主甲 before 主乙,
// and 主丙 before 主丁.
func (e *scriptedElection) votedAfterPreselection() {
	names := append([]string{"主丙", "主丁", "主戊"}, scriptedNames...)
	e.untilVetting(names...)
	e.send(e.street, "vetting", "agree", decisions(names, "主戊", "gang", unfitReason)).Must()
	e.do(e.organiser, "nominees", "publish", nil)
	e.to("2026-11-16")
	e.preselect()
	e.decided(e.organiser, stageAddStation, sim.Object{"added": []sim.Object{{"name": "二站", "place": "学校"}}})
	e.to("2026-11-22")
	e.sheet("二站", 10, 10, nil)
	e.vote(850, scriptedWinners)
	e.to("2026-11-23")
}

func TestRepeat_ThePreselectionStandsWhenOnlyTheVoteIsRepeated(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.votedAfterPreselection()
		again := e.annul("count").repeatOn("2026-12-06")
		e.refused(again.try(e.organiser, "final", "submit", sim.Object{
			"people": scriptedPeople(append([]string{"主丁"}, scriptedNames[1:]...)...),
		}), "election.vote_order", "主甲")
		require.Len(t, again.Form()["stations"], 2, "with the one that was added")
		again.submit("final", sim.Object{})
		require.Contains(t, again.lastNotice("正式候选人公告"), "主任（应选 1 人）：主甲、主乙")
		again.place("一站")
		again.send(e.organiser, "stand_down", "submit", sim.Object{"withdrawn": []string{"主乙"}}).Must()
		require.Contains(t, again.lastNotice("候选人变动"), "主任（应选 1 人）：主甲、主丙")
		again.to("2026-12-06")
		again.writeIn("主戊")
		e.refused(again.try(e.street, "write_in_vetting", "agree", nil), "election.check", "主戊是否合格")
	})
}

func TestRepeat_AFailedVettingStandsWhenPeopleAreNominatedAgain(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.votedAfterPreselection()
		again := e.annul("candidates").repeatOn("2026-12-20")
		require.NotContains(t, again.Form(), "ranking")
		for _, path := range []string{"", "/events"} {
			require.NotContains(t, string(e.organiser.Get("/cases/"+again.Number+path).Must().Body), unfitReason)
		}
		names := append([]string{"主戊"}, scriptedNames[1:]...)
		nominees := sim.Object{"people": scriptedPeople(names...)}
		require.Contains(t, again.checked(e.organiser, "nomination", nominees), "主戊此前资格审查不合格")
		again.send(e.organiser, "nomination", "submit", nominees).Must()
		again.to("2026-12-04")
		require.Contains(t, again.checked(e.street, "vetting", sim.Object{}), unfitReason)
		e.refused(again.send(e.street, "vetting", "agree", decisions(names, "", "", "")), "election.reason", "此前审查不合格")
	})
}

func TestRepeat_TheProgrammeCountsWhatStands(t *testing.T) {
	for want, repeat := range map[string]bool{
		"1 个社区选出了新一届居民委员会，共 1 个；1 个是重新选举选出的":       true,
		"0 个社区选出了新一届居民委员会，共 1 个；1 个选举无效，重新选举还没有办结": false,
	} {
		t.Run(want, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				programme := e.another(e.street, "election-programme", sim.Object{
					"communities": []string{scriptedCommunity},
					"parts":       "committee",
					"term":        7,
					"day":         "2026-11-22",
					"chooser":     "representatives",
				})
				e.W.Observe()
				e.Case = e.W.Case(sim.EventsOf[procedure.Child](programme.Case, procedure.ChildOpened)[0].Value.Case)
				e.untilClosed()
				again := e.annul("count").repeatOn("2026-12-06")
				if repeat {
					again.voteAgain("2026-12-06", 850, scriptedWinners)
					again.handOver()
				}
				programme.do(e.street, "conclude", "submit", nil)
				require.Equal(t, want, programme.Case.Case.Result)
			})
		})
	}
}

func TestRuling_AReviewSaysThatAnAnnulmentStands(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		complaint, government := e.complain(nil), e.government()
		complaint.do(e.street, "decide", "annul", nil)
		complaint.do(e.street, "annul", "submit", sim.Object{"scope": "whole", "ground": "count", "reason": "经查属实"})
		review := e.another(government, "election-complaint", e.about(sim.Object{
			"round":    "appeal",
			"appeals":  complaint.Number,
			"received": e.W.Today(),
		}))
		require.Contains(t, review.open("decide_district").Subject, "重新选举照常举行")
		review.do(government, "decide_district", "keep", nil)
		require.Contains(t, review.lastNotice("申诉复核结果"), "无效认定不撤销")
		require.Empty(t, e.seated())
	})
}

func TestRuling_TheBoardTheTotalsAndTheWorkbookApplyRulingsAndVoidBoxes(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站")
		e.sheet("一站", 600, 600, evenVotes(400, fiveWinners...))
		e.sheet("二站", 300, 300, evenVotes(200, fiveWinners...))
		e.decided(e.street, stageVoidBox, boxes("二站"))
		e.confirm()
		chair := func() []string { // votes, and whether he is elected
			rows := e.cells("计票", "姓名", "赞成票", "当选")
			return rows[slices.IndexFunc(rows, func(r []string) bool { return r[0] == "主甲" })][1:]
		}
		total := electionapi.StreetTotal{
			Street:    "合计",
			Elections: 1,
			Decided:   1,
			Voters:    1000,
			Took:      600,
			Share:     "60.00%",
		}
		require.Equal(t, total, e.totals().Total)
		require.Equal(t, []string{"400", "当选"}, chair())
		stations := e.cells("投票率", "投票站", "收回选票", "本场结果")
		require.Contains(t, stations[1][2], "作废")
		require.Equal(t, []string{"全部", "600", "当选 5 人"}, stations[2])

		part := e.another(e.street, "election-void", e.about(nil))
		require.Contains(t, e.lastCells("进度", "说明")[0], "正在认定")
		part.do(e.street, "annul", "submit", sim.Object{"scope": "winners", "winners": []string{"主甲"}, "reason": "贿选"})
		require.Contains(t, e.row().Outcome.Label, "部分当选无效")
		require.Contains(t, e.row().Rulings[0].Text, "主甲的当选")
		require.Equal(t, []string{"400", ""}, chair())
		require.Equal(t, []string{"0", "1"}, e.lastCells("街道合计", "已选出", "须再次投票"))
		require.Equal(t, []string{e.row().Outcome.Label}, e.lastCells("进度", "投票结果"))
		require.Equal(t, []string{"4"}, e.lastCells("构成", "当选（人）"))

		e.annul("count")
		total.Decided, total.Failed = 0, 1
		require.Equal(t, total, e.totals().Total)
		require.Equal(t, []string{"0", "1"}, e.lastCells("街道合计", "已选出", "不成立或无效"))
		require.Equal(t, []string{"选举无效"}, e.lastCells("投票率", "本场结果"))
		require.NotContains(t, e.cells("计票", "当选"), []string{"当选"})
		require.Equal(t, []string{"0"}, e.lastCells("构成", "当选（人）"))
	})
}
