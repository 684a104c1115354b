package forecast

import (
	"cmp"
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

func (r *rehearsal) raiseObjection(ctx workflow.Context, n procedure.Posted) {
	if n.Objections == "" {
		return
	}
	if step := r.takeStep(n.What); step != nil && step.Answer == flow.Opposed {
		r.err = cmp.Or(r.err, r.sendCommand(ctx, procedure.Command{ID: fmt.Sprint("objection ", n.Notice), Action: procedure.ActObject,
			Actor: procedure.ResidentOf(r.host.Unit), Notice: &procedure.Posted{Notice: n.Notice}}))
	}
}

func (r *rehearsal) dismissObjections(ctx workflow.Context, answer procedure.Command) {
	if len(r.objections) == 0 {
		return
	}
	c := procedure.Command{ID: answer.ID + " reply", Action: procedure.ActReply, Task: answer.Task, Actor: answer.Actor,
		Answer: procedure.ObjectionDismissed, Objections: r.objections}
	r.objections = nil
	r.err = cmp.Or(r.err, r.sendCommand(ctx, c))
}
