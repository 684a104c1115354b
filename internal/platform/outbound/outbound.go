// Package outbound sends the program's HTTP requests through a proxy, for networks that have no other way out.
package outbound

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/net/http/httpproxy"

	"gongzhi/internal/platform/netfault"
)

const dialTimeout = 10 * time.Second

// Proxy holds the settings of the proxy. The zero value is no proxy, and leaves every client as it is.
type Proxy struct {
	URL string // GONGZHI_PROXY; it may contain a password
	// Except (GONGZHI_NO_PROXY) lists the hosts that are reached directly, in the syntax of NO_PROXY. If it is empty,
	// those with an internal address are. A loopback address never goes through the proxy.
	Except string
}

var errMalformed = errors.New("GONGZHI_PROXY 应写作 http://主机:端口 或者 socks5://主机:端口；要登录的在主机前面加上“账号:口令@”，口令里的 @ / # ? % 要转义，如 @ 写作 %40")

// Check returns an error if the proxy's URL is set and malformed. The error does not quote it.
func (p Proxy) Check() error {
	if p.URL == "" {
		return nil
	}
	_, err := p.parseURL()
	return err
}

// Address returns the proxy's host and port without its credentials, or "" if there is no valid proxy.
func (p Proxy) Address() string {
	u, err := p.parseURL()
	if err != nil {
		return ""
	}
	return u.Host
}

// parseURL returns the proxy's URL with a scheme and a port.
func (p Proxy) parseURL() (*url.URL, error) {
	text := strings.TrimSpace(p.URL)
	if !strings.Contains(text, "://") {
		text = "http://" + text
	}
	u, err := url.Parse(text)
	if err != nil {
		return nil, errMalformed
	}

	usualPort, known := map[string]string{"http": "80", "socks5": "1080", "socks5h": "1080"}[u.Scheme]
	port := cmp.Or(u.Port(), usualPort)
	_, err = strconv.ParseUint(port, 10, 16)

	isStray := func(r rune) bool { return r > '~' || r == ',' } // such as a full-width colon, or a second proxy
	if err != nil || !known || u.Hostname() == "" || strings.ContainsFunc(u.Host, isStray) ||
		strings.Trim(u.Path, "/")+u.RawQuery+u.Fragment != "" {
		return nil, errMalformed
	}

	u.Host = net.JoinHostPort(u.Hostname(), port)
	return u, nil
}

// Transport returns a transport with Go's defaults that uses the proxy. Without a proxy it follows HTTPS_PROXY, as
// those defaults do.
func (p Proxy) Transport() http.RoundTripper {
	if p.URL == "" {
		return http.DefaultTransport
	}
	t := http.DefaultTransport.(*http.Transport).Clone()
	p.Apply(t, nil)
	return t
}

// Apply makes t use the proxy, if there is one; with a malformed URL every request fails. t's own dialer makes only the
// direct connections, so it cannot check where a proxied request goes. permit, unless it is nil, does that: it is
// called with each address that this machine finds for the request's host, and its error refuses the request.
func (p Proxy) Apply(t *http.Transport, permit func(netip.Addr) error) {
	if p.URL == "" {
		return
	}

	book := &addressBook{resolve: net.DefaultResolver.LookupNetIP}
	t.Proxy = func(r *http.Request) (*url.URL, error) { return p.chooseProxy(r.URL, book, permit) }
	t.OnProxyConnectResponse = func(_ context.Context, _ *url.URL, _ *http.Request, answer *http.Response) error {
		if answer.StatusCode != http.StatusOK {
			return netfault.ProxyError{Status: answer.StatusCode}
		}
		return nil
	}

	proxyAddress := p.Address()
	plain := &net.Dialer{Timeout: dialTimeout}
	direct := t.DialContext

	t.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		if address == proxyAddress || direct == nil {
			return plain.DialContext(ctx, network, address)
		}
		return direct(ctx, network, address)
	}
}

// chooseProxy returns the proxy's URL for a request to target, nil for a direct connection, or the refusal of permit.
func (p Proxy) chooseProxy(target *url.URL, book *addressBook, permit func(netip.Addr) error) (*url.URL, error) {
	proxy, err := p.parseURL()
	if err != nil {
		return nil, err
	}

	except := strings.NewReplacer("，", ",", "、", ",", "；", ",", ";", ",", " ", ",").Replace(p.Except)
	rules := httpproxy.Config{HTTPProxy: proxy.String(), HTTPSProxy: proxy.String(), NoProxy: except}
	if chosen, err := rules.ProxyFunc()(target); chosen == nil {
		return nil, err
	}

	addresses := book.lookUp(target.Hostname())
	if except == "" && slices.ContainsFunc(addresses, IsInternal) {
		return nil, nil
	}
	if permit == nil {
		return proxy, nil
	}

	for _, ip := range addresses {
		if err := permit(ip); err != nil {
			return nil, err
		}
	}

	return proxy, nil
}
