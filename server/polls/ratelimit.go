package polls

import (
	"context"
	"maps"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"gongzhi/internal/polls/ballot"
	"gongzhi/server/rest"
)

// The rate limit on wrong personal codes. A code has 80 bits, so it cannot be guessed, and one index lookup finds it;
// a correct code is therefore always accepted, from any address. Many people share an address, in an estate or behind
// a carrier's NAT, and one person's errors must not lock out the others. Only the response to wrong codes changes: an
// address may send guessBurst of them at once, then one every guessEvery.
const (
	guessBurst     = 10
	guessEvery     = time.Minute
	guessAddresses = 100_000 // remembered at most
)

// guessLimiter rate-limits wrong codes by address, within this process.
type guessLimiter struct {
	mu       sync.Mutex
	clearsAt map[netip.Prefix]time.Time // when an address has its full burst again; each wrong code adds guessEvery
}

func newGuessLimiter() *guessLimiter { return &guessLimiter{clearsAt: map[netip.Prefix]time.Time{}} }

// countWrongCode records a wrong code from an address and returns 0. Over the limit it records nothing and returns
// how long to wait.
func (g *guessLimiter) countWrongCode(from netip.Prefix, now time.Time) (wait time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	forgotten, known := g.clearsAt[from]
	if forgotten.Before(now) {
		forgotten = now
	}
	if wait = forgotten.Sub(now) - (guessBurst-1)*guessEvery; wait > 0 {
		return wait
	}
	if !known && len(g.clearsAt) >= guessAddresses {
		g.evictAddresses(now)
	}
	g.clearsAt[from] = forgotten.Add(guessEvery)
	return 0
}

// evictAddresses forgets the addresses whose wrong codes have all expired, and all addresses if the map is still full.
func (g *guessLimiter) evictAddresses(now time.Time) {
	maps.DeleteFunc(g.clearsAt, func(_ netip.Prefix, forgotten time.Time) bool { return !forgotten.After(now) })
	if len(g.clearsAt) >= guessAddresses {
		clear(g.clearsAt)
	}
}

// rateLimitKey returns the client's IPv4 address or IPv6 /64 network. Clients with an unreadable address
// share the zero Prefix.
func (h *Handlers) rateLimitKey(r *http.Request) netip.Prefix {
	a, err := netip.ParseAddr(h.Proxies.Client(r))
	if err != nil {
		return netip.Prefix{}
	}
	a = a.Unmap().WithZone("")
	bits := a.BitLen()
	if a.Is6() {
		bits = 64
	}
	return netip.PrefixFrom(a, bits).Masked()
}

// errCode is the single response to every invalid code, so that it reveals nothing about valid ones.
var errCode = rest.NewProblem(http.StatusNotFound, ballot.CodeCode,
	"未找到该投票码。请核对通知信上的 16 位字符后重新输入，字母大小写、空格和横线不影响识别。")

// refuseWrongCode counts a wrong code, and returns errCode or, over the limit, a 429 error.
func (h *Handlers) refuseWrongCode(ctx context.Context) error {
	wait := h.guesses.countWrongCode(h.rateLimitKey(rest.RequestOf(ctx)), h.Clock.Engine())
	if wait <= 0 {
		return errCode
	}
	return rest.NewProblem(http.StatusTooManyRequests, "vote.too_many",
		"投票码已多次输入错误。请仔细核对通知信上的 16 位字符，输入正确即可打开；也可扫描信上的二维码，或改用纸质表决票。").
		RetryIn(int(wait.Seconds()) + 1)
}
