package rest

import (
	"context"
	"net/http"
	"net/netip"
	"strings"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/slicex"
)

// Page is a part of the site that the server renders itself, outside the API and the console.
type Page struct {
	// Name labels its requests in logs and metrics.
	Name string
	// Prefix is its path; it also serves everything below.
	Prefix string
	// Claims selects its requests where several pages share a prefix. A page without it gets the rest.
	Claims  func(*http.Request) bool
	Handler http.Handler
}

// Covers reports whether a path is at or below the page's prefix.
func (p Page) Covers(path string) bool {
	return path == p.Prefix || strings.HasPrefix(path, strings.TrimSuffix(p.Prefix, "/")+"/")
}

// PublicPages returns a Page below urlpath.Public that serves the requests which claims selects, with gzip
// and RequestTimeout.
func PublicPages(proxies Proxies, serve gin.HandlerFunc, claims func(*http.Request) bool) Page {
	pages := NewGin(proxies)
	pages.NoRoute(serve)
	return Page{
		Name:   "notice",
		Prefix: urlpath.Public,
		Claims: claims,
		Handler: Compressed(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			ctx, cancel := context.WithTimeout(r.Context(), RequestTimeout)
			defer cancel()
			pages.ServeHTTP(w, r.WithContext(ctx))
		})),
	}
}

// NoStore wraps a handler so that its responses are not cached.
func NoStore(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

// NewGin returns a router without routes that trusts the forwarding headers of these proxies only.
func NewGin(proxies Proxies) *gin.Engine {
	engine := gin.New(func(e *gin.Engine) {
		e.UseRawPath, e.UnescapePathValues = true, true // a task id holds an escaped slash
		e.HandleMethodNotAllowed = true
		e.RedirectTrailingSlash = false
	})
	_ = engine.SetTrustedProxies(slicex.Map(proxies, netip.Prefix.String)) // they are parsed already
	engine.Use(withGin)
	return engine
}

// init puts Gin into release mode for the whole process, because debug mode prints every route to the standard output.
func init() { gin.SetMode(gin.ReleaseMode) }
