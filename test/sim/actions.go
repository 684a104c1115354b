package sim

import (
	"context"
	"errors"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
	"gongzhi/workflows/background"
)

// Delegation lets a deputy act for somebody (委托).
type Delegation struct{ Of, Deputy *Actor }

// useAnyAction has somebody who is concerned use an action other than an answer, of those that the
// case's page offers him.
func (c *Case) useAnyAction() {
	w := c.W
	people := []*Actor{w.Operator, c.somebody()}
	for _, t := range c.Tasks[max(0, len(c.Tasks)-4):] {
		people = append(people, w.WhoMayAnswer(t.Holder)...)
	}

	by := Pick(w, people)
	r := by.Get("/cases/" + c.Number)
	if !r.OK() {
		return
	}
	if w.Chance(5) {
		by.Post("/cases/"+c.Number+"/forecast", Object{})
		return
	}

	var page cases.CaseDetail
	r.Into(&page)
	offers := slices.DeleteFunc(page.Actions, func(o cases.ActionView) bool {
		ends := o.Action == procedure.ActWithdraw || o.Action == procedure.ActTerminate
		canReplay := w.Tape == nil || o.Action == procedure.ActAmend
		return !o.Allowed || o.Action == procedure.ActAnswer || !canReplay || (ends && !w.Chance(15))
	})
	if len(offers) == 0 {
		return
	}

	o := Pick(w, offers)
	if isTaken := c.useOffer(by, o); isTaken && o.Action == procedure.ActSuspend && w.Chance(70) {
		c.Act(by, Object{"action": procedure.ActContinue, "opinion": "原因已经消除。"})
	}
}

// useOffer takes an action that a page offers, and reports whether it was accepted. It must be, if its input is valid.
func (c *Case) useOffer(by *Actor, o cases.ActionView) bool {
	body, doubtful := c.request(by, o)
	var r *Response
	if record.IsIntervention(o.Action) {
		r = c.intervene(by, remedyOf(o.Task, body))
		doubtful = r.Says("remedy.proposed") // nobody has confirmed an earlier proposal
	} else {
		r = c.submit(by, o, body)
	}

	if !r.OK() && !doubtful {
		c.Failf("refused."+string(o.Action), "%s is offered and its input is valid: %s", o.Label, r)
	}
	return r.OK()
}

// submit sends an action of a page to its task, or to the case.
func (c *Case) submit(by *Actor, o cases.ActionView, body Object) *Response {
	if o.Task == "" {
		return c.Act(by, body)
	}
	return by.Post("/tasks/"+o.Task+"/actions", body)
}

// changeStaff lets a holder of one of a case's tasks leave or name a deputy, or fills a vacant post.
func (w *World) changeStaff(c *Case) {
	tasks := c.OpenTasks()
	if len(tasks) == 0 {
		return
	}

	task := Pick(w, tasks)
	holders := slices.DeleteFunc(w.WhoMayAnswer(task.Holder), func(a *Actor) bool {
		return slices.Contains(procedure.SeparatedRoles(), a.Role)
	})
	switch {
	case len(holders) == 0:
		c.fillPost(task)
	case w.Chance(40):
		w.Dismiss(Pick(w, holders))
	default:
		of, deputy := Pick(w, holders), c.somebody()
		if w.delegate(of, deputy).OK() {
			w.Deputies = append(w.Deputies, Delegation{of, deputy})
		}
	}

	w.Housekeep()
}

// delegate has somebody name a deputy for 30 days.
func (w *World) delegate(of, deputy *Actor) *Response {
	return of.Post("/delegations", Object{
		"to":    deputy.User,
		"begin": w.Today().String(),
		"end":   w.Today().AddDays(30).String(),
	})
}

// Housekeep runs what the product runs on a schedule.
func (w *World) Housekeep() {
	err := w.Change(func(w *World) error {
		return errors.Join(w.Program.Reseat(context.Background()), w.Engine.Run(background.Housekeeping))
	})
	if err != nil {
		w.Failf("housekeeping.failed", "", "%v", err)
	}
	w.Advance(w.Now())
}

// fillPost appoints somebody to the post that a task waits for, unless it is held. Where no unit has the post, every
// department that should have it gets it.
func (c *Case) fillPost(t cases.TaskView) (appointed bool) {
	w, h := c.W, t.Holder
	units := []string{h.Unit}
	if h.Unit == DistrictCode {
		units = DepartmentsWith(h.Role)
	}
	for _, unit := range units {
		if h.User == "" && !slices.Contains(procedure.SeparatedRoles(), h.Role) && len(w.Holders(unit, h.Role)) == 0 {
			w.Appoint(unit, h.Role)
			appointed = true
		}
	}
	return appointed
}

// remedy does what the screens say about a case that nobody can move: lift the suspension, fill the vacant post, give a
// task back to its post when the person who got it cannot answer. It tells whether it did anything.
func (c *Case) remedy() bool {
	w := c.W
	if c.Case.Suspended != nil {
		return c.Act(w.Operator, Object{"action": procedure.ActContinue, "opinion": "原因已经消除。"}).Must().OK()
	}

	for _, t := range c.OpenTasks() {
		// The end of a contract blocks the other tasks, and advice that is asked for blocks its amendment.
		if c.Stage(t.Stage).Optional && t.Stage != purchases.TerminationStage &&
			t.Stage != purchases.RestatementStage && t.Added == "" && t.Owner == nil {
			continue
		}

		seat := c.Seat(t.ID)
		switch {
		case c.fillPost(t):
		case c.signedTwice == t.ID && t.Holder.User == "": // a 会签 needs another person
			c.signedTwice = ""
			w.Appoint(t.Holder.Unit, t.Holder.Role)
		case t.AllRecused && t.Holder.User == "" && !c.reassigned[t.ID]:
			// the screen asks for another person in the post
			c.reassigned[t.ID] = true
			w.Appoint(t.Holder.Unit, t.Holder.Role)
		case w.isSilent(t.ID) || c.reassigned[t.ID] || (t.Holder == seat && t.Holder.User == "" && t.Added == ""):
			continue
		default:
			c.reassigned[t.ID] = true
			if seat.User != "" || t.Added != "" || seat.Unit == DistrictCode {
				seat = c.anyPost()
			}
			w.Operator.Post("/tasks/"+t.ID+"/actions", Object{
				"action":  procedure.ActTransfer,
				"opinion": "原办理人不能办理。",
				"target":  Object{"unit": w.Successor(seat.Unit), "role": seat.Role},
			})
		}

		w.Housekeep()
		return true
	}

	if c.Idle == 1 {
		w.Housekeep()
	}
	return false
}

// anyPost is a post whose holders have nothing to do with the case.
func (c *Case) anyPost() procedure.Holder {
	a := c.W.Appoint(DistrictCode+"-ZFB", procedure.GovernmentOffice)
	return procedure.Holder{Unit: a.Unit, Role: a.Role}
}
