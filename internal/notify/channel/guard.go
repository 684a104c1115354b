package channel

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"

	"gongzhi/internal/platform/outbound"
)

// Allowed is the allowlist of webhook destinations, which prevents SSRF. A host is allowed by name; its resolved
// address is checked again at connect time, so that no name can lead into the internal network.
type Allowed struct {
	hosts    map[string]bool // host, or host:port
	plain    map[string]bool // the hosts that may use http
	networks []netip.Prefix  // internal networks that may be reached
	proxy    outbound.Proxy
}

// Through returns the same list, whose clients use a proxy.
func (a Allowed) Through(p outbound.Proxy) Allowed {
	a.proxy = p
	return a
}

// ParseAllowed parses a list such as "robot.example.cn, http://10.1.2.3:8080, 10.1.2.0/24": hosts (https unless they
// begin with http://), and internal networks that may be reached. An empty list allows nothing.
func ParseAllowed(text string) (Allowed, error) {
	a := Allowed{hosts: map[string]bool{}, plain: map[string]bool{}}
	for part := range strings.SplitSeq(text, ",") {
		part = strings.TrimSpace(part)
		if part == "" {
			continue
		}
		if p, err := netip.ParsePrefix(part); err == nil {
			a.networks = append(a.networks, p.Masked())
			continue
		}
		host, plain := strings.CutPrefix(part, "http://")
		host = strings.ToLower(strings.TrimPrefix(host, "https://"))
		if u, err := url.Parse("https://" + host); err != nil || u.Host != host || u.Hostname() == "" {
			return a, fmt.Errorf("「%s」不是主机名或网段", part)
		}
		a.hosts[host] = true
		if plain {
			a.plain[host] = true
		}
	}
	return a, nil
}

// Any reports whether any host is allowed.
func (a Allowed) Any() bool { return len(a.hosts) > 0 }

// Check returns an error for a URL that is not on the allowlist.
func (a Allowed) Check(address string) error {
	u, err := url.Parse(address)
	if err != nil {
		return errors.New("地址无效")
	}
	return a.check(u)
}

// check refuses a URL whose host is not on the list, or that does not use https, unless the list allows
// http for that host.
func (a Allowed) check(u *url.URL) error {
	host := strings.ToLower(u.Host)
	name := strings.ToLower(u.Hostname())
	hasDefaultPort := u.Port() == "" || (u.Port() == "443" && u.Scheme == "https")
	listed := a.hosts[host] || (hasDefaultPort && a.hosts[name])
	switch {
	case !listed:
		return errors.New("主机不在允许范围内")
	case u.Scheme == "http" && !a.plain[host], u.Scheme != "http" && u.Scheme != "https":
		return errors.New("须使用 https")
	}
	return nil
}

var errInternalAddress = errors.New("地址属于内部网络，已拒绝")

// IsInternalAddress reports whether a request was refused because its host resolves to an address of the inner network.
func IsInternalAddress(err error) bool { return errors.Is(err, errInternalAddress) }

// metadataAddresses are the clouds' instance metadata services. The allowlist cannot open them.
var metadataAddresses = []netip.Addr{
	netip.MustParseAddr("169.254.169.254"),
	netip.MustParseAddr("100.100.100.200"),
	netip.MustParseAddr("fd00:ec2::254"),
}

// canReach reports whether a connection to ip is allowed: it is public or in an allowed internal network, and is no
// metadata service.
func (a Allowed) canReach(ip netip.Addr) bool {
	ip = ip.Unmap().WithZone("")
	contains := func(n netip.Prefix) bool { return n.Contains(ip) }
	if slices.Contains(metadataAddresses, ip) {
		return false
	}
	return slices.ContainsFunc(a.networks, contains) || !outbound.IsInternal(ip)
}

// checkAddress refuses an address that canReach does not allow.
func (a Allowed) checkAddress(ip netip.Addr) error {
	if !a.canReach(ip) {
		return errInternalAddress
	}
	return nil
}

// checkDialAddress is the dialer's Control function. It checks the resolved address, so a DNS answer cannot
// bypass the allowlist.
func (a Allowed) checkDialAddress(_, address string, _ syscall.RawConn) error {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return errInternalAddress
	}
	return a.checkAddress(to.Addr())
}

// Client returns an HTTP client that connects only where canReach allows. It checks no host names: callers must
// call Check first.
func (a Allowed) Client() *http.Client { return a.newClient(nil) }

// newClient returns a client that connects only where canReach allows. It follows no redirect and ignores
// HTTPS_PROXY, which would bypass the checks. Through the configured proxy, only the addresses that this machine
// can resolve are checked.
func (a Allowed) newClient(resolver *net.Resolver) *http.Client {
	dialer := &net.Dialer{Timeout: requestTimeout, Control: a.checkDialAddress, Resolver: resolver}
	transport := &http.Transport{
		DialContext:            dialer.DialContext,
		TLSHandshakeTimeout:    requestTimeout,
		ResponseHeaderTimeout:  requestTimeout,
		MaxResponseHeaderBytes: 32 << 10,
		MaxIdleConnsPerHost:    1,
		IdleConnTimeout:        30 * time.Second,
		ForceAttemptHTTP2:      true,
	}

	a.proxy.Apply(transport, a.checkAddress)
	return &http.Client{
		Timeout:       requestTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport:     transport,
	}
}
