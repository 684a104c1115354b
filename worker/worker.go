// Package worker registers the catalog and the activities on the task queues.
package worker

import (
	"slices"

	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/procedure"
	"gongzhi/workflows"
)

// Sweeps is the task queue of the housekeeping that runs on schedules.
const Sweeps = "gongzhi-sweeps"

// The workflows that run on schedules, each of the same name.
const (
	Chores = "housekeeping"
	Sweep  = "sweep"
)

// Cases makes the worker that carries all cases. The methods of acts are the activities.
func Cases(c client.Client, queue string, options worker.Options, acts ...any) worker.Worker {
	w := worker.New(c, queue, options)
	for kind, procedure := range workflows.Catalog() {
		w.RegisterWorkflowWithOptions(procedure, workflow.RegisterOptions{Name: string(kind)})
	}
	w.RegisterWorkflowWithOptions(workflows.Flow, workflow.RegisterOptions{Name: string(procedure.Interpreter)})
	for _, a := range acts {
		w.RegisterActivity(a)
	}
	return w
}

// Housekeeping makes the worker of the scheduled sweeps. They live in a namespace of their own, whose histories are kept for a day:
// a sweep a minute would otherwise fill the engine's database.
func Housekeeping(c client.Client, chores *activities.Housekeeping, watch *activities.Watch, options worker.Options) worker.Worker {
	options.Interceptors = append(slices.Clone(options.Interceptors), Beating())
	w := worker.New(c, Sweeps, options)
	w.RegisterWorkflowWithOptions(workflows.Housekeeping, workflow.RegisterOptions{Name: Chores})
	w.RegisterWorkflowWithOptions(workflows.Sweep, workflow.RegisterOptions{Name: Sweep})
	w.RegisterActivity(chores)
	w.RegisterActivity(watch)
	return w
}
