package memengine

import (
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/workflow"
)

// overlap is a second sender who reaches a workflow together with the next one.
type overlap struct {
	workflow string
	second   func()
}

// Overlap has second called when the next update of a workflow has been validated, and before its handler
// runs. If second sends an update too, both handlers run in one workflow task, the later one first. A nil
// function takes that back.
func (e *Engine) Overlap(workflow string, second func()) {
	e.overlap = nil
	if second != nil {
		e.overlap = &overlap{workflow, second}
	}
}

// takeOverlap returns the sender who comes with the update that a run is about to get, or nil.
func (e *Engine) takeOverlap(r *run) func() {
	o := e.overlap
	if o == nil || o.workflow != r.id {
		return nil
	}
	e.overlap = nil
	r.holding = true
	return o.second
}

// releaseUpdate lets a held handler run, if no second update has done that.
func (r *run) releaseUpdate() {
	if r.holding {
		r.holding = false
		r.do(func() { r.env.SignalWorkflow("release", nil) }) // any signal starts a workflow task
	}
}

// ExecuteUpdate holds the handler of an update until a second one starts.
func (i *inbound) ExecuteUpdate(ctx workflow.Context, in *interceptor.UpdateInput) (any, error) {
	if i.held {
		i.run.holding = false
	} else if i.run.holding {
		i.held = true
		_ = workflow.Await(ctx, func() bool { return !i.run.holding })
		i.held = false
	}
	return i.Next.ExecuteUpdate(ctx, in)
}
