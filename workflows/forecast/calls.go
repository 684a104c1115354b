package forecast

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// pendingCall is a call to another system whose result the record may still show.
type pendingCall struct {
	line   string
	result workflow.Settable
}

// callSystem simulates a call to an external system. While the past is replayed it waits for endCalls; otherwise it
// succeeds at once.
func (p *simulation) callSystem(ctx workflow.Context, c procedure.SystemCall) workflow.Future {
	if len(p.Events) == 0 || p.pastReplayed {
		p.noteAssumption("发送至「" + c.Connection + "」的内容当日送达")
		return readyFuture{}
	}
	future, result := workflow.NewFuture(ctx)
	p.calls = append(p.calls, pendingCall{c.Line, result})
	return future
}

// endCalls ends the pending external calls of the definition step named line, or all if line is "". An empty
// failure means success.
func (p *simulation) endCalls(ctx workflow.Context, line, failure string) {
	p.sleep(ctx, 0)
	pending := p.calls
	p.calls = nil
	for _, c := range pending {
		if line == "" || c.line == line {
			c.result.SetValue(failure)
		} else {
			p.calls = append(p.calls, c)
		}
	}
	p.sleep(ctx, 0)
}
