package forecast

import (
	"context"
	"fmt"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

type planner = func(context.Context, activities.PlanRequest) (activities.Plan, error)

// withStandIns wraps plan, which finds the assignees of a stage, for the dry run of a definition. It treats chosen
// people as having accounts, and invents the filer's managers and any members that a quorum lacks.
func withStandIns(def *flow.Definition, plan planner) planner {
	return func(ctx context.Context, r activities.PlanRequest) (activities.Plan, error) {
		p, err := plan(ctx, r)
		if len(r.Chosen) > 0 {
			p.Unmanned = nil
		}
		if err == nil && r.Opening != nil && len(p.Holders) == 1 {
			nameLeader(r, &p)
		}

		s := def.Stage(r.Stage)
		if r.Stage == "" || s == nil || s.Quorum == nil || !r.Seat.CanGrow() {
			return p, err
		}

		for n := int64(len(p.Holders)); n < max(s.Quorum.Count, 1); n++ {
			p.Holders = append(p.Holders, procedure.Holder{
				Unit:     r.District,
				UnitName: "待任命",
				User:     fmt.Sprint("rehearsal ", n),
				UserName: r.Seat.Role.Title(),
			})
		}

		return p, err
	}
}

// nameLeader puts into p, a plan with one holder, the leader whom a real filer would get. The rehearsed filer has no
// appointment and no account, so the store finds neither his leader nor a reason to recuse him.
func nameLeader(r activities.PlanRequest, p *activities.Plan) {
	post, filer := p.Holders[0], r.Opening.Filer
	leader := procedure.Holder{Unit: post.Unit, UnitName: post.UnitName, User: "rehearsal leader"}
	isOwn := filer.Role == post.Role && filer.Unit == post.Unit && post.Role == procedure.HeadAt(post.Role.Level())
	switch {
	case isOwn && r.Opening.Judges && r.Opening.OtherLeader:
		leader.UserName = "本单位书记，空缺时由上一级办理"
		p.Recused = []procedure.Recused{{From: post, To: &leader, Why: "是本件的申请人"}}
	case r.Seat.Leader != "":
		leader.UserName = r.Seat.Leader.Title() + "，空缺时为" + post.PostTitle()
		p.Holders, p.Unmanned = []procedure.Holder{leader}, nil
	}
}
