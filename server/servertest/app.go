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
	"gongzhi/internal/clock"
	"gongzhi/internal/telemetry"
	"gongzhi/procedure"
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
	"gongzhi/server/reporting"
	"gongzhi/server/residents"
	"gongzhi/server/rest"
)

// Reader combines the Reader interfaces of the core's modules.
type Reader interface {
	Manned(ctx context.Context, h procedure.Holder, day string) (bool, error)
	access.Reader
	admin.Reader
	auth.Reader
	caseapi.Reader
	cases.Lists
	cases.People
	cases.Reader
	cases.Templates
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
	Intakes    map[procedure.Kind]procedure.Intake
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
func WithProcedure(p procedure.Procedure, intake procedure.Intake) func(*Config) {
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

func (w *World) assemble(c Config) {
	f := writer{w.Store, w}
	catalog := func() []procedure.Procedure { return slices.Concat(w.builtIn(c.Procedures), w.Catalog()) }
	proxies, err := rest.ReadProxies(c.TrustedProxies)
	require.NoError(w.T, err)
	running := clock.Clock{Engine: w.engineTime, Mapping: w.caseClock, Wall: time.Now}
	log := telemetry.RequestLogger(slog.New(slog.NewJSONHandler(&lockedWriter{w: w.Log}, nil)))
	a := &App{Reader: c.Reader, Blobs: BlobStore{w}, Clock: running, Logger: log, PublicURL: c.PublicURL}
	w.App = a
	a.Access = &access.Directory{Reader: c.Reader, Controls: w.Store, Catalog: catalog, Clock: running, Logger: log}
	a.Cases = &cases.Service{
		Access:      a.Access,
		Reader:      c.Reader,
		People:      c.Reader,
		Lists:       c.Reader,
		Templates:   c.Reader,
		Serials:     f,
		Reseating:   f,
		Settings:    f,
		Commands:    f,
		Drafts:      f,
		Files:       f,
		Blobs:       a.Blobs,
		Inbox:       f,
		Engine:      &w.Engine,
		Simulator:   foreseeing{},
		Catalog:     catalog,
		Intakes:     c.Intakes,
		Groups:      c.Groups,
		Definitions: f,
		FormReads:   formReads{w.Store},
		Clock:       running,
		Logger:      log,
	}
	a.Auth = auth.New(auth.Deps{
		Access:       a.Access,
		Cases:        a.Cases,
		Reader:       c.Reader,
		People:       f,
		Logins:       f,
		Sessions:     f.Sessions(),
		Audit:        f,
		SSO:          c.SSO,
		Clock:        running,
		Proxies:      proxies,
		Site:         c.Site,
		Logger:       log,
		PlainHTTP:    c.PlainHTTP,
		HashParams:   auth.CheapHashParams(),
		Demo:         c.Demo,
		DemoPassword: Password,
	})
	var features []module.Module
	for _, add := range c.Features {
		feature := add(w)
		a.features, features = append(a.features, feature), append(features, feature.Module())
	}
	a.Cases.Extensions = module.Extensions(features)

	unnamed := &rest.UnnamedProxy{}
	messages := notifyapi.New(notifyapi.Deps{Access: a.Access, Notifying: w.notifying(), Clock: running}).Module()
	a.CaseAPI = caseapi.New(caseapi.Deps{
		Access:      a.Access,
		Cases:       a.Cases,
		Auth:        a.Auth,
		Reader:      c.Reader,
		Audit:       f,
		Retention:   f,
		Lists:       f,
		Templates:   f,
		ArchiveKeys: archiveKeys,
		Forecaster:  foreseeing{},
		PublicURL:   c.PublicURL,
		Proxies:     proxies,
		Clock:       running,
		Logger:      log,
	})
	a.Admin = admin.New(admin.Deps{
		Access:    a.Access,
		Cases:     a.Cases,
		Auth:      a.Auth,
		Reader:    c.Reader,
		People:    f,
		Audit:     f,
		Proposals: f,
		Rules:     f,
		Clock:     running,
		Logger:    log,
		Outbox:    w.Store,
		Tables:    w.Store,
		PublicURL: c.PublicURL,
	})
	a.Ops = opsapi.New(opsapi.Deps{
		Access:       a.Access,
		Cases:        a.Cases,
		Auth:         a.Auth,
		Reader:       c.Reader,
		Incidents:    f,
		Views:        f,
		Proposals:    f,
		Batches:      f,
		Deliveries:   f,
		Sweeper:      &w.Inspector,
		Inspector:    &w.Inspector,
		Starter:      &w.Inspector,
		Vitals:       &w.Vitals,
		Version:      c.Version,
		Checks:       append(messages.Checks, module.Checks(features)...),
		UnnamedProxy: unnamed,
		Clock:        running,
		Logger:       log,
	})
	modules := append([]module.Module{
		a.Auth.Module(features),
		a.CaseAPI.Module(),
		a.Admin.Module(),
		a.Ops.Module(),
		messages,
		definitions.New(definitions.Deps{
			Access:      a.Access,
			Cases:       a.Cases,
			Reader:      c.Reader,
			Definitions: f,
			Rehearser:   c.Rehearser,
			Clock:       running,
		}).Module(),
		connections.New(connections.Deps{Store: f, Caller: caller{}}).Module(),
		residents.New(residents.Deps{
			Access:    a.Access,
			Cases:     a.Cases,
			Auth:      a.Auth,
			Residents: f,
			Clock:     running,
			Logger:    log,
		}).Module(),
		reporting.New(reporting.Deps{
			Access:     a.Access,
			Cases:      a.Cases,
			Reader:     c.Reader,
			Registers:  f,
			Indicators: f,
			Clock:      running,
			Topics:     module.Topics(features),
		}).Module(),
		feedback.New(feedback.Deps{Access: a.Access, Store: w.Store, Clock: running}).Module(),
	}, features...)
	a.Cases.DocumentKinds = module.Documents(modules)
	a.Cases.DutySources = module.Duties(modules)
	a.Server, err = server.New(server.Options{
		Modules:      modules,
		Access:       a.Access,
		Auth:         a.Auth,
		Cases:        a.Cases,
		Reader:       c.Reader,
		News:         f,
		Audit:        f,
		Idempotency:  f,
		Clock:        running,
		DemoClock:    c.DemoClock,
		DemoFaults:   c.DemoFaults,
		PollEvery:    2 * time.Millisecond,
		Heartbeat:    10 * time.Millisecond,
		Proxies:      proxies,
		UnnamedProxy: unnamed,
		Site:         c.Site,
		Console:      c.Console,
		Logger:       log,
		Traces:       c.Traces,
		Measure:      c.Measure,
	})
	require.NoError(w.T, err)
	w.T.Cleanup(a.Server.Close)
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
