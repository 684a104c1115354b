// Package temporal connects the Temporal SDK to the program's telemetry: it propagates traces through workflows and
// exports the SDK's metrics.
package temporal

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/telemetry"
)

// Tracing returns the tracing interceptor of a client and its workers. A trace runs from the caller through a
// workflow update to the activities that it causes. No span starts during replay, and none covers a workflow's
// lifetime of months: work caused by a timer starts a new trace.
func Tracing(p trace.TracerProvider) interceptor.Interceptor {
	return &tracing{tracer: p.Tracer("gongzhi/temporal")}
}

type tracing struct {
	interceptor.InterceptorBase
	tracer trace.Tracer
}

// header is where the caller's span travels. It holds two random numbers, so it is not encrypted; a worker that does
// not know it passes over it.
const header = "gongzhi-trace"

func injectSpan(h map[string]*commonpb.Payload, from trace.SpanContext) {
	if h == nil || !from.IsValid() {
		return
	}
	text := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(trace.ContextWithSpanContext(context.Background(), from), text)
	if payload, err := converter.GetDefaultDataConverter().ToPayload(text.Get("traceparent")); err == nil {
		h[header] = payload
	}
}

func extractSpan(h map[string]*commonpb.Payload) trace.SpanContext {
	var text string
	if p := h[header]; p == nil || converter.GetDefaultDataConverter().FromPayload(p, &text) != nil {
		return trace.SpanContext{}
	}
	return trace.SpanContextFromContext(
		propagation.TraceContext{}.Extract(context.Background(), propagation.MapCarrier{"traceparent": text}),
	)
}

// workflowAttribute returns the span attribute that names a workflow: for a case, its number.
func workflowAttribute(id string) trace.SpanStartEventOption {
	if number, ok := strings.CutPrefix(id, "case:"); ok {
		return trace.WithAttributes(telemetry.Case.String(number))
	}
	return trace.WithAttributes(attribute.String("temporal.workflow", id))
}

// endSpan ends a span and records err's type, but not its text, which may name a person. Any error but a refusal marks
// the span as failed.
func endSpan(span trace.Span, err error) {
	defer span.End()
	if err == nil {
		return
	}
	var app *temporal.ApplicationError
	if !errors.As(err, &app) {
		span.SetAttributes(attribute.String("error.type", fmt.Sprintf("%T", err)))
		span.SetStatus(codes.Error, "")
		return
	}
	span.SetAttributes(attribute.String("error.type", app.Type()))
	if !app.HasDetails() {
		span.SetStatus(codes.Error, "")
	}
}

// InterceptClient returns the interceptor that traces a client's workflow starts and updates.
func (t *tracing) InterceptClient(next interceptor.ClientOutboundInterceptor) interceptor.ClientOutboundInterceptor {
	return &clientInterceptor{
		ClientOutboundInterceptorBase: interceptor.ClientOutboundInterceptorBase{Next: next},
		tracing:                       t,
	}
}

// clientInterceptor traces a client's calls to the engine.
type clientInterceptor struct {
	interceptor.ClientOutboundInterceptorBase
	tracing *tracing
}

// startSpan starts a client span for the workflow id, and puts it in the call's header.
func (c *clientInterceptor) startSpan(ctx context.Context, name, id string) (context.Context, trace.Span) {
	ctx, span := c.tracing.tracer.Start(ctx, name, trace.WithSpanKind(trace.SpanKindClient), workflowAttribute(id))
	injectSpan(interceptor.Header(ctx), span.SpanContext())
	return ctx, span
}

// UpdateWorkflow sends an update within a client span.
func (c *clientInterceptor) UpdateWorkflow(
	ctx context.Context, in *interceptor.ClientUpdateWorkflowInput,
) (client.WorkflowUpdateHandle, error) {
	ctx, span := c.startSpan(ctx, "temporal update "+in.UpdateName, in.WorkflowID)
	h, err := c.Next.UpdateWorkflow(ctx, in)
	endSpan(span, err)
	return h, err
}

// UpdateWithStartWorkflow starts and updates a workflow within a client span.
func (c *clientInterceptor) UpdateWithStartWorkflow(
	ctx context.Context, in *interceptor.ClientUpdateWithStartWorkflowInput,
) (client.WorkflowUpdateHandle, error) {
	ctx, span := c.startSpan(ctx, "temporal start and update "+in.UpdateOptions.UpdateName, in.UpdateOptions.WorkflowID)
	h, err := c.Next.UpdateWithStartWorkflow(ctx, in)
	endSpan(span, err)
	return h, err
}

// ExecuteWorkflow starts a workflow within a client span.
func (c *clientInterceptor) ExecuteWorkflow(
	ctx context.Context, in *interceptor.ClientExecuteWorkflowInput,
) (client.WorkflowRun, error) {
	ctx, span := c.startSpan(ctx, "temporal start "+in.WorkflowType, in.Options.ID)
	r, err := c.Next.ExecuteWorkflow(ctx, in)
	endSpan(span, err)
	return r, err
}

