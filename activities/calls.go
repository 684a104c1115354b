package activities

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/temporal"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Caller makes one attempt to deliver a call to another system. A *record.CallFailure says why the call has not
// arrived; any other error is internal.
type Caller interface {
	Call(ctx context.Context, c procedure.SystemCall, at time.Time) error
}

// Calls holds the dependency of the activity that calls other systems.
type Calls struct {
	Caller Caller
}

// The schedule of attempts. The workflow's retry policy doubles the interval from a second to a minute.
const (
	quickAttempts    = 6  // before the failure is reported to a post: about half a minute
	frequentAttempts = 15 // before the interval becomes slowInterval: about ten minutes
	slowInterval     = 10 * time.Minute
	maxInterval      = time.Hour
)

// CallSystem makes one attempt to deliver a call to another system, which recognises repetitions by the call's id. It
// returns "" and nil if the call has arrived, and otherwise an error, so that Temporal retries. Unless call.Persistent
// is set, it gives up after a permanent failure or after quickAttempts attempts: it then returns the reason, and no
// error. at is when the case reached the call; it is zero in an activity that an earlier release has scheduled.
func (a *Calls) CallSystem(ctx context.Context, call procedure.SystemCall, at time.Time) (reason string, err error) {
	err = a.Caller.Call(ctx, call, at)
	failure, failed := errors.AsType[*record.CallFailure](err)
	if !failed {
		return "", err
	}

	attempt := int32(quickAttempts)
	if activity.IsActivity(ctx) {
		attempt = activity.GetInfo(ctx).Attempt
	}
	if !call.Persistent && (!failure.Transient || attempt >= quickAttempts) {
		return failure.Reason, nil
	}

	message := fmt.Sprintf("未送达「%s」，%s", call.Connection, failure.Reason)
	options := temporal.ApplicationErrorOptions{NextRetryDelay: retryDelay(attempt, failure.RetryAfter)}
	return "", temporal.NewApplicationErrorWithOptions(message, "", options)
}

// retryDelay returns how long to wait after a failed attempt, given the delay that the other system has asked for. Zero
// leaves it to the workflow's retry policy.
func retryDelay(attempt int32, requested time.Duration) time.Duration {
	if attempt >= frequentAttempts {
		return min(max(requested, slowInterval), maxInterval)
	}
	return min(requested, time.Minute)
}
