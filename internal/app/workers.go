package app

import (
	"context"
	"slices"
	"sync"

	"go.temporal.io/sdk/client"

	"gongzhi/internal/app/faults"
	"gongzhi/internal/jobs"
	"gongzhi/internal/procedure"
)

// runner is a Temporal worker, or a group of jobs that runs as long as the workers do.
type runner interface {
	Start() error
	Stop()
}

type jobGroup struct {
	runner *jobs.Runner
	list   []jobs.Job
	stop   func()
}

func (g *jobGroup) Start() error {
	g.stop = g.runner.Start(g.list...)
	return nil
}

func (g *jobGroup) Stop() { g.stop() }

// workers starts and stops the workers of a program. A stopped worker cannot be restarted, so each start creates new
// ones. Only a demonstration stops them before the program ends.
type workers struct {
	create func() []runner // the last one is stopped first

	mu      sync.Mutex
	running []runner
}

// Start creates and starts the workers. It does nothing if they are running, or if the program has none.
func (c *workers) Start() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.running != nil || c.create == nil { // they work already, or this program has none
		return nil
	}
	for _, w := range c.create() {
		if err := w.Start(); err != nil {
			c.stopLocked()
			return err
		}
		c.running = append(c.running, w)
	}
	return nil
}

// Stop stops the running workers, the last one first.
func (c *workers) Stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stopLocked()
}

func (c *workers) stopLocked() {
	for _, w := range slices.Backward(c.running) {
		w.Stop()
	}
	c.running = nil
}

// plant gives the injected faults of a demonstration control of the workers and the engine.
type plant struct {
	*workers
	cases client.Client
}

var _ faults.Plant = plant{}

// End terminates the workflow of a case directly in the engine.
func (p plant) End(ctx context.Context, number string) error {
	return p.cases.TerminateWorkflow(ctx, procedure.WorkflowID(number), "", "演示故障：在引擎里被结束")
}
