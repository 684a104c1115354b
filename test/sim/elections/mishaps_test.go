package elections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_WhatIsTooLateOnThePollingDay(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站", "二站")
		request := sim.Object{
			"communities": []string{scriptedCommunity},
			"until":       "2027-03-31",
			"day":         "2027-03-21",
			"reason":      "整体搬迁",
		}
		postponement := e.another(e.street, "election-postponement", request)
		e.to("2026-11-22")
		e.refused(postponement.try(e.government(), "approve", "agree", nil), "postponement.voted", "中止投票")
		postponement.do(e.government(), "approve", "object", nil)
		_, r := e.W.File(e.street, "election-postponement", request)
		e.refused(r, "postponement.voted", "已经到投票日")

		e.closePolls()
		e.refused(e.leaves("early_leave", "deceased", "主甲"), "election.issued", "已经结束")
		e.do(e.organiser, "early_leave", "abandon", nil)

		e.refused(e.decide(e.organiser, stageAddStation, lateStation), "election.box", "不能再增设")
		repoll := sim.Object{"boxes": []string{"二站"}, "poll_day": "2026-11-22", "poll_hours": "19:00 至 21:00"}
		e.amend(e.street, stageRepoll)
		require.Contains(t, e.checked(e.street, stageRepoll, repoll), "来不及知道")
		e.decided(e.street, stageRepoll, repoll)
		require.True(t, e.board().Ballots[0].Polling, "no box is opened while a station votes that day")
		e.W.Advance(e.W.Today().Start().Add(21 * time.Hour))
		require.False(t, e.board().Ballots[0].Polling)
	})
}

func TestSelection_AWithdrawalThatWasRecordedByMistakeIsTakenBack(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		require.NotContains(t, e.lastNotice("选举结果"), "代替")
		e.leaves("late_leave", "withdrawn", "主甲").Must()
		require.Contains(t, e.lastNotice("选举结果"), "代替此前公布的第 1 次投票的结果")
		e.submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Equal(t, []string{"主甲"}, e.choices("reinstatable"))
		e.refused(e.leaves("late_leave", "reinstated", "主乙"), "election.reinstated", "可以撤销的：主甲")
		e.leaves("late_leave", "reinstated", "主甲").Must()
		require.Contains(t, e.lastNotice("当选人变动"), "现予撤销，得票照常计入当选：主甲")
		require.Contains(t, e.lastNotice("当选人变动"), "11月28日（周六）的再次投票取消")
		require.Contains(t, e.seated(), "主甲")
		require.Equal(t, []string{"review"}, e.openStages())

		e.leaves("late_leave", "deceased", "主甲").Must()
		require.Contains(t, e.lastNotice("当选人变动"), "去世：主甲")
		require.NotContains(t, e.lastNotice("当选人变动"), "现予撤销")
		require.NotContains(t, e.lastNotice("当选人变动"), "取消")
		require.Contains(t, e.cells("计票", "姓名", "说明"), []string{"主甲", "已经不是候选人"})
		e.submit("arrange", sim.Object{"next": "2026-11-28"})
		e.to("2026-11-28")
		e.refused(e.leaves("late_leave", "reinstated", "主甲"), "election.reinstated", "可以撤销的：没有")
	})
}

var lateStation = sim.Object{"added": []sim.Object{{"name": "六站", "place": "学校"}}}

func TestElection_AgreedFiguresAreNotForgotten(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站")
		e.sheet("一站", 600, 600, evenVotes(460, fiveWinners...))
		e.sheet("二站", 300, 300, evenVotes(100, fiveWinners...))
		e.decided(e.street, stageRepoll, sim.Object{
			"boxes":      []string{"二站"},
			"poll_day":   "2026-11-24",
			"poll_hours": "8:00 至 12:00",
		})
		e.decided(e.street, stageRevokeBox, boxes("二站"))
		e.confirm()
		require.Contains(t, e.lastNotice("选举结果"), "收回 900 张")

		e.complain(nil).do(e.street, "decide", "recount", nil)
		e.do(e.street, "review", "recount", nil)
		e.decided(e.street, stageVoidBox, sim.Object{"boxes": []string{"二站"}, "box_voters": 1})
		require.Contains(t, e.lastNotice("票箱作废公告"), "300 人不计入")
		require.Contains(t, e.lastNotice("票箱作废公告"), "结果也已经公布过")
		e.refused(e.decide(e.organiser, stageAddStation, lateStation), "election.box", "不能再增设")
	})
}

