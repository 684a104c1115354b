package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func (e *scriptedElection) duePosts() string {
	return string(e.W.Admin.Get("/elections/posts").Must().Body)
}

func TestPosts_TheWitnessFollowsTheSupervisors(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilClosed()
		sim.RequireWords(t, e.duePosts(), "监甲、监乙、监丙中的一人", e.witness.Name)
	})
}

func TestPosts_TheOrganiserStaysForARepeatedElection(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilClosed()
		require.Contains(t, e.duePosts(), "选举已经结束")
		e.another(e.street, "election-void", e.about(nil))
		require.NotContains(t, e.duePosts(), "选举已经结束")
	})
}

func TestPosts_WithoutAChairTheViceChairTakesOver(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("election", sim.Object{
			"version":   3,
			"community": scriptedCommunity,
			"term":      7,
			"day":       "2026-11-22",
			"chooser":   "representatives",
		})

		e.untilMethod()
		e.submit("method", sim.Object{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 5})
		e.to("2026-10-28")
		e.importGroupedRoll("委己", "委庚")
		e.submit("roll", sim.Object{"voters": shortVoters})
		e.submit("nomination", sim.Object{"people": scriptedPeople(append([]string{"委己", "委庚"}, scriptedNames...)...)})
		e.to("2026-11-03")
		e.do(e.street, "vetting", "agree", nil)
		e.to("2026-11-16")
		e.submit("final", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})
		votes := evenVotes(150, "副甲", "委甲", "委乙", "委丙", "委戊", "委己")
		votes["主甲"], votes["主乙"] = 30, 20

		voteOn := func(day string) {
			e.to(day)
			e.sheet("一站", 200, 200, votes)
			e.W.Observe()
			e.do(e.witness, "witness", "agree", nil)
		}

		voteOn("2026-11-22")
		e.submit("arrange", sim.Object{"next": "2026-11-24"})
		voteOn("2026-11-24")
		require.ElementsMatch(t, []string{"review", "appointment"}, e.openStages())
		require.Contains(t, e.duePosts(), "由副甲主持工作")

		e.do(e.street, "review", "agree", nil)
		post, _ := findDueDirector(e.W, scriptedCommunity)
		require.Contains(t, post.Text, "由副甲主持工作")
		post.Elected = "副甲"
		seatDirector(e.W, post)
		e.W.Observe()
		require.ElementsMatch(t, []string{"handover", "leaders"}, e.openStages())
	})
}
