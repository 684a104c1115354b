package definitions

import (
	"fmt"
	"maps"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/test/sim"
)

// fileLinked prepares the answer with which a post files a child: it fills in what the parent leaves open.
func (d *definitionCase) fileLinked(t *sim.Turn) {
	i := slices.IndexFunc(t.Offers, func(o cases.ActionView) bool {
		return o.Answer == t.Answer && o.Needs.Opens != ""
	})
	if i < 0 {
		return
	}

	w := d.W
	kind := t.Offers[i].Needs.Opens
	form := sim.Object{}
	switch kind {
	case "consent":
		form = sim.Object{
			"animal":   "OWNER_278",
			"estate":   "望江花园",
			"title":    fmt.Sprintf("第 %d 项议题", len(w.Cases)),
			"question": "是否同意？",
			"proposer": "residents_committee",
			"rule":     "cc278.ordinary",
			"counting": "owner",
		}
	case "election":
		form = sim.Object{
			"community": w.CommunitiesOf(t.By.Unit)[0].Code,
			"term":      5,
			"day":       w.Today().AddDays(75),
			"chooser":   "assembly",
		}
	}

	var check hook.Check
	if r := t.By.Post("/tasks/"+t.Task.ID+"/check", sim.Object{"form": sim.Object{}}); r.OK() {
		r.Into(&check)
	}
	maps.DeleteFunc(form, func(field string, _ any) bool {
		return slices.ContainsFunc(check.Given, func(g procedure.GivenField) bool { return g.Field == field })
	})

	// A deputy may not file it, and the child may refuse what the parent gives.
	t.Body["form"], t.Doubtful = form, !w.Calm
}

// drawWithdrawals draws the lines of a template whose child ends without a decision. Random definitions have children
// that fail anyway.
func drawWithdrawals(w *sim.World, def *flow.Definition) sim.Scenario {
	lines := sim.Scenario{}
	for _, l := range def.Lines() {
		if l.Open != nil && def.Template != "" {
			lines.Draw(w, 30, l.Name)
		}
	}
	return lines
}

// withdrawChild has the applicant of a child withdraw it, where that was drawn.
func (d *definitionCase) withdrawChild() {
	if len(d.withdrawals) == 0 {
		return
	}
	for _, e := range sim.EventsOf[procedure.Child](d.Case, procedure.ChildOpened) {
		child := d.W.Case(e.Value.Case)
		if child == nil || !d.withdrawals.Take(flow.LineOf(e.Value.Key)) {
			continue
		}
		for _, by := range d.W.Holders(child.Case.Unit, child.Case.InitiatorRole) {
			if by.User == child.Case.Initiator {
				child.Act(by, sim.Object{"action": procedure.ActWithdraw, "opinion": "方案还要修改。"})
			}
		}
	}
}
