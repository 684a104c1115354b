package app

import (
	"go.temporal.io/sdk/client"

	"gongzhi/activities"
	"gongzhi/internal/engine"
	"gongzhi/worker"
	"gongzhi/workflows"
)

// starter has batches carried out by whichever worker takes them.
func starter(sweeps client.Client) *engine.Batches {
	return engine.NewBatches(sweeps, worker.Sweeps, workflows.BatchWorkflow, workflows.BatchGo)
}

// batches lets a worker of the sweeps carry out batches, with the checks of the server and in the name of whoever runs them.
func (c *services) batches() *activities.Batches {
	return &activities.Batches{Runner: c.ops, Running: c.store, Starter: c.starter}
}
