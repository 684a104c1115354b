package server

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"runtime/debug"
	"strings"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/telemetry"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
)

// buildHandler returns the handler of the whole site: it logs requests, refuses cross-origin ones, and dispatches to
// the health probes, server-rendered pages, API or console. It also registers the 404 and 405 handlers with Gin.
func (s *Server) buildHandler() http.Handler {
	s.gin.NoRoute(s.serveConsoleOr404)
	s.gin.NoMethod(func(g *gin.Context) {
		rest.NewProblem(http.StatusMethodNotAllowed, "route.method", "此地址不支持该操作。").Write(g.Writer)
	})
	csrf := http.NewCrossOriginProtection()
	csrf.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		rest.NewProblem(http.StatusForbidden, "csrf.refused", "请求来自其他网站，已拒绝。请在本系统页面中操作。").
			Write(w)
	}))

	// a gateway may replace Host, with which Origin is compared where the browser sends no Sec-Fetch-Site
	if s.Site.Base != "" {
		_ = csrf.AddTrustedOrigin(s.Site.Origin) // it is parsed already
	}
	api := rest.NoStore(s.Auth.WithSession(auth.SecureCookie, auth.PlainCookie, withTimeout(s.gin)))
	smaller := rest.Compressed(api)
	readiness := telemetry.Readiness(s.Logger, s.Impairment, telemetry.Check{Name: "database", Ask: s.Reader.Ping})

	mux := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		isAPI := isAPIPath(r.URL.Path)
		switch page := s.findPageHandler(r); {
		case r.URL.Path == "/healthz":
			telemetry.WriteHealth(w, http.StatusOK, "ok")
		case r.URL.Path == "/readyz":
			readiness.ServeHTTP(w, r)
		case page != nil:
			page.ServeHTTP(w, s.withFooter(r))
		case isAPI && s.Proxies.MayCompress(r) && r.URL.Path != urlpath.API+streamRoute:
			smaller.ServeHTTP(w, r)
		case isAPI:
			api.ServeHTTP(w, r)
		default:
			s.gin.ServeHTTP(w, r)
		}
	})

	site := s.Site.Mount(withMethodOverride(s.withObservation(csrf.Handler(s.withSuspects(mux)))))
	return withDeadlines(s.Clock.Wall, site)
}

// withSuspects is middleware that reports the cases that a request could not read, so that they become incidents.
// Only a read skips such cases. A write fails, since its checks must not pass for lack of a case.
func (s *Server) withSuspects(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		withNotes := damage.WithStrictNotes
		if r.Method == http.MethodGet || r.Method == http.MethodHead {
			withNotes = damage.WithNotes
		}
		ctx := withNotes(r.Context())
		next.ServeHTTP(w, r.WithContext(ctx))

		if numbers := damage.Noted(ctx); len(numbers) > 0 && s.Suspect != nil {
			if err := s.Suspect(context.WithoutCancel(ctx), numbers); err != nil {
				s.Logger.ErrorContext(ctx, "unreadable cases are not on record", "cases", numbers, "error", err)
			}
		}
	})
}

// isAPIPath reports whether a path belongs to the API. The reference lies below /api/ too, but is a page.
func isAPIPath(path string) bool {
	return strings.HasPrefix(path, "/api/") && strings.TrimSuffix(path, "/") != referencePath
}

// withMethodOverride is middleware that turns a POST to the API into the PUT or DELETE that rest.MethodParameter, or
// else rest.MethodOverride, names. It runs before all else, so routing, permissions, idempotency, logs and metrics see
// only that method. A write never becomes a read, which the check of origins would let pass, nor a read a write.
// Another site's form can set the parameter, and is refused by that check like any other write.
func withMethodOverride(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		method := strings.ToUpper(cmp.Or(query.Get(rest.MethodParameter), r.Header.Get(rest.MethodOverride)))
		if r.Method == http.MethodPost && (method == http.MethodPut || method == http.MethodDelete) &&
			strings.HasPrefix(r.URL.Path, "/api/") {
			r = r.Clone(r.Context())
			r.Method = method
			query.Del(rest.MethodParameter) // routes refuse parameters that they do not know
			r.URL.RawQuery = query.Encode()
		}
		next.ServeHTTP(w, r)
	})
}

// findPageHandler returns the handler of the server-rendered page for a request, or nil. A page whose Claims accepts
// the request is preferred.
func (s *Server) findPageHandler(r *http.Request) (handler http.Handler) {
	for _, p := range s.pages {
		switch {
		case !p.Covers(r.URL.Path):
		case p.Claims == nil:
			handler = p.Handler
		case p.Claims(r):
			return p.Handler
		}
	}
	return handler
}

