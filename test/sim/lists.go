package sim

import (
	"fmt"
	"slices"

	"gongzhi/procedure"
)

// refusalModel drives 拒绝未准入的工作.
func refusalModel() Model {
	return Model{Name: "refusal", Kinds: []procedure.Kind{"refusal"}, Weight: 1, File: fileRefusal, Drive: driveRefusal}
}

func fileRefusal(w *World) {
	by := w.Actor(Pick(w, w.Communities).Code, procedure.CommunityDirector)
	form := Object{"matter": Pick(w, []string{"每周上报商户扫码率", "派人到会场凑人数"}), "department": Pick(w, w.unitsFor(procedure.DepartmentClerk)),
		"demanded": w.Today().AddDays(-w.Between(0, 20)).String(), "reason": Pick(w, []string{"off_list", "unfunded", "ranking"})}
	if w.Upset(30) {
		day := form["demanded"]
		form["demanded"] = Pick(w, []string{w.Today().AddDays(1).String(), "9999-12-31", "0001-01-01"})
		if c, _ := w.File(by, "refusal", form); c != nil {
			c.Failf("refusal.date", "work that was demanded on %s is refused", form["demanded"])
		}
		form["demanded"] = day
	}
	_, r := w.File(by, "refusal", form)
	r.Must()
}

// driveRefusal: the receipt is valid at once, and the case is complete only when all three have read it.
func driveRefusal(c *Case) Driver {
	return Driver{
		Judges: func(string) bool { return true },
		Check: func() {
			if len(EventsOf[procedure.Issued](c, procedure.ReceiptIssued)) != 1 {
				c.Failf("refusal.receipt", "there is not exactly one receipt")
			}
			if last := lastStageAnswers(c); c.Case.State == procedure.Completed && len(last) != 3 {
				c.Failf("refusal.unread", "completed after the answers %v", last)
			}
		},
	}
}

// lastStageAnswers are the answers with which the stages of a case were last left.
func lastStageAnswers(c *Case) map[string]procedure.Answer {
	last := map[string]procedure.Answer{}
	for _, e := range EventsOf[procedure.Left](c, procedure.StageLeft) {
		last[e.Value.Stage] = e.Value.Answer
	}
	return last
}

// revisionModel drives 年度清单调整.
func revisionModel() Model {
	return Model{Name: "revision", Kinds: []procedure.Kind{"revision"}, Weight: 1, Rounds: 4, File: fileRevisions, Drive: driveRevision}
}

// listedItems are the items of the district's list; there are none before its first version.
func (w *World) listedItems() []procedure.ListItem {
	var list struct{ Items []procedure.ListItem }
	if r := w.Auditor.Get("/lists/" + DistrictCode + "/versions/current"); r.OK() {
		r.Into(&list)
	}
	return list.Items
}

// fileRevisions files one revision, or two that may concern the same items.
func fileRevisions(w *World) {
	by := w.Actor(departmentsWith(procedure.AdmissionOffice)[0], procedure.AdmissionOffice)
	for n := range w.Between(1, 2) {
		item := func(i int) Object {
			return Object{"title": fmt.Sprintf("第 %d 批第 %d 项工作", len(w.Cases)+1, i), "kind": Pick(w, []string{"duty", "assist", "negative"})}
		}
		changes := []Object{{"op": "add", "item": item(0)}, {"op": "add", "item": item(1)}}
		for i, old := range w.listedItems() {
			if w.Chance(40) {
				changed := item(2 + i)
				changed["no"] = old.No
				changes = append(changes, Object{"op": Pick(w, []string{"change", "remove"}), "item": changed})
			}
		}
		if _, r := w.File(by, "revision", Object{"title": "清单调整", "why": "社区反映", "changes": changes}); n == 0 {
			r.Must()
		}
	}
}

// driveRevision: a list is published only after the joint meeting has agreed, says what was decided, and loses nothing else.
func driveRevision(c *Case) Driver {
	var before []procedure.ListItem
	return Driver{
		Judges: func(stage string) bool { return stage == "decision" },
		Step:   func() { before = c.W.listedItems() }, // any step may publish, an added signer's too
		Check: func() {
			published := len(EventsOf[procedure.Published](c, procedure.ListPublished)) > 0
			last := lastStageAnswers(c)
			if published != (c.Case.State == procedure.Completed) || published && last["decision"] != procedure.Agree {
				c.Failf("revision.unapproved", "published: %t, in the state %s after the answers %v", published, c.Case.State, last)
			}
			if published {
				checkRevisedList(c, before)
			}
		},
	}
}

func checkRevisedList(c *Case, before []procedure.ListItem) {
	var form struct{ Changes []procedure.ListChange }
	c.Decode(c.Filing.Form, &form)
	now := c.W.listedItems()
	has := func(list []procedure.ListItem, no, title string) bool {
		return slices.ContainsFunc(list, func(i procedure.ListItem) bool { return (no == "" || i.No == no) && (title == "" || i.Title == title) })
	}
	for _, change := range form.Changes {
		gone := change.Op == "remove" || change.Op == "change" && !has(before, change.Item.No, "")
		if gone && has(now, change.Item.No, "") || !gone && !has(now, change.Item.No, change.Item.Title) {
			c.Failf("revision.ignored", "the list does not show: %s %s", change.Op, change.Item.Title)
		}
	}
	for _, old := range before {
		touched := slices.ContainsFunc(form.Changes, func(change procedure.ListChange) bool { return change.Item.No == old.No })
		if !touched && !has(now, old.No, old.Title) {
			c.Failf("revision.lost", "item %s has changed, which nobody has decided", old.No)
		}
	}
}
