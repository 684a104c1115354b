package access

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"math"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A token is TokenPrefix, 32 random bytes and a CRC-32 of both, in hexadecimal. The checksum tells a token that was cut
// short or mistyped from one that is unknown. Only its SHA-256 is stored.

// TokenPrefix begins every token, so that scanners can find a leaked one.
const TokenPrefix = "gzs_"

const (
	tokenBytes     = 32
	checksumLength = 8
)

// NewToken returns a new token and its digest.
func NewToken() (text, digest string) {
	random := make([]byte, tokenBytes)
	_, _ = rand.Read(random) // never fails
	text = withChecksum(TokenPrefix + hex.EncodeToString(random))
	return text, tokenDigest(text)
}

// withChecksum returns text followed by its CRC-32 in hexadecimal.
func withChecksum(text string) string {
	return fmt.Sprintf("%s%08x", text, crc32.ChecksumIEEE([]byte(text)))
}

func tokenDigest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

func isWellFormedToken(text string) bool {
	const body = len(TokenPrefix) + 2*tokenBytes
	return len(text) == body+checksumLength && strings.HasPrefix(text, TokenPrefix) && withChecksum(text[:body]) == text
}

// usePrecision is the least interval between two writes of a token's time of last use.
const usePrecision = time.Minute

// PrincipalByToken authenticates a bearer token and returns its principal, or a RateLimitError if the request exceeds
// the account's rate limit. At most once per usePrecision it stores the time and address (from) of the token's use.
// Tokens are not cached, so a revoked one fails at once on every server.
func (dir *Directory) PrincipalByToken(ctx context.Context, text, from string) (*Principal, error) {
	refuse := func(code, detail string) (*Principal, error) {
		return nil, procedure.Errorf(procedure.Unauthenticated, code, "%s", detail)
	}
	if !isWellFormedToken(text) {
		return refuse("token.malformed", "令牌格式不正确，可能未复制完整。令牌以 gzs_ 开头，共 76 个字符。")
	}

	now := dir.Clock.Engine()
	t, err := dir.Reader.ServiceToken(ctx, tokenDigest(text))
	switch {
	case err != nil:
		return nil, err
	case t == nil:
		return refuse("token.unknown", "该令牌并非本系统签发，请核对服务器地址。")
	case t.Revoked != nil:
		return refuse("token.revoked", "令牌已吊销。请该对接系统的负责人签发新的令牌。")
	case !t.ValidAt(now):
		return refuse("token.expired",
			"令牌已于 "+calendar.DateOf(t.Expires).Long()+"到期。请该对接系统的负责人签发新的令牌。")
	}

	who, err := dir.newServicePrincipal(ctx, t.Account, t.Issuer)
	if err != nil {
		return nil, err
	}
	if who == nil {
		return refuse("service.disabled", "该对接系统已停用。请联系系统管理员。")
	}
	if wait := dir.limits.take(*who.Service, now); wait > 0 {
		return nil, RateLimitError{PerMinute: who.Service.PerMinute, Seconds: int(math.Ceil(wait.Seconds()))}
	}

	if t.Used == nil || now.Sub(*t.Used) >= usePrecision {
		dir.noteTokenUse(ctx, t.ID, from, now)
	}
	return who, nil
}

// NoteUseWithin is how long a request waits for the last use of its token or session to be stored.
const NoteUseWithin = 5 * time.Second

// noteTokenUse stores a token's last use. A failure is only logged, so that a database that cannot be written
// can still be read.
func (dir *Directory) noteTokenUse(ctx context.Context, id, from string, now time.Time) {
	ctx, cancel := context.WithTimeout(ctx, NoteUseWithin)
	defer cancel()
	if err := dir.Controls.NoteTokenUse(ctx, id, from, now); err != nil {
		dir.Logger.WarnContext(ctx, "the last use of a token is not stored", "error", err)
	}
}

// RateLimitError refuses a request of a service account that has used up its requests of the minute.
type RateLimitError struct {
	PerMinute int
	Seconds   int // until the next request is allowed
}

func (e RateLimitError) Error() string {
	return fmt.Sprintf("请求过于频繁：每分钟最多 %d 次。请 %d 秒后重试。", e.PerMinute, e.Seconds)
}

// rateLimits has a token bucket for each service account, which holds a minute's requests.
type rateLimits struct {
	mu      sync.Mutex
	buckets map[string]*rate.Limiter
}

// take counts a request and returns 0. Over the limit it counts nothing and returns how long the caller must wait.
func (l *rateLimits) take(a record.ServiceAccount, now time.Time) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()

	bucket := l.buckets[a.Code]
	if bucket == nil || bucket.Burst() != a.PerMinute {
		if l.buckets == nil {
			l.buckets = map[string]*rate.Limiter{}
		}
		bucket = rate.NewLimiter(rate.Limit(a.PerMinute)/60, a.PerMinute)
		l.buckets[a.Code] = bucket
	}

	slot := bucket.ReserveN(now, 1)
	wait := slot.DelayFrom(now)
	if wait > 0 {
		slot.CancelAt(now)
	}

	return wait
}
