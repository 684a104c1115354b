package mishaps

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func TestProxy_LapsesWhenEitherVoterIsStruckOff(t *testing.T) {
	for _, struck := range []string{"00001", "00002"} {
		t.Run(struck, func(t *testing.T) {
			elections.ScriptElection(t, func(e *elections.ScriptedElection) {
				e.UntilGroupedFinal()
				path := "/elections/" + e.Number
				e.Submit("final", elections.MobileArrangements(elections.VoterName(9)))

				e.Decided(e.Organiser, "more_proxies", sim.Object{
					"proxies": []sim.Object{
						{"voter": elections.VoterName(0), "agent": elections.VoterName(1)},
						{"voter": elections.VoterName(2), "agent": elections.VoterName(3)},
					},
				})

				reply := e.Organiser.Post(path+"/roll/corrections",
					sim.Object{"strike": []string{struck}, "why": "去世"}).Must()
				require.Contains(t, string(reply.Body), "委托随除名失效")
				require.NotContains(t, e.Paper("proxy_cards", "", "00004"), "00002")
				require.NotContains(t, e.Paper("register", "&id=1-1", "委托投票 1 人"), "（00002）")

				e.To("2026-11-22")
				for no, hasProxy := range map[string]bool{"00001": false, "00002": false, "00003": true} {
					var found []struct {
						Agent string
						For   []string
					}
					e.Organiser.Get(path + "/ballots/1/voters?text=" + no).Must().Into(&found)
					require.Equal(t, hasProxy, len(found) > 0 && len(found[0].Agent)+len(found[0].For) > 0, no)
				}
			})
		})
	}
}

func TestProxy_LapsesOnAPaperRoll(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPaperFinal()
		e.Submit("final", elections.MobileArrangements("周五"))
		e.Decided(e.Organiser, "more_proxies", sim.Object{
			"proxies": []sim.Object{{"voter": "赵一", "agent": "钱二"}, {"voter": "孙三", "agent": "李四"}},
		})
		e.Decided(e.Organiser, "correct_roll", sim.Object{
			"struck_voters": []sim.Object{{"name": "钱二", "ground": "died"}},
		})
		require.NotContains(t, e.Paper("proxy_cards", "", "李四"), "钱二")
	})
}

func TestPosts_ADirectorElectedElsewhereIsRecalled(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.To("2026-11-22")
		e.File("recall", sim.Object{
			"community": elections.ScriptedCommunity,
			"received":  "2026-11-22",
			"serving":   7,
			"reasons":   "不履行职责",
			"people":    []sim.Object{{"name": e.Director.Name, "office": "chair"}},
			"by":        "all_voters",
			"signed":    300,
			"all":       1000,
		})

		e.Do(e.Street, "check", "accept", nil)
		e.Do(e.Street, "defence", "submit", sim.Object{})
		e.Do(e.Street, e.OpenStages()[0], "submit", sim.Object{
			"mode":     "all_voters",
			"voters":   1000,
			"day":      "2026-12-06",
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})

		e.To("2026-12-06")
		votes := []sim.Object{{"name": e.Director.Name, "for": 600, "against": 250}}
		offices := []sim.Object{{"office": rules.Recalled, "votes": votes}}
		e.AgreeOn(sim.Object{"station": "一站", "count": sim.Object{"issued": 850, "returned": 850, "offices": offices}})
		e.Confirm()
		require.Contains(t, e.DuePosts(), e.Director.Name+"不再担任")
	})
}

func TestPosts_ADirectorElectedElsewhereLeaves(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		for _, name := range []string{"委甲", e.Director.Name} {
			require.NotContains(t, e.DuePosts(), "社区主任")
			e.File("departure", sim.Object{
				"community": elections.ScriptedCommunity,
				"name":      name,
				"cause":     "death",
				"day":       e.W.Today(),
				"proof":     "死亡证明",
				"serving":   9,
			})
			e.Do(e.Street, "verify", "agree", nil)
			e.Do(e.Street, "change", "publish", nil)
		}
		require.Contains(t, e.DuePosts(), e.Director.Name+"不再担任")
	})
}

func TestTie_TheOtherWinnersAreCountedAndTheNextDayIsNamed(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		votes := maps.Clone(elections.ScriptedWinners)
		votes["委乙"], votes["委丙"] = 430, 430
		e.Vote(850, votes)
		require.Equal(t, 4, sitting(e))
		e.Submit("arrange", sim.Object{"next": "2026-11-24"})
		require.Contains(t, string(e.Street.Get("/cases/"+e.Number).Must().Body), "投票日，11月24日")
	})
}
