// Package app wires the packages into a program: it reads the settings, opens the database and the engine, and builds
// the modules listed in modules.go. Commands and tests both start it with New.
package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"time"

	"go.opentelemetry.io/otel/trace"

	"gongzhi/internal/app/faults"
	"gongzhi/internal/app/installation/binding"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/engine"
	"gongzhi/internal/jobs"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/server"
)

// Parts selects the components of a program.
type Parts struct {
	Server bool // API and console
	Worker bool // cases and housekeeping
	// Console returns the handler of the console, such as web.Handler. Without it a server has no console.
	Console func(rebase func(page []byte) []byte) http.Handler
	Demo    *Demo
	Logger  *slog.Logger
	// Traces receives the spans of the program. If it is nil, the environment configures tracing.
	Traces trace.TracerProvider
	// Procedures are added to those of the catalogue.
	Procedures []Procedure
	// CheckEngine is optional. The start calls it when the engine answers too late, and stops waiting if it
	// returns an error.
	CheckEngine func() error
}

// Demo gives a program virtual time. A production program refuses its database. The demonstration also has a district
// with known passwords; a training district sets only Now and Speed.
type Demo struct {
	Now      time.Time // where virtual time begins
	Speed    int64
	Password string
	Busy     func() bool // reports whether the cases of past months are still being created; optional
	// Seed fills an empty database.
	Seed func(ctx context.Context, s *stores.Store) error
}

// App is a running program.
type App struct {
	Addr    string // the address of the API, once it listens
	Base    string // the base path of the site, or ""
	Metrics string // the address of the metrics listener, or ""
	Store   *stores.Store
	// Founding is the text to print while there is no administrator: it has the one-time address at which the
	// first is created.
	Founding string

	kinds       procedureSet
	instruments instruments
	log         *slog.Logger
	jobs        jobs.Runner
	writes      writeProbe
	stalls      stallProbe
	resources   []resource
	failed      chan error
	checkEngine func() error   // see Parts.CheckEngine
	faults      *faults.Faults // nil except in a demonstration
}

type resource struct {
	name  string
	close func(context.Context) error
}

// onClose registers f to be called by Close; name identifies the resource in the error.
func (a *App) onClose(name string, f func(context.Context) error) {
	a.resources = append(a.resources, resource{name, f})
}

// New builds and starts a program. When it fails, nothing is left running.
func New(ctx context.Context, cfg config.Config, p Parts) (*App, error) {
	if err := doctor.CheckSettings(cfg, p.Server, p.Worker); err != nil {
		return nil, err
	}
	p.Logger = cmp.Or(p.Logger, slog.Default())
	a := &App{kinds: procedureSet{own: p.Procedures}, failed: make(chan error, 1), checkEngine: p.CheckEngine}
	if err := a.start(ctx, cfg, p); err != nil {
		return nil, errors.Join(err, a.Close())
	}
	return a, nil
}

