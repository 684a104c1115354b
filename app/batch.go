package app

import (
	"go.temporal.io/sdk/client"

	"gongzhi/activities"
	"gongzhi/internal/engine"
	"gongzhi/worker"
	"gongzhi/workflows"
)

func newBatchStarter(sweeps client.Client) *engine.Batches {
	return engine.NewBatches(sweeps, worker.Sweeps, workflows.BatchWorkflow, workflows.BatchGo)
}

// batchActivities returns the activities that run batches. They apply the server's checks, in the name of the user who runs the batch.
func (c *services) batchActivities() *activities.Batches {
	return &activities.Batches{Runner: c.ops, Running: c.store, Starter: c.starter}
}
