package engine

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/client"
)

// slow is an engine that answers updates when it is released.
type slow struct {
	running
	arrived *atomic.Int32
	release chan struct{}
}

func (s slow) UpdateWorkflow(context.Context, client.UpdateWorkflowOptions) (client.WorkflowUpdateHandle, error) {
	s.arrived.Add(1)
	<-s.release
	return s.running, nil
}

func TestSend_LimitsTheCommandsInFlightToOneCase(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		temporal := slow{arrived: &atomic.Int32{}, release: make(chan struct{})}
		e := New(temporal, &recorder{})
		results := make(chan error, 21)
		send := func(number string) {
			c := command()
			c.Case = number
			_, err := e.Send(t.Context(), c)
			results <- err
		}
		for range 20 {
			go send("busy")
		}
		go send("other")
		synctest.Wait()
		require.EqualValues(t, maxInFlight+1, temporal.arrived.Load())

		close(temporal.release)
		for range 21 {
			require.NoError(t, <-results)
		}
		require.Empty(t, e.limiter.cases)
	})
}
