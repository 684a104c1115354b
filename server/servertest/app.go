package servertest

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"log/slog"
	"net/http"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	"go.opentelemetry.io/otel/trace"
	"golang.org/x/mod/sumdb/note"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/cases/printing"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/telemetry"
	"gongzhi/server"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/caseapi"
	"gongzhi/server/connections"
	"gongzhi/server/definitions"
	"gongzhi/server/feedback"
	"gongzhi/server/module"
	"gongzhi/server/notifyapi"
	"gongzhi/server/opsapi"
	"gongzhi/server/payments"
	"gongzhi/server/reporting"
	"gongzhi/server/residents"
	"gongzhi/server/rest"
)

// Reader combines the Reader interfaces of the core's modules.
type Reader interface {
	CasesByNumber(ctx context.Context, numbers []string) (map[string]record.Case, error)
	Manned(ctx context.Context, h procedure.Holder, day string) (bool, error)
	Mentioning(ctx context.Context, unit string, kinds ...procedure.Kind) ([]procedure.Filed, error)
	access.Reader
	admin.Reader
	auth.Reader
	caseapi.Reader
	cases.Lists
	cases.People
	cases.Reader
	printing.Templates
	opsapi.Reader
	reporting.Reader
	server.Reader
}

// Config holds the settings that a test may change before its World is built.
type Config struct {
	Features []func(*World) Feature

	// Case and Task are the sample case and its open task.
	Case Case
	Task procedure.Opened
	// Procedures are the built-in procedures besides the sample one.
	Procedures []procedure.Procedure
	Intakes    map[procedure.Kind]hook.Intake
	Groups     map[procedure.Kind]string

	Reader    Reader
	SSO       auth.IdentityProvider
	Rehearser definitions.Rehearser

	Demo       bool
	DemoClock  server.DemoClock
	DemoFaults server.Faults

	PlainHTTP      bool
	PublicURL      string
	Site           rest.Site
	TrustedProxies []string
	Version        string
	Console        http.Handler
	Traces         trace.TracerProvider
	Measure        func(server.Answered)
}

// WithProcedure adds a built-in procedure with its intake.
func WithProcedure(p procedure.Procedure, intake hook.Intake) func(*Config) {
	return func(c *Config) {
		c.Procedures = append(c.Procedures, p)
		c.Intakes[p.Kind] = intake
	}
}

// Feature is the handlers of a feature.
type Feature interface{ Module() module.Module }

// App holds the services of a World. A test may replace a dependency of a service between two
// requests.
type App struct {
	Reader    Reader
	Blobs     BlobStore
	Clock     clock.Clock
	Logger    *slog.Logger
	PublicURL string

	Access   *access.Directory
	Cases    *cases.Service
	Auth     *auth.Service
	CaseAPI  *caseapi.Service
	Admin    *admin.Service
	Ops      *opsapi.Service
	Server   *server.Server
	features []Feature
}

// FeatureOf returns the World's feature of type T, and fails the test if there is none.
func FeatureOf[T Feature](w *World) T {
	w.T.Helper()
	i := slices.IndexFunc(w.App.features, func(f Feature) bool { _, ok := f.(T); return ok })
	require.GreaterOrEqual(w.T, i, 0, "the world lacks this feature")
	return w.App.features[i].(T)
}

