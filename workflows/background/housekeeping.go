// Package background holds the workflows that are no cases: housekeeping, messages, the search for stuck
// work, and batches.
package background

import (
	"errors"
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
)

// heartbeat is the heartbeat timeout of scheduled activities. It is short because the next run waits for this one.
const heartbeat = 15 * time.Second

// Housekeeping is the scheduled maintenance workflow. It resends stored commands, restarts running batches, deletes
// expired data, reminds streets of ending terms, files scheduled cases, and sends the reminders of votes. These steps
// run side by side, so that one which fails or hangs holds up no other.
//
// A change of these steps needs no gate. A run holds no data, and one that cannot be replayed after an upgrade ends at
// its schedule's timeout. The next run then does its work.
func Housekeeping(ctx workflow.Context) (activities.Swept, error) {
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: 5 * time.Minute,
		HeartbeatTimeout:    heartbeat,
		Summary:             "例行清理",
		RetryPolicy:         &temporal.RetryPolicy{MaximumAttempts: 1}, // the next sweep is the retry
	})

	var chores *activities.Housekeeping
	var batches *activities.Batches
	relay := workflow.ExecuteActivity(ctx, chores.RelayCommands)
	others := []workflow.Future{
		workflow.ExecuteActivity(ctx, batches.ReviveBatches),
		workflow.ExecuteActivity(ctx, chores.ClearLeftovers),
		workflow.ExecuteActivity(ctx, chores.RemindTerms),
		workflow.ExecuteActivity(ctx, chores.FileScheduled),
		workflow.ExecuteActivity(ctx, chores.RemindPolls),
	}

	var swept activities.Swept
	err := relay.Get(ctx, &swept)
	for _, step := range others {
		err = errors.Join(err, step.Get(ctx, nil))
	}
	return swept, err
}
