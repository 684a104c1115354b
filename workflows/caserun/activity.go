package caserun

import (
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// readActivity runs a read as a local activity with a short timeout, and falls back to a regular activity, which
// operators can see and which retries until the cause is fixed. A failing local activity would be invisible and block
// the whole workflow.
func readActivity(ctx workflow.Context, summary string, activity any, result any, args ...any) error {
	run := func(ctx workflow.Context, result any) error {
		return executeLocal(ctx, summary, activity, result, args...)
	}
	return playerOf(ctx).makeCall(ctx, &Call{Activity: activity, Args: args, run: run}, result)
}

// executeLocal runs a local activity with three quick attempts, and falls back to executeRegular if they fail.
func executeLocal(ctx workflow.Context, summary string, activity any, result any, args ...any) error {
	local := workflow.WithLocalActivityOptions(ctx, workflow.LocalActivityOptions{
		StartToCloseTimeout:    2 * time.Second,
		ScheduleToCloseTimeout: 4 * time.Second,
		Summary:                summary,
		RetryPolicy:            &temporal.RetryPolicy{InitialInterval: 200 * time.Millisecond, MaximumAttempts: 3},
	})
	err := workflow.ExecuteLocalActivity(local, activity, args...).Get(ctx, result)
	if err == nil || temporal.IsCanceledError(err) {
		return err
	}
	return executeRegular(ctx, 30*time.Second, summary, activity, result, args...)
}

// writeActivity runs an activity with side effects outside the event log, such as opening a poll. It is a regular
// activity, which operators can see and which retries until the cause is fixed. A local one could run, be lost with its
// workflow task, and run again later.
func writeActivity(
	ctx workflow.Context, budget time.Duration, summary string, activity any, result any, args ...any,
) error {
	run := func(ctx workflow.Context, result any) error {
		return executeRegular(ctx, budget, summary, activity, result, args...)
	}
	return playerOf(ctx).makeCall(ctx, &Call{Activity: activity, Args: args, run: run}, result)
}

// executeRegular runs a regular activity and retries it without limit. budget is the timeout of one attempt.
func executeRegular(
	ctx workflow.Context, budget time.Duration, summary string, activity any, result any, args ...any,
) error {
	visible := workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: budget,
		Summary:             summary,
		RetryPolicy:         &temporal.RetryPolicy{InitialInterval: time.Second, MaximumInterval: time.Minute},
	})
	return workflow.ExecuteActivity(visible, activity, args...).Get(ctx, result)
}

// writeTimeout is the timeout of one attempt of Write. It is long, because a million ballots are counted one by one.
const writeTimeout = 5 * time.Minute

// Read runs an activity without side effects, and stores its result. An error fails the case.
func (c Case) Read(summary string, activity, result any, args ...any) {
	c.Fail(readActivity(c.ctx, summary, activity, result, args...))
}

// Write runs an activity with side effects unless the case is over. An error fails the case.
func (c Case) Write(summary string, activity, result any, args ...any) {
	if !c.IsOver() {
		c.Fail(writeActivity(c.ctx, writeTimeout, summary, activity, result, args...))
	}
}

// CheckReady runs an activity that returns a procedure.BlockReason, and converts a reason into a refusal.
func (c Case) CheckReady(summary string, activity any, args ...any) error {
	var reason procedure.BlockReason
	if err := readActivity(c.ctx, summary, activity, &reason, args...); err != nil || reason.Why == "" {
		return err
	}
	return procedure.Conflictf(reason.Code, "%s", reason.Why)
}
