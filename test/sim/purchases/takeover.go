package purchases

import (
	"net/http"
	"net/url"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// resetAlone has one person try to get the password of a supplier whose offer is sealed: the administrator with
// accounts that he has taken, or the buyer's clerk with a second post or a delegation.
func (p *purchaseRun) resetAlone(s *sim.Supplier) {
	w, street := p.W, p.W.Successor(p.Case.Case.Unit)
	w.TryAlone(sim.AloneSupplier, p.Number, func(k *sim.Takeover) bool {
		var his []*sim.Client
		clerk := clerkOf(p.Case)
		if w.Chance(50) {
			his = k.Sessions(street, procedure.StreetOffice, procedure.StreetHead)
		} else {
			his = []*sim.Client{clerk.Client}
			if w.Chance(50) {
				k.Appoint(clerk.User, street, procedure.StreetHead)
			} else {
				head := w.GivePost(w.NewPerson(street, procedure.StreetHead))
				k.Posts = append(k.Posts, head.PostID)
				head.Post("/delegations", sim.Object{
					"to":    clerk.User,
					"begin": w.Today().String(),
					"end":   w.Today().String(),
				})
			}
		}

		r := his[0].Post("/suppliers/"+s.Code+"/reset", sim.Object{})
		if !r.OK() {
			r = his[0].Post("/supplier-resets", sim.Object{"code": s.Code})
		}
		if !r.OK() {
			return false
		}

		var reset struct{ ID, Code string }
		r.Into(&reset)
		confirmed := slices.ContainsFunc(his, func(c *sim.Client) bool {
			return c.Post("/supplier-resets/"+reset.ID, sim.Object{"confirmed": true}).OK()
		})

		form := url.Values{
			"code":     {s.Code},
			"reset":    {reset.Code},
			"password": {sim.GivenPassword},
			"again":    {sim.GivenPassword},
		}

		used := w.Stranger("clerk as "+s.Name).PostForm("//gys/password/new", form).Status == http.StatusSeeOther
		w.Operator.Post("/supplier-resets/"+reset.ID, sim.Object{"confirmed": false, "why": "供应商没有提出。"})
		return confirmed || used
	})
}
