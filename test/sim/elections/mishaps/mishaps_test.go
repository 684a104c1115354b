package mishaps

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func TestElection_WhatIsTooLateOnThePollingDay(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站", "二站")
		request := sim.Object{
			"communities": []string{elections.ScriptedCommunity},
			"until":       "2027-03-31",
			"day":         "2027-03-21",
			"reason":      "整体搬迁",
		}
		postponement := e.Another(e.Street, "election-postponement", request)
		e.To("2026-11-22")
		e.Refused(postponement.Try(government(e), "approve", "agree", nil), "postponement.voted", "中止投票")
		postponement.Do(government(e), "approve", "object", nil)
		_, r := e.W.File(e.Street, "election-postponement", request)
		e.Refused(r, "postponement.voted", "已到投票日")

		e.ClosePolls()
		e.Refused(e.Leaves("early_leave", "deceased", "主甲"), "election.issued", "已结束")
		e.Do(e.Organiser, "early_leave", "abandon", nil)

		e.Refused(e.Decide(e.Organiser, elections.StageAddStation, lateStation), "election.box", "无法增设")
		repoll := sim.Object{"boxes": []string{"二站"}, "poll_day": "2026-11-22", "poll_hours": "19:00 至 21:00"}
		e.Amend(e.Street, elections.StageRepoll)
		require.Contains(t, e.Checked(e.Street, elections.StageRepoll, repoll), "选民可能无法及时知悉")
		e.Decided(e.Street, elections.StageRepoll, repoll)
		require.True(t, e.Board().Ballots[0].Polling, "no box is opened while a station votes that day")
		e.W.Advance(e.W.Today().Start().Add(21 * time.Hour))
		require.False(t, e.Board().Ballots[0].Polling)
	})
}

func TestSelection_AWithdrawalThatWasRecordedByMistakeIsTakenBack(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		require.NotContains(t, e.LastNotice("选举结果"), "代替")
		e.Leaves("late_leave", "withdrawn", "主甲").Must()
		require.Contains(t, e.LastNotice("选举结果"), "代替此前公布的第 1 次投票的结果")
		e.Submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Equal(t, []string{"主甲"}, e.Choices("reinstatable"))
		e.Refused(e.Leaves("late_leave", "reinstated", "主乙"), "election.reinstated", "可撤销的人员：主甲")
		e.Leaves("late_leave", "reinstated", "主甲").Must()
		require.Contains(t, e.LastNotice("当选人变动"), "现予撤销，其得票仍作为当选依据：主甲")
		require.Contains(t, e.LastNotice("当选人变动"), "11月28日（周六）的再次投票取消")
		require.Contains(t, e.Seated(), "主甲")
		require.ElementsMatch(t, elections.StagesAfterResult, e.OpenStages())

		e.Leaves("late_leave", "deceased", "主甲").Must()
		require.Contains(t, e.LastNotice("当选人变动"), "去世：主甲")
		require.NotContains(t, e.LastNotice("当选人变动"), "现予撤销")
		require.NotContains(t, e.LastNotice("当选人变动"), "取消")
		require.Contains(t, e.Cells("计票", "姓名", "说明"), []string{"主甲", "已经不是候选人"})
		e.Submit("arrange", sim.Object{"next": "2026-11-28"})
		e.To("2026-11-28")
		e.Refused(e.Leaves("late_leave", "reinstated", "主甲"), "election.reinstated", "可撤销的人员：无")
	})
}

var lateStation = sim.Object{"added": []sim.Object{{"name": "六站", "place": "学校"}}}

func TestElection_AgreedFiguresAreNotForgotten(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站", "二站")
		e.Sheet("一站", 600, 600, elections.EvenVotes(460, elections.FiveWinners...))
		e.Sheet("二站", 300, 300, elections.EvenVotes(100, elections.FiveWinners...))
		e.Decided(e.Street, elections.StageRepoll, sim.Object{
			"boxes":      []string{"二站"},
			"poll_day":   "2026-11-24",
			"poll_hours": "8:00 至 12:00",
		})
		e.Decided(e.Street, elections.StageRevokeBox, elections.Boxes("二站"))
		e.Submit("count", nil)
		e.Confirm()
		require.Contains(t, e.LastNotice("选举结果"), "收回 900 张")

		e.Complain(nil).Do(e.Street, "decide", "recount", nil)
		e.Decided(e.Street, elections.StageVoidBox, sim.Object{"boxes": []string{"二站"}, "box_voters": 1})
		require.Contains(t, e.LastNotice("票箱作废公告"), "300 人不计入")
		require.Contains(t, e.LastNotice("票箱作废公告"), "结果也曾公布")
		e.Refused(e.Decide(e.Organiser, elections.StageAddStation, lateStation), "election.box", "无法增设")
	})
}

