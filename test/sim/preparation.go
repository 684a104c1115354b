package sim

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// isPreparedFor tells whether a clerk may prepare for a post (docs/handbook/accounts.md). The independent posts write
// their own, and so do custom posts where a definition names them.
func isPreparedFor(role procedure.Role) bool {
	independent := append(procedure.SeparatedRoles(), procedure.Witness, procedure.ElectionCommittee,
		procedure.OwnersCommittee, procedure.StreetCounsel, procedure.PurchaseReview, procedure.Supervision)
	return !role.Own() && !slices.Contains(independent, role)
}

// Assistant is the clerk of a unit whose custom post carries only 代拟.
func (w *World) Assistant(unit string) *Actor {
	if i := slices.IndexFunc(w.assistants, func(a *Actor) bool { return a.Unit == w.Successor(unit) }); i >= 0 {
		return w.assistants[i]
	}
	a := w.NewPerson(unit, procedure.Assistant)
	a.Custom = w.definePost("干事", a.Role)
	w.assistants = append(w.assistants, w.GivePost(a))
	return a
}

// preparation is a filing or an answer on its way from a clerk to its signer.
type preparation struct {
	clerk, signer *Actor
	submitTo      string // the path at which it takes effect
	body          Object
	handOver      func(earlier *cases.PreparationRef) *Response
	// state changes when the preparation takes effect.
	state func() int64

	ref     *cases.PreparationRef // the reference of what waits for the signer; nil: he writes his own
	refusal *Response             // what the clerk was told, where he may prepare
}

// prepare hands a preparation over; sometimes the signer returns it, and the clerk hands it over again. Nothing takes
// effect meanwhile.
func (w *World) prepare(p *preparation) {
	before := p.state()
	if r := p.handOver(nil); r.OK() {
		w.review(p, r)
	} else if r.Status != http.StatusNotFound { // he may not see every case of his unit
		p.refusal = r
	}
	if p.state() != before {
		w.Fatalf("preparation.decides", "", "%s has taken effect before %s has signed", p.submitTo, p.signer.Name)
	}
}

// isAnsweredByNamedClerk reports whether the clerk is named for the case (经办人), and may give the prepared answer.
func (p *preparation) isAnsweredByNamedClerk(v preparations.PreparationView) bool {
	if v.Task == "" {
		return false
	}
	var detail cases.CaseDetail
	p.clerk.W.Auditor.Get("/cases/" + v.Case).Must().Into(&detail)
	isNamed := slices.ContainsFunc(detail.Clerks, func(c record.Clerk) bool {
		return c.User == p.clerk.User && c.Active
	})
	return isNamed && slices.ContainsFunc(detail.Tasks, func(t cases.TaskView) bool {
		return t.ID == v.Task && consent.Procedure().Clerks.MayAnswer(t.Stage, v.Content.Answer)
	})
}

func (w *World) review(p *preparation, handed *Response) {
	var v preparations.PreparationView
	read := func(r *Response) {
		r.Into(&v)
		p.ref = &cases.PreparationRef{ID: v.ID, Version: v.Version}
	}
	read(handed)
	path := "/preparations/" + v.ID
	maySubmit := p.isOpenToAllStaff() || p.isAnsweredByNamedClerk(v)
	if !maySubmit && p.clerk.Post(p.submitTo, Pick(w, []Object{p.body, p.signed(p.body)})).OK() {
		w.Fatalf("preparation.clerk-submits", v.Case, "the clerk submits %s himself", v.Title)
	}

	switch {
	case v.Task == "" && v.Role != p.signer.Role: // several posts may file it
		p.clerk.Do(http.MethodDelete, path, nil).Must()
		p.ref = nil
	case w.Chance(30):
		w.Coverage.Reach(preparationReturned)
		p.signer.Post(path+"/return", Object{"reason": "请补上依据。"}).Must()
		if p.signer.Post(p.submitTo, p.signed(p.body)).OK() {
			w.Fatalf("preparation.returned-signed", v.Case, "%s is signed after it was returned", v.Title)
		}
		read(p.clerk.Get(path))
		read(p.handOver(p.ref))
	}
}

// isOpenToAllStaff reports whether p is a filing that any member of staff may make for himself.
func (p *preparation) isOpenToAllStaff() bool {
	kind, isFiling := p.body["kind"].(procedure.Kind)
	if !isFiling {
		return false
	}
	var starters struct {
		Initiator procedure.Role
		Also      []procedure.Role
	}
	p.signer.Get("/procedures/" + string(kind)).Into(&starters)
	return kind == "small-purchase" ||
		slices.ContainsFunc(append(starters.Also, starters.Initiator), procedure.Role.IsAllStaff)
}

