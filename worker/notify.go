package worker

import (
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/workflows"
)

// Messages registers the notification workflows and their activities on a worker of the Sweeps queue.
func Messages(w worker.Worker, p *activities.Notifier) {
	w.RegisterWorkflowWithOptions(workflows.Messages, workflow.RegisterOptions{Name: workflows.MessagesWorkflow})
	w.RegisterWorkflowWithOptions(workflows.Deliveries, workflow.RegisterOptions{Name: workflows.DeliveriesWorkflow})
	w.RegisterActivity(p)
}