// start opens the database and the engine and builds the modules. It then starts the workers, jobs and
// listeners that parts selects.
func (a *App) start(ctx context.Context, cfg config.Config, parts Parts) error {
	if err := a.setUpTelemetry(ctx, cfg, parts); err != nil {
		return err
	}
	a.jobs = jobs.Runner{Log: a.log, Now: time.Now}
	a.log.InfoContext(ctx, "starting", "version", config.Version())

	store, err := a.openStore(ctx, cfg)
	if err != nil {
		return err
	}
	if cfg.Secrets, err = keyring.OpenSecrets(ctx, cfg.Keys(), store); err != nil {
		return err
	}
	a.startJobs(jobs.Job{
		Name:  "definitions",
		Title: "读取新发布的事项",
		Every: reloadDefinitionsEvery,
		Run:   store.ReloadPublished,
	})

	cases, machine, err := a.connect(ctx, cfg)
	if err != nil {
		return err
	}
	if err := a.waitForEngine(ctx, func() error { return binding.Bind(ctx, cfg, store, machine) }); err != nil {
		return err
	}
	a.watchEngine(cfg, store, machine)
	a.watchRestores(ctx, store)
	a.startJobs(a.writes.job(store))

	eng, err := newEngine(ctx, cfg, cases, store)
	if err != nil {
		return err
	}
	caseClock := &clock{mapping: procedure.RealClock(), store: store, signal: eng.Tell}
	if err := setUpDemoOrRefuseIt(ctx, parts.Demo, store, caseClock); err != nil {
		return err
	}
	if parts.Server {
		a.startJobs(calendarJob(store, caseClock.signal))
	}

	sweeps, err := a.dial(ctx, cfg, config.SweepsNamespace(cfg.TemporalNamespace))
	if err != nil {
		return err
	}
	repairer := repair.Repairer{Inspector: machine, Store: store, Tell: eng.Tell}
	if err := repairer.SkipLostNumbers(ctx, parts.Demo != nil); err != nil {
		a.log.WarnContext(ctx, "the engine's numbers were not compared with the record's", "error", err)
	}

	built, err := a.newServices(cfg, parts.Demo, eng, sweeps, caseClock, repairer)
	if err != nil {
		return err
	}
	pool := &workers{}
	if parts.Demo != nil {
		a.faults = faults.New(plant{pool, cases})
	}

	var fallback *fallbackSweep
	if parts.Server {
		if err := a.addServerDeps(ctx, built); err != nil {
			return err
		}
		built.vitals = vitals{
			store:  store,
			clock:  caseClock,
			cases:  repairer.Inspector,
			sweeps: engine.NewInspector(sweeps, config.SweepsNamespace(cfg.TemporalNamespace)),
			writes: &a.writes,
		}
		fallback = a.setUpFallbackSweep(built, sweeps)
		built.sweeper = fallback
		if parts.Console != nil {
			built.console = parts.Console(built.site.Adapt)
		}
	}

	if err := a.startModules(ctx, built, features); err != nil {
		return err
	}
	if parts.Worker {
		if err := a.startWorkers(ctx, built, clients{cases, sweeps}, pool, eng); err != nil {
			return err
		}
	}

	reporter := &jobReporter{runner: &a.jobs, faults: store, process: processName(cfg, parts)}
	a.startJobs(reporter.job())
	if err := a.serveMetrics(cfg, parts, store, clients{cases, sweeps}, caseClock); err != nil || !parts.Server {
		return err
	}

	return a.startServer(ctx, cfg, store, built, fallback)
}

// setUpDemoOrRefuseIt seeds a demo and gives the clock its virtual time. Without a demo, it refuses a demo's database.
func setUpDemoOrRefuseIt(ctx context.Context, demo *Demo, s *stores.Store, caseClock *clock) error {
	if demo == nil {
		if _, known, err := s.Setting(ctx, config.DemoClockSetting); err != nil || known {
			return errors.Join(err, errors.New(
				"该数据库为演示数据库（虚拟时间），不得用于正式环境。如需继续演示或培训，请执行 gongzhi up --demo",
			))
		}
		return nil
	}

	if demo.Seed != nil {
		if err := demo.Seed(ctx, s); err != nil {
			return fmt.Errorf("demo: %w", err)
		}
	}
	if err := caseClock.loadOrCreateDemoClock(ctx, demo.Now, demo.Speed); err != nil {
		return fmt.Errorf("demo clock: %w", err)
	}
	return nil
}

// startServer starts the server's jobs, and then its API.
func (a *App) startServer(
	ctx context.Context, cfg config.Config, s *stores.Store, built *services, fallback *fallbackSweep,
) error {
	a.startJobs(fallback.job(), jobs.Job{
		Name:         "retention",
		Title:        "删除到期的个人信息",
		Every:        eraseExpiredEvery,
		AtStart:      true,
		StalledAfter: 6 * time.Hour, // the first run encrypts the stored files
		Run:          built.eraseExpired,
	})
	a.startJobs(jobs.Job{
		Name:    "feed",
		Title:   "生成新事件编号",
		Every:   updateFeedEvery,
		AtStart: true,
		Run:     s.UpdateFeed,
	})
	a.startJobs(a.latenessJob(s))
	a.startJobs(storageJob(built.storage, s, serverName(cfg)))
	a.startJobs(componentsJob(built.ops.ComponentTroubles, s, serverName(cfg)), a.stalls.job(built.ops.Stall))
	for _, module := range built.modules {
		a.startJobs(module.Jobs...)
	}

	api, err := a.newAPIServer(built)
	if err != nil {
		return err
	}
	secret, err := s.PrepareFounding(ctx)
	if err != nil {
		return err
	}
	if err := a.serveAPI(cfg, api); err != nil {
		return err
	}
	a.Founding = describeFounding(secret, a.Addr, a.Base, cfg.PublicURL)
	return nil
}

