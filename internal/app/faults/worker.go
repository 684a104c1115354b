package faults

import (
	"context"
	"errors"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// Interceptor returns the worker interceptor that injects the faults Record and Code. List it after
// worker.NewFaultRecorder's.
func (f *Faults) Interceptor() interceptor.WorkerInterceptor { return &faultInterceptor{faults: f} }

type faultInterceptor struct {
	interceptor.WorkerInterceptorBase
	faults *Faults
}

// InterceptActivity wraps an activity so that the fault Record makes it fail.
func (b *faultInterceptor) InterceptActivity(
	_ context.Context, next interceptor.ActivityInboundInterceptor,
) interceptor.ActivityInboundInterceptor {
	return &failingActivity{
		ActivityInboundInterceptorBase: interceptor.ActivityInboundInterceptorBase{Next: next},
		faults:                         b.faults,
	}
}

type failingActivity struct {
	interceptor.ActivityInboundInterceptorBase
	faults *Faults
}

var errDisk = errors.New("演示故障：记录写不进去")

// ExecuteActivity runs the activity, or fails it if its case has the fault Record. Local activities, which only
// read, always run.
func (a *failingActivity) ExecuteActivity(ctx context.Context, in *interceptor.ExecuteActivityInput) (any, error) {
	info := activity.GetInfo(ctx)
	if !info.IsLocalActivity && a.faults.isInjected(Record, caseOf(info.WorkflowExecution.ID)) {
		return nil, errDisk
	}
	return a.Next.ExecuteActivity(ctx, in)
}

// InterceptWorkflow wraps a workflow so that the fault Code makes it panic.
func (b *faultInterceptor) InterceptWorkflow(
	_ workflow.Context, next interceptor.WorkflowInboundInterceptor,
) interceptor.WorkflowInboundInterceptor {
	return &panickingWorkflow{
		WorkflowInboundInterceptorBase: interceptor.WorkflowInboundInterceptorBase{Next: next},
		faults:                         b.faults,
	}
}

type panickingWorkflow struct {
	interceptor.WorkflowInboundInterceptorBase
	faults *Faults
}

// HandleSignal passes a signal on, but panics on the signal of a clock jump while the case has the fault Code.
func (w *panickingWorkflow) HandleSignal(ctx workflow.Context, in *interceptor.HandleSignalInput) error {
	if in.SignalName == procedure.ClockSignal &&
		w.faults.isInjected(Code, caseOf(workflow.GetInfo(ctx).WorkflowExecution.ID)) {
		panic("演示故障：程序在这一步出错")
	}
	return w.Next.HandleSignal(ctx, in)
}
