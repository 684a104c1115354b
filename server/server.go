// Package server is the HTTP server: it registers the routes and pages of modules behind one guard (session, policy,
// idempotency key, strict body), and serves the OpenAPI document, the live stream, the health probes and the console.
// The handlers are in the packages below it.
package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/gin-gonic/gin"
	"go.opentelemetry.io/otel/trace"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/record"
	"gongzhi/internal/siteinfo"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Options holds the dependencies of a Server. All are required unless marked optional.
type Options struct {
	Modules []module.Module
	Access  *access.Directory
	Auth    *auth.Service
	Cases   *cases.Service

	Reader      Reader
	News        News
	Audit       auth.AuditLog
	Idempotency rest.Idempotency
	Clock       clock.Clock

	// DemoClock and DemoFaults exist only in a demonstration or a training district.
	DemoClock  DemoClock
	DemoFaults Faults

	// PollEvery and Heartbeat are the live stream's intervals. Zero means the default.
	PollEvery, Heartbeat time.Duration

	Site         rest.Site    // optional
	Proxies      rest.Proxies // optional
	UnnamedProxy *rest.UnnamedProxy
	Console      http.Handler // optional: the console at /
	Logger       *slog.Logger
	Traces       trace.TracerProvider // optional
	Measure      func(Answered)       // optional: called after each response
	Impairment   func() string        // optional: the status of /readyz while no work gets done, or else ""
	// Suspect is optional. It is given the cases that a request could not read.
	Suspect func(ctx context.Context, numbers []string) error
	// SaveMemory is optional. It is called before a large table is read, and its result afterwards.
	SaveMemory func() (restore func())
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	// NextDue returns the earliest future time at which an open task or wait is due for attention.
	NextDue(ctx context.Context) (at time.Time, ok bool, err error)
	Ping(ctx context.Context) error
	siteinfo.Settings
	// Visible reports which of the cases are within the scope.
	Visible(ctx context.Context, scope record.Scope, numbers []string) (map[string]bool, error)
	// VisibleReminders returns the reminders between two positions of the feed, in the cases within the scope.
	VisibleReminders(ctx context.Context, scope record.Scope, after, upTo int64, limit int) ([]record.Reminder, error)
	// CountSentReminders returns, by case, how many of those reminders have gone to somebody.
	CountSentReminders(ctx context.Context, after, upTo int64) (map[string]int, error)
	// Audience returns who may see one of the cases.
	Audience(ctx context.Context, numbers []string) (*record.Audience, error)
}

// News tells the live stream what has changed and who has new messages.
type News interface {
	// Changes returns the recorded events after an id. Ids become visible in their order.
	Changes(ctx context.Context, afterID int64, limit int) ([]record.Change, error)
	// LastChange returns the id of the newest change, or 0.
	LastChange(ctx context.Context) (int64, error)
	// MessagesAfter returns the users with in-app messages after a sequence number, and the newest number.
	MessagesAfter(ctx context.Context, after int64) (users map[string]bool, last int64, err error)
	LastMessage(ctx context.Context) (int64, error)
}

// validate returns an error that names the required options that are not set.
func (o Options) validate() error {
	isSet := map[string]bool{
		"Access":       o.Access != nil,
		"Auth":         o.Auth != nil,
		"Cases":        o.Cases != nil,
		"Reader":       o.Reader != nil,
		"News":         o.News != nil,
		"Audit":        o.Audit != nil,
		"Idempotency":  o.Idempotency != nil,
		"Clock":        o.Clock.Engine != nil,
		"UnnamedProxy": o.UnnamedProxy != nil,
		"Logger":       o.Logger != nil,
	}

	var errs []error
	for name, set := range isSet {
		if !set {
			errs = append(errs, fmt.Errorf("server: option %s is missing", name))
		}
	}
	return errors.Join(errs...)
}

// Server answers HTTP requests. Close ends its live streams.
type Server struct {
	Options

	gin       *gin.Engine
	allRoutes []rest.Route
	pages     []rest.Page
	handler   http.Handler
	tracer    trace.Tracer // nil without traces
	hub       *hub
	tableTurn chan struct{} // full while a large table is being read

	lastSiteInfo atomic.Value // the siteinfo.SiteInfo that was read last

	// The OpenAPI documents for clients without and with TLS differ in the name of the cookie.
	plainDocument, secureDocument func() ([]byte, error)
}

// New checks the options, registers every route and returns a Server that is ready to serve.
func New(options Options) (*Server, error) {
	if err := options.validate(); err != nil {
		return nil, err
	}

	s, err := newWithRoutes(options)
	if err != nil {
		return nil, err
	}

	if options.Traces != nil {
		s.tracer = options.Traces.Tracer("gongzhi/server")
	}
	s.plainDocument = lazyDocument(options.Site.Base, auth.PlainCookie, options.Modules)
	s.secureDocument = lazyDocument(options.Site.Base, options.Site.CookieName(auth.SecureCookie), options.Modules)
	s.hub = newHub(options.Reader, options.News, cmp.Or(options.PollEvery, pollEvery), options.Logger)
	s.handler = s.buildHandler()
	return s, nil
}

// newWithRoutes returns a Server with its routes and pages registered. It calls none of the dependencies.
func newWithRoutes(options Options) (*Server, error) {
	s := &Server{
		Options:   options,
		gin:       rest.NewGin(options.Proxies),
		tableTurn: make(chan struct{}, 1),
	}

	for _, m := range options.Modules {
		s.allRoutes = append(s.allRoutes, m.Routes...)
		s.pages = append(s.pages, m.Pages...)
	}
	s.allRoutes = append(s.allRoutes, s.routes()...)

	for _, route := range s.allRoutes {
		if !route.Policy.IsValid() {
			return nil, fmt.Errorf("server: route %s %s has no policy", route.Method, route.Path)
		}
		s.serveRoute(route)
	}
	return s, nil
}

// Close ends the live streams. Call it before http.Server.Shutdown, which waits for them.
func (s *Server) Close() { s.hub.close() }

// Handler returns the handler of the whole site: API, health probes and console.
func (s *Server) Handler() http.Handler { return s.handler }

// Routes returns every route of the API.
func (s *Server) Routes() []rest.Route { return s.allRoutes }

// OpenAPI binds all routes anew and returns their document, without what documentAt adds for its readers.
func (s *Server) OpenAPI() *huma.OpenAPI {
	return s.bind(rest.NewGin(s.Proxies), newSchemaRegistry(s.Modules), s.allRoutes...)
}
