package admissions

import (
	"fmt"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// revisionModel drives 年度清单调整.
func revisionModel() sim.Model {
	return sim.Model{
		Name:    "revision",
		Kinds:   []procedure.Kind{"revision"},
		Weight:  1,
		Rounds:  4,
		File:    fileRevisions,
		Precede: publishSampleList,
		Drive:   func(c *sim.Case) sim.Driver { return driveRevision(sim.DelayPlan{}, c) },
	}
}

// fileRevisions files one revision, or two that may concern the same items.
func fileRevisions(w *sim.World) {
	by := w.Actor(sim.DepartmentsWith(procedure.AdmissionOffice)[0], procedure.AdmissionOffice)
	for n := range w.Between(1, 2) {
		item := func(i int) sim.Object {
			return sim.Object{
				"title": fmt.Sprintf("第 %d 批第 %d 项工作", len(w.Cases)+1, i),
				"kind":  sim.Pick(w, []string{"duty", "assist", "negative"}),
			}
		}

		changes := []sim.Object{{"op": "add", "item": item(0)}, {"op": "add", "item": item(1)}}
		for i, old := range w.ListedItems() {
			if w.Chance(40) {
				changed := item(2 + i)
				changed["no"] = old.No
				changes = append(changes, sim.Object{"op": sim.Pick(w, []string{"change", "remove"}), "item": changed})
			}
		}

		form := sim.Object{"title": "清单调整", "why": "社区反映", "changes": changes}
		if n == 0 {
			probeRevisionLimits(by, form)
		}
		plan := sim.DrawDelayPlan(w)
		_, r := w.FileDriven(by, "revision", form, func(c *sim.Case) sim.Driver { return driveRevision(plan, c) })
		if n == 0 {
			r.Must()
		}
	}
}

// probeRevisionLimits checks that a revision has a reason and a change, and changes only items of the list, each once.
func probeRevisionLimits(by *sim.Actor, form sim.Object) {
	probe := func(valid bool, what string, changes ...sim.Object) {
		probeFiling(by, "revision", form, valid, what, sim.Object{"changes": append([]sim.Object{}, changes...)})
	}
	remove := func(no string) sim.Object {
		return sim.Object{"op": "remove", "item": sim.Object{"no": no, "title": "旧事项", "kind": "duty"}}
	}

	items := by.W.ListedItems()
	if len(items) == 0 {
		probeFiling(by, "revision", form, false, "no reason", sim.Object{"why": " "})
		probe(false, "no change")
		probe(false, "an item that is not listed", remove("999"))
		return
	}

	probe(true, "one change", remove(items[0].No))
	probe(false, "two changes of one item", remove(items[0].No), remove(items[0].No))
}

// newRevisionAudit checks that every street is heard, the joint meeting decides and the office publishes, each in the
// period of an admission.
func newRevisionAudit(c *sim.Case) *sim.RoundAudit {
	streets := func(c *sim.Case) (units []string) {
		for _, u := range c.W.Streets {
			units = append(units, u.Code)
		}
		return units
	}

	admission := admissionRules()
	hearing := admission["street-hearing"]
	hearing.Units = streets

	rules := map[string]sim.StageRule{
		"hearing":     hearing,
		"decision":    admission["decision"],
		"publication": admission["publication"],
	}

	audit := sim.NewRoundAudit(c, rules, "hearing")
	audit.OnLeave = func(r *sim.AuditedRound, result procedure.Answered) {
		switch {
		case result.Answer == procedure.Return:
			audit.Next = []string{"hearing"}
		case r.Stage == "hearing":
			audit.Next = []string{"decision"}
		case r.Stage == "publication":
			audit.End = procedure.Completed
		case result.Answer == procedure.Agree:
			audit.Next = []string{"publication"}
		default:
			audit.End = procedure.Rejected
		}
	}

	return audit
}

// driveRevision: a list is published only after the joint meeting has agreed, says what was decided, and
// loses nothing else.
func driveRevision(plan sim.DelayPlan, c *sim.Case) sim.Driver {
	before := c.W.ListedItems()
	delays, audit := sim.NewDelayer(c, plan), newRevisionAudit(c)
	return sim.Driver{
		Judges: func(stage string) bool { return stage == "decision" },
		Step: func() {
			before = c.W.ListedItems() // any step may publish, an added signer's too
			delays.Step()
		},
		Answer: func(t *sim.Turn) { delays.Delay(t) },
		Check: func() {
			audit.Check()
			delays.Check()
			published := len(sim.EventsOf[procedure.Published](c, procedure.ListPublished)) > 0
			last := sim.LastStageAnswers(c)
			if published != (c.Case.State == procedure.Completed) ||
				(published && last["decision"] != procedure.Agree) {
				c.Failf("revision.unapproved", "published: %t, in the state %s after the answers %v",
					published, c.Case.State, last)
			}
			if published {
				checkRevisedList(c, before)
				checkRemovedWork(c, before)
			}
		},
	}
}

func checkRevisedList(c *sim.Case, before []procedure.ListItem) {
	var form struct{ Changes []procedure.ListChange }
	c.Decode(c.Filing.Form, &form)
	now := c.W.ListedItems()

	has := func(list []procedure.ListItem, no, title string) bool {
		return slices.ContainsFunc(list, func(i procedure.ListItem) bool {
			return (no == "" || i.No == no) && (title == "" || i.Title == title)
		})
	}

	for _, change := range form.Changes {
		gone := change.Op == "remove" || (change.Op == "change" && !has(before, change.Item.No, ""))
		if (gone && has(now, change.Item.No, "")) || (!gone && !has(now, change.Item.No, change.Item.Title)) {
			c.Failf("revision.ignored", "the list does not show: %s %s", change.Op, change.Item.Title)
		}
	}

	for _, old := range before {
		touched := slices.ContainsFunc(form.Changes, func(change procedure.ListChange) bool {
			return change.Item.No == old.No
		})
		if !touched && !has(now, old.No, old.Title) {
			c.Failf("revision.lost", "item %s has changed, which nobody has decided", old.No)
		}
	}
}

// checkRemovedWork holds that a revision has ended the cases of the admitted work that it has removed, and no other.
func checkRemovedWork(c *sim.Case, before []procedure.ListItem) {
	var form struct{ Changes []procedure.ListChange }
	c.Decode(c.Filing.Form, &form)

	for _, old := range before {
		i := slices.IndexFunc(form.Changes, func(change procedure.ListChange) bool { return change.Item.No == old.No })
		if i < 0 || old.Case == "" {
			continue
		}

		var admitted cases.CaseDetail
		c.W.Auditor.Get("/cases/" + old.Case).Into(&admitted)
		hasEnded := admitted.Case.EndCause == procedure.Delisted
		if admitted.Case.State.Open() && form.Changes[i].Op == "remove" {
			c.Failf("revision.running", "%s goes on although its work is removed", old.Case)
		}
		if hasEnded && form.Changes[i].Op != "remove" {
			c.Failf("revision.ended", "%s has ended although its work is only changed", old.Case)
		}
	}
}
