package forecast

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/activities"
	"gongzhi/procedure"
)

// applyRecordedHolders changes a plan to the holders that the stage had when it opened in the real case: a post that was vacant then,
// or whose holders were recused, may look different today.
func (p *simulation) applyRecordedHolders(r activities.PlanRequest, plan activities.Plan) activities.Plan {
	if r.Stage == "" {
		return plan
	}
	for _, e := range p.Events {
		var o procedure.Opened
		if e.Type != procedure.TaskOpened || e.Command != "" || json.Unmarshal(e.Data, &o) != nil || o.Stage != r.Stage || o.Round != r.Round {
			continue
		}
		if o.Holder.Unit == r.Target || o.Recused != nil && o.Recused.From.Unit == r.Target { // it was asked before its merge
			plan.Merged = false
		}
		if r.Seat.Where == procedure.AtCommunities && o.Recused == nil && o.Added == "" && !slices.ContainsFunc(plan.Holders, o.Holder.IsSame) {
			plan.Holders = append(plan.Holders, o.Holder)
			slices.SortFunc(plan.Holders, func(a, b procedure.Holder) int { return strings.Compare(a.Unit, b.Unit) })
			plan.Unmanned = nil
		}
		switch {
		case o.Holder.IsMissing():
			plan.Holders, plan.Unmanned = nil, nil
		case o.Recused != nil:
			plan.Recused = append(plan.Recused, *o.Recused)
		}
	}
	return plan
}
