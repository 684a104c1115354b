package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func TestMobileChange_AStruckVoterDoesNotCount(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilGroupedFinal()
		e.Submit("final", elections.MobileArrangements(elections.VoterName(0), elections.VoterName(1)))
		e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "去世"}).Must()
		e.Paper("register", "&id=1-2", "最多发放选票 1 张")
		e.To("2026-11-22")
		e.Sheet("东箱", 2, 2, map[string]int{"主乙": 2})
		require.Contains(t, e.Board().Ballots[0].Sheets[1].LeftOut, "1 人（不含已除名的 1 人）")
	})
}

func TestMobileChange_ABoxLosesItsOnlyVoterFromAPaperRoll(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPaperFinal()
		e.Submit("final", elections.MobileArrangements("赵一"))
		e.Decided(e.Organiser, "correct_roll", sim.Object{
			"struck_voters": []sim.Object{{"name": "赵一", "ground": "died"}},
		})
		e.To("2026-11-22")
		require.NotContains(t, e.Paper("register", "&id=1-2", "最多发放选票 0 张"), "赵一")
		e.Sheet("东箱", 1, 1, map[string]int{"主乙": 1})
		require.NotEmpty(t, e.Board().Ballots[0].Sheets[1].LeftOut)
	})
}

func TestMobileChange_VotersAreAddedUntilTheEve(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		const stage = "add_mobile_voters"
		dead, first := elections.VoterName(0), elections.VoterName(1)
		ill, absent := elections.VoterName(2), elections.VoterName(3)
		e.UntilGroupedFinal()
		e.Submit("final", elections.MobileArrangements(dead, first))
		e.Decided(e.Organiser, "more_proxies",
			sim.Object{"proxies": []sim.Object{{"voter": absent, "agent": elections.VoterName(4)}}})
		e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "去世"}).Must()
		e.To("2026-11-21")
		refuses := func(says string, form sim.Object) {
			e.Refused(e.Decide(e.Organiser, stage, form), "election.mobile_voter", says)
		}
		refuses("请保留", elections.WithMobileVoters(dead, ill))
		refuses("未找到路人", elections.WithMobileVoters(dead, first, "路人"))
		refuses("又委托", elections.WithMobileVoters(dead, first, absent))
		changed := elections.WithMobileVoters(dead, first)
		changed["stations"].([]sim.Object)[2]["mobile"] = elections.GroupedVoters + 1
		refuses("不得多于选民名单", changed)
		changed["stations"].([]sim.Object)[0]["place"] = "小学"
		refuses("此处仅可为已有的", changed)

		e.Decided(e.Organiser, stage, elections.WithMobileVoters(dead, first, ill, elections.VoterName(5)))
		require.Contains(t, e.LastNotice("流动票箱补充公告"), "东箱现有选民 3 人")
		require.NotContains(t, e.ResidentsPage(), ill)
		require.NotContains(t, e.ResidentsPage(), "有误")
		e.To("2026-11-22")
		e.Refused(e.Act(e.Organiser, sim.Object{"action": "amend", "stage": stage}), "amend.closed", "增设投票站")
		e.Paper("register", "&id=1-2", ill)
		e.Sheet("东箱", 3, 3, map[string]int{"主乙": 3})
		require.Empty(t, e.Board().Ballots[0].Sheets[1].LeftOut)
	})
}

func TestMobileChange_TheNumberCountsTheAddedVoters(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		const stage = "add_mobile_voters"
		e.UntilGroupedFinal()
		e.Submit("final", elections.MobileArrangements(elections.VoterName(0)))
		form := elections.WithMobileVoters(elections.VoterName(0))
		e.Refused(e.Decide(e.Organiser, stage, form), "election.mobile_voter", "尚未增加")
		unnamed := form["stations"].([]sim.Object)[2]
		unnamed["voters"] = []string{elections.VoterName(1), elections.VoterName(2)}
		e.Refused(e.Decide(e.Organiser, stage, form), "election.mobile_voter", "改为 4")
		unnamed["mobile"] = 3
		require.Contains(t, e.Checked(e.Organiser, stage, form), "改为 4")
		unnamed["mobile"] = 4
		require.NotContains(t, e.Checked(e.Organiser, stage, form), "尚未登记姓名")
		e.Decided(e.Organiser, stage, form)
		require.Contains(t, e.LastNotice("流动票箱补充公告"), "西箱现有选民 4 人")
	})
}

func TestMobileChange_NeedsABox(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")
		e.Refused(e.Act(e.Organiser, sim.Object{
			"action": "amend",
			"stage":  "add_mobile_voters",
		}), "election.mobile_voter", "增设投票站")
	})
}

func TestMobileChange_EarlierAndAddedValuesCanBeCorrected(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilGroupedFinal()
		e.Submit("final", elections.MobileArrangements(elections.VoterName(0)))
		e.To("2026-11-19")
		form := elections.WithMobileVoters(
			elections.VoterName(0), elections.VoterName(1), elections.VoterName(2))
		e.Decided(e.Organiser, "add_mobile_voters", form)
		stations := form["stations"].([]sim.Object)
		stations[0]["place"] = "实验小学"
		e.Corrects(e.Organiser, form)
		require.Contains(t, e.LastNotice("更正"), "实验小学")
		stations[1]["voters"] = []string{elections.VoterName(0), elections.VoterName(1)}
		e.Corrects(e.Organiser, form)
		require.Contains(t, e.LastNotice("更正"), "现有选民 2 人")
	})
}
