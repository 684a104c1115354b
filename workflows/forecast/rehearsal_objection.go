package forecast

import (
	"cmp"
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// raiseObjection files a resident's objection to a notice, if the rehearsed path has one there.
func (r *rehearsal) raiseObjection(ctx workflow.Context, notice procedure.Posted) {
	if notice.Objections == "" {
		return
	}
	if step := r.takeStep(notice.What); step != nil && step.Answer == flow.Opposed {
		r.err = cmp.Or(r.err, r.sendCommand(ctx, procedure.Command{
			ID:     fmt.Sprint("objection ", notice.Notice),
			Action: procedure.ActObject,
			Actor:  procedure.ResidentOf(r.host.Unit),
			Notice: &procedure.Posted{Notice: notice.Notice},
		}))
	}
}

// dismissObjections dismisses all open objections, in the name of the actor who is about to give answer.
func (r *rehearsal) dismissObjections(ctx workflow.Context, answer procedure.Command) {
	if len(r.objections) == 0 {
		return
	}
	c := procedure.Command{
		ID:         answer.ID + " reply",
		Action:     procedure.ActReply,
		Task:       answer.Task,
		Actor:      answer.Actor,
		Answer:     procedure.ObjectionDismissed,
		Objections: r.objections,
	}
	r.objections = nil
	r.err = cmp.Or(r.err, r.sendCommand(ctx, c))
}
