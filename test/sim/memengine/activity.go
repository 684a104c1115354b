package memengine

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"runtime/debug"
	"time"

	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"
)

// retryInterval is the time between two attempts of a failing activity.
const retryInterval = 24 * time.Hour

// outbound intercepts what a workflow asks of the world.
type outbound struct {
	interceptor.WorkerInterceptorBase
	run *run
}

func (o *outbound) InterceptWorkflow(
	_ workflow.Context, next interceptor.WorkflowInboundInterceptor,
) interceptor.WorkflowInboundInterceptor {
	return &inbound{WorkflowInboundInterceptorBase: interceptor.WorkflowInboundInterceptorBase{Next: next}, run: o.run}
}

type inbound struct {
	interceptor.WorkflowInboundInterceptorBase
	run  *run
	held bool // an update waits in ExecuteUpdate
}

func (i *inbound) Init(next interceptor.WorkflowOutboundInterceptor) error {
	return i.Next.Init(&calls{interceptor.WorkflowOutboundInterceptorBase{Next: next}, i.run})
}

func (i *inbound) ExecuteWorkflow(ctx workflow.Context, in *interceptor.ExecuteWorkflowInput) (any, error) {
	i.run.started = true
	return i.Next.ExecuteWorkflow(ctx, in)
}

type calls struct {
	interceptor.WorkflowOutboundInterceptorBase
	run *run
}

func (c *calls) SignalExternalWorkflow(ctx workflow.Context, id, _, name string, payload any) workflow.Future {
	future, result := workflow.NewFuture(ctx)
	if !c.run.ended {
		result.Set(nil, c.run.engine.send(signal{id, name, payload}))
	}
	return future
}

// AwaitWithOptions cancels its timer when the wait ends early. The SDK lets it fire for nothing, and
// NextTimer would name it.
func (c *calls) AwaitWithOptions(ctx workflow.Context, o workflow.AwaitOptions, condition func() bool) (bool, error) {
	ctx, cancel := workflow.WithCancel(ctx)
	defer cancel()
	o.Timeout = max(o.Timeout-c.Next.Now(ctx).Sub(c.Now(ctx)), time.Nanosecond)
	return c.Next.AwaitWithOptions(ctx, o, condition)
}

// Now hides the nanoseconds that each step of a run takes, so that its time does not depend on how many it has made.
func (c *calls) Now(ctx workflow.Context) time.Time {
	return c.Next.Now(ctx).Truncate(time.Millisecond)
}

func (c *calls) ExecuteLocalActivity(ctx workflow.Context, name string, args ...any) workflow.Future {
	return c.execute(ctx, name, args, false)
}

func (c *calls) ExecuteActivity(ctx workflow.Context, name string, args ...any) workflow.Future {
	policy := workflow.GetActivityOptions(ctx).RetryPolicy
	return c.execute(ctx, name, args, policy == nil || policy.MaximumAttempts == 0)
}

// execute runs an activity in a coroutine of its own, so that the others go on first, as they do while a real
// one is under way.
func (c *calls) execute(ctx workflow.Context, name string, args []any, forever bool) workflow.Future {
	future, result := workflow.NewFuture(ctx)
	if c.run.ended { // it is being stopped
		return future
	}

	e := c.run.engine
	input, err := converter.GetDefaultDataConverter().ToPayloads(args...)
	if err != nil {
		panic(err) // as the SDK does
	}

	workflow.Go(ctx, func(ctx workflow.Context) {
		for !c.run.ended {
			output, err := e.call(name, input)
			var app *temporal.ApplicationError
			switch {
			case err == nil && output != nil:
				result.SetValue(output)
				return
			case err == nil || !forever || (errors.As(err, &app) && app.NonRetryable()):
				result.SetError(err)
				return
			}
			e.faults = append(e.faults, Fault{Workflow: c.run.id, Activity: name, Err: err})
			if err := workflow.Sleep(ctx, retryInterval); err != nil {
				result.SetError(err)
				return
			}
		}
	})

	return future
}

// call runs an activity once. Arguments and result pass through the data converter.
func (e *Engine) call(name string, input *commonpb.Payloads) (output *commonpb.Payloads, err error) {
	fn, ok := e.activities[name]
	if !ok {
		return nil, fmt.Errorf("no activity %s is registered", name)
	}

	if first := e.before[name]; first != nil {
		delete(e.before, name)
		first()
	}
	dc := converter.GetDefaultDataConverter()
	args, err := decodeArguments(dc, fn.Interface(), input)
	if err != nil {
		return nil, err
	}

	in := []reflect.Value{reflect.ValueOf(context.Background())}
	for _, arg := range args {
		in = append(in, reflect.ValueOf(arg))
	}
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()

	out := fn.Call(in)
	if err, _ := out[len(out)-1].Interface().(error); err != nil || len(out) == 1 {
		return nil, err
	}
	return dc.ToPayloads(out[0].Interface())
}

// decodeArguments reads the arguments of a function after its context. Missing ones are zero.
func decodeArguments(dc converter.DataConverter, fn any, input *commonpb.Payloads) ([]any, error) {
	t := reflect.TypeOf(fn)
	args := make([]any, t.NumIn()-1)
	for i := range args {
		arg := reflect.New(t.In(i + 1))
		if i < len(input.GetPayloads()) {
			if err := dc.FromPayload(input.GetPayloads()[i], arg.Interface()); err != nil {
				return nil, err
			}
		}
		args[i] = arg.Elem().Interface()
	}
	return args, nil
}

// Before has a function run once, just before an activity is next called. A nil function takes that back.
func (e *Engine) Before(activity string, first func()) { e.before[activity] = first }
