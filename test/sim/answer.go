package sim

import (
	"maps"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// TryAnswer has somebody answer a task. It is false when nobody can, or nobody wants to.
func (c *Case) TryAnswer(task cases.TaskView) bool {
	if c.hasGain && c.W.mixes(70) && c.answerAsSchemer(task) {
		return true
	}
	return (c.W.Disturbs(12) && c.answerInSecondPost(task)) || c.TryAnswerBy(task, c.W.WhoMayAnswer(task.Holder))
}

// TryAnswerBy lets one of some people try to answer a task, and reports whether that was a step of the case.
func (c *Case) TryAnswerBy(task cases.TaskView, people []*Actor) bool {
	w := c.W
	// a task waits for the advice that was asked for
	optional := c.Stage(task.Stage).Optional && task.Added == "" && task.Owner == nil
	skip := optional && !w.Upset(8)
	confirms := task.Stage == procedure.ConfirmationStage
	held := (c.Case.Correction != nil && c.Case.Correction.Holds && !confirms) || c.waitsForInterruption(task)
	if (skip && c.Driver.Answer == nil) || held || c.Case.Suspended != nil || w.isSilent(task.ID) {
		return false
	}

	for _, by := range Shuffled(w, people) {
		t := &Turn{Task: task, By: by, Offers: c.Answers(by, task.ID), Form: c.Form(), Body: Object{}, Skip: skip}
		// An answer that stands on something has a first step; any other that is not allowed is not this
		// person's to give.
		if !slices.ContainsFunc(t.Offers, func(o cases.ActionView) bool { return o.Allowed || o.First != nil }) &&
			c.forbidden(by, t) {
			continue
		}
		t.Answer = w.chooseAnswer(task, t.Offers)
		// these need no form
		if c.Driver.Answer != nil && task.Added == "" && task.Owner == nil && !confirms &&
			!c.Stage(task.Stage).Interrupts {
			w.runModel(func() { c.Driver.Answer(t) })
		}
		if t.Skip {
			return false
		}
		return c.send(t)
	}

	return false
}

// forbidden tells whether a task is not for somebody, whatever he answers.
func (c *Case) forbidden(by *Actor, t *Turn) bool {
	if len(t.Offers) == 0 {
		return true
	}
	r := by.Post("/tasks/"+t.Task.ID+"/actions", Object{"action": procedure.ActAnswer, "answer": t.Offers[0].Answer})
	if r.OK() {
		c.Failf("button.wrong", "%s was not allowed (%s), and is accepted", t.Offers[0].Label, t.Offers[0].WhyNot)
		return true
	}
	if r.Says("answer.same_person") {
		c.signedTwice = t.Task.ID
	}
	return r.Status == 403 || r.Status == 404
}

// Answers are the answers of a task as somebody sees them.
func (c *Case) Answers(by *Actor, task string) []cases.ActionView {
	r := by.Get("/tasks/" + task)
	if !r.OK() {
		return nil
	}
	var d cases.TaskDetail
	r.Into(&d)
	return slices.DeleteFunc(d.Actions, func(o cases.ActionView) bool { return o.Action != procedure.ActAnswer })
}

// WhoMayAnswer are the holders of a task, and their deputies.
func (w *World) WhoMayAnswer(h procedure.Holder) (out []*Actor) {
	for _, a := range w.Actors {
		if w.holdsInPerson(a, h) {
			out = append(out, a)
		}
	}
	for _, a := range w.assistants { // a community's only worker becomes the clerk of its elections by default
		if a.User == h.User && !slices.Contains(out, a) {
			out = append(out, a)
		}
	}
	for _, d := range w.Deputies {
		if !w.Calm && w.holdsInPerson(d.Of, h) && slices.Contains(w.Actors, d.Deputy) {
			out = append(out, d.Deputy)
		}
	}
	return out
}

func (w *World) holdsInPerson(a *Actor, h procedure.Holder) bool {
	h.Unit = w.Successor(h.Unit)
	if h.Role.IsOffice() {
		return a.Unit == h.Unit && a.carries(h.Role)
	}
	return h.IsHeldBy(procedure.Actor{User: a.User, Unit: a.Unit, Role: a.Role})
}

// chooseAnswer is the first answer that leads on, and in an upset world sometimes any other.
func (w *World) chooseAnswer(task cases.TaskView, offers []cases.ActionView) procedure.Answer {
	if w.Upset(22) {
		o := Pick(w, offers)
		if o.Allowed && (!o.Danger || w.Chance(50)) {
			return o.Answer
		}
	}
	for _, o := range task.Answers() {
		if o.Effect == procedure.Forward && !o.Danger {
			return o.Answer
		}
	}
	return offers[0].Answer
}

// send gives a prepared answer. An answer that is offered, with input that is not doubtful, must be accepted.
func (c *Case) send(turn *Turn) bool {
	find := func(offers []cases.ActionView) cases.ActionView {
		if i := slices.IndexFunc(offers, func(o cases.ActionView) bool { return o.Answer == turn.Answer }); i >= 0 {
			return offers[i]
		}
		return cases.ActionView{}
	}

	offer := find(turn.Offers)
	body, doubtful := c.request(turn.By, offer)
	if offer.Needs.Form {
		body["form"] = turn.Form
	}

	maps.Copy(body, turn.Body)
	if offer.Needs.Form && c.W.Disturbs(5) && c.overtype(turn, body) {
		return true
	}
	hasEarlierDay := !offer.Needs.EarliestDay.IsZero() || offer.Needs.BeforeTask != nil
	if c.W.Model.Mixed {
		c.checkTakesDay(turn, offer)
	}

	if c.W.Model.Mixed && offer.Needs.Form && c.answerAltered(turn, body) {
		return true
	}
	if c.W.Model.Mixed && (hasEarlierDay || c.W.Upset(30)) && c.answerOnEarlierDay(turn, offer, body) {
		return true
	}

	var prepared *preparation
	if c.W.Disturbs(8) {
		prepared = c.prepareAnswer(turn, body)
	}
	r := c.postAnswer(turn, prepared.signed(body))
	if turn.Done != nil {
		turn.Done(r)
	}

	if r.OK() {
		c.checkSigned(prepared, answerSigned)
		if c.W.Disturbs(2) {
			c.sendTwice(r)
		}
		return true
	}

	if turn.Task.Stage == procedure.ConfirmationStage && c.W.isAltered { // the case may have outgrown the correction
		return turn.By.Post("/tasks/"+turn.Task.ID+"/actions", Object{
			"action":  procedure.ActAnswer,
			"answer":  procedure.Object,
			"opinion": "已经不能更正。",
		}).OK()
	}

	if !find(c.Answers(turn.By, turn.Task.ID)).Allowed {
		return false
	}
	if !turn.Doubtful && !doubtful {
		c.Failf("refused."+string(c.Case.Kind)+"."+turn.Task.Stage, "%s is offered and its input is valid: %s",
			offer.Label, r)
	}

	return !c.W.Calm
}

// request fills in what an action needs. It is doubtful where the product may know better than the button: to whom
// something can be given.
func (c *Case) request(by *Actor, o cases.ActionView) (body Object, doubtful bool) {
	w, needs := c.W, o.Needs
	body = Object{"action": o.Action}
	if o.Answer != "" {
		body["answer"] = o.Answer
	}
	if o.Stage != "" {
		body["stage"] = o.Stage
	}
	if needs.Opinion {
		body["opinion"] = "情况已经核实，理由见附件。"
	}
	if needs.Attachment {
		body["files"] = []string{by.Attach()}
	}
	if needs.AsksDay && needs.KnownDay.IsZero() {
		body["happened"] = Object{"day": w.Today().String()}
	}
	if len(needs.ReturnTo) > 0 {
		body["return_to"], body["mode"] =
			Pick(w, needs.ReturnTo).Stage, Pick(w, []procedure.ReturnMode{procedure.Rerun, procedure.Straight})
	}

	if len(needs.Ground) > 0 {
		body["ground"] = Pick(w, needs.Ground).Ground
	}
	if len(needs.Removable) > 0 {
		body["removed"] = Pick(w, needs.Removable).Task
	}
	if len(needs.Notice) > 0 {
		body["notice"] = Pick(w, needs.Notice).Notice
	}
	if needs.Days == procedure.MaxExtension { // a default period, which nobody extends by a year
		needs.Days = 20
	}
	if needs.Days > 0 {
		body["days"] = w.Between(max(needs.Least, 1), max(needs.Days, needs.Least))
	}

	if needs.Target {
		target := c.anyTarget(needs.To)
		body["target"], doubtful = target, true
		if needs.To != nil && needs.To.Least > 1 {
			body["also_to"] = c.W.colleagues(target, *needs.To)
		}
	}

	return body, doubtful
}

// colleagues returns as many further holders of the target's post as an answer must name. Missing ones are appointed.
func (w *World) colleagues(target Object, to procedure.Addressee) (more []Object) {
	unit, _ := target["unit"].(string)
	if !slices.ContainsFunc(w.Holders(unit, to.Role), func(a *Actor) bool { return a.User == target["user"] }) {
		return []Object{}
	}
	for len(w.Holders(unit, to.Role)) < to.Least {
		w.Appoint(unit, to.Role)
	}
	for _, a := range w.Holders(unit, to.Role) {
		if a.User != target["user"] && len(more)+1 < to.Least {
			more = append(more, Object{"unit": a.Unit, "user": a.User})
		}
	}
	return more
}

// anyTarget is a post or a person to give something to: often the applicant, who has the most to gain.
func (c *Case) anyTarget(limit *procedure.Addressee) Object {
	w := c.W
	if limit != nil {
		fit := slices.DeleteFunc(w.Holders("", limit.Role), func(a *Actor) bool {
			return len(limit.Levels) > 0 && !slices.Contains(limit.Levels, a.Role.Level())
		})
		if len(fit) > 0 && limit.People > 0 {
			chosen := Pick(w, fit)
			return Object{"unit": chosen.Unit, "user": chosen.User}
		}
		if len(fit) > 0 {
			return Object{"unit": Pick(w, fit).Unit, "role": limit.Role}
		}
	}

	to := c.somebody()
	if w.Chance(50) {
		return Object{"unit": to.Unit, "user": to.User}
	}
	return Object{"unit": to.Unit, "role": to.Role}
}

// somebody is a random official; one time in four the applicant.
func (c *Case) somebody() *Actor {
	w := c.W
	applicant := slices.DeleteFunc(slices.Clone(w.Actors), func(a *Actor) bool { return a.User != c.Case.Initiator })
	if len(applicant) > 0 && w.Chance(25) {
		return Pick(w, applicant)
	}
	return Pick(w, w.Actors)
}