func TestSelection_AMistakeBeforeThePollIsTakenBack(t *testing.T) {
	back := sim.Object{"reinstated": []string{"主甲"}}
	t.Run("somebody has stepped in", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilPlaceWithReserves()
			for _, stage := range []string{"stand_down", "early_leave"} {
				e.leaves("stand_down", "deceased", "主甲").Must()
				require.Contains(t, e.lastNotice("候选人变动"), "去世：主甲")
				require.NotContains(t, e.lastNotice("候选人变动"), "现予撤销")
				e.refused(e.leaves("stand_down", "reinstated", "主乙"), "election.reinstated", "可以撤销的：主甲")
				if stage == "early_leave" {
					e.to("2026-11-22")
				}
				e.leaves(stage, "reinstated", "主甲").Must()
				require.Contains(t, e.lastNotice("候选人变动"), "仍是候选人：主甲\n主任（应选 1 人）：主甲、主乙\n")
			}
			e.vote(850, scriptedWinners)
			require.Contains(t, e.seated(), "主甲")
		})
	})
	t.Run("others are being nominated", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilPlace()
			e.place("一站")
			e.leaves("stand_down", "deceased", "主甲").Must()
			require.Contains(t, e.checked(e.organiser, "renomination", sim.Object{}), "主甲已经登记退出或者去世")
			e.send(e.organiser, "renomination", "submit", back).Must()
			e.do(e.street, "revetting", "agree", nil)
			require.Contains(t, e.lastNotice("补充提名"), "仍是候选人：主甲")
			e.to("2026-11-22")
			e.vote(850, scriptedWinners)
			require.Contains(t, e.seated(), "主甲")
		})
	})
}

func TestElection_AnOpenedBoxTakesNoMoreBallots(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站")
		e.sheet("一站", 600, 600, evenVotes(560, fiveWinners...))
		e.sheet("二站", 300, 300, evenVotes(100, fiveWinners...))
		e.decided(e.organiser, stageSuspend, sim.Object{"boxes": []string{"二站"}, "seal": "监票人在场封存"})
		resume := sim.Object{"boxes": []string{"二站"}, "outcome": "resume"}
		e.refused(e.decide(e.street, stageRuling, sim.Object{
			"boxes":      []string{"二站"},
			"outcome":    "resume",
			"poll_day":   "2026-11-24",
			"poll_hours": "8:00 至 12:00",
		}), "election.box", "已经开箱")
		e.decided(e.street, stageRuling, sim.Object{"boxes": []string{"二站"}, "outcome": stageVoidBox})
		e.confirm()

		e.complain(nil).do(e.street, "decide", "recount", nil)
		e.do(e.street, "review", "recount", nil)
		void := e.another(e.street, "election-void", e.about(nil))
		e.refused(void.try(e.street, "annul", "submit", sim.Object{
			"scope":   "winners",
			"winners": []string{"主甲"},
			"reason":  "贿选",
		}), "ruling.unfinished", "正在重新清点")
		e.decided(e.street, stageRevokeBox, boxes("二站"))
		e.decided(e.street, stageRuling, resume) // the suspension is in force again
	})
}

func TestElection_TheBallotsOfAnOverfullMobileBoxMayChangeTheResult(t *testing.T) {
	for voters, want := range map[int]string{6: "足以改变结果", 3: "都不改变结果"} {
		t.Run(want, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				e.untilPlace()
				e.submit("place", sim.Object{
					"hours": "8:00 至 18:00",
					"stations": []sim.Object{
						{"name": "一站", "place": "学校"},
						{"name": "流动箱", "place": "上门", "mobile": 2},
					},
				})

				e.submit("proxies", sim.Object{})
				e.to("2026-11-22")

				// the last has 303: more than half of 603, not of 606
				e.sheet("一站", 600, 600, evenVotes(307, fiveWinners...))
				e.decided(e.street, stageVoidBox, sim.Object{"boxes": []string{"流动箱"}, "box_voters": voters})
				require.Contains(t, e.lastNotice("票箱作废公告"), want)
				e.confirm()
				filing := e.street.Get("/tasks/" + e.open("review").ID).Must()
				require.Equal(t, voters == 6, filing.Mentions("有票箱作废"))
				require.Equal(t, voters == 6, filing.Mentions("第 1 次投票有票箱作废，作废的选票数足以改变结果"))
			})
		})
	}
}

func TestSelection_AnotherCandidateDiesWhileOthersAreNominated(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站")
		e.leaves("stand_down", "withdrawn", "主乙").Must()
		people := scriptedPeople(append([]string{"主丙", "副丙"}, scriptedNames...)...)
		e.refused(e.send(e.organiser, "renomination", "submit", sim.Object{
			"people":   people,
			"deceased": []string{"路人"},
		}), "election.withdrawn", "路人")

		e.send(e.organiser, "renomination", "submit", sim.Object{
			"people":    people,
			"withdrawn": []string{},
			"deceased":  []string{"副乙"},
		}).Must()

		e.do(e.street, "revetting", "agree", nil)
		require.Contains(t, e.lastNotice("补充提名"), "去世：副乙")
		require.NotContains(t, e.lastNotice("补充提名"), "主乙")
		e.to("2026-11-22")
		e.vote(850, scriptedWinners)
		require.Zero(t, e.row().Late, "nobody can record the candidates' meeting any more")
	})
}
