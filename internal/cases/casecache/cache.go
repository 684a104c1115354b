// Package casecache keeps what is costly to read or to derive from the log of a case. Begin with [Cache].
package casecache

import (
	"context"
	"errors"
	"sync"
	"time"

	"gongzhi/internal/record"
)

const (
	// maxCached is the number of values above which a Cache drops those that are not in use.
	maxCached = 20_000
	// useLife is how long a value is in use after Load has returned it. Sweeps load all their values again and again,
	// and would never finish if these pushed each other out.
	useLife = time.Hour
	// evictionTries is how many random values a full Cache looks at to make room for one.
	evictionTries = 8
	// failureLife is how long a Cache repeats an error. It is short because the cause may be a lost connection.
	failureLife = time.Minute
)

// Cache keeps values that are computed from an event log, such as that of a case, until the log changes. Its zero
// value is ready for concurrent use.
type Cache[V any] struct {
	mu    sync.Mutex
	byKey map[string]cachedValue[V]
}

type cachedValue[V any] struct {
	version any
	value   V
	failure error
	derived time.Time
	loaded  time.Time // when Load has last returned it; zero for a value of Put
}

// Version identifies a state of a case's log. It includes the time of the last event, because a restored case
// uses its seq again.
type Version struct{ seq, changedAt int64 }

// VersionOf returns the present version of a case.
func VersionOf(kase record.Case) Version { return Version{kase.Seq, kase.ChangedAt.UnixMicro()} }

// LoadCase is Load for a value that holds until the next event of a case.
func (c *Cache[V]) LoadCase(ctx context.Context, now time.Time, kase record.Case, derive func() (V, error)) (V, error) {
	return c.Load(ctx, now, kase.Number, VersionOf(kase), derive)
}

// Load returns the result of derive, which it calls only for a new version, or failureLife after an error. version
// must be comparable.
func (c *Cache[V]) Load(
	ctx context.Context, now time.Time, key string, version any, derive func() (V, error),
) (value V, err error) {
	known, isKnown := c.find(key, version, now)
	isRetryDue := known.failure != nil && now.Sub(known.derived) >= failureLife
	if isKnown && !isRetryDue {
		return known.value, known.failure
	}

	if budget, isLimited := ctx.Value(budgetKey{}).(*Budget); isLimited {
		if budget.left <= 0 && isKnown {
			return known.value, known.failure
		}
		if budget.left <= 0 {
			budget.hasPostponed = true
			return value, errPostponed
		}
		began := time.Now()                                 //gongzhi:wallclock the budget is real time
		defer func() { budget.left -= time.Since(began) }() //gongzhi:wallclock the budget is real time
	}

	value, err = derive()
	if err == nil || ctx.Err() == nil {
		c.store(key, cachedValue[V]{version: version, value: value, failure: err, derived: now, loaded: now})
	}
	return value, err
}

// Budget limits the time that one goroutine may spend on filling caches. The caches are empty when the server
// starts, and are filled over several sweeps.
type Budget struct {
	left         time.Duration
	hasPostponed bool
}

// WithBudget returns a context in which [Cache.Load] derives values for at most some time.
func WithBudget(ctx context.Context, limit time.Duration) (context.Context, *Budget) {
	budget := &Budget{left: limit}
	return context.WithValue(ctx, budgetKey{}, budget), budget
}

// HasPostponed reports whether a value was not derived because the time was used up.
func (b *Budget) HasPostponed() bool { return b.hasPostponed }

type budgetKey struct{}

var errPostponed = errors.New("left to the next sweep")

// Get returns the value that Put has stored for this version of key.
func (c *Cache[V]) Get(key string, version any) (_ V, isKnown bool) {
	known, isKnown := c.find(key, version, time.Time{})
	return known.value, isKnown && known.failure == nil
}

// Put stores a value in place of that of any other version of key. version must be comparable, and not nil.
func (c *Cache[V]) Put(key string, version any, value V) {
	c.store(key, cachedValue[V]{version: version, value: value})
}

// GetCase is Get for a value that holds until the next event of a case.
func (c *Cache[V]) GetCase(kase record.Case) (_ V, isKnown bool) {
	return c.Get(kase.Number, VersionOf(kase))
}

// PutCase is Put for a value that holds until the next event of a case.
func (c *Cache[V]) PutCase(kase record.Case, value V) { c.Put(kase.Number, VersionOf(kase), value) }

// find returns the value of a key, and whether it is of the version. It notes loaded unless that is zero.
func (c *Cache[V]) find(key string, version any, loaded time.Time) (_ cachedValue[V], isKnown bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	known := c.byKey[key]
	isKnown = known.version == version
	if isKnown && loaded.After(known.loaded) {
		known.loaded = loaded
		c.byKey[key] = known
	}
	return known, isKnown
}

func (c *Cache[V]) store(key string, value cachedValue[V]) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byKey == nil {
		c.byKey = map[string]cachedValue[V]{}
	}

	tries := 0
	for otherKey, other := range c.byKey { // in random order
		tries++
		if len(c.byKey) < maxCached || tries > evictionTries {
			break
		}
		if other.loaded.IsZero() || value.loaded.Sub(other.loaded).Abs() > useLife {
			delete(c.byKey, otherKey)
		}
	}
	c.byKey[key] = value
}
