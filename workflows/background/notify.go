package background

import (
	"time"

	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/internal/notify"
)

// The names of the notification workflows (通知). DeliveriesWorkflow is also the workflow id, so only
// one runs at a time.
const (
	MessagesWorkflow   = "messages"
	DeliveriesWorkflow = "deliveries"
)

// maxBatches bounds one run: what is left is for the next one.
const maxBatches = 100

// Messages is the workflow that creates the deliveries of pending messages and starts Deliveries to send them. Sending
// is a separate workflow, so that a mail server that does not answer cannot keep messages from the screens. A run with
// nothing to do costs one local activity.
func Messages(ctx workflow.Context) error {
	local := workflow.WithLocalActivityOptions(ctx, workflow.LocalActivityOptions{
		ScheduleToCloseTimeout: 30 * time.Second,
		RetryPolicy:            &temporal.RetryPolicy{MaximumAttempts: 1}, // the next run is the retry
	})

	var notifier *activities.Notifier
	var f notify.Fanned
	for range maxBatches {
		if err := workflow.ExecuteLocalActivity(local, notifier.FanOutMessages).Get(ctx, &f); err != nil {
			return err
		}
		if !f.More {
			break
		}
	}

	if !f.Due {
		return nil
	}

	child := workflow.WithChildOptions(ctx, workflow.ChildWorkflowOptions{
		WorkflowID:               DeliveriesWorkflow,
		ParentClosePolicy:        enumspb.PARENT_CLOSE_POLICY_ABANDON,
		WorkflowIDReusePolicy:    enumspb.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE,
		WorkflowExecutionTimeout: time.Hour,
	})

	err := workflow.ExecuteChildWorkflow(child, DeliveriesWorkflow).GetChildWorkflowExecution().Get(ctx, nil)
	if temporal.IsWorkflowExecutionAlreadyStartedError(err) {
		return nil // it is still sending, and will find these too
	}
	return err
}

// Deliveries is the workflow that sends the deliveries that are due.
func Deliveries(ctx workflow.Context) error {
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: activities.DeliveryLimit,
		HeartbeatTimeout:    heartbeat,
		Summary:             "发送通知",
		RetryPolicy:         &temporal.RetryPolicy{MaximumAttempts: 1}, // the next run is the retry
	})
	var notifier *activities.Notifier
	for range maxBatches {
		var p activities.Posted
		if err := workflow.ExecuteActivity(ctx, notifier.SendDeliveries).Get(ctx, &p); err != nil || !p.More {
			return err
		}
	}
	return nil
}
