package app

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"go.temporal.io/sdk/client"

	"gongzhi/activities"
	"gongzhi/internal/access"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/calls"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	platformclock "gongzhi/internal/clock"
	"gongzhi/internal/engine"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/telemetry"
	"gongzhi/internal/workplace"
	"gongzhi/server"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/notifyapi"
	"gongzhi/server/opsapi"
	"gongzhi/server/rest"
	"gongzhi/worker"
	"gongzhi/workflows/background"
)

// services holds the dependencies of the modules and, once assemble has run, the modules.
type services struct {
	notifier   *activities.Notifier // nil in a program without a worker
	lastDigest digestDay
	cfg        config.Config
	demo       *Demo
	log        *slog.Logger
	clock      platformclock.Clock
	proxies    rest.Proxies
	site       rest.Site

	store     *stores.Store
	reader    storeReader
	writer    storeWriter
	sessions  auth.Sessions
	caseClock *clock
	periods   personal.Periods
	engine    cases.Engine
	signal    signalFunc

	kinds       procedureSet
	intakes     map[procedure.Kind]hook.Intake
	intakeReads *intakeReader
	forecaster  forecaster
	notifying   notifyapi.Notifying
	workplace   *workplace.Link // nil without an app in 企业微信 or 钉钉
	allowed     channel.Allowed // the hosts of outgoing requests
	caller      *calls.Caller
	repairer    repair.Repairer
	starter     *engine.Batches

	// Only a program that serves HTTP has these.
	console         http.Handler // optional
	blobs           blobStore
	sso             auth.IdentityProvider
	sweeper         opsapi.Sweeper
	vitals          opsapi.Vitals
	storage         opsapi.Storage
	temporalConsole func(workflow, run string) string
	unnamedProxy    rest.UnnamedProxy
	cheapHashes     bool // passwords are hashed at minimal cost, in a simulation

	erasing        sync.Mutex // held by eraseExpired, and guards filesEncrypted
	filesEncrypted bool       // the current key has encrypted all stored files

	access      *access.Directory
	cases       *cases.Service
	corrections *corrections.Service
	auth        *auth.Service
	ops         *opsapi.Service
	features    []module.Module
	missing     map[procedure.Kind]bool // procedures whose feature the program lacks
	modules     []module.Module         // the modules of the core and of the features
}

type blobStore interface {
	cases.Blobs
	Delete(ctx context.Context, key string) error
	EncryptAll(ctx context.Context) error
}

// newServices builds the dependencies that server and worker share, but no modules. sweeps is the client of the
// housekeeping namespace.
func (a *App) newServices(
	cfg config.Config, demo *Demo, eng *engine.Engine, sweeps client.Client, k *clock, m repair.Repairer,
) (_ *services, err error) {
	s := a.Store
	c := &services{
		cfg:         cfg,
		demo:        demo,
		log:         telemetry.RequestLogger(a.log),
		clock:       platformclock.Clock{Engine: k.engineNow, Mapping: k.Mapping, Wall: time.Now},
		store:       s,
		reader:      storeReader{s.Reader(), k},
		writer:      storeWriter{Store: s, clock: k, kinds: a.kinds},
		sessions:    s.Sessions(),
		caseClock:   k,
		engine:      eng,
		signal:      eng.Tell,
		kinds:       a.kinds,
		intakeReads: newIntakeReader(cfg, s.Reader()),
		forecaster:  a.newForecaster(s, k),
		repairer:    m,
		starter:     engine.NewBatches(sweeps, worker.Sweeps, background.BatchWorkflow, background.BatchGo),
	}
	if c.notifying, err = c.newNotifying(); err != nil {
		return nil, err
	}

	if c.allowed, err = cfg.AllowedHosts(); err != nil {
		return nil, err
	}
	c.caller = calls.New(s, c.allowed, time.Now)
	if err := c.linkWorkplace(); err != nil {
		return nil, err
	}
	if c.periods, err = cfg.Periods(); err != nil {
		return nil, err
	}

	c.intakes = a.kinds.intakes(c.intakeReads)
	c.repairer.Recovery = c.newRecovery(eng)
	return c, nil
}

// addServerDeps sets in c what only a server needs: the file store and its monitoring, the trusted proxies, the
// site (also a.Base), the identity provider and the address of Temporal's console. A file store that fails its
// probe is only logged.
func (a *App) addServerDeps(ctx context.Context, c *services) error {
	bucket, err := filestore.Open(ctx, c.cfg.BlobURL, c.cfg.Proxy)
	if err != nil {
		return fmt.Errorf("附件存储：%w", doctor.ExplainAddress(c.cfg, err, "GONGZHI_BLOB_URL", c.cfg.BlobURL))
	}

	a.onClose("files", func(context.Context) error { return bucket.Close() })
	if err := filestore.Probe(ctx, bucket); err != nil { // all else works without it
		a.log.ErrorContext(ctx, "files cannot be kept at GONGZHI_BLOB_URL", "error", err)
	}
	c.blobs = servedBlobs{filestore.Blobs{Bucket: bucket, Secrets: c.cfg.Secrets}}
	if c.filesEncrypted, err = c.hasAlwaysHadOneFileKey(ctx); err != nil {
		return err
	}
	if err := a.watchStorage(ctx, c, bucket); err != nil {
		return err
	}
	if c.proxies, err = c.cfg.Proxies(); err != nil {
		return err
	}
	if c.site, err = c.cfg.Site(); err != nil {
		return err
	}

	c.site.Training = c.demo != nil
	a.Base = c.site.Base
	provider, err := c.cfg.IdentityProvider()
	if err != nil {
		return err
	}

	if provider != nil {
		c.sso = provider
	}
	c.temporalConsole, err = c.cfg.Console()
	return err
}

func (a *App) newAPIServer(c *services) (*server.Server, error) {
	o := server.Options{
		Modules:      c.modules,
		Access:       c.access,
		Auth:         c.auth,
		Cases:        c.cases,
		Reader:       c.reader,
		News:         c.store,
		Audit:        c.store,
		Idempotency:  c.store,
		Clock:        c.clock,
		Proxies:      c.proxies,
		UnnamedProxy: &c.unnamedProxy,
		Site:         c.site,
		Console:      c.console,
		Logger:       c.log,
		Traces:       a.instruments.traces,
		Measure:      a.instruments.requestObserver(),
		Suspect:      c.store.Suspect,
		SaveMemory:   paceGCForTable,
		Impairment:   a.impairment,
	}
	if c.demo != nil {
		o.DemoClock, o.DemoFaults = demoClock{c}, a.faults
	}
	return server.New(o)
}
