package memengine

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/api/serviceerror"
	workflowpb "go.temporal.io/api/workflow/v1"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/testsuite"

	"gongzhi/internal/procedure"
)

var (
	errGone       = serviceerror.NewNotFound("workflow not found, or it has ended")
	errUnfinished = errors.New("the update has not completed although its workflow is blocked")
)

// UpdateWorkflow implements client.Client.
func (e *Engine) UpdateWorkflow(
	ctx context.Context, o client.UpdateWorkflowOptions,
) (client.WorkflowUpdateHandle, error) {
	defer takeTurn(ctx)()

	if e.OnUpdate != nil {
		if err := e.OnUpdate(); err != nil {
			return nil, err
		}
	}

	r := e.runs[o.WorkflowID]
	switch {
	case r == nil || r.ended:
		if o.UpdateName == procedure.ActUpdate { // a closed case takes its corrections without a workflow
			e.changed[o.WorkflowID] = true
		}
		return nil, errGone
	case r.busy:
		return nil, fmt.Errorf("%s waits for an activity that sends it an update", o.WorkflowID)
	}

	u := &update{err: errUnfinished}
	second := e.takeOverlap(r)
	e.updates[o.WorkflowID]++

	r.do(func() {
		if e.RunLength > 0 && e.updates[o.WorkflowID]%e.RunLength == 0 {
			r.env.SetContinueAsNewSuggested(true)
		}
		r.env.UpdateWorkflow(o.UpdateName, o.UpdateID, &testsuite.TestUpdateCallback{
			OnAccept:   func() {},
			OnReject:   func(err error) { u.err = err },
			OnComplete: func(result any, err error) { u.result, u.err = result, err },
		}, o.Args...)
	})

	if second != nil {
		second()
		r.releaseUpdate()
	}
	return u, nil
}

// update is an update that has ended.
type update struct {
	client.WorkflowUpdateHandle
	result any
	err    error
}

func (u *update) Get(_ context.Context, into any) error {
	if u.err != nil {
		return u.err
	}
	raw, err := json.Marshal(u.result)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, into)
}

type startOperation struct {
	client.WithStartWorkflowOperation
	id, workflow string
	args         []any
}

// NewWithStartWorkflowOperation implements client.Client.
func (e *Engine) NewWithStartWorkflowOperation(
	o client.StartWorkflowOptions, workflow any, args ...any,
) client.WithStartWorkflowOperation {
	return startOperation{id: o.ID, workflow: fmt.Sprint(workflow), args: onRealClock(args)}
}

// onRealClock makes the engine's time the time of a case, as in production.
func onRealClock(args []any) []any {
	for i, arg := range args {
		if filing, ok := arg.(procedure.Filing); ok {
			filing.Clock = procedure.RealClock()
			args[i] = filing
		}
	}
	return args
}

// ExecuteWorkflow implements client.Client. It terminates a workflow with the same id, and returns no handle.
func (e *Engine) ExecuteWorkflow(
	_ context.Context, o client.StartWorkflowOptions, workflow any, args ...any,
) (client.WorkflowRun, error) {
	fn := e.workflows[fmt.Sprint(workflow)]
	if fn == nil {
		return nil, fmt.Errorf("no workflow %q is registered", workflow)
	}
	if r := e.runs[o.ID]; r != nil {
		r.stop()
	}
	e.start(o.ID, fn, onRealClock(args)...)
	return nil, nil
}

// UpdateWithStartWorkflow implements client.Client. The workflow takes its first step before the update arrives; if
// that ends it, the update has an empty result.
func (e *Engine) UpdateWithStartWorkflow(
	ctx context.Context, o client.UpdateWithStartWorkflowOptions,
) (client.WorkflowUpdateHandle, error) {
	if e.OnStart != nil {
		if err := e.OnStart(); err != nil {
			return nil, err
		}
	}
	s, ok := o.StartWorkflowOperation.(startOperation)
	if !ok || e.workflows[s.workflow] == nil {
		return nil, fmt.Errorf("no workflow %q is registered", s.workflow)
	}
	if e.runs[s.id] == nil && e.start(s.id, e.workflows[s.workflow], s.args...).ended {
		return &update{}, nil
	}
	return e.UpdateWorkflow(ctx, o.UpdateOptions)
}

// SignalWorkflow implements client.Client.
func (e *Engine) SignalWorkflow(_ context.Context, id, _, name string, payload any) error {
	return e.send(signal{id, name, payload})
}

// DescribeWorkflowExecution implements client.Client.
func (e *Engine) DescribeWorkflowExecution(
	_ context.Context, id, _ string,
) (*workflowservice.DescribeWorkflowExecutionResponse, error) {
	r := e.runs[id]
	if r == nil {
		return nil, errGone
	}
	status := enumspb.WORKFLOW_EXECUTION_STATUS_RUNNING
	if r.ended {
		status = enumspb.WORKFLOW_EXECUTION_STATUS_COMPLETED
	}
	return &workflowservice.DescribeWorkflowExecutionResponse{
		WorkflowExecutionInfo: &workflowpb.WorkflowExecutionInfo{Status: status},
	}, nil
}

// CheckHealth implements client.Client.
func (e *Engine) CheckHealth(context.Context, *client.CheckHealthRequest) (*client.CheckHealthResponse, error) {
	return &client.CheckHealthResponse{}, nil
}
