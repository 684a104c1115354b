package app

import (
	"context"
	"time"

	platformclock "gongzhi/internal/clock"
	"gongzhi/internal/engine"
	"gongzhi/internal/store/stores"
	"gongzhi/server/opsapi"
	"gongzhi/worker"
)

// vitals implements opsapi.Vitals: the figures of the queues, the database and the engine on the health page.
type vitals struct {
	store         *stores.Store
	clock         *clock
	cases, sweeps *engine.Inspector
	writes        *writeProbe
}

// Queues describes the two task queues: cases and housekeeping.
func (vitals) Queues() []opsapi.Queue {
	return []opsapi.Queue{
		{Name: engine.TaskQueue, Title: "办件", Stops: "办件暂停流转，新提交的操作已保存，待程序恢复后继续办理", HasDetector: true},
		{Name: worker.Sweeps, Title: "例行", Stops: "提醒发送、批量处置和未确认操作的重发均已暂停"},
	}
}

// QueueStats returns the backlog and the pollers for each task type of a queue.
func (v vitals) QueueStats(ctx context.Context, queue string) ([]opsapi.Lane, error) {
	insp := v.cases
	if queue == worker.Sweeps {
		insp = v.sweeps
	}

	known, err := insp.QueueStats(ctx, queue)
	lanes := make([]opsapi.Lane, len(known))
	for i, l := range known {
		lanes[i] = opsapi.Lane{
			Kind:     l.Kind,
			Backlog:  l.Backlog,
			Oldest:   l.Oldest,
			Added:    float64(l.Added),
			Taken:    float64(l.Taken),
			Versions: l.Versions,
		}
		for _, p := range l.Pollers {
			lanes[i].Pollers = append(lanes[i].Pollers, opsapi.Poller(p))
		}
	}

	return lanes, err
}

// Database returns the database's latency, size and connections, and the backlog of commands and messages.
func (v vitals) Database(ctx context.Context) (opsapi.DatabaseFigures, error) {
	var f opsapi.DatabaseFigures
	asked := time.Now()
	if err := v.store.Ping(ctx); err != nil {
		return f, err
	}

	f.TookMS = time.Since(asked).Milliseconds()
	d, err := v.store.Vitals(ctx)
	if err != nil {
		return f, err
	}

	f.Unwritable = v.writes.whyUnwritable()
	f.Kind = d.Kind
	f.Version = d.Version
	f.Size = d.Size
	f.InUse = d.InUse
	f.Limit = d.Limit
	f.Clients = d.Clients
	f.MaxClients = d.MaxClients
	if f.OpenCases, err = v.store.CountOpen(ctx); err != nil {
		return f, err
	}

	var stored time.Time
	if f.Pending, stored, err = v.store.CommandBacklog(ctx); err != nil {
		return f, err
	}
	now := time.Now()
	f.Lag = int64(secondsSince(now, stored))
	var oldest *time.Time
	if f.Outbox, oldest, err = v.store.OutboxBacklog(ctx); err == nil && oldest != nil {
		f.OutboxLag = int64(platformclock.EngineTimeSince(v.clock.Mapping(), now, *oldest).Seconds())
	}

	return f, err
}

// Engine returns the engine's version and latency, and how long it retains histories.
func (v vitals) Engine(ctx context.Context) (opsapi.EngineFigures, error) {
	f := opsapi.EngineFigures{Namespace: v.cases.Namespace()}
	asked := time.Now()
	var err error
	if f.Version, err = v.cases.Version(ctx); err != nil {
		return f, err
	}
	f.TookMS = time.Since(asked).Milliseconds()
	kept, err := v.cases.Retention(ctx)
	f.Retention = int64(kept.Seconds())
	return f, err
}
