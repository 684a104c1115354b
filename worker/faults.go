package worker

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/interceptor"

	"gongzhi/internal/record"
)

// Faults stores which activities keep failing. Temporal has no list of them.
type Faults interface {
	NoteFault(ctx context.Context, f record.Fault) error
	ClearFault(ctx context.Context, number, run, activity string) error
}

// NewFaultRecorder returns an interceptor that records a fault when a case's activity fails on its second or a later
// attempt, and clears it when the activity succeeds. If the fault cannot be stored, that is only logged: the activity
// must not fail because of it.
func NewFaultRecorder(f Faults, now func() time.Time, log *slog.Logger) interceptor.WorkerInterceptor {
	return &faultRecorder{faults: f, now: now, log: log}
}

type faultRecorder struct {
	interceptor.WorkerInterceptorBase
	faults Faults
	now    func() time.Time
	log    *slog.Logger
}

// InterceptActivity wraps each activity in a faultInbound.
func (n *faultRecorder) InterceptActivity(
	_ context.Context, next interceptor.ActivityInboundInterceptor,
) interceptor.ActivityInboundInterceptor {
	return &faultInbound{
		ActivityInboundInterceptorBase: interceptor.ActivityInboundInterceptorBase{Next: next},
		faultRecorder:                  n,
	}
}

type faultInbound struct {
	interceptor.ActivityInboundInterceptorBase
	faultRecorder *faultRecorder
}

// faultTimeout is the timeout for storing or clearing a fault. The database may be what is failing.
const faultTimeout = 2 * time.Second

// ExecuteActivity runs the activity. From the second attempt of a case's regular activity on, it stores a fault if the
// attempt fails, and clears the fault if it succeeds.
func (a *faultInbound) ExecuteActivity(ctx context.Context, in *interceptor.ExecuteActivityInput) (any, error) {
	result, err := a.Next.ExecuteActivity(ctx, in)
	info := activity.GetInfo(ctx)
	number, ofCase := strings.CutPrefix(info.WorkflowExecution.ID, "case:")
	if !ofCase || info.IsLocalActivity || info.Attempt < 2 {
		return result, err
	}

	if err == nil {
		err = checkEncodable(result)
	}
	bounded, cancel := context.WithTimeout(context.WithoutCancel(ctx), faultTimeout)
	defer cancel()

	run := info.WorkflowExecution.RunID
	var failed error
	if err == nil {
		failed = a.faultRecorder.faults.ClearFault(bounded, number, run, info.ActivityID)
	} else {
		now := a.faultRecorder.now()
		failed = a.faultRecorder.faults.NoteFault(bounded, record.Fault{
			Case:     number,
			Run:      run,
			Activity: info.ActivityID,
			Type:     info.ActivityType.Name,
			Attempt:  info.Attempt,
			Error:    err.Error(),
			First:    now,
			Last:     now,
		})
	}

	if failed != nil {
		a.faultRecorder.log.WarnContext(ctx, "a failing activity could not be noted", "case", number, "activity",
			info.ActivityType.Name, "error", failed)
	}
	return result, err
}

// checkEncodable fails for a result that the SDK cannot encode. The SDK finds that out only after all interceptors, and
// fails the attempt then.
func checkEncodable(result any) error {
	if _, err := converter.GetDefaultDataConverter().ToPayload(result); err != nil {
		return fmt.Errorf("encode the result: %w", err)
	}
	return nil
}
