package rest

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync/atomic"

	"github.com/gin-gonic/gin"
)

type ginKey struct{}

// WithGin makes the Gin context, and through it the request, known to handlers that need the connection.
func WithGin(g *gin.Context) {
	g.Request = g.Request.WithContext(context.WithValue(g.Request.Context(), ginKey{}, g))
}

func ginOf(ctx context.Context) *gin.Context {
	g, _ := ctx.Value(ginKey{}).(*gin.Context)
	return g
}

// RequestOf is the request that a handler answers.
func RequestOf(ctx context.Context) *http.Request { return ginOf(ctx).Request }

// NewID is an id that nobody can guess and no two share.
func NewID() string { return rand.Text() }

// Proxies are the addresses and networks whose X-Forwarded headers are believed.
type Proxies []netip.Prefix

// ReadProxies reads addresses and networks.
func ReadProxies(list []string) (Proxies, error) {
	var out Proxies
	for _, text := range list {
		if p, err := netip.ParsePrefix(text); err == nil {
			out = append(out, p)
			continue
		}
		a, err := netip.ParseAddr(text)
		if err != nil {
			return nil, fmt.Errorf("server: trusted proxy %q is neither an address nor a network", text)
		}
		out = append(out, netip.PrefixFrom(a, a.BitLen()))
	}
	return out, nil
}

// OverTLS tells whether the browser speaks TLS, with us or with a trusted proxy before us.
func (p Proxies) OverTLS(r *http.Request) bool {
	return r.TLS != nil || r.Header.Get("X-Forwarded-Proto") == "https" && p.sent(r)
}

// Client is the address of whoever asks, behind the proxies.
func (p Proxies) Client(r *http.Request) string {
	if p.sent(r) {
		if g := ginOf(r.Context()); g != nil {
			return g.ClientIP()
		}
	}
	a, _ := Peer(r)
	return a.String()
}

// Unnamed tells whether a request was forwarded by a proxy on this machine that is none of these. One elsewhere is noticed by itself:
// nobody can sign in through it.
func (p Proxies) Unnamed(r *http.Request) (netip.Addr, bool) {
	from, _ := Peer(r)
	return from, from.IsLoopback() && r.Header.Get("X-Forwarded-For")+r.Header.Get("X-Forwarded-Proto") != "" && !p.sent(r)
}

// sent tells whether a request comes from one of the proxies.
func (p Proxies) sent(r *http.Request) bool {
	from, ok := Peer(r)
	return ok && slices.ContainsFunc(p, func(n netip.Prefix) bool { return n.Contains(from) })
}

// Peer is the address at the other end of the connection.
func Peer(r *http.Request) (netip.Addr, bool) {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		host = r.RemoteAddr
	}
	a, err := netip.ParseAddr(host)
	return a.Unmap(), err == nil
}

// UnnamedProxy remembers the first proxy on this machine that forwards requests and is missing from the settings.
type UnnamedProxy struct{ address atomic.Value }

// Note records an address, and tells whether it is the first.
func (u *UnnamedProxy) Note(address string) bool { return u.address.CompareAndSwap(nil, address) }

// Address is empty until one is noted.
func (u *UnnamedProxy) Address() string {
	address, _ := u.address.Load().(string)
	return address
}