// openStore opens the database and sets a.Store. It stores the released calendars, loads the definitions that districts
// have published, and brings the index of forms, the registers and the lateness of open cases up to date.
func (a *App) openStore(ctx context.Context, cfg config.Config) (*stores.Store, error) {
	names := slicex.Index(a.kinds.all(), func(c procedure.Procedure) (procedure.Kind, string) { return c.Kind, c.Name })
	s, err := stores.Open(ctx, store.Options{
		URL:       cfg.DatabaseURL,
		Now:       time.Now,
		Kinds:     names,
		Intakes:   a.kinds.intakes(nil),
		Traces:    a.instruments.traces,
		Catalog:   a.kinds.all(),
		KeepAudit: cfg.AuditRetention(),
	})

	_, worded := errors.AsType[*procedure.Error](err)
	if err != nil && !worded && strings.HasPrefix(cfg.DatabaseURL, "postgres") {
		return nil, fmt.Errorf("数据库：%w", doctor.ExplainAddress(cfg, err, "GONGZHI_DATABASE_URL", cfg.DatabaseURL))
	}
	if err != nil {
		return nil, err
	}

	a.Store, a.kinds.store = s, s.Reader()
	a.onClose("database", func(context.Context) error { return s.Close() })
	return s, errors.Join(
		s.AddReleasedYears(ctx),
		each.IgnoreBadItems(s.ReloadPublished(ctx)), // the job "definitions" reports them
		s.IndexForms(ctx),
		s.UpgradeRegisters(ctx),
		s.DeriveOpenLateness(ctx, a.log),
	)
}

// serveAPI listens on the configured address, sets a.Addr and serves api in the background.
func (a *App) serveAPI(cfg config.Config, api *server.Server) error {
	listener, err := listen(cfg.Listen)
	if err != nil {
		return err
	}

	a.Addr = listener.Addr().String()
	srv := &http.Server{
		Handler:           api.Handler(),
		ReadHeaderTimeout: 10 * time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    64 << 10,
		ErrorLog:          slog.NewLogLogger(a.log.Handler(), slog.LevelWarn),
	}

	a.onClose("http", srv.Shutdown)
	a.onClose("live streams", func(context.Context) error { api.Close(); return nil })
	go func() {
		if err := srv.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			a.fail(err)
		}
	}()
	return nil
}

// fail makes Run stop the program and return err. Only the first error is kept.
func (a *App) fail(err error) {
	select {
	case a.failed <- err:
	default:
	}
}

// listen opens a TCP listener. If the address is in use, the error says how to choose another.
func listen(address string) (net.Listener, error) {
	l, err := net.Listen("tcp", address)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return nil, fmt.Errorf("%s 已被其他程序占用，请更换地址：gongzhi up --listen 127.0.0.1:8081，"+
			"make run LISTEN=127.0.0.1:8081，或设置 GONGZHI_LISTEN（listen.busy）", address)
	case err != nil:
		return nil, fmt.Errorf("无法监听 %s：%s", address, doctor.ExplainListen(err, "监听地址").Describe(nil))
	}
	return l, nil
}

// Run waits until the context ends or the program cannot go on, and closes it.
func (a *App) Run(ctx context.Context) error {
	var cause error
	select {
	case <-ctx.Done():
	case cause = <-a.failed:
	}
	return errors.Join(cause, a.Close())
}

// Close releases all resources, the newest first, each within a time limit.
func (a *App) Close() error {
	var errs []error
	for _, r := range slices.Backward(a.resources) {
		ctx, cancel := context.WithTimeout(context.Background(), stopLimit)
		if err := r.close(ctx); err != nil {
			errs = append(errs, fmt.Errorf("close %s: %w", r.name, err))
		}
		cancel()
	}
	a.resources = nil
	return errors.Join(errs...)
}

const (
	stopLimit  = 10 * time.Second // for closing one resource
	sweepEvery = time.Minute
)
