package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/app"
)

// remindBare measures the floor of the figure reminders: the engine and a worker of bare workflows,
// without the product.
func (b *bench) remindBare(ctx context.Context) (_ morning, err error) {
	// bare workflows are small, so they need not share the product's limit
	sdkworker.SetStickyWorkflowCacheSize(app.MaxCachedCases)
	s := &shape{}
	if s.engine, err = b.startEngine(ctx, b.dir); err != nil {
		return morning{}, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	plain, err := startBare(s, b.log)
	if err != nil {
		return morning{}, err
	}
	defer plain.close()
	return b.wake(ctx, plain.client)
}

// wake starts workflows that sleep, and tells how late each was woken. Woken, each runs one activity and sets its next
// timer, as a case does. A local activity would be less work, but may write what the engine then forgets.
func (b *bench) wake(ctx context.Context, c client.Client) (morning, error) {
	const queue = "sleepers"
	var mu sync.Mutex
	late := map[string]time.Duration{} // by workflow: an activity may run twice
	var last time.Time
	note := func(_ context.Context, id string, due time.Time) error {
		mu.Lock()
		defer mu.Unlock()
		if _, noted := late[id]; !noted {
			last = time.Now()
			late[id] = last.Sub(due)
		}
		return nil
	}
	w := sdkworker.New(c, queue, sdkworker.Options{MaxConcurrentWorkflowTaskPollers: app.Pollers})
	w.RegisterWorkflowWithOptions(func(ctx workflow.Context, due time.Time) error {
		if err := workflow.Sleep(ctx, due.Sub(workflow.Now(ctx))); err != nil {
			return err
		}
		noting := workflow.WithActivityOptions(ctx, workflow.ActivityOptions{StartToCloseTimeout: 5 * time.Second})
		err := workflow.ExecuteActivity(noting, "note", workflow.GetInfo(ctx).WorkflowExecution.ID, due).Get(ctx, nil)
		if err != nil {
			return err
		}
		return workflow.Sleep(ctx, 24*time.Hour)
	}, workflow.RegisterOptions{Name: queue})
	w.RegisterActivityWithOptions(note, activity.RegisterOptions{Name: "note"})
	if err := w.Start(); err != nil {
		return morning{}, err
	}
	defer w.Stop()

	start := func(name string, n int, first time.Time, seconds int) (pace, error) {
		return timed(ctx, b.clients, n, func(ctx context.Context, _, i int) error {
			_, err := c.ExecuteWorkflow(ctx, client.StartWorkflowOptions{
				ID:        name + strconv.Itoa(i),
				TaskQueue: queue,
			}, queue, first.Add(time.Duration(i%seconds)*time.Second))
			return err
		})
	}
	few, err := start("trial-", b.trialStarts(), time.Now().Add(24*time.Hour), 1)
	if err != nil {
		return morning{}, err
	}
	first := b.afterAllStarts(few.elapsed / time.Duration(few.done))
	if _, err := start("sleeper-", b.deadlines, first, 60/b.clockSpeed()); err != nil {
		return morning{}, err
	}
	if behind := time.Since(first); behind > 0 && !b.quick {
		return morning{}, fmt.Errorf("the last workflow was started %s s after the minute had begun", secs(behind))
	}
	var m morning
	err = b.watch(ctx, &m, first, func() error {
		return eventually(ctx, b.patience(), func() (bool, error) {
			mu.Lock()
			defer mu.Unlock()
			m.Late = slices.Collect(maps.Values(late))
			m.All = last.Sub(first)
			return len(late) == b.deadlines, nil
		})
	})
	return m, err
}
