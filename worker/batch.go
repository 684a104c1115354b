package worker

import (
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/workflows"
)

// Batches registers the batch workflow and its activities on a worker of the Sweeps queue.
func Batches(w worker.Worker, b *activities.Batches) {
	w.RegisterWorkflowWithOptions(workflows.Batch, workflow.RegisterOptions{Name: workflows.BatchWorkflow})
	w.RegisterActivity(b)
}
