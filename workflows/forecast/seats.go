package forecast

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// applyRecordedHolders replaces the assignees in plan by those that the stage had when it opened in the real case.
// Looking them up today could give others, because a post may have been vacant then, or its holders barred from the
// case.
func (p *simulation) applyRecordedHolders(r activities.PlanRequest, plan activities.Plan) activities.Plan {
	if r.Stage == "" {
		return plan
	}
	for _, e := range p.Events {
		var o procedure.Opened
		if e.Type != procedure.TaskOpened || e.Command != "" || json.Unmarshal(e.Data, &o) != nil ||
			o.Stage != r.Stage || o.Round != r.Round {
			continue
		}

		// it was asked before its merge
		if o.Holder.Unit == r.Target || (o.Recused != nil && o.Recused.From.Unit == r.Target) {
			plan.Merged = false
		}

		isAsked := func(h procedure.Holder) bool {
			return h.IsSame(o.Holder) || (r.Seat.OrHead && h.User == "" && h.Unit == o.Holder.Unit)
		}
		if r.Seat.Where == procedure.AtCommunities && o.Recused == nil && o.Added == "" &&
			!slices.ContainsFunc(plan.Holders, isAsked) {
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

// withRecordedDay returns r without its move to a working day, if an earlier release has left the stage
// due on the day off.
func (p *simulation) withRecordedDay(r activities.PlanRequest) activities.PlanRequest {
	isOnDayOff := func(o procedure.Opened) bool { return o.Stage == r.Stage && o.Day == r.Reckon.On.String() }
	if r.Reckon != nil && r.Reckon.OnWorkday && record.FirstPayload(p.Events, procedure.TaskOpened, isOnDayOff) != nil {
		r.Reckon = &activities.DeadlineInput{Anchor: r.Reckon.Anchor, On: r.Reckon.On}
	}
	return r
}
