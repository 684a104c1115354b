package app

import (
	"go.temporal.io/sdk/client"

	"gongzhi/activities"
	"gongzhi/internal/engine"
	"gongzhi/server"
	"gongzhi/store"
	"gongzhi/worker"
	"gongzhi/workflows"
)

// starter has batches carried out by whichever worker takes them.
func starter(sweeps client.Client) *engine.Batches {
	return engine.NewBatches(sweeps, worker.Sweeps, workflows.BatchWorkflow, workflows.BatchGo)
}

// batcher lets a worker of the sweeps carry out batches, with the checks of the server and in the name of whoever runs them.
func batcher(cases server.Options, s *store.Store, sweeps client.Client) (*activities.Batches, error) {
	b, err := server.NewBatcher(cases)
	return &activities.Batches{Runner: b, Running: s, Starter: starter(sweeps)}, err
}
