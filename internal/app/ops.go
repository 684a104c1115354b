package app

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"go.temporal.io/sdk/client"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/engine"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/worker"
)

// This file assembles the sweep: the periodic run of all the checks ("detectors") that look for stuck work and report
// it to operators as incidents.

// newSweep returns a sweep with the detectors of the core and of all modules.
func (a *App) newSweep(c *services) *ops.Sweep {
	s, k := c.store, c.caseClock
	r := s.Reader()
	var shown ops.Displays = r
	if a.faults != nil {
		shown = a.faults.Displays(r)
	}

	all := coreDetectors(s, k, c.repairer, shown, a.kinds)
	all = append(all, ops.TimingDetector{
		Record:    r,
		Timers:    c.repairer,
		Namespace: config.SweepsNamespace(c.cfg.TemporalNamespace),
		Engine:    time.Now,
		LateSince: new(atomic.Int64),
	})
	deliveries := failedDeliveries{Reader: r, channels: c.notifying.Channels, now: time.Now}
	all = append(all, ops.UndeliveredDetector{Deliveries: deliveries})
	for _, m := range c.modules {
		all = append(all, m.Detectors...)
	}
	if a.faults != nil {
		all = a.faults.Detectors(all)
	}

	return &ops.Sweep{
		Detectors: all,
		Store:     s,
		Now:       func(context.Context) (time.Time, error) { return k.Now(), nil },
		Watch:     time.Now,
		Logger:    a.log,
		Duties:    c.cases.Duties().NextBatch,
		Suspect:   s.Suspect,
	}
}

// setUpFallbackSweep builds the server's fallbackSweep, which is closed with the program. The caller starts its job.
func (a *App) setUpFallbackSweep(c *services, sweeps client.Client) *fallbackSweep {
	// the modules, which add detectors, are built later
	sweep := sync.OnceValue(func() *ops.Sweep { return a.newSweep(c) })
	run := func(ctx context.Context) error { return sweep().Run(ctx) }
	l := newFallbackSweep(engine.NewSweeper(sweeps, worker.Sweeps, worker.Sweep), run, c.store.Runs, a.log)
	l.ping = c.repairer.Ping
	a.onClose("fallbackSweep", func(context.Context) error { l.cancelAndWait(); return nil })
	return l
}

func coreDetectors(s *stores.Store, k *clock, m repair.Repairer, shown ops.Displays, own procedureSet) []ops.Detector {
	r := s.Reader()
	queues := func(ctx context.Context) ([]record.Queue, error) {
		q, err := m.Queue(ctx, engine.TaskQueue, "办件")
		return []record.Queue{q}, err
	}
	return []ops.Detector{
		ops.Unreachable{Ping: m.Ping},
		ops.ReportedDetector{Of: ops.Storage, Settings: s, Engine: time.Now},
		ops.ReportedDetector{Of: ops.Component, Settings: s, Engine: time.Now},
		ops.BackgroundDetector{Faults: s, Engine: time.Now},
		ops.UnreadableDetector{Cases: s, Last: new(atomic.Value)},
		ops.Failing{Inspector: m, Titles: r},
		ops.Deserted{Queues: queues, Engine: time.Now},
		ops.Differing{
			Inspector:   m,
			Record:      r,
			Titles:      r,
			Case:        k.fromEngine,
			Unconfirmed: unconfirmedFilings(r),
			Awaited:     r.IsFilingPending,
			Compare:     m.Recovery.Compare,
			Examine:     m.Recovery.Examine,
			LastChanged: r.LastChanged,
			Unfinished:  new(atomic.Pointer[ops.Comparison]),
		},
		ops.Repeating{Faults: s, Inspector: m, Titles: r, Engine: time.Now, Case: k.fromEngine},
		ops.OversizedDetector{Inspector: m, Record: r, Titles: r, Next: new(atomic.Pointer[string])},
		ops.UnmannedDetector{Tasks: r},
		ops.ChildDetector{Tasks: r},
		ops.UnlistedDetector{Cases: r},
		ops.LapsingDetector{Cases: r},
		ops.ClockDetector{Displays: shown, Procedures: own.all},
		ops.OverdueDetector{Items: r, Stages: own.findStage},
		ops.SilentDetector{Items: r},
		ops.CirclingDetector{Cases: r, Stages: own.findStage},
	}
}

// unconfirmedFilings returns a function that lists the filings which the engine has not confirmed within sweepEvery.
// That function looks only at the first maxUnconfirmed pending commands.
func unconfirmedFilings(r *stores.Reader) func(context.Context) ([]record.Opened, error) {
	return func(ctx context.Context) ([]record.Opened, error) {
		pending, err := r.PendingCommands(ctx, time.Now().Add(-sweepEvery), maxUnconfirmed)
		var list []record.Opened
		for _, c := range pending {
			if c.Filing != nil {
				list = append(list, record.Opened{Case: c.Case, Since: c.Stored})
			}
		}
		return list, each.IgnoreBadItems(err) // the relay reports them
	}
}

// maxUnconfirmed bounds how many waiting commands one sweep looks at.
const maxUnconfirmed = 500
