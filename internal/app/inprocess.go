package app

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"time"

	"go.temporal.io/sdk/client"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/engine"
	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/internal/slicex"
	"gongzhi/server/module"
	"gongzhi/workflows/recovery"
)

// SkippedTime is a virtual clock that the caller advances.
type SkippedTime interface {
	// CaseNow is the time of cases.
	CaseNow() time.Time
	// EngineNow is the time of sessions, caches and retries.
	EngineNow() time.Time
}

// InProcess is the program without listener, workers and background work. The caller, such as the simulator, sends
// requests, runs workflows and activities, and advances time.
type InProcess struct {
	*App
	Handler http.Handler
	// Cases is the service behind the handlers and the activities.
	Cases *cases.Service
	// Activities are the values whose methods are the activities of cases and of housekeeping.
	Activities []any
	// Reseat reassigns open tasks to match today's posts and parties, as every sweep does first.
	Reseat func(context.Context) error
	// Detectors are those that a sweep runs.
	Detectors []ops.Detector
	// Duties returns the duties that a sweep watches.
	Duties func(context.Context) (awaited.DutyBatch, error)
	// Remind is what a worker does every few seconds: it queues digests and news of incidents, and delivers
	// all messages in-app.
	Remind func(context.Context) error
	// Jobs are the periodic work of the modules.
	Jobs []jobs.Job
	// Recovery rebuilds cases from their records.
	Recovery *recovery.Service
}

// NewInProcess wires the same packages as New, on the caller's Temporal client and clock. It leaves out the features
// named in without.
func NewInProcess(
	ctx context.Context, cfg config.Config, c client.Client, t SkippedTime, log *slog.Logger, without ...string,
) (_ *InProcess, err error) {
	a := &App{log: log}
	defer func() {
		if err != nil {
			err = errors.Join(err, a.Close())
		}
	}()

	s, err := a.openStore(ctx, cfg)
	if err != nil {
		return nil, err
	}
	if cfg.Secrets, err = keyring.OpenSecrets(ctx, cfg.Keys(), s); err != nil {
		return nil, err
	}

	eng := engine.New(c, s)
	k := &clock{store: s, signal: eng.Tell, skipped: t}
	m := repair.Repairer{Inspector: engine.NewInspector(c, cfg.TemporalNamespace), Store: s, Tell: eng.Tell}
	built, err := a.newServices(cfg, nil, eng, c, k, m)
	if err != nil {
		return nil, err
	}
	if err := a.addServerDeps(ctx, built); err != nil {
		return nil, err
	}

	built.sweeper, built.vitals = engine.NewSweeper(c, "", ""), vitals{
		store:  s,
		clock:  k,
		cases:  m.Inspector,
		sweeps: m.Inspector,
		writes: &a.writes,
	}

	built.cheapHashes = true
	list := slices.DeleteFunc(slices.Clone(features), func(f feature) bool { return slices.Contains(without, f.name) })
	if err := a.startModules(ctx, built, list); err != nil {
		return nil, err
	}

	api, err := a.newAPIServer(built)
	if err != nil {
		return nil, err
	}
	a.onClose("live streams", func(context.Context) error { api.Close(); return nil })
	acts := append(a.caseActivities(built), built.housekeepingActivities(eng), built.batchActivities())

	return &InProcess{
		App:        a,
		Handler:    api.Handler(),
		Cases:      built.cases,
		Reseat:     built.cases.Reseater().Reseat,
		Activities: acts,
		Detectors:  a.newSweep(built).Detectors,
		Duties:     built.cases.Duties().NextBatch,
		Remind:     built.remindInApp,
		Recovery:   built.repairer.Recovery,
		Jobs:       slicex.FlatMap(built.modules, func(m module.Module) []jobs.Job { return m.Jobs }),
	}, nil
}
