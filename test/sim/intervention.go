package sim

import (
	"maps"

	"gongzhi/internal/procedure"
)

// An operator ends a case or sends it back only with a second person: he proposes that, and a supervisor confirms it.

// Terminate has the operator end a case, with a supervisor's confirmation. It returns the first refusal, if any.
func Terminate(c *Case, reason string) *Response {
	return c.intervene(c.W.Operator, Object{"remedy": procedure.ActTerminate, "reason": reason})
}

// remedyOf returns the proposal that stands for the action in body. task is empty for an action on the case.
func remedyOf(task string, body Object) Object {
	order := maps.Clone(body)
	order["remedy"], order["reason"] = body["action"], body["opinion"]
	delete(order, "action")
	delete(order, "opinion")
	if task != "" {
		order["task"] = task
	}
	return order
}

// intervene has an operator propose an order, and a supervisor confirm it. A new one is appointed if those in office
// are recused, or if there is none.
func (c *Case) intervene(by *Actor, order Object) *Response {
	w := c.W
	proposed := by.Post("/cases/"+c.Number+"/remedies", order)
	if !proposed.OK() {
		return proposed
	}

	var proposal struct{ Pending string }
	proposed.Into(&proposal)
	defer c.reread()
	confirm := func(supervisor *Actor) *Response {
		return supervisor.Post("/remedies/"+proposal.Pending+"/confirm", Object{"reason": "情况属实。"})
	}

	for _, supervisor := range w.Holders("", procedure.Supervision) {
		if r := confirm(supervisor); r.OK() {
			return r
		}
	}
	return confirm(w.Appoint(GovernmentOffice, procedure.Supervision))
}