func TestSelection_AMistakeBeforeThePollIsTakenBack(t *testing.T) {
	back := sim.Object{"reinstated": []string{"主甲"}}
	t.Run("somebody has stepped in", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			e.UntilArrangedWithReserves()
			for _, stage := range []string{"stand_down", "early_leave"} {
				e.Leaves("stand_down", "deceased", "主甲").Must()
				require.Contains(t, e.LastNotice("候选人变动"), "去世：主甲")
				require.NotContains(t, e.LastNotice("候选人变动"), "现予撤销")
				e.Refused(e.Leaves("stand_down", "reinstated", "主乙"), "election.reinstated", "可撤销的人员：主甲")
				if stage == "early_leave" {
					e.To("2026-11-22")
				}
				e.Leaves(stage, "reinstated", "主甲").Must()
				require.Contains(t, e.LastNotice("候选人变动"), "仍是候选人：主甲\n主任（应选 1 人）：主甲、主乙\n")
			}
			e.Vote(850, elections.ScriptedWinners)
			require.Contains(t, e.Seated(), "主甲")
		})
	})
	t.Run("others are being nominated", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			e.UntilArranged("一站")
			e.Leaves("stand_down", "deceased", "主甲").Must()
			require.Contains(t, e.Checked(e.Organiser, "renomination", sim.Object{}), "主甲已登记退出或去世")
			e.Send(e.Organiser, "renomination", "submit", back).Must()
			e.Do(e.Street, "revetting", "agree", nil)
			require.Contains(t, e.LastNotice("补充提名"), "仍是候选人：主甲")
			e.To("2026-11-22")
			e.Vote(850, elections.ScriptedWinners)
			require.Contains(t, e.Seated(), "主甲")
		})
	})
}

func TestElection_AnOpenedBoxTakesNoMoreBallots(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站", "二站")
		e.Sheet("二站", 300, 300, elections.EvenVotes(100, elections.FiveWinners...))
		e.Decided(e.Organiser, elections.StageSuspend, sim.Object{"boxes": []string{"二站"}, "seal": "监票人在场封存"})
		resume := sim.Object{"boxes": []string{"二站"}, "outcome": "resume"}
		e.Refused(e.Decide(e.Street, elections.StageRuling, sim.Object{
			"boxes":      []string{"二站"},
			"outcome":    "resume",
			"poll_day":   "2026-11-24",
			"poll_hours": "8:00 至 12:00",
		}), "election.box", "已开箱")
		e.Decided(e.Street, elections.StageRuling,
			sim.Object{"boxes": []string{"二站"}, "outcome": elections.StageVoidBox})
		e.Sheet("一站", 600, 600, elections.EvenVotes(560, elections.FiveWinners...))
		e.Confirm()

		e.Complain(nil).Do(e.Street, "decide", "recount", nil)
		void := e.Another(e.Street, "election-void", e.About(nil))
		e.Refused(void.Try(e.Street, "annul", "submit", sim.Object{
			"scope":   "winners",
			"winners": []string{"主甲"},
			"reason":  "贿选",
		}), "ruling.unfinished", "正在重新清点")
		e.Decided(e.Street, elections.StageRevokeBox, elections.Boxes("二站"))
		e.Decided(e.Street, elections.StageRuling, resume) // the suspension is in force again
	})
}

func TestElection_TheBallotsOfAnOverfullMobileBoxMayChangeTheResult(t *testing.T) {
	for voters, want := range map[int]string{6: "足以改变结果", 3: "投向不影响结果"} {
		t.Run(want, func(t *testing.T) {
			elections.ScriptElection(t, func(e *elections.ScriptedElection) {
				e.UntilPaperFinal()
				e.Submit("final", sim.Object{
					"hours": "8:00 至 18:00",
					"stations": []sim.Object{
						{"name": "一站", "place": "学校"},
						{"name": "流动箱", "place": "上门", "mobile": 2},
					},
				})

				e.To("2026-11-22")

				// the last has 303: more than half of 603, not of 606
				e.Sheet("一站", 600, 600, elections.EvenVotes(307, elections.FiveWinners...))
				e.Decided(e.Street, elections.StageVoidBox, sim.Object{"boxes": []string{"流动箱"}, "box_voters": voters})
				require.Contains(t, e.LastNotice("票箱作废公告"), want)
				e.Submit("count", nil)
				e.Confirm()
				filing := e.Street.Get("/tasks/" + e.OpenTask("review").ID).Must()
				require.Equal(t, voters == 6, filing.Mentions("有票箱作废"))
				require.Equal(t, voters == 6, filing.Mentions("第 1 次投票有票箱作废，作废的选票数足以改变结果"))
			})
		})
	}
}

func TestSelection_AnotherCandidateDiesWhileOthersAreNominated(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")
		e.Leaves("stand_down", "withdrawn", "主乙").Must()
		people := elections.ScriptedPeople(append([]string{"主丙", "副丙"}, elections.ScriptedNames...)...)
		e.Refused(e.Send(e.Organiser, "renomination", "submit", sim.Object{
			"people":   people,
			"deceased": []string{"路人"},
		}), "election.withdrawn", "路人")

		e.Send(e.Organiser, "renomination", "submit", sim.Object{
			"people":    people,
			"withdrawn": []string{},
			"deceased":  []string{"副乙"},
		}).Must()

		e.Do(e.Street, "revetting", "agree", nil)
		require.Contains(t, e.LastNotice("补充提名"), "去世：副乙")
		require.NotContains(t, e.LastNotice("补充提名"), "主乙")
		e.To("2026-11-22")
		e.Vote(850, elections.ScriptedWinners)
		require.Zero(t, e.Row().Late, "nobody can record the candidates' meeting any more")
	})
}
