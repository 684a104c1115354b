// Package background holds the workflows that are no cases: housekeeping, messages, the search for stuck
// work, and batches.
package background

import (
	"cmp"
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/workflows/gate"
)

// heartbeat is the heartbeat timeout of scheduled activities. It is short because the next run waits for this one.
const heartbeat = 15 * time.Second

// Housekeeping is the scheduled maintenance workflow. It resends stored commands, restarts running batches, deletes
// expired data, reminds streets of ending terms and of their duties under contracts, files scheduled cases, and sends
// the reminders of votes.
func Housekeeping(ctx workflow.Context) (activities.Swept, error) {
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: 5 * time.Minute,
		HeartbeatTimeout:    heartbeat,
		Summary:             "例行清理",
		RetryPolicy:         &temporal.RetryPolicy{MaximumAttempts: 1}, // the next sweep is the retry
	})

	var chores *activities.Housekeeping
	var s activities.Swept
	if err := workflow.ExecuteActivity(ctx, chores.RelayCommands).Get(ctx, &s); err != nil {
		return s, err
	}

	var batches *activities.Batches
	if err := workflow.ExecuteActivity(ctx, batches.ReviveBatches).Get(ctx, nil); err != nil {
		return s, err
	}
	if err := workflow.ExecuteActivity(ctx, chores.ClearLeftovers).Get(ctx, nil); err != nil {
		return s, err
	}
	if err := workflow.ExecuteActivity(ctx, chores.RemindTerms).Get(ctx, nil); err != nil {
		return s, err
	}
	if !gate.HousekeepingRemindsOfContracts.IsNewInHistory(ctx) {
		return s, nil // a sweep that an older program began
	}
	if err := workflow.ExecuteActivity(ctx, chores.RemindContracts).Get(ctx, nil); err != nil {
		return s, err
	}

	if !gate.HousekeepingFilesScheduledCases.IsNewInHistory(ctx) {
		return s, nil
	}
	filed := workflow.ExecuteActivity(ctx, chores.FileScheduled).Get(ctx, nil)
	if !gate.HousekeepingRemindsOfPolls.IsNewInHistory(ctx) {
		return s, filed
	}

	reminded := workflow.ExecuteActivity(ctx, chores.RemindPolls).Get(ctx, nil) // also if filing has failed
	return s, cmp.Or(filed, reminded)
}
