package polls

import (
	"net/http"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestManyAddresses: no more addresses are remembered than there is room for, and those whose errors are over go first.
func TestManyAddresses(t *testing.T) {
	t.Parallel()
	g, now := newGuessLimiter(), time.Date(2026, 9, 21, 10, 0, 0, 0, time.UTC)
	from := func(i int) netip.Prefix {
		return netip.PrefixFrom(netip.AddrFrom4([4]byte{10, byte(i >> 16), byte(i >> 8), byte(i)}), 32)
	}
	for i := range guessAddresses - 1 {
		g.countWrongCode(from(i), now)
	}

	now = now.Add(guessEvery)
	for range guessBurst {
		require.LessOrEqual(t, g.countWrongCode(from(guessAddresses), now), time.Duration(0))
	}
	g.countWrongCode(from(guessAddresses+1), now)
	require.Len(t, g.clearsAt, 2)
	require.Equal(t, guessEvery, g.countWrongCode(from(guessAddresses), now))

	for i := range guessAddresses + 10 {
		g.countWrongCode(from(i), now)
	}
	require.LessOrEqual(t, len(g.clearsAt), guessAddresses)
}

// TestGuesserOfIPv6 counts the network that one customer has, and a mapped address as IPv4.
func TestGuesserOfIPv6(t *testing.T) {
	t.Parallel()
	h := New(Deps{})
	for addr, want := range map[string]string{
		"[2001:db8:1:2:3:4:5:6]:80": "2001:db8:1:2::/64",
		"192.0.2.7:80":              "192.0.2.7/32",
		"[::ffff:192.0.2.7]:80":     "192.0.2.7/32",
	} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
		require.NoError(t, err)
		r.RemoteAddr = addr
		require.Equal(t, want, h.rateLimitKey(r).String(), addr)
	}
}
