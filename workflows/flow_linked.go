package workflows

import (
	"cmp"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// linked opens another case, waits for it and tells what was decided. Each attempt is another case. One that could not be filed, or ended
// without a decision, is put to the applicant, who tries again or ends this case.
func (c flowCase) linked(name string, o flow.Open) procedure.CaseState {
	var by procedure.Actor
	for {
		c.rounds[name]++
		child := c.Launch(Subcase{Key: flow.ChildKey(name, c.rounds[name]), Kind: o.Kind, By: by, Form: o.Set, Take: o.Take,
			Ends: c.fromNow("flow-child-ends")})
		if child == nil {
			return procedure.Rejected // this case is over
		}
		failure := "「" + cmp.Or(child.Name, string(o.Kind)) + "」未能发起：" + child.Refused
		if child.Case != "" {
			c.Await(procedure.Waiting{What: procedure.WaitChild, For: child.Title() + "办结", Court: procedure.Time, Outside: true},
				func() bool { return child.Outcome != nil || c.moot() })
			if child.Outcome == nil {
				return procedure.Rejected // this case, or this lane, is over
			}
			if answer, decided := flow.Decision(child.Outcome.State); decided {
				return answer
			}
			failure = child.Title() + "没有结论就结束了：" + child.Outcome.State.Ending()
		}
		if c.moot() || !c.fromNow("flow-child-failure") {
			return procedure.Rejected
		}
		stage := c.flow.FailureStage(name)
		stage.Seat.Role, c.lane.chain = c.filing.Initiator.Role, []string{stage.Name}
		answer := c.Decide(stage, About(failure), Until(c.moot), AnsweredBy(&by))
		if answer == flow.GiveUp {
			c.end(procedure.Outcome{State: procedure.Terminated, Result: procedure.FullStop(failure) + "申请单位不再发起，本件没有结论"}, by, "")
		}
		if c.over() || c.moot() {
			return procedure.Rejected
		}
	}
}
