package elections

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

// findDueDirector returns the entry of a community's director in the administrator's list of due changes.
func findDueDirector(w *sim.World, community string) (post elections.DuePost, isListed bool) {
	var due elections.DuePosts
	w.Admin.Get("/elections/posts").Must().Into(&due)
	i := slices.IndexFunc(due.Items, func(p elections.DuePost) bool {
		return p.Community == community && p.Role == procedure.CommunityDirector
	})
	if i < 0 {
		return post, false
	}
	return due.Items[i], true
}

// seatDirector gives a due post to the elected person, and ends it for the former holders.
func seatDirector(w *sim.World, post elections.DuePost) *sim.Actor {
	former := w.Holders(post.Community, post.Role)
	chair := w.Appoint(post.Community, post.Role)
	chair.Name = post.Elected
	w.Admin.Do(http.MethodPut, "/users/"+chair.User, sim.Object{"name": chair.Name}).Must()
	for _, a := range former {
		w.Dismiss(a)
	}
	return chair
}

func TestPosts_TheWitnessFollowsTheSupervisors(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilClosed()
		sim.RequireWords(t, e.DuePosts(), "监甲、监乙、监丙中的一人", e.Witness.Name)
	})
}

func TestPosts_NoDutyAsksForAWitnessWhereThereIsNone(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilClosed()
		title := procedure.Witness.Title()
		require.Contains(t, fmt.Sprint(sim.DutiesOf(e.W.Admin)), title)

		for _, witness := range e.W.Holders(ScriptedCommunity, procedure.Witness) {
			e.W.Dismiss(witness)
		}
		require.NotContains(t, fmt.Sprint(sim.DutiesOf(e.W.Admin)), title)
		require.Contains(t, e.DuePosts(), "监甲、监乙、监丙中的一人", "the administrator may still fill the post")
	})
}

func TestPosts_TheOrganiserStaysForARepeatedElection(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilClosed()
		require.Contains(t, e.DuePosts(), "选举已结束")
		e.Another(e.Street, "election-void", e.About(nil))
		require.NotContains(t, e.DuePosts(), "选举已结束")
	})
}

func TestPosts_WithoutAChairTheViceChairTakesOver(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {

		e.UntilMethod()
		e.Submit("method", sim.Object{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 5})
		e.To("2026-10-28")
		e.ImportGroupedRoll("委己", "委庚")
		e.Submit("roll", sim.Object{"voters": GroupedVoters})
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(append([]string{"委己", "委庚"}, ScriptedNames...)...)})
		e.To("2026-11-03")
		e.Vet()
		e.To("2026-11-16")
		e.PublishFinal("一站")
		votes := EvenVotes(150, "副甲", "委甲", "委乙", "委丙", "委戊", "委己")
		votes["主甲"], votes["主乙"] = 30, 20

		voteOn := func(day string) {
			e.To(day)
			e.Sheet("一站", 200, 200, votes)
			e.Confirm()
		}

		voteOn("2026-11-22")
		e.Submit("arrange", sim.Object{"next": "2026-11-24"})
		voteOn("2026-11-24")
		require.ElementsMatch(t, StagesAfterResult, e.OpenStages())
		require.Contains(t, e.DuePosts(), "由副甲主持工作")

		e.Do(e.Street, "review", "agree", nil)
		post, _ := findDueDirector(e.W, ScriptedCommunity)
		require.Contains(t, post.Text, "由副甲主持工作")
		post.Elected = "副甲"
		seatDirector(e.W, post)
		e.W.Observe()
		_, isListed := findDueDirector(e.W, ScriptedCommunity)
		require.False(t, isListed)
	})
}
