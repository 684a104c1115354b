package activities

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/testsuite"
)

func TestSendingEndsWhenTheWorkerBeginsToStop(t *testing.T) {
	t.Parallel()
	env, stop := new(testsuite.WorkflowTestSuite).NewTestActivityEnvironment(), make(chan struct{})
	env.SetWorkerStopChannel(stop)

	env.RegisterActivityWithOptions(func(ctx context.Context) error {
		sending, cancel := untilWorkerStops(ctx)
		defer cancel()
		if err := sending.Err(); err != nil {
			return err
		}
		close(stop)
		<-sending.Done()
		return ctx.Err() // the activity itself goes on
	}, activity.RegisterOptions{Name: "send"})

	_, err := env.ExecuteActivity("send")
	require.NoError(t, err)
}
