package app

import (
	"context"
	"time"

	"go.temporal.io/sdk/client"

	"gongzhi/internal/engine"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/store"
	"gongzhi/worker"
)

// sweep joins the detectors of standstill with the store.
func (a *App) sweep(s *store.Store, k *clock, m repairer) *ops.Sweep {
	r := s.Reader()
	var shown ops.Displays = r
	if a.faults != nil {
		shown = a.faults.Displays(r)
	}
	all := detectors(s, k, m, shown, a.kinds)
	if a.faults != nil {
		all = a.faults.Detectors(all)
	}
	return &ops.Sweep{
		Detectors: all, Keeper: s, Now: func(context.Context) (time.Time, error) { return k.Now(), nil }, Watch: time.Now, Logger: a.log,
	}
}

// fallbackSweep lets the server run the detectors where no worker does, once it is started.
func (a *App) fallbackSweep(s *store.Store, k *clock, m repairer, sweeps client.Client) *fallbackSweep {
	l := newFallbackSweep(engine.NewSweeper(sweeps, worker.Sweeps, worker.Sweep), a.sweep(s, k, m).Run, s.Runs, a.log)
	l.ping = m.Ping
	a.onClose("fallbackSweep", func(context.Context) error { l.close(); return nil })
	return l
}

// detectors are all detectors there are, each with what it reads.
func detectors(s *store.Store, k *clock, m repairer, shown ops.Displays, own kinds) []ops.Detector {
	r := s.Reader()
	queues := func(ctx context.Context) ([]record.Queue, error) {
		q, err := m.Queue(ctx, engine.TaskQueue, "办件")
		return []record.Queue{q}, err
	}
	return []ops.Detector{
		ops.Unreachable{Ping: m.Ping},
		ops.Failing{Machine: m, Titles: r},
		ops.Deserted{Queues: queues, Engine: time.Now},
		ops.Differing{Machine: m, Record: r, Titles: r, Case: k.sinceEngine, Unconfirmed: unconfirmed(r), Awaited: r.Awaited},
		ops.Repeating{Faults: s, Machine: m, Titles: r, Engine: time.Now, Case: k.sinceEngine},
		ops.UnmannedDetector{Tasks: r},
		ops.ChildDetector{Tasks: r},
		ops.ClockDetector{Displays: shown, Procedures: own.all},
		ops.LostDetector{Votes: r},
		ops.OverdueDetector{Tasks: r, Stages: own.stage},
		ops.SilentDetector{Waits: r},
		ops.CirclingDetector{Cases: r, Stages: own.stage},
		ops.UndeliveredDetector{Deliveries: failures{r}},
	}
}

// unconfirmed are the cases whose applications have been sent in vain for a while.
func unconfirmed(r *store.Reader) func(context.Context) ([]record.Opened, error) {
	return func(ctx context.Context) ([]record.Opened, error) {
		pending, err := r.PendingCommands(ctx, time.Now().Add(-sweepEvery), maxUnconfirmed)
		var list []record.Opened
		for _, c := range pending {
			if c.Filing != nil {
				list = append(list, record.Opened{Case: c.Case, Since: c.Stored})
			}
		}
		return list, err
	}
}

// maxUnconfirmed bounds how many waiting commands one sweep looks at; the oldest come first.
const maxUnconfirmed = 500
