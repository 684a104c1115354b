package sim

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// answerInSecondPost gives the post for which a task waits, in a street or a community, to whoever has filed or last
// answered the case at the other of these levels, and lets him try. He keeps the post for later cases, and sometimes
// leaves his first. It is false if there is no such person.
func (c *Case) answerInSecondPost(task cases.TaskView) bool {
	w, h := c.W, task.Holder
	other := map[procedure.Level]procedure.Level{
		procedure.Street:    procedure.Community,
		procedure.Community: procedure.Street,
	}[h.Role.Level()]
	if other == "" || h.User != "" || h.Unit == DistrictCode || h.Role.IsOffice() {
		return false
	}

	authors := []string{c.Case.Initiator}
	for _, e := range slices.Backward(c.Events) {
		if e.Type == procedure.TaskAnswered && e.Actor.Role.Level() == other {
			authors = append(authors, e.Actor.User)
			break
		}
	}

	people := slices.DeleteFunc(slices.Clone(w.Actors), func(a *Actor) bool {
		holds := slices.ContainsFunc(w.Holders(h.Unit, h.Role), func(o *Actor) bool { return o.User == a.User })
		return a.Role.Level() != other || !slices.Contains(authors, a.User) || holds
	})
	if len(people) == 0 {
		return false
	}

	first := Pick(w, people)
	second := w.GivePost(w.NewActor(first.User, first.Name, w.Successor(h.Unit), h.Role))
	w.Actors, w.TwoLevels = append(w.Actors, second), append(w.TwoLevels, second.User)
	if w.Chance(25) {
		for _, a := range w.Holders(first.Unit, "") {
			if a.User == first.User {
				w.Dismiss(a)
			}
		}
	}

	w.Coverage.Reach(secondPostHeld)
	w.Observe()
	if c.TaskByID(task.ID).State == record.TaskOpen {
		c.TryAnswerBy(c.TaskByID(task.ID), []*Actor{second})
	}

	return true
}

// checkOwnRequest: nobody decides on what he has requested in another post, in his own name or in another's, and nobody
// does it in his name.
func (c *Case) checkOwnRequest(e cases.EventView, a procedure.Answered) {
	stage, reviews := c.Driver.Reviews[a.Stage]
	if !reviews || c.TaskByID(a.Task).Added != "" {
		return
	}

	request := procedure.Actor{User: c.Case.Initiator, Unit: c.Case.Unit, Role: c.Case.InitiatorRole}
	for _, earlier := range EventsOf[procedure.Answered](c, procedure.TaskAnswered) {
		if earlier.Seq < e.Seq && earlier.Value.Stage == stage && c.TaskByID(earlier.Value.Task).Added == "" {
			// it was handed to an outsider
			if request = earlier.Actor; request.Unit != c.Seat(earlier.Value.Task).Unit {
				request = procedure.Actor{}
			}
		}
	}

	same := func(user string) bool { return user != "" && (user == request.User || user == request.For) }
	if request.Role.Level() == procedure.Community && e.Actor.Role != request.Role &&
		(same(e.Actor.User) || same(e.Actor.For)) {
		c.Failf("self-approval.second-post", "%s has asked for it as %s, and answers %s: %s",
			e.Actor.Title(), request.Role.Title(), a.Title, a.Label)
	}
}
