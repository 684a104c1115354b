package app

import (
	"context"

	"gongzhi/activities"
	"gongzhi/internal/engine"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server"
	"gongzhi/store"
)

// family lets cases open others, by the rules by which people do.
func (a *App) family(cfg Config, s *store.Store, k *clock, eng *engine.Engine) (*activities.Family, error) {
	f, err := server.NewFiler(server.Options{
		Reader: reads{s.Reader(), k}, Commands: people{s, k, a.kinds}, Engine: eng, Catalog: a.kinds.all, Intakes: a.kinds.intakes(judging(cfg, s.Reader())),
		Definitions: s, FormReads: judging(cfg, s.Reader()), Now: k.engineNow, Clock: k.Mapping,
	})
	return &activities.Family{Opener: f}, err
}

// tellParent tells the case that waits for one which has ended without its workflow, as the workflow would have done.
func (m repairer) tellParent(ctx context.Context, c record.Case, o procedure.Outcome) error {
	if c.Parent == "" {
		return nil
	}
	return m.tell(ctx, []string{c.Parent}, procedure.FamilySignal, procedure.FamilyNews{Case: c.Number, Outcome: o})
}

// tellChildren ends those that end with it.
func (m repairer) tellChildren(ctx context.Context, number string, o procedure.Outcome) error {
	ending, err := m.store.ChildrenEndingWith(ctx, number)
	if err != nil {
		return err
	}
	return m.tell(ctx, ending, procedure.FamilySignal, procedure.FamilyNews{Case: number, Outcome: o})
}
