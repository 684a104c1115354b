package worker

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/testsuite"
	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/record"
)

// faultLog lists what is noted and cleared.
type faultLog []string

func (l *faultLog) NoteFault(_ context.Context, f record.Fault) error {
	*l = append(*l, f.Case+" "+f.Error)
	return nil
}

func (l *faultLog) ClearFault(_ context.Context, number, _, _ string) error {
	*l = append(*l, number+" cleared")
	return nil
}

func TestAResultThatCannotBeEncodedIsAFault(t *testing.T) {
	t.Parallel()
	var log faultLog
	env := new(testsuite.WorkflowTestSuite).NewTestWorkflowEnvironment()
	env.SetStartWorkflowOptions(client.StartWorkflowOptions{ID: "case:XW-1"})

	env.SetWorkerOptions(sdkworker.Options{
		DeadlockDetectionTimeout: time.Minute,
		Interceptors: []interceptor.WorkerInterceptor{
			NewFaultRecorder(&log, time.Now, slog.New(slog.DiscardHandler)),
		},
	})

	years := []int{10000, 10000, 9999}
	due := func(context.Context) (time.Time, error) {
		year := years[0]
		years = years[1:]
		return time.Date(year, time.January, 1, 0, 0, 0, 0, time.UTC), nil
	}

	env.RegisterActivity(due)
	env.ExecuteWorkflow(func(ctx workflow.Context) error {
		ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
			StartToCloseTimeout: time.Minute,
			RetryPolicy:         &temporal.RetryPolicy{MaximumAttempts: 3},
		})
		return workflow.ExecuteActivity(ctx, due).Get(ctx, nil)
	})
	require.NoError(t, env.GetWorkflowError())
	require.Len(t, log, 2)
	require.Regexp(t, "^XW-1 encode the result: .*year outside of range", log[0])
	require.Equal(t, "XW-1 cleared", log[1])
}
