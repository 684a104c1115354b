package definitions

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

// Revised, joined and reopened reports.

// duplicates are the cases to which the case of a turn can be joined.
func (d *definitionCase) duplicates(t *sim.Turn) (found []cases.DuplicateCase) {
	t.By.Get("/tasks/" + t.Task.ID + "/duplicates").Into(&found)
	return found
}

// revise changes one of the fields that an answer revises.
func (d *definitionCase) revise(t *sim.Turn, a *flow.Answer) {
	t.Doubtful = true // the new value may be the old one, or a unit that is out of use
	for _, name := range a.Revises {
		if t.Form[name] == nil { // the hotline has left it out
			t.Form[name] = d.filler.value(*d.def.Field(name), t.Form)
		}
	}
	field := d.def.Field(sim.Pick(d.W, a.Revises))
	for was, tries := t.Form[field.Name], 0; t.Form[field.Name] == was && tries < 5; tries++ {
		t.Form[field.Name] = d.filler.value(*field, t.Form)
	}
}

// object lets the resident have a joined case separated.
func (d *definitionCase) object(resident *sim.Client, code string, seen residents.Followed) {
	if o := seen.Objection; o != nil {
		resident.Post("/public/cases/answer", sim.Object{
			"code":    code,
			"task":    o.Task,
			"answer":  o.Answer,
			"opinion": "还没有解决。",
		})
	}
}

// checkJoined: a joined case has no task and is no complaint.
func (d *definitionCase) checkJoined() {
	c := d.Case.Case
	if c.JoinedTo == "" || !c.State.Open() {
		return
	}
	if len(d.def.Discreet) > 0 && holds(d.def, d.def.Discreet, d.Form(), nil) {
		d.Failf("definition.joined", "a complaint is joined to %s", c.JoinedTo)
	}
	if slices.ContainsFunc(d.Tasks, func(t cases.TaskView) bool { return t.State == record.TaskOpen }) {
		d.Failf("definition.joined", "it is joined to %s, and has a task", c.JoinedTo)
	}
}

// revisable reports whether some answer revises a field.
func revisable(d *flow.Definition, field string) bool {
	return slices.ContainsFunc(d.Lines(), func(l *flow.Line) bool {
		return slices.Contains(l.Ask.RevisedFields(), field)
	})
}

// lastRevision is the event that brought the form in force of a case whose answers revise it; 0: as filed.
func (d *definitionCase) lastRevision() (seq int64) {
	for _, e := range sim.EventsOf[procedure.Answered](d.Case, procedure.TaskAnswered) {
		if e.Value.Amends != nil && len(d.def.Stage(e.Value.Stage).RevisedFields()) > 0 {
			seq = e.Seq
		}
	}
	return seq
}
