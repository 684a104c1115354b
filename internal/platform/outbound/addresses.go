package outbound

import (
	"context"
	"net/netip"
	"slices"
	"sync"
	"time"
)

// reservedNetworks are the special-purpose networks besides those that netip recognises.
var reservedNetworks = func() []netip.Prefix {
	var list []netip.Prefix
	for _, s := range []string{
		"0.0.0.0/8", "100.64.0.0/10", "192.0.0.0/24", "192.0.2.0/24", "198.18.0.0/15", "198.51.100.0/24",
		"203.0.113.0/24", "240.0.0.0/4", "64:ff9b::/96", "64:ff9b:1::/48", "100::/64", "2001::/23", "2001:db8::/32",
		"2002::/16", "fec0::/10",
	} {
		list = append(list, netip.MustParsePrefix(s))
	}
	return list
}()

// IsInternal reports whether ip is no public address: it is private, local or reserved.
func IsInternal(ip netip.Addr) bool {
	ip = ip.Unmap().WithZone("")
	contains := func(n netip.Prefix) bool { return n.Contains(ip) }
	return !ip.IsGlobalUnicast() || ip.IsPrivate() || slices.ContainsFunc(reservedNetworks, contains)
}

// Behind a proxy, the DNS often does not answer for public names. So a lookup is short, and its result is used again.
const (
	lookupTimeout = time.Second
	lookupLife    = time.Minute
)

// addressBook remembers the addresses of the hosts that one client calls.
type addressBook struct {
	resolve func(ctx context.Context, network, host string) ([]netip.Addr, error)
	hosts   sync.Map // the values are addressEntry
}

type addressEntry struct {
	addresses []netip.Addr
	at        time.Time
}

// lookUp returns the addresses of a host, or none if this machine cannot resolve it.
func (b *addressBook) lookUp(host string) []netip.Addr {
	if ip, err := netip.ParseAddr(host); err == nil {
		return []netip.Addr{ip}
	}
	now := time.Now() //gongzhi:wallclock DNS answers age in real time
	if e, known := b.hosts.Load(host); known && now.Sub(e.(addressEntry).at) < lookupLife {
		return e.(addressEntry).addresses
	}
	ctx, cancel := context.WithTimeout(context.Background(), lookupTimeout) // other requests use the result too
	defer cancel()
	addresses, _ := b.resolve(ctx, "ip", host) // the proxy resolves the name itself
	b.hosts.Store(host, addressEntry{addresses, now})
	return addresses
}
