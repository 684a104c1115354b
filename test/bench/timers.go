package main

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"time"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/app"
)

// timers measures the floor of reminders: what the engine takes when nothing is recorded.
func timers(ctx context.Context, b *bench) error {
	fmt.Fprintf(b.out, `%d bare workflows, each with a timer at one of the seconds of the same minute. Woken, each runs one activity, which notes how late it
is, and sets its next timer, as a case does. A local activity would be less work, but may write what the engine then forgets.
`, b.deadlines)
	return b.onEach(ctx, "timers", func(ctx context.Context, p *place) error {
		return p.running(ctx, func(s *shape) error {
			plain, err := startBare(s, b.log)
			if err != nil {
				return err
			}
			defer plain.close()
			late, err := b.wake(ctx, plain.client)
			if err != nil {
				return err
			}
			return p.table("seconds late|timers|p50|p95|last",
				[][]string{{"a bare workflow", strconv.Itoa(len(late)), secs(late.at(50)), secs(late.at(95)), secs(late.at(100))}})
		})
	})
}

// wake starts the sleepers, and tells how late each was woken.
func (b *bench) wake(ctx context.Context, c client.Client) (sample, error) {
	const queue = "sleepers"
	var mu sync.Mutex
	late := map[string]time.Duration{} // by workflow: an activity may run twice
	note := func(_ context.Context, id string, due time.Time) error {
		mu.Lock()
		defer mu.Unlock()
		if _, noted := late[id]; !noted {
			late[id] = time.Since(due)
		}
		return nil
	}
	w := sdkworker.New(c, queue, sdkworker.Options{MaxConcurrentWorkflowTaskPollers: app.Pollers})
	w.RegisterWorkflowWithOptions(func(ctx workflow.Context, due time.Time) error {
		if err := workflow.Sleep(ctx, due.Sub(workflow.Now(ctx))); err != nil {
			return err
		}
		noting := workflow.WithActivityOptions(ctx, workflow.ActivityOptions{StartToCloseTimeout: 5 * time.Second})
		if err := workflow.ExecuteActivity(noting, "note", workflow.GetInfo(ctx).WorkflowExecution.ID, due).Get(ctx, nil); err != nil {
			return err
		}
		return workflow.Sleep(ctx, 24*time.Hour)
	}, workflow.RegisterOptions{Name: queue})
	w.RegisterActivityWithOptions(note, activity.RegisterOptions{Name: "note"})
	if err := w.Start(); err != nil {
		return nil, err
	}
	defer w.Stop()

	start := func(name string, n int, first time.Time, seconds int) (pace, error) {
		return timed(ctx, b.clients, n, func(ctx context.Context, _, i int) error {
			_, err := c.ExecuteWorkflow(ctx, client.StartWorkflowOptions{ID: name + strconv.Itoa(i), TaskQueue: queue}, queue,
				first.Add(time.Duration(i%seconds)*time.Second))
			return err
		})
	}
	few, err := start("trial-", min(b.deadlines, 300), time.Now().Add(24*time.Hour), 1) // says how long the others will take
	if err != nil {
		return nil, err
	}
	seconds, spare := 60, 20*time.Second
	if b.quick {
		seconds, spare = 1, time.Second
	}
	first := time.Now().Add(few.elapsed/time.Duration(few.done)*time.Duration(b.deadlines)*2 + spare)
	if _, err := start("sleeper-", b.deadlines, first, seconds); err != nil {
		return nil, err
	}
	if behind := time.Since(first); behind > 0 {
		fmt.Fprintf(b.out, "the last was started %s s after the minute had begun: the figures are too high\n", secs(behind))
	}
	var all sample
	err = eventually(ctx, time.Until(first)+5*time.Minute, func() (bool, error) {
		mu.Lock()
		defer mu.Unlock()
		all = all[:0]
		for _, d := range late {
			all = append(all, d)
		}
		return len(all) == b.deadlines, nil
	})
	return all, err
}
