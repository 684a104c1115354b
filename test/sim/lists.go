package sim

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/procedure"
)

// refusalModel drives 拒绝未准入的工作.
func refusalModel() Model {
	return Model{Name: "refusal", Kinds: []procedure.Kind{"refusal"}, Weight: 1, File: fileRefusal, Drive: driveRefusal}
}

func fileRefusal(w *World) {
	if w.Now().Hour() == 23 { // the dates below are counted from today
		w.Advance(w.Now().Add(9 * time.Hour))
	}
	by := w.Actor(Pick(w, w.Communities).Code, procedure.CommunityDirector)
	form := Object{"matter": Pick(w, []string{"每周上报商户扫码率", "派人到会场凑人数"}), "department": Pick(w, w.unitsFor(procedure.DepartmentClerk)),
		"demanded": w.Today().AddDays(-w.Between(0, 20)).String(), "reason": Pick(w, []string{"off_list", "unfunded", "ranking"})}
	if len(w.Cases) == 0 {
		probeRefusalLimits(by, form)
	}
	if w.tape != nil { // slips need the optional fields too
		form["remark"] = "已经电话说明。"
	}
	_, r := w.File(by, "refusal", form)
	r.Must()
}

// probeRefusalLimits checks that a community refuses only what has been demanded, and for a reason that the list does not contradict.
func probeRefusalLimits(by *Actor, form Object) {
	w := by.w
	probe := func(valid bool, what string, change Object) { probeFiling(by, "refusal", form, valid, what, change) }
	probe(true, "work demanded today", Object{"demanded": w.Today().String()})
	probe(false, "work demanded tomorrow", Object{"demanded": w.Today().AddDays(1).String()})
	probe(false, "an impossible day", Object{"demanded": Pick(w, []string{"9999-12-31", "0001-01-01"})})
	probe(false, "no work", Object{"matter": " "})
	probe(false, "an unknown department", Object{"department": "NONE"})
	probe(false, "the negative list of a district that has none", Object{"reason": "negative"})
	publishSampleList(w)
	probe(true, "forbidden work", Object{"matter": forbiddenWork, "reason": "negative"})
	probe(false, "listed work as forbidden", Object{"matter": listedWork, "reason": "negative"})
	probe(false, "listed work as off the list", Object{"matter": listedWork, "reason": "off_list"})
	probe(true, "listed work without money", Object{"matter": listedWork, "reason": "unfunded"})
}

// driveRefusal checks that the receipt is valid at once, and that the case is complete when the office, 督查 and the department have read it.
func driveRefusal(c *Case) Driver {
	var form struct{ Department, Matter string }
	c.Decode(c.Filing.Form, &form)
	rules := map[string]stageRule{
		"office-knows":      {role: procedure.AdmissionOffice, units: unitsHolding(procedure.AdmissionOffice)},
		"supervision-knows": {role: procedure.Supervision, units: unitsHolding(procedure.Supervision)},
		"department-knows":  {role: procedure.DepartmentClerk, units: func(*Case) []string { return []string{form.Department} }},
	}
	audit := newRoundAudit(c, rules, slices.Sorted(maps.Keys(rules))...)
	unread := len(rules)
	audit.onLeave = func(*auditedRound, procedure.Answered) {
		unread--
		if unread == 0 {
			audit.end = procedure.Completed
		}
	}
	return Driver{
		Judges: func(string) bool { return true },
		Check: func() {
			audit.check()
			receipts := EventsOf[procedure.Issued](c, procedure.ReceiptIssued)
			if len(receipts) != 1 || !simultaneous(receipts[0].At, c.Events[0].At) || !strings.Contains(receipts[0].Value.Text, form.Matter) {
				c.Failf("refusal.receipt", "there is not exactly one receipt that is issued at once and names the work")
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
	return Model{Name: "revision", Kinds: []procedure.Kind{"revision"}, Weight: 1, Rounds: 4, File: fileRevisions, Drive: delayPlan{}.driveRevision,
		Precede: publishSampleList}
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
		form := Object{"title": "清单调整", "why": "社区反映", "changes": changes}
		if n == 0 {
			probeRevisionLimits(by, form)
		}
		_, r := w.FileDriven(by, "revision", form, drawDelayPlan(w).driveRevision)
		if n == 0 {
			r.Must()
		}
	}
}

// probeRevisionLimits checks that a revision has a reason and a change, and changes only items of the list, each once.
func probeRevisionLimits(by *Actor, form Object) {
	probe := func(valid bool, what string, changes ...Object) {
		probeFiling(by, "revision", form, valid, what, Object{"changes": append([]Object{}, changes...)})
	}
	remove := func(no string) Object {
		return Object{"op": "remove", "item": Object{"no": no, "title": "旧事项", "kind": "duty"}}
	}
	items := by.w.listedItems()
	if len(items) == 0 {
		probeFiling(by, "revision", form, false, "no reason", Object{"why": " "})
		probe(false, "no change")
		probe(false, "an item that is not listed", remove("999"))
		return
	}
	probe(true, "one change", remove(items[0].No))
	probe(false, "two changes of one item", remove(items[0].No), remove(items[0].No))
}

// newRevisionAudit checks that every street is heard, the joint meeting decides and the office publishes, each in the period of an admission.
func newRevisionAudit(c *Case) *roundAudit {
	streets := func(c *Case) (units []string) {
		for _, u := range c.W.Streets {
			units = append(units, u.Code)
		}
		return units
	}
	admission := admissionRules()
	hearing := admission["street-hearing"]
	hearing.units = streets
	rules := map[string]stageRule{"hearing": hearing, "decision": admission["decision"], "publication": admission["publication"]}
	audit := newRoundAudit(c, rules, "hearing")
	audit.onLeave = func(r *auditedRound, result procedure.Answered) {
		switch {
		case result.Answer == procedure.Return:
			audit.next = []string{"hearing"}
		case r.stage == "hearing":
			audit.next = []string{"decision"}
		case r.stage == "publication":
			audit.end = procedure.Completed
		case result.Answer == procedure.Agree:
			audit.next = []string{"publication"}
		default:
			audit.end = procedure.Rejected
		}
	}
	return audit
}

// driveRevision: a list is published only after the joint meeting has agreed, says what was decided, and loses nothing else.
func (plan delayPlan) driveRevision(c *Case) Driver {
	var before []procedure.ListItem
	delays, audit := newDelayer(c, plan), newRevisionAudit(c)
	return Driver{
		Judges: func(stage string) bool { return stage == "decision" },
		Step: func() {
			before = c.W.listedItems() // any step may publish, an added signer's too
			delays.step()
		},
		Answer: func(t *Turn) { delays.delay(t) },
		Check: func() {
			audit.check()
			delays.check()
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
