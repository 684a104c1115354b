package elections

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

func (e *ScriptedElection) untilMobilePoll() {
	e.UntilGroupedFinal()
	e.Submit("final", MobileArrangements(VoterName(0), VoterName(1)))
	e.To("2026-11-22")
}

func TestMobileBox_HasNamedVotersAndIsNoPlace(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		first, other := VoterName(0), VoterName(2)
		e.UntilGroupedFinal()
		e.Refused(e.Try(e.Organiser, "final", "submit", MobileArrangements("路人")), "election.mobile_voter", "未找到路人")
		e.Refused(e.Try(e.Organiser, "final", "submit", MobileArrangements(first, first+"（00001）")),
			"election.mobile_voter", "重复选择")
		e.Submit("final", MobileArrangements(first, VoterName(1)))
		require.NotContains(t, e.LastNotice("投票时间和地点"), "幸福路")
		require.Contains(t, e.LastNotice("流动票箱和工作人员"), "东箱：幸福路；2 人")
		require.NotContains(t, e.LastNotice("流动票箱和工作人员"), first)
		e.To("2026-11-22")
		e.Paper("register", "&id=1-1", first, "在东箱投票")
		require.NotContains(t, e.Paper("register", "&id=1-2", first), other)

		table := "/elections/" + e.Number + "/ballots/1/voters"
		var found []elections.TableVoter
		e.Organiser.Get(table + "?text=00001").Into(&found)
		require.Equal(t, []string{"东箱"}, found[0].Served)
		e.Refused(e.Organiser.Do(http.MethodPut, table+"/00001", sim.Object{"station": "一站"}),
			"handout.station", "登记在东箱")
		e.Refused(e.Organiser.Do(http.MethodPut, table+"/00003", sim.Object{"station": "东箱"}),
			"handout.station", "不在东箱的名单上")
		e.Organiser.Do(http.MethodPut, table+"/00001", sim.Object{"station": "东箱"}).Must()
		e.Organiser.Do(http.MethodPut, table+"/00003", sim.Object{"station": "西箱"}).Must()
		e.Organiser.Do(http.MethodPut, table+"/00002", sim.Object{"station": "一站", "elsewhere": true}).Must()
	})
}

// untilDroppedBox enters sheets on which the last seat depends on an over-full mobile box.
func (e *ScriptedElection) untilDroppedBox() {
	e.untilMobilePoll()
	e.Sheet("一站", 200, 200, EvenVotes(105, FiveWinners...)) // the last has 101: more than half of 200, not of 203
	e.Sheet("东箱", 3, 3, map[string]int{"主乙": 2})
	e.Sheet("西箱", 0, 0, nil)
}

func TestMobileBox_ADroppedOneThatMayDecideGoesToTheStreet(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilDroppedBox()
		require.Equal(t, procedure.StreetOffice, e.OpenTask("witness").Holder.Role)
		require.Empty(t, e.NoticeTexts("选举结果"))
		require.Equal(t, http.StatusUnprocessableEntity, e.withoutOpinion("witness", "agree").Status)
		e.Do(e.Street, "witness", "agree", nil)
		notice := e.LastNotice("选举结果")
		sim.RequireWords(t, notice, "东箱另发出选票 3 张", "足以改变结果", "经街道社区办决定", "西箱无人使用", "投票日期：2026年11月22日")
		require.NotContains(t, notice, "西箱的计票单有疑点")
		require.NotContains(t, notice, "有 1 张既没有", "the figures of the box alone stay secret")
	})
}

func TestMobileBox_TheStreetHasADroppedOnePolledAgain(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilDroppedBox()
		e.Decided(e.Street, StageRepoll, sim.Object{
			"boxes":      []string{"东箱"},
			"poll_day":   "2026-11-23",
			"poll_hours": "8:00 至 9:00",
		})
		require.False(t, e.At("witness"))
		require.Empty(t, e.NoticeTexts("选举结果"))
		e.To("2026-11-23")
		e.Sheet("东箱", 2, 2, map[string]int{"主甲": 2, "副甲": 2, "委戊": 2})
		require.Equal(t, procedure.Witness, e.OpenTask("witness").Holder.Role)
	})
}

