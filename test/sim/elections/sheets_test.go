package elections

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

// balancedSheet is a sheet of the first ballot on which every ballot names the same five people.
func balancedSheet(station string, issued, returned int) sim.Object {
	office := func(office string, names ...string) sim.Object {
		var lines []sim.Object
		for _, name := range names {
			lines = append(lines, sim.Object{"name": name, "for": returned})
		}
		return sim.Object{"office": office, "votes": lines}
	}
	return sim.Object{
		"station": station,
		"count": sim.Object{
			"issued":   issued,
			"returned": returned,
			"offices": []sim.Object{
				office("chair", "主甲"),
				office("vice_chair", "副甲"),
				office("member", "委甲", "委乙", "委戊"),
			},
		},
	}
}

func (e *scriptedElection) postSheet(by *sim.Actor, n int, body sim.Object) *sim.Response {
	return by.Post(fmt.Sprintf("/elections/%s/ballots/%d/sheets", e.Number, n), body)
}

// agreeOn has two people enter the same sheets once the polls of the last ballot have closed.
func (e *scriptedElection) agreeOn(bodies ...sim.Object) {
	ballot := e.closePolls()
	for _, body := range bodies {
		e.postSheet(e.organiser, ballot, body).Must()
		e.postSheet(e.witness, ballot, body).Must()
	}
}

func TestElection_NothingIsCountedBeforeThePollsClose(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站")
		e.to("2026-11-22")
		closes := e.W.Today().Start().Add(18 * time.Hour)
		e.W.Advance(closes.Add(-time.Minute))
		require.True(t, e.board().Ballots[0].Polling)
		e.refused(e.postSheet(e.organiser, 1, balancedSheet("一站", 800, 800)), "count.polling", "11月22日 18:00")
		e.refused(e.try(e.organiser, "count", "submit", nil), "count.polling", "18:00")
		e.W.Advance(closes)
		require.False(t, e.board().Ballots[0].Polling)
		e.vote(800, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委戊": 800})

		e.submit("arrange", sim.Object{"next": "2026-11-22", "hours": "晚上7点到9点"})
		require.Contains(t, e.lastNotice("再次投票"), "投票时间：晚上7点到9点")
		second := sim.Object{
			"station": "一站",
			"count": sim.Object{
				"issued":   600,
				"returned": 600,
				"offices":  []sim.Object{{"office": "member", "votes": []sim.Object{{"name": "委乙", "for": 600}}}},
			},
		}
		e.refused(e.postSheet(e.organiser, 2, second), "count.polling", "21:00")
		e.closePolls()
		e.postSheet(e.organiser, 2, second).Must()
	})
}

func TestElection_ADoubtfulStationIsExplainedAndCountedAgainAlone(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站", "三站")
		e.closePolls()
		choose := func(by *sim.Actor, stations ...string) *sim.Response {
			return by.Do(http.MethodPut, "/elections/"+e.Number+"/ballots/1/recount",
				sim.Object{"stations": append([]string{}, stations...)})
		}
		agreed := func() (all []bool) {
			for _, s := range e.board().Ballots[0].Sheets {
				all = append(all, s.Agreed)
			}
			return all
		}
		stuffed := balancedSheet("二站", 100, 115)
		e.refused(e.postSheet(e.organiser, 1, asking(stuffed)), "count.doubtful", "多 15 张")
		require.Empty(t, e.board().Ballots[0].Readings)
		stuffed["explanation"] = "两个票箱倒在了一起"
		e.agreeOn(balancedSheet("一站", 400, 380), stuffed, balancedSheet("三站", 300, 300))
		e.refused(choose(e.witness, "二站"), "count.ballot", "没有在等监票人确认")
		e.submit("count", nil)
		require.Len(t, e.board().Ballots[0].Result.Doubts, 1)

		e.refused(choose(e.organiser, "二站"), "count.forbidden", "监票人")
		e.refused(choose(e.witness, "四站"), "count.station", "四站")
		choose(e.witness, "二站").Must()
		e.do(e.witness, "witness", "object", nil)
		require.Equal(t, []bool{true, false, true}, agreed())
		require.Len(t, e.board().Ballots[0].Readings, 6, "each is kept, and listed once")
		e.agreeOn(stuffed)
		e.submit("count", nil)
		require.EqualValues(t, 795, e.board().Ballots[0].Result.Returned)

		e.do(e.witness, "witness", "object", nil) // the earlier choice has had its effect
		require.Equal(t, []bool{false, false, false}, agreed())
		e.agreeOn(balancedSheet("一站", 400, 380), stuffed, balancedSheet("三站", 300, 300))
		e.confirm()
		require.Contains(t, e.lastNotice("结果"), "二站的计票单有疑点，收回选票 115 张，比发出的 100 张多 15 张。录入人说明“两个票箱倒在了一起”。")
		e.refused(choose(e.witness, "二站"), "count.ballot", "没有在等监票人确认")
	})
}

func TestElection_SheetsWithoutDoubtsAreConfirmedWithoutAReason(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.closePolls()
		e.refused(e.postSheet(e.organiser, 1, asking(balancedSheet("一站", 900, 800))), "count.doubtful", "100 张没有收回")
		e.agreeOn(balancedSheet("一站", 810, 800))
		e.submit("count", nil)
		sim.SendAnswer(e.Case, "witness", "agree", sim.Reply{By: e.witness}).Must()
		require.NotContains(t, e.lastNotice("结果"), "疑点")
		require.Contains(t, e.lastNotice("选举结果"), "主任得票：主甲 800 票、主乙 0 票", "a candidate who is on no sheet")
	})
}

func TestElection_AVoidMobileBoxIsInNoTotal(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.submit("place", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "会场"}, {"name": "流动票箱", "place": "上门", "mobile": 20}},
		})
		e.to("2026-11-22")
		box := balancedSheet("流动票箱", 21, 21)
		box["explanation"] = "多去了一户"
		e.agreeOn(balancedSheet("一站", 600, 600), box)
		require.Contains(t, e.board().Ballots[0].Sheets[1].LeftOut, "20 人")
		require.Empty(t, e.board().Ballots[0].Sheets[0].LeftOut)
		e.confirm()
		require.Contains(t, e.lastNotice("结果"), "都不改变结果")
		require.EqualValues(t, 600, e.board().Ballots[0].Result.Returned)
		require.Contains(t, e.lastNotice("结果"), "流动票箱收回的选票多于公布的流动投票人数，没有计入")
	})
}
