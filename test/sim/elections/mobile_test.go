package elections

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// mobileArrangements has one station, a mobile box for the named voters, and one for two voters who are not named.
func mobileArrangements(named ...string) sim.Object {
	return sim.Object{
		"hours": "8:00 至 18:00",
		"stations": []sim.Object{
			{"name": "一站", "place": "服务中心"},
			{"name": "东箱", "place": "幸福路", "voters": named},
			{"name": "西箱", "place": "潮声路", "mobile": 2},
		},
	}
}

func (e *scriptedElection) untilMobilePoll() {
	e.untilShortFinal()
	e.submit("final", mobileArrangements(shortVoterName(0), shortVoterName(1)))
	e.to("2026-11-22")
}

func TestMobileBox_HasNamedVotersAndIsNoPlace(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		first, other := shortVoterName(0), shortVoterName(2)
		e.untilShortFinal()
		e.refused(e.try(e.organiser, "final", "submit", mobileArrangements("路人")), "election.mobile_voter", "没有路人")
		e.refused(e.try(e.organiser, "final", "submit", mobileArrangements(first, first+"（00001）")),
			"election.mobile_voter", "选了两次")
		e.submit("final", mobileArrangements(first, shortVoterName(1)))
		require.NotContains(t, e.lastNotice("投票时间和地点"), "幸福路")
		require.Contains(t, e.lastNotice("流动票箱和工作人员"), "东箱：幸福路；2 人")
		require.NotContains(t, e.lastNotice("流动票箱和工作人员"), first)
		e.to("2026-11-22")
		e.paper("register", "&id=1-1", first, "在东箱投票")
		require.NotContains(t, e.paper("register", "&id=1-2", first), other)

		table := "/elections/" + e.Number + "/ballots/1/voters"
		var found []electionapi.TableVoter
		e.organiser.Get(table + "?text=00001").Into(&found)
		require.Equal(t, []string{"东箱"}, found[0].Served)
		e.refused(e.organiser.Do(http.MethodPut, table+"/00001", sim.Object{"station": "一站"}),
			"handout.station", "登记在东箱")
		e.refused(e.organiser.Do(http.MethodPut, table+"/00003", sim.Object{"station": "东箱"}),
			"handout.station", "不在东箱的名单上")
		e.organiser.Do(http.MethodPut, table+"/00001", sim.Object{"station": "东箱"}).Must()
		e.organiser.Do(http.MethodPut, table+"/00003", sim.Object{"station": "西箱"}).Must()
		e.organiser.Do(http.MethodPut, table+"/00002", sim.Object{"station": "一站", "elsewhere": true}).Must()
	})
}

// untilDroppedBox enters sheets on which the last seat depends on an over-full mobile box.
func (e *scriptedElection) untilDroppedBox() {
	e.untilMobilePoll()
	e.sheet("一站", 200, 200, evenVotes(105, fiveWinners...)) // the last has 101: more than half of 200, not of 203
	e.sheet("东箱", 3, 3, map[string]int{"主乙": 2})
	e.sheet("西箱", 0, 0, nil)
	e.W.Observe()
}

func TestMobileBox_ADroppedOneThatMayDecideGoesToTheStreet(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilDroppedBox()
		require.Equal(t, procedure.StreetOffice, e.open("witness").Holder.Role)
		require.Empty(t, e.notices("选举结果"))
		require.Equal(t, http.StatusUnprocessableEntity, e.withoutOpinion("witness", "agree").Status)
		e.do(e.street, "witness", "agree", nil)
		notice := e.lastNotice("选举结果")
		sim.RequireWords(t, notice, "东箱另外发出选票 3 张", "结果不同", "经街道社区办决定", "西箱没有人使用", "投票日期：2026年11月22日")
		require.NotContains(t, notice, "西箱的计票单有疑点")
		require.NotContains(t, notice, "有 1 张既没有", "the figures of the box alone stay secret")
	})
}

func TestMobileBox_TheStreetHasADroppedOnePolledAgain(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilDroppedBox()
		e.decided(e.street, stageRepoll, sim.Object{
			"boxes":      []string{"东箱"},
			"poll_day":   "2026-11-23",
			"poll_hours": "8:00 至 9:00",
		})
		require.False(t, e.At("witness"))
		require.Empty(t, e.notices("选举结果"))
		e.to("2026-11-23")
		e.sheet("东箱", 2, 2, map[string]int{"主甲": 2, "副甲": 2, "委戊": 2})
		e.W.Observe()
		require.Equal(t, procedure.Witness, e.open("witness").Holder.Role)
	})
}

func TestWriteIns_AreComparedWithTheRollAndTheCommittee(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortFinal()
		e.submit("final", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})
		e.to("2026-11-22")
		sheet := e.sheetOf("一站", 200, 200, evenVotes(150, fiveWinners...))
		sheet["count"].(sim.Object)["offices"].([]sim.Object)[0]["votes"] = []sim.Object{
			{"name": e.organiser.Name, "for": 150},
			{"name": "路人", "for": 50},
		}
		e.agreeOn(sheet)
		e.W.Observe()
		sim.RequireWords(t, e.open("witness").Subject, "1 位是选举委员会成员", "1 位得票的另选他人不在选民名单上")
		e.do(e.witness, "witness", "agree", nil)
		vetting := sim.TaskAs(e.Case, e.street, "write_in_vetting")
		require.Contains(t, vetting.Subject, "选举委员会成员")
		require.Contains(t, fmt.Sprint(vetting.Brief.Findings), "路人得了票，但不在选民名单上")
	})
}
