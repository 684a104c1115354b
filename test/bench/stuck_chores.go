package main

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"go.temporal.io/sdk/client"
	sdklog "go.temporal.io/sdk/log"

	"gongzhi/internal/app/installation/config"
	"gongzhi/worker"
)

// timeChores runs the housekeeping workflow once, and prints how long it took.
func (x *standstill) timeChores(ctx context.Context, s *shape) error {
	c, err := client.NewClientFromExisting(x.engine.client, client.Options{
		Namespace: config.SweepsNamespace(s.engine.Namespace()),
		Logger:    sdklog.NewStructuredLogger(slog.New(x.log)),
	})
	if err != nil {
		return err
	}
	defer c.Close()

	began := time.Now()
	run, err := c.ExecuteWorkflow(ctx, client.StartWorkflowOptions{TaskQueue: worker.Sweeps}, worker.Chores)
	if err != nil {
		return err
	}
	if err := run.Get(ctx, nil); err != nil {
		return fmt.Errorf("housekeeping: %w", err)
	}

	fmt.Fprintf(x.out, "housekeeping among %d open cases: %s s\n", len(x.numbers), secs(time.Since(began)))
	return nil
}