func (w *World) assemble(config Config) {
	currentWriter := writer{w.Store, w}
	catalog := func() []procedure.Procedure { return slices.Concat(w.builtIn(config.Procedures), w.Catalog()) }
	proxies, err := rest.ReadProxies(config.TrustedProxies)
	require.NoError(w.T, err)
	running := clock.Clock{Engine: w.engineTime, Mapping: w.caseClock, Wall: time.Now}
	log := telemetry.RequestLogger(slog.New(slog.NewJSONHandler(&lockedWriter{w: w.Log}, nil)))
	app := &App{Reader: config.Reader, Blobs: BlobStore{w}, Clock: running, Logger: log, PublicURL: config.PublicURL}
	w.App = app
	app.Access = &access.Directory{
		Reader:   config.Reader,
		Controls: w.Store,
		Catalog:  catalog,
		Clock:    running,
		Logger:   log,
	}
	app.Cases = &cases.Service{
		Access:      app.Access,
		Reader:      config.Reader,
		People:      config.Reader,
		Lists:       config.Reader,
		Templates:   config.Reader,
		Serials:     currentWriter,
		Reseating:   currentWriter,
		Settings:    currentWriter,
		Commands:    currentWriter,
		Drafts:      currentWriter,
		Files:       currentWriter,
		Blobs:       app.Blobs,
		Inbox:       currentWriter,
		Engine:      &w.Engine,
		Catalog:     catalog,
		Intakes:     config.Intakes,
		Groups:      config.Groups,
		Definitions: currentWriter,
		FormReads:   formReads{w.Store},
		Clock:       running,
		Logger:      log,
	}
	corrector := corrections.New(app.Cases, config.Reader, config.Reader, foreseeing{}, running, log)
	app.Cases.Assessor = corrector
	app.Access.Work = app.Cases
	app.Auth = auth.New(auth.Deps{
		Access:       app.Access,
		Cases:        app.Cases,
		Reader:       config.Reader,
		People:       currentWriter,
		Logins:       currentWriter,
		Sessions:     currentWriter.Sessions(),
		Audit:        currentWriter,
		SSO:          config.SSO,
		Clock:        running,
		Proxies:      proxies,
		Site:         config.Site,
		Logger:       log,
		PlainHTTP:    config.PlainHTTP,
		HashParams:   auth.CheapHashParams(),
		Demo:         config.Demo,
		DemoPassword: Password,
	})
	var features []module.Module
	for _, add := range config.Features {
		feature := add(w)
		app.features, features = append(app.features, feature), append(features, feature.Module())
	}
	app.Cases.Extensions = module.Extensions(features)

	unnamed := &rest.UnnamedProxy{}
	messages := notifyapi.New(notifyapi.Deps{Access: app.Access, Notifying: w.notifying(), Clock: running}).Module()
	app.CaseAPI = caseapi.New(caseapi.Deps{
		Access:      app.Access,
		Cases:       app.Cases,
		Corrections: corrector,
		Auth:        app.Auth,
		Reader:      config.Reader,
		Retention:   currentWriter,
		Lists:       currentWriter,
		Templates:   currentWriter,
		ArchiveKeys: archiveKeys,
		Forecaster:  foreseeing{},
		PublicURL:   config.PublicURL,
		Proxies:     proxies,
		Clock:       running,
		Logger:      log,
	})
	app.Admin = admin.New(admin.Deps{
		Access:    app.Access,
		Cases:     app.Cases,
		Auth:      app.Auth,
		Reader:    config.Reader,
		People:    currentWriter,
		Audit:     currentWriter,
		Proposals: currentWriter,
		Rules:     currentWriter,
		Clock:     running,
		Logger:    log,
		Outbox:    w.Store,
		Tables:    w.Store,
		PublicURL: config.PublicURL,
	})
	app.Ops = opsapi.New(opsapi.Deps{
		Access:       app.Access,
		Cases:        app.Cases,
		Auth:         app.Auth,
		Reader:       config.Reader,
		Incidents:    currentWriter,
		Views:        currentWriter,
		Proposals:    currentWriter,
		Batches:      currentWriter,
		Deliveries:   currentWriter,
		Sweeper:      &w.Inspector,
		Inspector:    &w.Inspector,
		Starter:      &w.Inspector,
		Vitals:       &w.Vitals,
		Version:      config.Version,
		Checks:       module.Checks(features),
		UnnamedProxy: unnamed,
		Clock:        running,
		Logger:       log,
	})
	modules := append([]module.Module{
		app.Auth.Module(features),
		app.CaseAPI.Module(),
		app.Admin.Module(),
		app.Ops.Module(),
		messages,
		definitions.New(definitions.Deps{
			Access:      app.Access,
			Cases:       app.Cases,
			Reader:      config.Reader,
			Definitions: currentWriter,
			Rehearser:   config.Rehearser,
			Clock:       running,
		}).Module(),
		connections.New(connections.Deps{Store: currentWriter, Caller: caller{}}).Module(),
		residents.New(residents.Deps{
			Access:    app.Access,
			Cases:     app.Cases,
			Auth:      app.Auth,
			Residents: currentWriter,
			Clock:     running,
			Logger:    log,
		}).Module(),
		reporting.New(reporting.Deps{
			Access:     app.Access,
			Cases:      app.Cases,
			Reader:     config.Reader,
			Registers:  currentWriter,
			Indicators: currentWriter,
			Clock:      running,
			Topics:     module.Topics(features),
		}).Module(),
		payments.New(payments.Deps{
			Access:      app.Access,
			Cases:       app.Cases,
			Corrections: corrector,
			Sources:     module.Payments(features),
		}).Module(),
		feedback.New(feedback.Deps{Access: app.Access, Store: w.Store, Clock: running}).Module(),
	}, features...)
	app.Cases.DocumentKinds = module.Documents(modules)
	app.Cases.DutySources = module.Duties(modules)
	app.Server, err = server.New(server.Options{
		Modules:      modules,
		Access:       app.Access,
		Auth:         app.Auth,
		Cases:        app.Cases,
		Reader:       config.Reader,
		News:         currentWriter,
		Audit:        currentWriter,
		Idempotency:  currentWriter,
		Suspect:      w.Store.Suspect,
		Clock:        running,
		DemoClock:    config.DemoClock,
		DemoFaults:   config.DemoFaults,
		PollEvery:    2 * time.Millisecond,
		Heartbeat:    10 * time.Millisecond,
		Proxies:      proxies,
		UnnamedProxy: unnamed,
		Site:         config.Site,
		Console:      config.Console,
		Logger:       log,
		Traces:       config.Traces,
		Measure:      config.Measure,
	})
	require.NoError(w.T, err)
	w.T.Cleanup(app.Server.Close)
}

// noteKeys is one pair of keys, made from a fixed seed, under any name.
type noteKeys struct{}

func archiveKeys(context.Context, string) (caseapi.ArchiveKeys, error) { return noteKeys{}, nil }

func (noteKeys) pair(name string) (signer, verifier string, err error) {
	return note.GenerateKey(bytes.NewReader(make([]byte, ed25519.SeedSize)), name)
}

// Signer implements caseapi.ArchiveKeys.
func (k noteKeys) Signer(name string) (note.Signer, error) {
	key, _, err := k.pair(name)
	if err != nil {
		return nil, err
	}
	return note.NewSigner(key)
}

// Verifier implements caseapi.ArchiveKeys.
func (k noteKeys) Verifier(name string) (string, error) {
	_, key, err := k.pair(name)
	return key, err
}
