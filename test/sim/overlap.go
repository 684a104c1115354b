package sim

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// postAnswer sends an answer. Now and then the applicant withdraws at the same moment: both commands pass the API's
// checks on the same state, and reach the case in one workflow task, the answer first.
func (c *Case) postAnswer(t *Turn, body Object) *Response {
	w := c.W
	var r *Response
	post := func() { r = t.By.Post("/tasks/"+t.Task.ID+"/actions", body) }
	applicant := slices.IndexFunc(w.Actors, func(a *Actor) bool { return a.User == c.Case.Initiator })
	if !w.Calm && w.Tape == nil && t.Done == nil && applicant >= 0 && w.overlaps.IntN(100) == 0 &&
		c.offersWithdrawal(w.Actors[applicant]) {
		c.withdrawDuring(w.Actors[applicant], t.Task, post)
	}
	if r == nil { // no withdrawal has reached the engine
		post()
	}
	return r
}

func (c *Case) offersWithdrawal(by *Actor) bool {
	r := by.Get("/cases/" + c.Number)
	if !r.OK() {
		return false
	}
	var page cases.CaseDetail
	r.Into(&page)
	return slices.ContainsFunc(page.Actions, func(o cases.ActionView) bool {
		return o.Action == procedure.ActWithdraw && o.Allowed
	})
}

// withdrawDuring sends a withdrawal that reaches the case together with what answer sends, and checks that they
// were taken in turn.
func (c *Case) withdrawDuring(by *Actor, task cases.TaskView, answer func()) *Response {
	w := c.W
	alone := !slices.ContainsFunc(c.Tasks, func(t cases.TaskView) bool {
		return t.ID != task.ID && t.Stage == task.Stage && t.Round == task.Round
	})
	known := len(c.Events)
	w.Engine.Overlap(procedure.WorkflowID(c.Number), answer)
	r := c.Act(by, Object{"action": procedure.ActWithdraw, "opinion": "情况有变，不再申请。"})
	w.Engine.Overlap("", nil)
	w.Observe()

	has := func(kind procedure.EventType) bool {
		return slices.ContainsFunc(c.Events[known:], func(e cases.EventView) bool { return e.Type == kind })
	}
	if !has(procedure.TaskAnswered) {
		return r
	}

	w.Coverage.Reach(overlapped)
	if alone && task.Sign != procedure.InTurn && !has(procedure.StageLeft) {
		c.Failf("command.overlap", "the answer to %s has had no effect, because a withdrawal came with it: %s",
			task.Title, r)
	}

	return r
}
