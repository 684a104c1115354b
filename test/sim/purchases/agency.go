package purchases

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// entrustedStages are those that an agency does for the buyer (docs/handbook/purchases.md).
var entrustedStages = []string{
	"start", "change", "open", "count", "final_prices", "report", "result", "bond_losers", "bond_winner",
}

// drawMandate has a street entrust a purchase to an agency.
func drawMandate(w *sim.World, form sim.Object, street string) *sim.Actor {
	agent := w.Actor(street, procedure.PurchaseAgent)
	form["agency"] = sim.Object{
		"name":        "示例-正信招标代理",
		"address":     "江宁路 8 号",
		"phone":       "010-5550188",
		"mandate":     "发布公告，组织开标和评审",
		"until":       w.Today().AddDays(2000).String(),
		"fee":         6000_00,
		"winner_pays": w.Chance(50),
		"agent":       agent.Name,
	}
	return agent
}

// dropAgent takes an agent who has left out of the form, as the refusal tells the clerk to.
func dropAgent(t *sim.Turn) {
	agency, named := t.Form["agency"].(map[string]any)
	left := func(f procedure.Finding) bool { return f.Level == procedure.Block && f.Code == "purchase.agent" }
	if named && slices.ContainsFunc(t.Precheck().Findings, left) {
		delete(agency, "agent")
	}
}

// entrustsAll is a key in World.Memory. If it is set, every tender has an agency that leaves its tasks to the clerk.
const entrustsAll = "entrusts every tender"

// leaveToClerk leaves the tasks of some agencies to the street's clerk, who may then use the agency's report.
func leaveToClerk(w *sim.World, form sim.Object) {
	if w.Memory[entrustsAll] != nil || w.Today().Day%4 == 1 {
		delete(form["agency"].(sim.Object), "agent")
	}
}

// checkAgency: the need, the award, the contract and the money stay with the buyer.
func (p *purchaseRun) checkAgency() {
	for _, t := range p.OpenTasks() {
		if t.Added == "" && p.Seat(t.ID).Role == procedure.PurchaseAgent && !slices.Contains(entrustedStages, t.Stage) {
			p.W.Failf("purchase.agent-task", p.Number, "%s was given %s, which nobody has entrusted to him",
				t.Holder.Title(), t.Stage)
		}
	}
}