func TestWriteIns_AreComparedWithTheRollAndTheCommittee(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedFinal()
		e.PublishFinal("一站")
		e.To("2026-11-22")
		sheet := e.sheetOf("一站", 200, 200, EvenVotes(150, FiveWinners...))
		sheet["count"].(sim.Object)["offices"].([]sim.Object)[0]["votes"] = []sim.Object{
			{"name": e.Organiser.Name, "for": 150},
			{"name": "路人", "for": 50},
		}
		e.AgreeOn(sheet)
		sim.RequireWords(t, e.OpenTask("witness").Subject, "1 位是选举委员会成员", "1 位得票的另选人不在选民名单上")
		e.Confirm()
		vetting := sim.TaskAs(e.Case, e.Street, "write_in_vetting")
		require.Contains(t, vetting.Subject, "选举委员会成员")
		require.Contains(t, fmt.Sprint(vetting.Brief.Findings), "路人有得票，但不在选民名单上")
	})
}

// mixedSheet is the station's sheet with a line for each mobile box. The east box has returned east ballot papers.
func (e *ScriptedElection) mixedSheet(east, votes int) sim.Object {
	sheet := e.sheetOf("一站", 200, 200, EvenVotes(votes, FiveWinners...))
	sheet["boxes"] = []sim.Object{
		{"station": "东箱", "issued": east, "returned": east},
		{"station": "西箱", "issued": 0, "returned": 0},
	}
	return sheet
}

func TestMobileBox_IsMixedWithTheStationAndCountedAgainWithIt(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilMobilePoll()
		require.NotContains(t, e.Paper("count_sheet", "", "东箱先清点张数", "流动投票 2 人"), "唱票记录：东箱")
		e.AgreeOn(e.mixedSheet(2, 150))

		recount := "/elections/" + e.Number + "/ballots/1/recount"
		e.Witness.Do(http.MethodPut, recount, sim.Object{"stations": []string{"东箱"}}).Must()
		e.Do(e.Witness, "witness", "object", nil)
		require.False(t, e.Board().Ballots[0].Sheets[0].Agreed)
		e.AgreeOn(e.mixedSheet(2, 151))

		e.Confirm()
		require.EqualValues(t, 202, e.Board().Ballots[0].Result.Returned)
		sim.RequireWords(t, e.LastNotice("选举结果"), "主甲 151 票", "西箱无人使用")
		e.Paper("report", "", "与一站混合计票")
	})
}

func TestMobileBox_AnOverfullOneOnAMixedSheetPollsAgainAlone(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilMobilePoll()
		e.AgreeOn(e.mixedSheet(3, 105))
		require.Equal(t, procedure.StreetOffice, e.OpenTask("witness").Holder.Role)

		e.Decided(e.Street, StageRepoll, sim.Object{
			"boxes":      []string{"东箱"},
			"poll_day":   "2026-11-23",
			"poll_hours": "8:00 至 9:00",
		})
		e.To("2026-11-23")
		e.Sheet("东箱", 2, 2, map[string]int{"主甲": 2, "副甲": 2, "委戊": 2})
		require.EqualValues(t, 202, e.Board().Ballots[0].Result.Returned)
		require.True(t, e.Board().Ballots[0].VotesWithheld)
	})
}

func TestElection_WithoutAQuorumNoVotesAreEntered(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilMobilePoll()
		sheet := e.mixedSheet(2, 0)
		sheet["count"] = sim.Object{"issued": 20, "returned": 20, "offices": []sim.Object{}}
		e.AgreeOn(sheet)

		sim.SendAnswer(e.Case, "witness", "agree", sim.Reply{By: e.Witness}).Must()
		require.Contains(t, e.LastNotice("结果"), "选举不成立")
		require.NotContains(t, e.LastNotice("结果"), "疑点")
		require.NotContains(t, e.Paper("report", "", "未达到"), "赞成")
	})
}
