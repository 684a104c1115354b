package app

import (
	"context"
	"errors"
	"time"

	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/client"

	"gongzhi/internal/app/installation/binding"
	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/engine"
	"gongzhi/internal/jobs"
	"gongzhi/internal/store/stores"
)

// newEngine returns the client that sends commands to workflows. It enables Temporal's search attributes if
// cfg asks for them.
func newEngine(ctx context.Context, cfg config.Config, cases client.Client, s *stores.Store) (*engine.Engine, error) {
	eng := engine.New(cases, s)
	if cfg.TemporalSearch != "yes" {
		return eng, nil
	}
	return eng, eng.EnableSearch(ctx, cfg.TemporalNamespace)
}

// connect dials the namespace of the cases and returns its client and an inspector. It returns an error if the
// namespace is missing, or if the payload key cannot decrypt the cases.
func (a *App) connect(ctx context.Context, cfg config.Config) (client.Client, *engine.Inspector, error) {
	cases, err := a.dial(ctx, cfg, cfg.TemporalNamespace)
	if err != nil {
		return nil, nil, err
	}
	if err := binding.RequireNamespace(ctx, cases, cfg.TemporalNamespace); err != nil {
		return nil, nil, err
	}

	data, _, err := codec.Converters(cfg.PayloadKeys())
	if err != nil {
		return nil, nil, err
	}
	machine := engine.NewInspector(cases, cfg.TemporalNamespace).WithConverter(data)
	sample := func(ctx context.Context) (*commonpb.Payload, error) { return a.samplePayload(ctx, cfg, machine) }
	return cases, machine, a.waitForEngine(ctx, func() error {
		return keyring.CheckPayloadKey(ctx, cfg.PayloadKey, a.Store, sample)
	})
}

// samplePayload returns a payload that GONGZHI_PAYLOAD_KEY must decrypt, or nil if there is none. Only a database that
// is not yet bound to its engine may have open cases whose key has left no fingerprint.
func (a *App) samplePayload(ctx context.Context, cfg config.Config, insp *engine.Inspector) (*commonpb.Payload, error) {
	if _, bound, err := a.Store.Setting(ctx, binding.EngineSetting); err != nil || bound {
		return nil, err
	}
	if open, err := a.Store.CountOpen(ctx); err != nil || open == 0 {
		return nil, err
	}

	input, err := insp.AnyInput(ctx)
	if err != nil || keyring.CheckDecrypts(cfg.PayloadKeys(), input) == nil {
		return nil, err
	}
	return input, nil
}

// dial connects to a namespace of Temporal. The connection is closed with the program.
func (a *App) dial(ctx context.Context, cfg config.Config, namespace string) (client.Client, error) {
	var c client.Client
	err := a.waitForEngine(ctx, func() (err error) {
		c, err = cfg.Dial(namespace, a.log, a.instruments.addToTemporalClient)
		return err
	})
	if err != nil {
		return nil, err
	}
	a.onClose("temporal client", func(context.Context) error { c.Close(); return nil })
	return c, nil
}

const engineCheckEvery = 10 * time.Second

// watchEngine starts a job that stops the program if its engine was replaced, or its database has moved to another
// engine. Two engines must not run one case.
func (a *App) watchEngine(cfg config.Config, s *stores.Store, insp *engine.Inspector) {
	a.startJobs(jobs.Job{
		Name:  "engine-identity",
		Title: "核对流程引擎",
		Every: engineCheckEvery,
		Run: func(ctx context.Context) error {
			ctx, cancel := context.WithTimeout(ctx, engineCheckEvery)
			defer cancel()
			// 系统健康 reports an unreachable engine
			if _, err := binding.Check(ctx, cfg, s, insp); errors.Is(err, binding.ErrWrongEngine) {
				a.fail(err)
			}
			return nil
		},
	})
}
