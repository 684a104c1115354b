package worker

import (
	"context"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/interceptor"

	"gongzhi/internal/jobs"
)

// NewHeartbeatSender returns an interceptor that sends heartbeats while an activity with a heartbeat timeout runs.
// Progress is in the database, so the heartbeats carry no details. They let Temporal detect a killed process before the
// activity's full timeout.
func NewHeartbeatSender() interceptor.WorkerInterceptor { return &heartbeats{} }

type heartbeats struct {
	interceptor.WorkerInterceptorBase
}

// InterceptActivity wraps each activity in a heartbeatInbound.
func (*heartbeats) InterceptActivity(
	_ context.Context, next interceptor.ActivityInboundInterceptor,
) interceptor.ActivityInboundInterceptor {
	return &heartbeatInbound{interceptor.ActivityInboundInterceptorBase{Next: next}}
}

type heartbeatInbound struct {
	interceptor.ActivityInboundInterceptorBase
}

// ExecuteActivity runs the activity and meanwhile sends four heartbeats per heartbeat timeout, if the activity has one.
func (h *heartbeatInbound) ExecuteActivity(ctx context.Context, in *interceptor.ExecuteActivityInput) (any, error) {
	every := activity.GetInfo(ctx).HeartbeatTimeout / 4
	if every <= 0 {
		return h.Next.ExecuteActivity(ctx, in)
	}
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	go jobs.Repeat(running, every, func() { activity.RecordHeartbeat(ctx) })
	return h.Next.ExecuteActivity(ctx, in)
}
