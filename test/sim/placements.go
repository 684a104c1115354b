package sim

import (
	"context"
	"net/http"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// AsksLeaders reports whether a stage of a definition goes to the filer's office head or superior.
func AsksLeaders(d *flow.Definition) bool {
	return slices.ContainsFunc(d.Lines(), func(l *flow.Line) bool { return l.Ask != nil && l.Ask.Who.Leader != "" })
}

// Place sets the office and the superior of an actor's post.
func (w *World) Place(a *Actor, p record.Placement) *Response {
	posts, err := w.Program.Store.PostsOf(context.Background(), a.User, w.Today().String())
	i := slices.IndexFunc(posts, func(post record.Post) bool { return post.Unit == a.Unit && post.Role == a.Role })
	if i < 0 {
		w.Fatalf("sim.account", "", "%s does not hold his post: %v", a.User, err)
	}
	r := w.Admin.Do(http.MethodPut, "/posts/"+posts[i].ID+"/placement", p)
	if r.OK() {
		a.Office = p.Office
	}
	return r
}

// appointToOffice adds a new person to an office of a street.
func (w *World) appointToOffice(street string, office procedure.Role) *Actor {
	a := w.Appoint(street, procedure.StreetParty)
	w.Place(a, record.Placement{Office: office.Title()}).Must()
	return a
}

// carries reports whether the actor has a role, or works in the office for which it stands.
func (a *Actor) carries(role procedure.Role) bool {
	return a.Role == role || (role.IsOffice() && a.Office == role.Title())
}

// DrawPlacements gives some of the staff of each street and its communities a random office and superior. The product
// may refuse only a cycle.
func (w *World) DrawPlacements() {
	for _, street := range w.Streets {
		var leaders []*Actor
		for _, role := range []procedure.Role{procedure.StreetHead, procedure.StreetOffice, procedure.StreetParty} {
			leaders = append(leaders, w.Holders(street.Code, role)...)
		}
		staff := slices.Clone(leaders)
		for _, community := range w.CommunitiesOf(street.Code) {
			staff = append(staff, w.Holders(community.Code, procedure.CommunityDirector)...)
		}
		for range len(leaders) * 2 {
			p := Pick(w, []record.Placement{{}, {Office: "党政办"}, {Office: "党政办公室", HeadsOffice: true}, {Office: "社区办"}})
			p.Superior = Pick(w, []string{"", Pick(w, leaders).User})
			if r := w.Place(Pick(w, staff), p); !r.Says("post.cycle") {
				r.Must()
			}
		}
	}
}
