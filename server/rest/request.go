package rest

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync/atomic"

	"github.com/gin-gonic/gin"
)

type ginKey struct{}

// withGin is middleware that puts the Gin context into the request's context, for RequestOf and Proxies.Client.
func withGin(g *gin.Context) {
	g.Request = g.Request.WithContext(context.WithValue(g.Request.Context(), ginKey{}, g))
}

func ginOf(ctx context.Context) *gin.Context {
	g, _ := ctx.Value(ginKey{}).(*gin.Context)
	return g
}

// RequestOf returns the HTTP request of a handler's context. It panics if ctx did not pass through a router of NewGin.
func RequestOf(ctx context.Context) *http.Request { return ginOf(ctx).Request }

// Proxies are the addresses and networks whose X-Forwarded headers are trusted.
type Proxies []netip.Prefix

// ReadProxies parses a list of IP addresses and CIDR networks.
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

// OverTLS reports whether the client uses TLS, directly or through a trusted proxy.
func (p Proxies) OverTLS(r *http.Request) bool {
	return r.TLS != nil || (r.Header.Get("X-Forwarded-Proto") == "https" && p.isTrustedPeer(r))
}

// Client returns the client's IP address, looking through trusted proxies.
func (p Proxies) Client(r *http.Request) string {
	if p.isTrustedPeer(r) {
		if g := ginOf(r.Context()); g != nil {
			return g.ClientIP()
		}
	}
	a, _ := Peer(r)
	return a.String()
}

// UntrustedLocalProxy returns the peer's address, and whether it is a loopback proxy that forwards without being
// configured as trusted. A remote proxy needs no warning: nobody can sign in through it.
func (p Proxies) UntrustedLocalProxy(r *http.Request) (netip.Addr, bool) {
	from, _ := Peer(r)
	return from, from.IsLoopback() && r.Header.Get("X-Forwarded-For")+r.Header.Get("X-Forwarded-Proto") != "" &&
		!p.isTrustedPeer(r)
}

func (p Proxies) isTrustedPeer(r *http.Request) bool {
	from, ok := Peer(r)
	return ok && slices.ContainsFunc(p, func(n netip.Prefix) bool { return n.Contains(from) })
}

// Peer returns the IP address at the other end of the connection, which may be a proxy's, and false if it
// cannot be parsed.
func Peer(r *http.Request) (netip.Addr, bool) {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		host = r.RemoteAddr
	}
	a, err := netip.ParseAddr(host)
	return a.Unmap(), err == nil
}

// UnnamedProxy remembers the first local proxy that forwards requests without being configured as trusted.
type UnnamedProxy struct{ address atomic.Value }

// Note records address unless one is recorded already, and reports whether it did.
func (u *UnnamedProxy) Note(address string) bool { return u.address.CompareAndSwap(nil, address) }

// Address returns the recorded address, or "" if there is none.
func (u *UnnamedProxy) Address() string {
	address, _ := u.address.Load().(string)
	return address
}
