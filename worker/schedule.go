package worker

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/temporal"
)

// Schedule creates a workflow's Temporal schedule if it does not exist and triggers it once, so that work left over from the last shutdown
// does not wait for the next interval.
func Schedule(ctx context.Context, c client.Client, name string, every time.Duration) error {
	_, err := c.ScheduleClient().Create(ctx, client.ScheduleOptions{
		ID:            name,
		Spec:          client.ScheduleSpec{Intervals: []client.ScheduleIntervalSpec{{Every: every}}},
		Action:        &client.ScheduleWorkflowAction{ID: name, Workflow: name, TaskQueue: Sweeps, WorkflowExecutionTimeout: 10 * time.Minute},
		Overlap:       enumspb.SCHEDULE_OVERLAP_POLICY_SKIP,
		CatchupWindow: time.Minute,
	})
	if err != nil && !errors.Is(err, temporal.ErrScheduleAlreadyRunning) {
		return err
	}
	return trigger(ctx, c, name)
}

func trigger(ctx context.Context, c client.Client, name string) error {
	return c.ScheduleClient().GetHandle(ctx, name).Trigger(ctx, client.ScheduleTriggerOptions{Overlap: enumspb.SCHEDULE_OVERLAP_POLICY_SKIP})
}

// Retime changes a schedule's interval to every if it still has the default of earlier releases, former. An interval chosen by an operator is
// kept.
func Retime(ctx context.Context, c client.Client, name string, former, every time.Duration) error {
	return c.ScheduleClient().GetHandle(ctx, name).Update(ctx, client.ScheduleUpdateOptions{
		DoUpdate: func(in client.ScheduleUpdateInput) (*client.ScheduleUpdate, error) {
			s := &in.Description.Schedule
			if len(s.Spec.Intervals) != 1 || s.Spec.Intervals[0].Every != former {
				return nil, temporal.ErrSkipScheduleUpdate
			}
			s.Spec.Intervals[0].Every = every
			return &client.ScheduleUpdate{Schedule: s}, nil
		}})
}

// Prompter polls for work and triggers a schedule as soon as there is some. Temporal stores every run, even an empty one, so the schedule's
// own interval is long.
type Prompter struct {
	Client client.Client
	Name   string
	// Former and Rarely are the schedule's interval in earlier releases and now. Every is how often Due is polled.
	Former, Rarely, Every time.Duration
	Due                   func(ctx context.Context) (bool, error)
	Log                   *slog.Logger

	retimed bool
	stop    context.CancelFunc
	done    sync.WaitGroup
}

// Start polls in the background until Stop.
func (p *Prompter) Start() error {
	ctx, stop := context.WithCancel(context.Background())
	p.stop = stop
	p.done.Go(func() {
		for tick := time.Tick(p.Every); ; {
			select {
			case <-ctx.Done():
				return
			case <-tick:
			}
			if err := p.prompt(ctx); err != nil && ctx.Err() == nil {
				p.Log.WarnContext(ctx, "a schedule was not prompted", "kind", p.Name, "error", err)
			}
		}
	})
	return nil
}

func (p *Prompter) prompt(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	due, err := p.Due(ctx)
	if err != nil || !due && p.retimed {
		return err
	}
	if !due { // not at the start, which would wait for the engine's scheduler
		err = Retime(ctx, p.Client, p.Name, p.Former, p.Rarely)
		p.retimed = err == nil
		return err
	}
	d, err := p.Client.ScheduleClient().GetHandle(ctx, p.Name).Describe(ctx)
	if err != nil || d.Schedule.State.Paused {
		return err
	}
	return trigger(ctx, p.Client, p.Name)
}

// Stop ends the polling and waits for a poll in progress.
func (p *Prompter) Stop() {
	p.stop()
	p.done.Wait()
}
