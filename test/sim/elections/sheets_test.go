package elections

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_NothingIsCountedBeforeThePollsClose(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArranged("一站")
		e.To("2026-11-22")
		closes := e.W.Today().Start().Add(18 * time.Hour)
		e.W.Advance(closes.Add(-time.Minute))
		require.True(t, e.Board().Ballots[0].Polling)
		e.Refused(e.PostSheet(e.Organiser, 1, BalancedSheet("一站", 800, 800)), "count.polling", "11月22日 18:00")
		e.Refused(e.Try(e.Organiser, "count", "submit", nil), "count.polling", "18:00")
		e.W.Advance(closes)
		require.False(t, e.Board().Ballots[0].Polling)
		e.Vote(800, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委戊": 800})

		e.Submit("arrange", sim.Object{"next": "2026-11-22", "hours": "晚上7点到9点"})
		require.Contains(t, e.LastNotice("另行选举"), "投票时间：晚上7点到9点")
		second := sim.Object{
			"station": "一站",
			"count": sim.Object{
				"issued":   600,
				"returned": 600,
				"offices":  []sim.Object{{"office": "member", "votes": []sim.Object{{"name": "委乙", "for": 600}}}},
			},
		}
		e.Refused(e.PostSheet(e.Organiser, 2, second), "count.polling", "21:00")
		e.ClosePolls()
		e.PostSheet(e.Organiser, 2, second).Must()
	})
}

func TestElection_ADoubtfulStationIsExplainedAndCountedAgainAlone(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站", "二站", "三站")
		e.ClosePolls()
		choose := func(by *sim.Actor, stations ...string) *sim.Response {
			return by.Do(http.MethodPut, "/elections/"+e.Number+"/ballots/1/recount",
				sim.Object{"stations": append([]string{}, stations...)})
		}
		agreed := func() (all []bool) {
			for _, s := range e.Board().Ballots[0].Sheets {
				all = append(all, s.Agreed)
			}
			return all
		}
		stuffed := BalancedSheet("二站", 100, 115)
		e.Refused(e.PostSheet(e.Organiser, 1, stuffed), "count.doubtful", "多 15 张")
		require.Empty(t, e.Board().Ballots[0].Readings)
		stuffed["explanation"] = "两个票箱倒在了一起"
		e.AgreeOn(BalancedSheet("一站", 400, 380), stuffed)
		e.Refused(choose(e.Witness, "二站"), "count.ballot", "当前不在监票环节")
		e.AgreeOn(BalancedSheet("三站", 300, 300))
		require.Len(t, e.Board().Ballots[0].Result.Doubts, 1)

		e.Refused(choose(e.Organiser, "二站"), "count.forbidden", "监票人")
		e.Refused(choose(e.Witness, "四站"), "count.station", "四站")
		choose(e.Witness, "二站").Must()
		e.Do(e.Witness, "witness", "object", nil)
		require.Equal(t, []bool{true, false, true}, agreed())
		require.Len(t, e.Board().Ballots[0].Readings, 6, "each is kept, and listed once")
		e.AgreeOn(stuffed)
		require.EqualValues(t, 795, e.Board().Ballots[0].Result.Returned)

		e.Do(e.Witness, "witness", "object", nil) // the earlier choice has had its effect
		require.Equal(t, []bool{false, false, false}, agreed())
		e.AgreeOn(BalancedSheet("一站", 400, 380), stuffed, BalancedSheet("三站", 300, 300))
		e.Confirm()
		require.Contains(t, e.LastNotice("结果"), "二站的计票单有疑点，收回选票 115 张，比发出的 100 张多 15 张。录入人说明“两个票箱倒在了一起”。")
		e.Refused(choose(e.Witness, "二站"), "count.ballot", "当前不在监票环节")
	})
}

func TestElection_SheetsWithoutDoubtsAreConfirmedWithoutAReason(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.ClosePolls()
		e.Refused(e.PostSheet(e.Organiser, 1, BalancedSheet("一站", 900, 800)), "count.doubtful", "100 张未收回")
		e.AgreeOn(BalancedSheet("一站", 810, 800))
		sim.SendAnswer(e.Case, "witness", "agree", sim.Reply{By: e.Witness}).Must()
		require.NotContains(t, e.LastNotice("结果"), "疑点")
		require.Contains(t, e.LastNotice("选举结果"), "主任得票：主甲 800 票、主乙 0 票", "a candidate who is on no sheet")
	})
}

func TestElection_AVoidMobileBoxIsInNoTotal(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPaperFinal()
		e.Submit("final", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "会场"}, {"name": "流动票箱", "place": "上门", "mobile": 20}},
		})
		e.To("2026-11-22")
		box := BalancedSheet("流动票箱", 21, 21)
		box["explanation"] = "多去了一户"
		e.AgreeOn(BalancedSheet("一站", 600, 600), box)
		require.Contains(t, e.Board().Ballots[0].Sheets[1].LeftOut, "20 人")
		require.Empty(t, e.Board().Ballots[0].Sheets[0].LeftOut)
		e.Confirm()
		require.Contains(t, e.LastNotice("结果"), "投向不影响结果")
		require.EqualValues(t, 600, e.Board().Ballots[0].Result.Returned)
		require.Contains(t, e.LastNotice("结果"), "流动票箱收回的选票多于公布的流动投票人数，未计入")
	})
}