// InterceptWorkflow returns the interceptor that traces one workflow run.
func (t *tracing) InterceptWorkflow(
	_ workflow.Context, next interceptor.WorkflowInboundInterceptor,
) interceptor.WorkflowInboundInterceptor {
	return &workflowInterceptor{
		WorkflowInboundInterceptorBase: interceptor.WorkflowInboundInterceptorBase{Next: next},
		tracing:                        t,
	}
}

// workflowInterceptor traces one run of a workflow. Its coroutines run one at a time.
type workflowInterceptor struct {
	interceptor.WorkflowInboundInterceptorBase
	tracing  *tracing
	started  trace.SpanContext   // who started the run, until its first update is handled
	handling []trace.SpanContext // the updates that are being handled, the last one last
}

// Init installs the outbound interceptor, which passes the current span to activities.
func (i *workflowInterceptor) Init(out interceptor.WorkflowOutboundInterceptor) error {
	return i.Next.Init(&outboundInterceptor{
		WorkflowOutboundInterceptorBase: interceptor.WorkflowOutboundInterceptorBase{Next: out},
		run:                             i,
	})
}

// ExecuteWorkflow runs the workflow. Unless it is replaying, it first notes the span of the caller that started it.
func (i *workflowInterceptor) ExecuteWorkflow(ctx workflow.Context, in *interceptor.ExecuteWorkflowInput) (any, error) {
	if !workflow.IsReplaying(ctx) {
		i.started = extractSpan(interceptor.WorkflowHeader(ctx))
	}
	return i.Next.ExecuteWorkflow(ctx, in)
}

// ExecuteUpdate handles an update within a child of the caller's span. During replay it starts no span.
func (i *workflowInterceptor) ExecuteUpdate(ctx workflow.Context, in *interceptor.UpdateInput) (_ any, err error) {
	if workflow.IsReplaying(ctx) {
		return i.Next.ExecuteUpdate(ctx, in)
	}
	parent := trace.ContextWithRemoteSpanContext(context.Background(), extractSpan(interceptor.WorkflowHeader(ctx)))
	_, span := i.tracing.tracer.Start(parent, "workflow update "+in.Name,
		workflowAttribute(workflow.GetInfo(ctx).WorkflowExecution.ID))
	this := span.SpanContext()
	i.handling = append(i.handling, this)
	defer func() { // also when the run is dropped from memory
		i.started = trace.SpanContext{}
		i.handling = slices.DeleteFunc(i.handling, this.Equal)
		endSpan(span, err)
	}()
	return i.Next.ExecuteUpdate(ctx, in)
}

// propagateSpan passes the span of the current update, or else of the run's start, to the activity being scheduled.
func (i *workflowInterceptor) propagateSpan(ctx workflow.Context) {
	if workflow.IsReplaying(ctx) {
		return
	}
	cause := i.started
	if n := len(i.handling); n > 0 {
		cause = i.handling[n-1]
	}
	injectSpan(interceptor.WorkflowHeader(ctx), cause)
}

type outboundInterceptor struct {
	interceptor.WorkflowOutboundInterceptorBase
	run *workflowInterceptor
}

// ExecuteActivity schedules an activity with the current span in its header.
func (o *outboundInterceptor) ExecuteActivity(ctx workflow.Context, name string, args ...any) workflow.Future {
	o.run.propagateSpan(ctx)
	return o.Next.ExecuteActivity(ctx, name, args...)
}

// ExecuteLocalActivity schedules a local activity with the current span in its header.
func (o *outboundInterceptor) ExecuteLocalActivity(ctx workflow.Context, name string, args ...any) workflow.Future {
	o.run.propagateSpan(ctx)
	return o.Next.ExecuteLocalActivity(ctx, name, args...)
}

// InterceptActivity returns the interceptor that traces an activity.
func (t *tracing) InterceptActivity(
	_ context.Context, next interceptor.ActivityInboundInterceptor,
) interceptor.ActivityInboundInterceptor {
	return &activityInterceptor{
		ActivityInboundInterceptorBase: interceptor.ActivityInboundInterceptorBase{Next: next},
		tracing:                        t,
	}
}

type activityInterceptor struct {
	interceptor.ActivityInboundInterceptorBase
	tracing *tracing
}

// ExecuteActivity runs an activity within a child of the span in its header.
func (a *activityInterceptor) ExecuteActivity(ctx context.Context, in *interceptor.ExecuteActivityInput) (any, error) {
	info := activity.GetInfo(ctx)
	ctx, span := a.tracing.tracer.Start(trace.ContextWithRemoteSpanContext(ctx, extractSpan(interceptor.Header(ctx))),
		"activity "+info.ActivityType.Name, workflowAttribute(info.WorkflowExecution.ID),
		trace.WithAttributes(attribute.Int("temporal.attempt", int(info.Attempt))))
	result, err := a.Next.ExecuteActivity(ctx, in)
	endSpan(span, err)
	return result, err
}
