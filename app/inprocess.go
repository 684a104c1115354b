package app

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"time"

	"go.temporal.io/sdk/client"

	"gongzhi/internal/engine"
	"gongzhi/server"
)

// SkippedTime is a clock that its owner moves.
type SkippedTime interface {
	// CaseNow is the time of cases.
	CaseNow() time.Time
	// EngineNow is the time of sessions, caches and retries.
	EngineNow() time.Time
}

// InProcess is the program without listener, workers and background work. Whoever holds it sends the requests, runs the workflows with
// their activities, and moves the time: the simulator does.
type InProcess struct {
	*App
	Handler http.Handler
	// Activities are the values whose methods are the activities of cases and of housekeeping.
	Activities []any
	// Reseat is what every sweep does first: open tasks follow the posts and parties of today.
	Reseat func(context.Context) error
}

// NewInProcess joins the same packages as New does, on a Temporal client and a clock of the caller's.
func NewInProcess(ctx context.Context, cfg Config, c client.Client, t SkippedTime, log *slog.Logger) (_ *InProcess, err error) {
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
	eng := engine.New(c, s)
	k := &clock{store: s, tell: eng.Tell, skipped: t}
	v, err := a.votes(ctx, cfg, s, k)
	if err != nil {
		return nil, err
	}
	m := repairer{engine.NewMachine(c, cfg.TemporalNamespace), s, eng.Tell}
	o, err := a.caseOptions(cfg, eng, v, m)
	if err != nil {
		return nil, err
	}
	acts, err := a.caseActivities(o, s, v)
	if err != nil {
		return nil, err
	}
	batches, err := batcher(o, s, c)
	if err != nil {
		return nil, err
	}
	operations := server.Operations{Incidents: s, Views: s, Sweeper: engine.NewSweeper(c, "", ""), Proposals: s, Machine: m, Batches: s,
		Starter: starter(c), Version: Version(), Vitals: vitals{s, k, m.Machine, m.Machine}}
	api, err := a.api(ctx, cfg, Parts{Server: true}, o, operations, v)
	if err != nil {
		return nil, err
	}
	a.onClose("live streams", func(context.Context) error { api.Close(); return nil })
	return &InProcess{App: a, Handler: api.Handler(), Reseat: server.NewSeater(o).Reseat, Activities: append(acts, housekeeping(s, eng, k), batches)}, nil
}
