package forecast

import (
	"context"
	"fmt"

	"gongzhi/activities"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

type planner = func(context.Context, activities.PlanRequest) (activities.Plan, error)

// withStandIns wraps plan for a rehearsal: it treats chosen people as having accounts, and invents the members that a quorum lacks.
func withStandIns(def *flow.Definition, plan planner) planner {
	return func(ctx context.Context, r activities.PlanRequest) (activities.Plan, error) {
		p, err := plan(ctx, r)
		if len(r.Chosen) > 0 {
			p.Unmanned = nil
		}
		s := def.Stage(r.Stage)
		if r.Stage == "" || s == nil || s.Quorum == nil || !r.Seat.CanGrow() {
			return p, err
		}
		for n := int64(len(p.Holders)); n < max(s.Quorum.Count, 1); n++ {
			p.Holders = append(p.Holders, procedure.Holder{Unit: r.District, UnitName: "还须任命", User: fmt.Sprint("rehearsal ", n), UserName: r.Seat.Role.Title()})
		}
		return p, err
	}
}
