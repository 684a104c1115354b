package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/interceptor"
	sdkworker "go.temporal.io/sdk/worker"

	"gongzhi/activities"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/cases/scheduled"
	"gongzhi/internal/engine"
	"gongzhi/internal/jobs"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/store/stores"
	"gongzhi/worker"
	"gongzhi/workflows/background"
)

// clients are the connections to the two namespaces.
type clients struct{ cases, sweeps client.Client }

// startWorkers creates the namespace of the housekeeping if it is missing, sets built.notifier, and starts the
// workers and their jobs in pool. It then activates this worker version and creates the schedules of messages,
// housekeeping and sweeps.
func (a *App) startWorkers(
	ctx context.Context, built *services, clients clients, pool *workers, eng *engine.Engine,
) error {
	cfg := built.cfg
	s := built.store
	k := built.caseClock

	if err := a.waitForEngine(ctx, func() error {
		return ensureNamespace(ctx, clients.cases, config.SweepsNamespace(cfg.TemporalNamespace))
	}); err != nil {
		return err
	}

	chores := built.housekeepingActivities(eng)
	watch := &activities.Watch{
		Sweeper: a.newSweep(built),
		Seater:  worker.NewRecordedSeater(built.cases.Reseater(), s, time.Now),
	}
	batches, acts := built.batchActivities(), a.caseActivities(built)
	around := []interceptor.WorkerInterceptor{worker.NewFaultRecorder(s, time.Now, a.log)}
	if a.faults != nil {
		around = append(around, a.faults.Interceptor())
	}

	notifier, err := a.newNotifier(cfg, s, k)
	if err != nil {
		return err
	}
	if built.workplace != nil {
		notifier.Senders[notify.Workplace] = built.workplace
	}
	for channel, sender := range notifier.Senders {
		notifier.Senders[channel] = built.marked(sender)
	}

	notifier.External = notify.SenderFunc(built.sendExternal)
	built.notifier = notifier

	// histories name the release; the SDK would read the whole program for a digest at each start
	sdkworker.SetBinaryChecksum(config.Version())
	pool.create = func() []runner {
		o := sdkworker.Options{
			WorkerStopTimeout: stopLimit / 2,
			OnFatalError:      a.fail,
			DeploymentOptions: worker.Versioned(cfg.WorkerVersion()),
		}
		o.Interceptors = []interceptor.WorkerInterceptor{worker.NewChoreRecorder(s, time.Now, a.log)}
		h := worker.Housekeeping(clients.sweeps, o, chores, watch, batches, notifier)
		o.Interceptors, o.MaxConcurrentWorkflowTaskPollers = around, Pollers
		w := worker.Cases(clients.cases, engine.TaskQueue, o, acts...)
		a.kinds.registerWorkflows(w)
		return []runner{w, h, &jobGroup{runner: &a.jobs, list: built.workerJobs(clients.sweeps)}}
	}
	if err := a.waitForEngine(ctx, pool.Start); err != nil {
		return fmt.Errorf("workers: %w", err)
	}

	a.onClose("workers", func(context.Context) error { pool.Stop(); return nil })
	if err := a.activateWorkerVersion(ctx, cfg, clients); err != nil {
		return err
	}

	for name, every := range map[string]time.Duration{
		background.MessagesWorkflow: promptedScheduleEvery,
		worker.Chores:               promptedScheduleEvery,
		worker.Sweep:                sweepEvery,
	} {
		err := a.waitForEngine(ctx, func() error {
			return worker.Schedule(ctx, clients.sweeps, name, every, time.Now())
		})
		if err != nil {
			return err
		}
	}

	return nil
}

// workerJobs returns the periodic jobs that run beside the workers: they send messages, queue digests and
// trigger housekeeping.
func (c *services) workerJobs(sweeps client.Client) []jobs.Job {
	messages := &worker.Prompter{
		Client: sweeps,
		Name:   background.MessagesWorkflow,
		Former: notifyEvery,
		Rarely: promptedScheduleEvery,
	}

	messages.Due = func(ctx context.Context) (bool, error) {
		f, err := c.fanOut(ctx)
		return f.More || f.Due, err
	}
	messages.Fallback = func(ctx context.Context) error { // operators must hear that the engine is down
		_, err := c.notifier.SendDeliveries(ctx)
		return err
	}

	chores := &worker.Prompter{
		Client: sweeps,
		Name:   worker.Chores,
		Former: sweepEvery,
		Rarely: promptedScheduleEvery,
		Due:    newHousekeepingCheck(c.store, c.caseClock),
	}
	return []jobs.Job{
		{Name: "messages", Title: "发送提醒", Every: notifyEvery, Run: messages.Prompt},
		// apart, so that a long run delays no other message
		{Name: "digests", Title: "每日、每周汇总", Every: notifyEvery, Run: c.queueDigests},
		{Name: "duties", Title: "提醒待办以外的工作", Every: time.Minute, Run: c.remindOfDuties},
		{Name: "housekeeping", Title: "例行事务", Every: notifyEvery, Run: chores.Prompt},
	}
}

