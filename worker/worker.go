// Package worker builds the Temporal workers: it registers workflows and activities on their task queues and
// creates the schedules.
package worker

import (
	"slices"

	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows"
	"gongzhi/workflows/background"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
)

// Sweeps is the task queue of the housekeeping that runs on schedules.
const Sweeps = "gongzhi-sweeps"

// Names of the scheduled workflows. Each schedule has its workflow's name.
const (
	Chores = "housekeeping"
	Sweep  = "sweep"
)

// Cases returns the worker that runs all case workflows. The methods of acts are registered as activities.
func Cases(c client.Client, queue string, options worker.Options, acts ...any) worker.Worker {
	w := worker.New(c, queue, options)
	for kind, procedure := range workflows.Catalog() {
		w.RegisterWorkflowWithOptions(caserun.Journalled(procedure), workflow.RegisterOptions{Name: string(kind)})
	}
	w.RegisterWorkflowWithOptions(caserun.Journalled(interpreter.Flow), workflow.RegisterOptions{
		Name: string(procedure.Interpreter),
	})
	for _, a := range acts {
		w.RegisterActivity(a)
	}
	return w
}

// Housekeeping returns the worker of the scheduled, batch and message workflows, with the methods of acts as
// activities. They run in their own namespace with a retention of one day: a run every minute would otherwise fill
// Temporal's database.
func Housekeeping(c client.Client, options worker.Options, acts ...any) worker.Worker {
	options.Interceptors = append(slices.Clone(options.Interceptors), NewHeartbeatSender())
	w := worker.New(c, Sweeps, options)
	w.RegisterWorkflowWithOptions(background.Housekeeping, workflow.RegisterOptions{Name: Chores})
	w.RegisterWorkflowWithOptions(background.Sweep, workflow.RegisterOptions{Name: Sweep})
	w.RegisterWorkflowWithOptions(background.Batch, workflow.RegisterOptions{Name: background.BatchWorkflow})
	w.RegisterWorkflowWithOptions(background.Messages, workflow.RegisterOptions{Name: background.MessagesWorkflow})
	w.RegisterWorkflowWithOptions(background.Deliveries, workflow.RegisterOptions{Name: background.DeliveriesWorkflow})
	for _, a := range acts {
		w.RegisterActivity(a)
	}
	return w
}