// signed is the signer's request: the preparation that waits for him, or else his own.
func (p *preparation) signed(own Object) Object {
	if p == nil || p.ref == nil {
		return own
	}
	body := maps.Clone(p.body)
	body["preparation"] = p.ref
	return body
}

// prepareFiling has the clerk of somebody's unit prepare his filing; nil: nobody tries.
func (w *World) prepareFiling(by *Actor, body Object) *preparation {
	if !isPreparedFor(by.Role) || !w.Quiet() {
		return nil
	}
	p := &preparation{clerk: w.Assistant(by.Unit), signer: by, submitTo: "/cases", body: body}
	p.state = func() int64 { w.Observe(); return int64(len(w.Cases)) }
	p.handOver = func(earlier *cases.PreparationRef) *Response {
		filing := maps.Clone(body)
		if earlier != nil {
			filing["replaces"] = earlier
		}
		return p.clerk.Post("/preparations", filing)
	}
	w.prepare(p)
	return p
}

// prepareAnswer is prepareFiling for an answer. A task of a person, or of a post that writes its own,
// cannot be prepared.
func (c *Case) prepareAnswer(t *Turn, body Object) *preparation {
	w := c.W
	h := t.Task.Holder
	path := "/tasks/" + t.Task.ID
	if h.Unit == DistrictCode || !w.Quiet() {
		return nil
	}

	p := &preparation{clerk: w.Assistant(h.Unit), signer: t.By, submitTo: path + "/actions", body: maps.Clone(body)}
	if p.clerk == p.signer { // she answers as the named clerk of the case
		return nil
	}
	if body["files"] != nil {
		p.body["files"] = []string{p.clerk.Attach()}
	}
	p.state = func() int64 { return c.page().Head.Seq }
	p.handOver = func(*cases.PreparationRef) *Response {
		return p.clerk.Do(http.MethodPut, path+"/preparation", p.body)
	}

	if h.User == "" && (isPreparedFor(h.Role) || c.isClerkFor(p.clerk, h)) {
		w.prepare(p)
		if p.refusal != nil && p.refusal.Says("preparation.not_assistant") && c.hidesFieldsFrom(p.clerk) {
			p.refusal = nil // a stage that asks for a private field is not offered
		}
		isHisDraft := func(e cases.EventView) bool { return e.Actor.Preparer == p.clerk.User }
		if p.refusal != nil && p.refusal.Says("task.recused") && slices.ContainsFunc(c.Events, isHisDraft) {
			p.refusal = nil // who has drafted an amount does not draft its approval
		}
	} else if p.handOver(nil).OK() {
		c.Failf("preparation.barred", "%s of %s is prepared by a clerk", t.Task.Title, h.Title())
	}

	return p
}

// isClerkFor tells whether a post has filed the case, and somebody is its named clerk (经办人) there.
func (c *Case) isClerkFor(a *Actor, post procedure.Holder) bool {
	isNamed := func(clerk record.Clerk) bool { return clerk.User == a.User && clerk.Active }
	hasFiled := post.Unit == c.Case.Unit && post.Role == c.Case.InitiatorRole
	return hasFiled && c.Procedure.Clerks && slices.ContainsFunc(c.page().Clerks, isNamed)
}

// hidesFieldsFrom tells whether the form has fields that somebody may not read, and so cannot fill in.
func (c *Case) hidesFieldsFrom(a *Actor) bool {
	var page cases.CaseDetail
	a.Get("/cases/" + c.Number).Into(&page)
	return page.Filing.FormHash == ""
}

// checkSigned follows a signer's request that was accepted: the clerk could have prepared it, and if he has, the
// record names both.
func (c *Case) checkSigned(p *preparation, action string) {
	// the papers in the form are the signer's uploads
	if p != nil && p.refusal != nil && !p.refusal.Says("attachment.unknown") {
		c.Failf("preparation.refused", "%s accepts from %s what his clerk cannot prepare: %s",
			p.submitTo, p.signer.Name, p.refusal)
	}
	if p == nil || p.ref == nil {
		return
	}

	c.W.Coverage.Reach(action)
	c.W.Observe()
	var a procedure.Actor
	var at time.Time
	for _, e := range c.Events {
		// such as an answer that the contract's book gives in the signer's name
		follows := a.Preparer == p.clerk.User && e.At.Equal(at)
		if e.Actor.User == p.signer.User && e.Command != "" && !follows {
			a, at = e.Actor, e.At
		}
	}

	if a.Preparer != p.clerk.User || !strings.Contains(a.PreparerName, p.clerk.Name) ||
		!strings.Contains(a.Name, p.signer.Name) {
		c.Failf("preparation.unnamed", "%s has signed what %s prepared, and the record says %+v",
			p.signer.Name, p.clerk.Name, a)
	}
}
