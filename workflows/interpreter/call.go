package interpreter

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
)

// callSystem runs a `call` step, which sends form fields to an external system. If the first attempts fail, an official
// gets a task while the attempts go on. It blocks until the data is delivered, the official skips the call, or the case
// or its parallel branch ends.
func (c flowCase) callSystem(line flow.Line) {
	request, stage := c.flow.Request(line), c.flow.CallFailedStage(line.Name)
	request.Case = c.Filing().Case
	request.Kind = c.Filing().Kind

	request.District = c.Filing().District
	request.Round = c.NextRound(line.Name)
	reached := c.Now()
	for !c.IsOver() && !c.isLaneCancelled() {
		request.Persistent = false
		first := c.StartSystemCall(request, reached)
		c.Await(procedure.Waiting{
			What:         procedure.WaitCall,
			For:          "发送至「" + request.Connection + "」的结果",
			AwaitedParty: procedure.Time,
			Outside:      true,
		}, func() bool { return first.Ended || c.isLaneCancelled() })

		first.Stop()
		if first.IsDelivered() || c.IsOver() || c.isLaneCancelled() {
			return
		}
		request.Persistent = true
		later := c.StartSystemCall(request, reached)

		r := c.RunRound(
			stage,
			nil,
			nil,
			caserun.About(first.Failure),
			caserun.Until(func() bool { return later.Ended || c.isLaneCancelled() }),
			caserun.Tracking(&later.Round),
		)

		later.Stop()
		if later.IsDelivered() || r == nil || r.Answer() == flow.SkipCall {
			return
		}
	}
}
