package sim

import (
	"fmt"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// admissionModel drives 社区工作准入.
func admissionModel() Model {
	return Model{Name: "admission", Kinds: []procedure.Kind{"admission"}, Weight: 2, File: fileAdmission, Drive: driveAdmission}
}

func fileAdmission(w *World) {
	communities := w.someOf(w.Communities, 3)
	start := w.Today().AddDays(w.Between(56, 80))
	form := Object{
		"title": fmt.Sprintf("协助第 %d 批网点摸底登记", len(w.Cases)+1), "legal": "年度统计调查项目", "need": "网点分散在小区内", "content": "引导调查员入户",
		"term": "temporary", "start": start.String(), "end": start.AddDays(w.Between(5, 70)).String(), "communities": communities,
		"person_days": w.Between(1, 20), "fen": w.Between(1, 100) * 10_000, "payer": "申请单位承担", "training": "半天培训", "systems": "不另建台账",
		"demands": Object{}, "impact": "入户不超过 15 分钟", "exit": "到期自动退出", "contact": w.PersonName(),
	}
	if w.Chance(12) {
		form["urgent"], form["declaration"] = true, "临政发〔2026〕7号"
		form["start"], form["end"] = w.Today().AddDays(1).String(), w.Today().AddDays(50).String()
	}
	_, r := w.File(w.Actor(Pick(w, departmentsWith(procedure.DepartmentClerk)), procedure.DepartmentClerk), "admission", form)
	r.Must()
}

func driveAdmission(c *Case) Driver {
	w := c.W
	return Driver{
		Judges: func(stage string) bool {
			return slices.Contains([]string{"formal-review", "joint-review", "decision", "inquiry"}, stage)
		},
		Step: func() {
			if c.Case.State == procedure.Executing && w.Upset(6) {
				var form struct{ Communities []string }
				c.Decode(c.Filing.Form, &form)
				c.Act(w.Actor(Pick(w, form.Communities), procedure.CommunityDirector), Object{"action": procedure.ActComplain, "opinion": "要求每天另报一张表。"})
			}
		},
		Answer: func(t *Turn) {
			barred := func(o cases.ActionView) bool { return o.Answer == t.Answer && !o.Allowed }
			if t.Task.Stage == "decision" && (slices.ContainsFunc(t.Offers, barred) || w.Chance(8)) { // barred: its last day has passed
				t.Answer = procedure.Object
			}
			if t.Task.Stage == "formal-review" && t.Task.Round == 1 && w.Chance(20) {
				t.Answer = procedure.Supplement
			}
			if t.Task.Stage != "correction" {
				return
			}
			t.Form["person_days"], t.Doubtful = w.Between(1, 20), true // its first day may have come meanwhile
			if w.Upset(15) {
				t.Form["end"] = Pick(w, []string{"9999-12-31", "0001-01-01", "2926-01-01"})
			}
			if w.Chance(20) {
				t.Answer = procedure.Abandon
			}
		},
		Check: func() { checkAdmission(c) },
	}
}

// checkAdmission: work is published only after it was accepted, reviewed and admitted, and no community carries it out before its money has
// arrived (城市居民委员会组织法 art. 43).
func checkAdmission(c *Case) {
	last := map[string]procedure.Answer{}
	for _, e := range c.Events {
		var p procedure.Left
		switch e.Type {
		case procedure.StageLeft:
			if c.Decode(e.Data, &p); p.Answer != "" { // a round that a take-back has ended leaves the earlier answer in force
				last[p.Stage] = p.Answer
			}
		case procedure.StageEntered:
			c.Decode(e.Data, &p)
			admitted := last["decision"] == procedure.Agree || last["decision"] == procedure.AgreeIf
			if p.Stage == "publication" && (last["formal-review"] != procedure.Accept || last["joint-review"] == "" || !admitted) {
				c.Failf("admission.unapproved", "published after the answers %v", last)
			}
			if p.Stage == "progress" && (last["funding"] != procedure.Paid || last["handover"] != procedure.Received) {
				c.Failf("admission.unfunded", "carried out after the answers %v", last)
			}
		}
	}
}
