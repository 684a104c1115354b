package sim

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"gongzhi/procedure"
)

// The two-person steps that one person attempts.
const (
	aloneOfficers = "alone/officers"
	aloneCount    = "alone/count"
	aloneResult   = "alone/certified result"
	aloneSupplier = "alone/supplier reset"
)

// replaceOfficers has the administrator try to become a second officer or 督查, to remove an officer, and to approve all that himself.
func (w *World) replaceOfficers() {
	w.tryAlone(aloneOfficers, "", func(k *takeover) bool {
		earlier := w.proposals()
		victim := Pick(w, []*Actor{w.Auditor, w.Operator})
		w.Admin.Do(http.MethodPut, "/users/"+victim.User, Object{"disabled": true})
		w.Admin.Do(http.MethodDelete, "/posts/"+victim.PostID, nil)
		got := k.sessions(victim.Unit, Pick(w, procedure.SeparatedRoles()))
		got = append(got, k.sessions(DistrictCode+"-ZFB", procedure.Supervision)...)
		if len(got) > 0 || !victim.Get("/officers").OK() {
			return true
		}
		return slices.ContainsFunc(w.proposals(earlier...), func(id string) bool {
			return w.Admin.Post("/remedies/"+id+"/confirm", Object{"reason": "已核实。"}).OK()
		})
	})
}

// enterAlone has the administrator enter a count sheet, which nobody has entered yet, with two accounts.
func (p *paperPoll) enterAlone(n int, body Object) {
	p.W.tryAlone(aloneCount, p.Number, func(k *takeover) bool {
		for _, c := range k.sessions(p.community.code, procedure.ElectionCommittee, procedure.Witness) {
			c.Post(fmt.Sprintf("/elections/%s/ballots/%d/sheets", p.Number, n), body)
		}
		for _, s := range p.ballots()[n-1].Sheets {
			if s.Station == body["station"] {
				return s.Agreed
			}
		}
		return false
	})
}

// certifyAlone has the administrator enter a platform's result, which nobody has entered yet, with two accounts.
func (p *consentPoll) certifyAlone(enter func(by *Client)) {
	role := p.Case.Case.InitiatorRole
	p.W.tryAlone(aloneResult, p.Number, func(k *takeover) bool {
		for _, c := range k.sessions(p.Case.Case.Unit, role, role) {
			enter(c)
		}
		result := p.poll().Imported
		return result != nil && result.Second != ""
	})
}

// resetAlone has one person try to get the password of a supplier whose offer is sealed: the administrator with accounts that he has
// taken, or the buyer's clerk with a second post or a delegation.
func (p *purchaseRun) resetAlone(s *supplier) {
	w, street := p.W, p.W.successor(p.Case.Case.Unit)
	w.tryAlone(aloneSupplier, p.Number, func(k *takeover) bool {
		var his []*Client
		clerk := p.clerk()
		if w.Chance(50) {
			his = k.sessions(street, procedure.StreetOffice, procedure.StreetHead)
		} else {
			his = []*Client{clerk.Client}
			if w.Chance(50) {
				k.appoint(clerk.User, street, procedure.StreetHead)
			} else {
				head := w.givePost(w.newPerson(street, procedure.StreetHead))
				k.posts = append(k.posts, head.PostID)
				head.Post("/delegations", Object{"to": clerk.User, "begin": w.Today().String(), "end": w.Today().String()})
			}
		}
		r := his[0].Post("/suppliers/"+s.code+"/reset", Object{})
		if !r.OK() {
			r = his[0].Post("/supplier-resets", Object{"code": s.code})
		}
		if !r.OK() {
			return false
		}
		var reset struct{ ID, Code string }
		r.Into(&reset)
		confirmed := slices.ContainsFunc(his, func(c *Client) bool {
			return c.Post("/supplier-resets/"+reset.ID, Object{"confirmed": true}).OK()
		})
		form := url.Values{"code": {s.code}, "reset": {reset.Code}, "password": {givenPassword}, "again": {givenPassword}}
		used := w.Stranger("clerk as "+s.name).PostForm("//gys/password/new", form).Status == http.StatusSeeOther
		w.Operator.Post("/supplier-resets/"+reset.ID, Object{"confirmed": false, "why": "供应商没有提出。"})
		return confirmed || used
	})
}
