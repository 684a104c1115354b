package forecast

import (
	"encoding/json"

	"gongzhi/activities"
	"gongzhi/procedure"
)

// asSeated gives a stage the holders that it had when it opened in the real case: a post that nobody had then, or whose holders were
// recused, may look different today.
func (p *simulation) asSeated(r activities.PlanRequest, plan activities.Plan) activities.Plan {
	if r.Stage == "" {
		return plan
	}
	for _, e := range p.Events {
		var o procedure.Opened
		if e.Type != procedure.TaskOpened || e.Command != "" || json.Unmarshal(e.Data, &o) != nil || o.Stage != r.Stage || o.Round != r.Round {
			continue
		}
		switch {
		case o.Holder.Missing():
			plan.Holders, plan.Unmanned = nil, nil
		case o.Recused != nil:
			plan.Recused = append(plan.Recused, *o.Recused)
		}
	}
	return plan
}
