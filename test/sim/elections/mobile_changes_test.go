package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func withMobileVoters(named ...string) sim.Object {
	return sim.Object{"stations": mobileArrangements(named...)["stations"]}
}

func TestMobileChange_AStruckVoterDoesNotCount(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortFinal()
		e.submit("final", mobileArrangements(shortVoterName(0), shortVoterName(1)))
		e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "去世"}).Must()
		e.paper("register", "&id=1-2", "至多发票 1 张")
		e.to("2026-11-22")
		e.sheet("东箱", 2, 2, map[string]int{"主乙": 2})
		require.Contains(t, e.board().Ballots[0].Sheets[1].LeftOut, "1 人（不含已经除名的 1 人）")
	})
}

func TestMobileChange_ABoxLosesItsOnlyVoterFromAPaperRoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.submit("place", mobileArrangements("赵一"))
		e.submit("proxies", sim.Object{})
		e.decided(e.organiser, "correct_roll", sim.Object{
			"struck_voters": []sim.Object{{"name": "赵一", "ground": "died"}},
		})
		e.to("2026-11-22")
		require.NotContains(t, e.paper("register", "&id=1-2", "至多发票 0 张"), "赵一")
		e.sheet("东箱", 1, 1, map[string]int{"主乙": 1})
		require.NotEmpty(t, e.board().Ballots[0].Sheets[1].LeftOut)
	})
}

func TestMobileChange_VotersAreAddedUntilTheEve(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		const stage = "add_mobile_voters"
		dead, first, ill, absent := shortVoterName(0), shortVoterName(1), shortVoterName(2), shortVoterName(3)
		e.untilShortFinal()
		e.submit("final", mobileArrangements(dead, first))
		e.submit("proxies", sim.Object{"proxies": []sim.Object{{"voter": absent, "agent": shortVoterName(4)}}})
		e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "去世"}).Must()
		e.to("2026-11-21")
		refuses := func(says string, form sim.Object) {
			e.refused(e.decide(e.organiser, stage, form), "election.mobile_voter", says)
		}
		refuses("请保留", withMobileVoters(dead, ill))
		refuses("没有路人", withMobileVoters(dead, first, "路人"))
		refuses("又委托了", withMobileVoters(dead, first, absent))
		changed := withMobileVoters(dead, first)
		changed["stations"].([]sim.Object)[2]["mobile"] = shortVoters + 1
		refuses("多于名单", changed)
		changed["stations"].([]sim.Object)[0]["place"] = "小学"
		refuses("只给已有的", changed)

		e.decided(e.organiser, stage, withMobileVoters(dead, first, ill, shortVoterName(5)))
		require.Contains(t, e.lastNotice("流动票箱补充公告"), "东箱现有选民 3 人")
		require.NotContains(t, e.residentsPage(), ill)
		require.NotContains(t, e.residentsPage(), "有误")
		e.to("2026-11-22")
		e.refused(e.Act(e.organiser, sim.Object{"action": "amend", "stage": stage}), "amend.closed", "增设投票站")
		e.paper("register", "&id=1-2", ill)
		e.sheet("东箱", 3, 3, map[string]int{"主乙": 3})
		require.Empty(t, e.board().Ballots[0].Sheets[1].LeftOut)
	})
}

func TestMobileChange_TheNumberCountsTheAddedVoters(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		const stage = "add_mobile_voters"
		e.untilShortFinal()
		e.submit("final", mobileArrangements(shortVoterName(0)))
		form := withMobileVoters(shortVoterName(0))
		e.refused(e.decide(e.organiser, stage, form), "election.mobile_voter", "还没有增加")
		unnamed := form["stations"].([]sim.Object)[2]
		unnamed["voters"] = []string{shortVoterName(1), shortVoterName(2)}
		e.refused(e.decide(e.organiser, stage, form), "election.mobile_voter", "改为 4")
		unnamed["mobile"] = 3
		require.Contains(t, e.checked(e.organiser, stage, form), "改为 4")
		unnamed["mobile"] = 4
		require.NotContains(t, e.checked(e.organiser, stage, form), "没有选")
		e.decided(e.organiser, stage, form)
		require.Contains(t, e.lastNotice("流动票箱补充公告"), "西箱现有选民 4 人")
	})
}

func TestMobileChange_NeedsABox(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站")
		e.refused(e.Act(e.organiser, sim.Object{
			"action": "amend",
			"stage":  "add_mobile_voters",
		}), "election.mobile_voter", "增设投票站")
	})
}

func TestMobileChange_EarlierAndAddedValuesCanBeCorrected(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortFinal()
		e.submit("final", mobileArrangements(shortVoterName(0)))
		e.to("2026-11-19")
		form := withMobileVoters(shortVoterName(0), shortVoterName(1), shortVoterName(2))
		e.decided(e.organiser, "add_mobile_voters", form)
		stations := form["stations"].([]sim.Object)
		stations[0]["place"] = "实验小学"
		e.corrects(e.organiser, form)
		require.Contains(t, e.lastNotice("更正"), "实验小学")
		stations[1]["voters"] = []string{shortVoterName(0), shortVoterName(1)}
		e.corrects(e.organiser, form)
		require.Contains(t, e.lastNotice("更正"), "现有选民 2 人")
	})
}
