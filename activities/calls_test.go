package activities

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/testsuite"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// flakyReceiver fails a number of attempts.
type flakyReceiver struct {
	failure         record.CallFailure
	fails, attempts int
}

func (r *flakyReceiver) Call(context.Context, procedure.SystemCall, time.Time) error {
	r.attempts++
	if r.attempts > r.fails {
		return nil
	}
	return &r.failure
}

func TestACallIsRetriedBeforeAPostIsTold(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		transient, persistent bool
		fails, attempts       int
		result                string
	}{
		"a short outage":    {true, false, 2, 3, ""},
		"a long outage":     {true, false, 8, quickAttempts, "坏了"},
		"a refusal":         {false, false, 8, 1, "坏了"},
		"a persistent call": {false, true, 8, 9, ""},
	} {
		receiver := &flakyReceiver{failure: record.CallFailure{Reason: "坏了", Transient: c.transient}, fails: c.fails}
		env := new(testsuite.WorkflowTestSuite).NewTestWorkflowEnvironment()
		env.SetWorkerOptions(worker.Options{DeadlockDetectionTimeout: time.Minute})
		env.SetTestTimeout(time.Minute)
		env.RegisterActivity(&Calls{Caller: receiver})
		env.ExecuteWorkflow(func(ctx workflow.Context) (result string, err error) {
			ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
				StartToCloseTimeout: time.Minute,
				RetryPolicy:         &temporal.RetryPolicy{MaximumAttempts: 20},
			})
			err = workflow.ExecuteActivity(ctx, "CallSystem", procedure.SystemCall{Persistent: c.persistent}).
				Get(ctx, &result)
			return result, err
		})
		var result string
		require.NoError(t, env.GetWorkflowResult(&result), name)
		require.Equal(t, c.result, result, name)
		require.Equal(t, c.attempts, receiver.attempts, name)
	}
}
