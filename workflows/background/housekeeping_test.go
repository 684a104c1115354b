package background

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/activity"
)

var housekeepingSteps = []string{
	"RelayCommands", "ReviveBatches", "ClearLeftovers", "RemindTerms", "FileScheduled", "RemindPolls",
}

// runHousekeeping runs the workflow with one failing step, and returns the steps that ran.
func runHousekeeping(failing string) (ran []string, _ error) {
	env := newEnvironment()

	var mu sync.Mutex
	for _, name := range housekeepingSteps {
		step := func(context.Context) error {
			mu.Lock()
			defer mu.Unlock()
			ran = append(ran, name)
			if name == failing {
				return errors.New("办件 XW-1：读不出来")
			}
			return nil
		}
		env.RegisterActivityWithOptions(step, activity.RegisterOptions{Name: name})
	}

	env.ExecuteWorkflow(Housekeeping)
	return ran, env.GetWorkflowError()
}

func TestAFailingStepOfHousekeepingStopsNoOther(t *testing.T) {
	t.Parallel()
	for _, failing := range housekeepingSteps {
		ran, err := runHousekeeping(failing)
		require.ElementsMatch(t, housekeepingSteps, ran, failing)
		require.ErrorContains(t, err, "办件 XW-1：读不出来", failing)
	}
}
