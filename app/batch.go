package app

import (
	"go.temporal.io/sdk/client"

	"gongzhi/activities"
	"gongzhi/internal/engine"
	"gongzhi/server"
	"gongzhi/server/polls"
	"gongzhi/store"
	"gongzhi/worker"
	"gongzhi/workflows"
)

// starter has batches carried out by whichever worker takes them.
func starter(sweeps client.Client) *engine.Batches {
	return engine.NewBatches(sweeps, worker.Sweeps, workflows.BatchWorkflow, workflows.BatchGo)
}

// batches lets a worker of the sweeps carry out batches, with the checks of the server and in the name of whoever runs them.
func (a *App) batches(s *store.Store, k *clock, eng *engine.Engine, m repairer, sweeps client.Client) (*activities.Batches, error) {
	b, err := server.NewBatcher(server.Options{
		Reader: reads{s.Reader(), k}, Commands: people{s, k, a.kinds}, Engine: eng, Catalog: a.kinds.all, Definitions: s, Now: k.engineNow, Clock: k.Mapping, Logger: a.log,
		Operations: server.Operations{Machine: m, Batches: s}, Notifying: server.Notifying{Messages: s}, Polling: polls.Options{Store: s}, Counting: s, Electorates: s,
	})
	return &activities.Batches{Runner: b, Running: s, Starter: starter(sweeps)}, err
}