// withTimeout is middleware that gives each request but the live stream a timeout; exports, documents and uploads
// get a longer one. It also marks the live stream, and a GET with the header auth.Unattended, as not counting as
// session activity.
func withTimeout(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == urlpath.API+streamRoute {
			next.ServeHTTP(w, r.WithContext(auth.WithoutActivity(r.Context())))
			return
		}

		within := rest.RequestTimeout
		export := strings.HasPrefix(r.URL.Path, urlpath.API+"/public/") && strings.HasSuffix(r.URL.Path, "/export")
		// a document may have thousands of pages
		if export || strings.HasPrefix(r.URL.Path, urlpath.API+"/documents/") {
			within = rest.ExportTimeout
		}

		// the work begins when the files have arrived
		if isUpload(r) {
			within += rest.FileWithin
		}
		ctx, cancel := context.WithTimeout(r.Context(), within)
		defer cancel()

		if r.Method == http.MethodGet && r.Header.Get(auth.Unattended) != "" {
			ctx = auth.WithoutActivity(ctx)
		}
		next.ServeHTTP(w, r.WithContext(ctx))
	})
}

// withObservation is middleware that sets the security and request-id headers, recovers panics, and logs, measures and
// traces a request.
func (s *Server) withObservation(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := s.Clock.Engine()
		setSecurityHeaders(w.Header(), s.Site, s.Proxies.OverTLS(r))
		if from, is := s.Proxies.UntrustedLocalProxy(r); is && s.UnnamedProxy.Note(from.String()) {
			s.Logger.Warn("a proxy is not in GONGZHI_TRUSTED_PROXIES: everybody counts as coming from its address",
				"proxy", from)
		}
		ctx, known, span := s.startObservation(r)
		w.Header().Set("X-Request-Id", telemetry.ObservationOf(ctx).Reference)
		c := &recordingWriter{ResponseWriter: w}
		defer func() { s.finishObservation(ctx, c, r, known, span, s.Clock.Engine().Sub(start)) }()
		defer func() {
			if v := recover(); v != nil {
				s.handlePanic(ctx, c, v)
			}
		}()
		next.ServeHTTP(c, r.WithContext(ctx))
	})
}

// handlePanic logs the panic value v, and responds with 500 unless the response has begun. If v is
// http.ErrAbortHandler, it only panics again.
func (s *Server) handlePanic(ctx context.Context, c *recordingWriter, v any) {
	if v == http.ErrAbortHandler {
		panic(v)
	}
	p := rest.Fault(ctx, s.Logger, fmt.Errorf("panic: %v\n%s", v, debug.Stack()))
	if c.status == 0 {
		p.Write(c)
	}
}

func setSecurityHeaders(h http.Header, site rest.Site, tls bool) {
	ancestors := strings.Join(site.Frames, " ")
	if ancestors == "" {
		ancestors = "'none'"
		h.Set("X-Frame-Options", "DENY") // it cannot list origins
	}

	h.Set(
		"Content-Security-Policy",
		"default-src 'self'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; "+
			"font-src 'self' data:; connect-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors "+
			ancestors,
	)

	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=()")
	if tls && site.Base == "" { // on a shared host the gateway decides about HSTS
		h.Set("Strict-Transport-Security", "max-age=31536000") // without subdomains, which belong to others
	}
}

// recordingWriter is a ResponseWriter that records the status and length of the response.
type recordingWriter struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (c *recordingWriter) WriteHeader(status int) {
	c.status = cmp.Or(c.status, status)
	c.ResponseWriter.WriteHeader(status)
}

func (c *recordingWriter) Write(b []byte) (int, error) {
	c.status = cmp.Or(c.status, http.StatusOK)
	n, err := c.ResponseWriter.Write(b)
	c.bytes += int64(n)
	return n, err
}

// Unwrap lets http.ResponseController reach the connection.
func (c *recordingWriter) Unwrap() http.ResponseWriter { return c.ResponseWriter }

// Flush sends buffered data to the client. It exists for callers that know only http.Flusher.
func (c *recordingWriter) Flush() {
	_ = http.NewResponseController(c.ResponseWriter).Flush() // nothing to do when it cannot
}

// serveConsoleOr404 serves the console for a path without a route. It responds with 404 in the API, or if
// there is no console.
func (s *Server) serveConsoleOr404(g *gin.Context) {
	if s.Console == nil || isAPIPath(g.Request.URL.Path) {
		rest.NewProblem(http.StatusNotFound, "route.not_found", "未找到该地址。").Write(g.Writer)
		return
	}
	g.Status(http.StatusOK) // Gin has set 404 for the console's routes, which it does not know
	s.Console.ServeHTTP(g.Writer, g.Request)
}
