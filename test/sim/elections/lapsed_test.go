package elections

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
	"gongzhi/test/sim"
)

func TestProxy_LapsesWhenEitherVoterIsStruckOff(t *testing.T) {
	for _, struck := range []string{"00001", "00002"} {
		t.Run(struck, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				e.untilShortFinal()
				path := "/elections/" + e.Number
				e.submit("final", mobileArrangements(shortVoterName(9)))

				e.submit("proxies", sim.Object{
					"proxies": []sim.Object{
						{"voter": shortVoterName(0), "agent": shortVoterName(1)},
						{"voter": shortVoterName(2), "agent": shortVoterName(3)},
					},
				})

				reply := e.organiser.Post(path+"/roll/corrections",
					sim.Object{"strike": []string{struck}, "why": "去世"}).Must()
				require.Contains(t, string(reply.Body), "委托随除名失效")
				require.NotContains(t, e.paper("proxy_cards", "", "00004"), "00002")
				require.NotContains(t, e.paper("register", "&id=1-1", "委托投票 1 人"), "（00002）")

				e.to("2026-11-22")
				for no, hasProxy := range map[string]bool{"00001": false, "00002": false, "00003": true} {
					var found []struct {
						Agent string
						For   []string
					}
					e.organiser.Get(path + "/ballots/1/voters?text=" + no).Must().Into(&found)
					require.Equal(t, hasProxy, len(found) > 0 && len(found[0].Agent)+len(found[0].For) > 0, no)
				}
			})
		})
	}
}

func TestProxy_LapsesOnAPaperRoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.submit("place", mobileArrangements("周五"))
		e.submit("proxies", sim.Object{
			"proxies": []sim.Object{{"voter": "赵一", "agent": "钱二"}, {"voter": "孙三", "agent": "李四"}},
		})
		e.decided(e.organiser, "correct_roll", sim.Object{
			"struck_voters": []sim.Object{{"name": "钱二", "ground": "died"}},
		})
		require.NotContains(t, e.paper("proxy_cards", "", "李四"), "钱二")
	})
}

func TestPosts_ADirectorElectedElsewhereIsRecalled(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.to("2026-11-22")
		e.file("recall", sim.Object{
			"community": scriptedCommunity,
			"received":  "2026-11-22",
			"serving":   7,
			"reasons":   "不履行职责",
			"people":    []sim.Object{{"name": e.director.Name, "office": "chair"}},
			"by":        "all_voters",
			"signed":    300,
			"all":       1000,
		})

		e.do(e.street, "check", "accept", nil)
		e.do(e.street, "defence", "submit", sim.Object{})
		e.do(e.street, e.openStages()[0], "submit", sim.Object{
			"mode":     "all_voters",
			"voters":   1000,
			"day":      "2026-12-06",
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})

		e.to("2026-12-06")
		votes := []sim.Object{{"name": e.director.Name, "for": 600, "against": 250}}
		offices := []sim.Object{{"office": rules.Recalled, "votes": votes}}
		e.agreeOn(sim.Object{"station": "一站", "count": sim.Object{"issued": 850, "returned": 850, "offices": offices}})
		e.confirm()
		require.Contains(t, e.duePosts(), e.director.Name+"不再担任")
	})
}

func TestPosts_ADirectorElectedElsewhereLeaves(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		for _, name := range []string{"委甲", e.director.Name} {
			require.NotContains(t, e.duePosts(), "社区主任")
			e.file("departure", sim.Object{
				"community": scriptedCommunity,
				"name":      name,
				"cause":     "death",
				"day":       e.W.Today(),
				"proof":     "死亡证明",
				"serving":   9,
			})
			e.do(e.street, "verify", "agree", nil)
			e.do(e.street, "change", "publish", nil)
		}
		require.Contains(t, e.duePosts(), e.director.Name+"不再担任")
	})
}

func TestTie_TheOtherWinnersAreCountedAndTheNextDayIsNamed(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		votes := maps.Clone(scriptedWinners)
		votes["委乙"], votes["委丙"] = 430, 430
		e.vote(850, votes)
		require.Equal(t, 4, e.sitting())
		e.submit("arrange", sim.Object{"next": "2026-11-24"})
		require.Contains(t, string(e.street.Get("/cases/"+e.Number).Must().Body), "投票日，11月24日")
	})
}
