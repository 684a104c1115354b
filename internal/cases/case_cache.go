package cases

import (
	"sync"

	"gongzhi/internal/record"
)

// maxCachedCases is the number of cases that a caseCache holds.
const maxCachedCases = 20_000

// caseCache keeps a value for each case until its next event, so that Reseat does not read the events of unchanged cases.
type caseCache[V any] struct {
	mu     sync.Mutex
	byCase map[string]cachedValue[V]
}

type cachedValue[V any] struct {
	seq     int64
	changed int64 // a restored case uses its seq again
	value   V
}

func (c *caseCache[V]) get(kase record.Case) (_ V, isKnown bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	known := c.byCase[kase.Number]
	return known.value, known.seq == kase.Seq && known.changed == kase.ChangedAt.UnixMicro()
}

func (c *caseCache[V]) put(kase record.Case, value V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byCase == nil {
		c.byCase = map[string]cachedValue[V]{}
	}
	for number := range c.byCase { // a random case makes room, since a pass over all cases needs the oldest one next
		if len(c.byCase) < maxCachedCases {
			break
		}
		delete(c.byCase, number)
	}
	c.byCase[kase.Number] = cachedValue[V]{kase.Seq, kase.ChangedAt.UnixMicro(), value}
}
