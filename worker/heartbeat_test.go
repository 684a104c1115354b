package worker

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/temporal"
	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/embedded"
)

// TestBeating: an activity that takes longer than its heartbeat is let alone as long as it lives. Without the
// interceptor it is given up: so is the one of a program that was killed.
func TestBeating(t *testing.T) {
	t.Parallel()
	eng, err := embedded.Start(t.Context(), embedded.Options{Dir: t.TempDir(), Logger: slog.New(slog.DiscardHandler)})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, eng.Stop()) })

	c, err := client.Dial(client.Options{
		HostPort:          eng.HostPort(),
		Namespace:         eng.Namespace(),
		ConnectionOptions: client.ConnectionOptions{TLS: eng.TLS()},
	})
	require.NoError(t, err)
	t.Cleanup(c.Close)
	const heartbeat = time.Second

	slow := func(ctx context.Context, takes time.Duration) error {
		select {
		case <-time.After(takes):
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	run := func(ctx workflow.Context, takes time.Duration, attempts int32) error {
		return workflow.ExecuteActivity(workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
			StartToCloseTimeout: time.Minute,
			HeartbeatTimeout:    heartbeat,
			RetryPolicy:         &temporal.RetryPolicy{MaximumAttempts: attempts, BackoffCoefficient: 1},
		}), "slow", takes).Get(ctx, nil)
	}

	outcome := func(queue string, takes time.Duration, attempts int32, around ...interceptor.WorkerInterceptor) error {
		w := sdkworker.New(c, queue, sdkworker.Options{Interceptors: around})
		w.RegisterWorkflowWithOptions(run, workflow.RegisterOptions{Name: "run"})
		w.RegisterActivityWithOptions(slow, activity.RegisterOptions{Name: "slow"})
		require.NoError(t, w.Start())
		t.Cleanup(w.Stop)
		r, err := c.ExecuteWorkflow(t.Context(), client.StartWorkflowOptions{
			ID:        queue,
			TaskQueue: queue,
		}, "run", takes, attempts)
		require.NoError(t, err)
		return r.Get(t.Context(), nil)
	}
	// A busy machine may delay a heartbeat, so one attempt that lasts is enough.
	require.NoError(t, outcome("beats", 3*heartbeat, 30, NewHeartbeatSender()))

	var timeout *temporal.TimeoutError
	require.ErrorAs(t, outcome("silent", time.Hour, 1), &timeout)
	require.Equal(t, enumspb.TIMEOUT_TYPE_HEARTBEAT, timeout.TimeoutType())
}
