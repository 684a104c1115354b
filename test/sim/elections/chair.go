package elections

import (
	"net/http"
	"slices"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/test/sim"
)

// appointChair has the administrator make the due change of the director's post, which must end the task. Or the street
// leaves the work to the present director.
func (e *electionRun) appointChair(t *sim.Turn) {
	w := e.W
	post, isListed := findDueDirector(w, e.community.code)
	if len(post.Eligible) > 0 {
		post.Elected = post.Eligible[0]
	}

	t.Answer = election.StandIn
	if !isListed || post.Elected == "" || w.Chance(40) {
		return
	}
	t.Skip = true
	seatDirector(w, post)
	w.Observe()
	_, isStillDue := findDueDirector(w, e.community.code)
	if !isStillDue && e.Case.Case.State == procedure.Running && e.At("appointment") {
		e.Failf("election.chair.waits", "%s holds the post, and the tasks still wait", post.Elected)
	}
}

// findDueDirector returns the entry of a community's director in the administrator's list of due changes.
func findDueDirector(w *sim.World, community string) (post electionapi.DuePost, isListed bool) {
	var due electionapi.DuePosts
	w.Admin.Get("/elections/posts").Must().Into(&due)
	i := slices.IndexFunc(due.Items, func(p electionapi.DuePost) bool {
		return p.Community == community && p.Role == procedure.CommunityDirector
	})
	if i < 0 {
		return post, false
	}
	return due.Items[i], true
}

// seatDirector gives a due post to the elected person, and ends it for the former holders.
func seatDirector(w *sim.World, post electionapi.DuePost) *sim.Actor {
	former := w.Holders(post.Community, post.Role)
	chair := w.Appoint(post.Community, post.Role)
	chair.Name = post.Elected
	w.Admin.Do(http.MethodPut, "/users/"+chair.User, sim.Object{"name": chair.Name}).Must()
	for _, a := range former {
		w.Dismiss(a)
	}
	return chair
}
