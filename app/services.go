package app

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"go.temporal.io/sdk/client"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	platformclock "gongzhi/internal/clock"
	"gongzhi/internal/engine"
	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/module"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server"
	"gongzhi/server/auth"
	"gongzhi/server/notifyapi"
	"gongzhi/server/opsapi"
	"gongzhi/server/rest"
	"gongzhi/store"
	"gongzhi/web"
)

// services is what the modules are built from, and once assemble has run, the modules.
type services struct {
	cfg     Config
	demo    *Demo
	log     *slog.Logger
	clock   platformclock.Clock
	proxies rest.Proxies

	store    *store.Store
	reader   reads
	writer   people
	sessions auth.Sessions
	votes    *votes
	safe     bidding.Safe
	engine   cases.Engine
	tell     teller

	catalog    func() []procedure.Procedure
	intakes    map[procedure.Kind]procedure.Intake
	formReads  flow.Reads
	forecaster forecaster
	notifying  notifyapi.Notifying
	machine    opsapi.Machine
	starter    *engine.Batches

	// Only a program that serves HTTP has these, and the files in safe.
	sso             auth.IdentityProvider
	sweeper         opsapi.Sweeper
	vitals          opsapi.Vitals
	temporalConsole func(workflow, run string) string
	unnamedProxy    rest.UnnamedProxy

	access  *access.Directory
	cases   *cases.Service
	auth    *auth.Service
	ops     *opsapi.Service
	modules []module.Module
}

// services gathers what server and worker both need. sweeps is the client of the housekeeping's namespace.
func (a *App) services(cfg Config, demo *Demo, eng *engine.Engine, sweeps client.Client, v *votes, m repairer) (_ *services, err error) {
	s, k := v.store, v.clock
	c := &services{
		cfg: cfg, demo: demo, log: rest.Logger(a.log), clock: platformclock.Clock{Engine: k.engineNow, Mapping: k.Mapping, Wall: time.Now},
		store: s, reader: reads{s.Reader(), k}, writer: people{s, k, a.kinds}, sessions: s.Sessions(), votes: v, engine: eng, tell: eng.Tell,
		catalog: a.kinds.all, forecaster: a.forecaster(s, k), machine: m, starter: starter(sweeps),
	}
	if c.notifying, err = notifying(cfg, s); err != nil {
		return nil, err
	}
	if c.safe, err = v.safe(); err != nil {
		return nil, err
	}
	judges := judging(cfg, s.Reader())
	judges.offers = &c.safe
	c.intakes, c.formReads = a.kinds.intakes(judges), judges
	return c, nil
}

// forHTTP adds what only a server needs: the file store, the proxies, the identity provider and the address of Temporal's console.
func (a *App) forHTTP(ctx context.Context, c *services) error {
	bucket, err := openBucket(ctx, c.cfg.BlobURL)
	if err != nil {
		return fmt.Errorf("files at %s: %w", c.cfg.BlobURL, err)
	}
	a.onClose("files", func(context.Context) error { return bucket.Close() })
	if err := tryBucket(ctx, bucket); err != nil { // all else works without it
		a.log.ErrorContext(ctx, "files cannot be kept at GONGZHI_BLOB_URL", "error", err)
	}
	c.safe.Blobs = blobs{bucket}
	if c.cfg.TrustedProxies != "" {
		if c.proxies, err = rest.ReadProxies(strings.Split(c.cfg.TrustedProxies, ",")); err != nil {
			return err
		}
	}
	if c.sso, err = c.cfg.identityProvider(); err != nil {
		return err
	}
	c.temporalConsole, err = c.cfg.console()
	return err
}

// api builds the server of the assembled modules, with the console.
func (a *App) api(c *services) (*server.Server, error) {
	o := server.Options{
		Modules: c.modules, Access: c.access, Auth: c.auth, Cases: c.cases, Reader: c.reader, Inbox: c.store, Audit: c.store, Idempotency: c.store,
		Clock: c.clock, Proxies: c.proxies, UnnamedProxy: &c.unnamedProxy, Console: web.Handler(), Logger: c.log,
		Traces: a.instruments.traces, Measure: a.instruments.measure(),
	}
	if c.demo != nil {
		o.DemoClock, o.DemoFaults = c.votes.clock, a.faults
	}
	return server.New(o)
}
