package main

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	sdklog "go.temporal.io/sdk/log"
	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/app"
)

// bareQueue is the task queue of the bare workflows.
const bareQueue = "bare"

// bare is what the product is compared with: a workflow that takes one update, runs one empty local activity for it and
// goes on waiting, as a case does after a decision. It runs in the product's namespace, with a connection of its own
// and a worker like the product's.
type bare struct {
	client client.Client
	worker sdkworker.Worker
}

func startBare(s *shape, log slog.Handler) (*bare, error) {
	c, err := client.Dial(client.Options{
		HostPort:  s.engine.HostPort(),
		Namespace: s.engine.Namespace(),
		// as the product's
		ConnectionOptions: client.ConnectionOptions{
			TLS:             s.engine.TLS(),
			GrpcCompression: &client.GrpcCompressionNone{},
		},
		Logger: sdklog.NewStructuredLogger(slog.New(log)),
	})
	if err != nil {
		return nil, err
	}

	b := &bare{
		client: c,
		worker: sdkworker.New(c, bareQueue, sdkworker.Options{MaxConcurrentWorkflowTaskPollers: app.Pollers}),
	}
	b.worker.RegisterWorkflowWithOptions(bareWorkflow, workflow.RegisterOptions{Name: "bare"})
	if err := b.worker.Start(); err != nil {
		c.Close()
		return nil, err
	}

	return b, nil
}

func (b *bare) close() {
	b.worker.Stop()
	b.client.Close()
}

func bareWorkflow(ctx workflow.Context) error {
	local := workflow.LocalActivityOptions{StartToCloseTimeout: 2 * time.Second}
	err := workflow.SetUpdateHandler(ctx, "act", func(ctx workflow.Context, id string) (string, error) {
		var done string
		err := workflow.ExecuteLocalActivity(workflow.WithLocalActivityOptions(ctx, local), bareActivity, id).
			Get(ctx, &done)
		return done, err
	})
	if err != nil {
		return err
	}
	return workflow.Await(ctx, func() bool { return false })
}

func bareActivity(_ context.Context, id string) (string, error) { return id, nil }

// begin starts a workflow with its first update, as the product starts a case.
func (b *bare) begin(ctx context.Context, id string) error {
	start := b.client.NewWithStartWorkflowOperation(client.StartWorkflowOptions{
		ID:                       id,
		TaskQueue:                bareQueue,
		WorkflowIDConflictPolicy: enumspb.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING,
	}, "bare")
	handle, err := b.client.UpdateWithStartWorkflow(ctx, client.UpdateWithStartWorkflowOptions{
		StartWorkflowOperation: start,
		UpdateOptions:          bareUpdate(id, "start"),
	})
	if err != nil {
		return err
	}
	return handle.Get(ctx, nil)
}

// listed waits until the engine has put so many bare workflows into its lists, with their worker. It does that
// afterwards and in order, and would take the time from whoever is measured first.
func (b *bare) listed(ctx context.Context, n int) error {
	return eventually(ctx, 10*time.Minute, func() (bool, error) {
		found, err := b.client.CountWorkflow(ctx, &workflowservice.CountWorkflowExecutionsRequest{
			Query: "TaskQueue = '" + bareQueue + "' AND BuildIds IS NOT NULL",
		})
		return found.GetCount() >= int64(n), err
	})
}

// update sends an update that is measured and waits for its answer.
func (b *bare) update(ctx context.Context, id, what string) error {
	handle, err := b.client.UpdateWorkflow(ctx, bareUpdate(id, what))
	if err != nil {
		return err
	}
	var done string
	if err := handle.Get(ctx, &done); err != nil {
		return err
	}
	if done != what {
		return fmt.Errorf("the bare workflow answered %q", done)
	}
	return nil
}

func bareUpdate(workflowID, id string) client.UpdateWorkflowOptions {
	return client.UpdateWorkflowOptions{
		WorkflowID:   workflowID,
		UpdateID:     id,
		UpdateName:   "act",
		Args:         []any{id},
		WaitForStage: client.WorkflowUpdateStageCompleted,
	}
}