// caseActivities returns the values whose methods are the activities of cases: the core's, and those of the modules.
func (a *App) caseActivities(c *services) []any {
	s := c.store
	all := []any{
		&activities.Activities{Recorder: s, Directory: s, Calendars: s, Lists: s, Parties: c.cases, Connections: s},
		&activities.Family{Opener: c.cases, Winners: c.cases.Winners},
		&activities.Calls{Caller: c.caller},
	}
	for _, m := range c.modules {
		all = append(all, m.Activities...)
	}
	return all
}

func (c *services) housekeepingActivities(eng *engine.Engine) *activities.Housekeeping {
	s, k := c.store, c.caseClock
	return &activities.Housekeeping{
		Commands:      s,
		Engine:        eng,
		Leftovers:     s,
		Opinions:      s,
		Now:           k.engineNow,
		Scheduled:     c.newScheduler().Run,
		TermReminders: c.feature(catalog.Elections).Remind,
		PollReminders: c.feature(catalog.Polls).Remind,
	}
}

// Pollers is how many workflow tasks of cases a worker polls for at once. With few, thousands of deadlines on one
// morning build a backlog: a task not taken within five seconds is replayed on another worker, and users' actions wait
// behind it. With enough, timers wait instead.
const Pollers = 32

// promptedScheduleEvery is the interval of the schedules that a worker.Prompter triggers when they have work.
const promptedScheduleEvery = 10 * time.Minute

// newHousekeepingCheck returns a function that reports whether housekeeping is due: a command has been pending for over
// notifyEvery, a batch is running, or the hour has changed in case time since the function's last call. The schedule's
// own interval is in real time, which a demo's clock skips.
func newHousekeepingCheck(s *stores.Store, k *clock) func(context.Context) (bool, error) {
	hour := k.Now().Truncate(time.Hour)
	return func(ctx context.Context) (bool, error) {
		before := hour
		hour = k.Now().Truncate(time.Hour)
		n, oldest, err := s.CommandBacklog(ctx)
		if err != nil {
			return false, err
		}
		if !hour.Equal(before) || (n > 0 && time.Since(oldest) > notifyEvery) {
			return true, nil
		}
		batches, err := s.RunningBatches(ctx)
		return len(batches) > 0, err
	}
}

// activateWorkerVersion routes the work of both Temporal namespaces to this program version if the version is new to
// the engine. If the work stays with another version, it logs a warning. It does nothing without worker versioning.
func (a *App) activateWorkerVersion(ctx context.Context, cfg config.Config, c clients) error {
	if cfg.WorkerVersion() == "" {
		return nil
	}

	for namespace, c := range map[string]client.Client{
		cfg.TemporalNamespace:                         c.cases,
		config.SweepsNamespace(cfg.TemporalNamespace): c.sweeps,
	} {
		var current bool
		err := a.waitForEngine(ctx, func() (err error) {
			current, err = activateInTime(ctx, c, namespace)
			return err
		})
		if err != nil {
			return fmt.Errorf("GONGZHI_WORKER_VERSIONS：%w", err)
		}
		if !current {
			a.log.WarnContext(ctx, "another version has the work; gongzhi-worker take-over gives it to this one",
				"version", config.Version())
		}
	}

	return nil
}

// activateInTime is one attempt to activate this program version in a namespace. If the engine is too slow for it,
// the error is one after which waitForEngine tries again.
func activateInTime(ctx context.Context, c client.Client, namespace string) (current bool, err error) {
	attempt, cancel := context.WithTimeout(ctx, 2*namespaceLimit)
	defer cancel()

	current, err = worker.ActivateIfNew(attempt, c, namespace, config.Version())
	if errors.Is(err, context.DeadlineExceeded) {
		return false, serviceerror.NewDeadlineExceeded(err.Error())
	}
	return current, err
}

// TakeOver routes all work to the workers of this program version.
func TakeOver(ctx context.Context, cfg config.Config) error {
	a := &App{log: slog.Default()}
	for _, namespace := range []string{cfg.TemporalNamespace, config.SweepsNamespace(cfg.TemporalNamespace)} {
		c, err := a.dial(ctx, cfg, namespace)
		if err != nil {
			return errors.Join(err, a.Close())
		}
		if err := worker.TakeOver(ctx, c, cfg.WorkerVersion()); err != nil {
			return errors.Join(err, a.Close())
		}
	}
	return a.Close()
}

func (c *services) newScheduler() scheduled.Scheduler {
	return scheduled.Scheduler{
		Access:    c.access,
		Cases:     c.cases,
		Reader:    c.reader,
		Store:     c.store,
		Catalog:   c.catalog,
		FormReads: c.intakeReads,
		Clock:     c.clock,
	}
}
