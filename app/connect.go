package app

import (
	"context"

	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/client"

	"gongzhi/internal/engine"
	"gongzhi/store/stores"
)

// newEngine returns the sender of commands.
func newEngine(ctx context.Context, cfg Config, cases client.Client, s *stores.Store) (*engine.Engine, error) {
	eng := engine.New(cases, s)
	if cfg.TemporalSearch != "yes" {
		return eng, nil
	}
	return eng, eng.Search(ctx, cfg.TemporalNamespace)
}

// connect dials the engine of the cases, and refuses a payload key that cannot read them.
func (a *App) connect(ctx context.Context, cfg Config) (client.Client, *engine.Inspector, error) {
	cases, err := a.dial(cfg, cfg.TemporalNamespace)
	if err != nil {
		return nil, nil, err
	}
	if err := hasNamespace(ctx, cases, cfg.TemporalNamespace); err != nil {
		return nil, nil, err
	}
	data, _, err := converters(cfg.PayloadKey)
	if err != nil {
		return nil, nil, err
	}
	machine := engine.NewInspector(cases, cfg.TemporalNamespace).Decoding(data)
	sample := machine.AnyInput
	_, bound, err := a.Store.Setting(ctx, engineSetting)
	if err != nil {
		return nil, nil, err
	}
	if bound { // every key that has written since has left its fingerprint
		sample = func(context.Context) (*commonpb.Payload, error) { return nil, nil }
	}
	return cases, machine, checkPayloadKey(ctx, cfg.PayloadKey, a.Store, sample)
}
