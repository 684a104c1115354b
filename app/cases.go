package app

import (
	"gongzhi/internal/engine"
	"gongzhi/server"
)

// caseOptions are what reads, checks and acts on cases. The API, batches and linked cases are all built from this one value, so that a
// worker judges a request exactly as the server does. The API adds what only HTTP needs; nobody else reads files.
func (a *App) caseOptions(cfg Config, eng *engine.Engine, v *votes, m repairer) (server.Options, error) {
	s, k := v.store, v.clock
	letters, err := notifying(cfg, s)
	if err != nil {
		return server.Options{}, err
	}
	safe, err := v.safe()
	if err != nil {
		return server.Options{}, err
	}
	judges := judging(cfg, s.Reader())
	judges.offers = &safe
	adapter := people{s, k, a.kinds}
	return server.Options{
		Reader: reads{s.Reader(), k}, Commands: adapter, Drafts: s, Files: s, People: adapter, Deeds: s, Lists: s, Engine: eng,
		Polling: v.polling(cfg.PublicURL, eng.Tell), Counting: s, Electorates: s, Retention: s, Terms: s, Registers: s, Indicators: s, Contracts: s,
		Notifying: letters, Operations: server.Operations{Machine: m, Batches: s}, Catalog: a.kinds.all, Intakes: a.kinds.intakes(judges),
		Now: k.engineNow, Clock: k.Mapping, Bidding: safe, Definitions: s, Residents: s, FormReads: judges, Logger: a.log,
	}, nil
}
