package cases

import (
	"fmt"
	"reflect"
	"slices"
	"sync"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Limits of pinnedCache, at which it is emptied.
const (
	maxPinnedCases = 20_000
	maxPinnedRules = 200
)

// pinnedCache remembers the legal periods and limits with which each case was filed, which never change. Every action
// and every row of a task list needs them, and reading them means decoding a case's first event. Most cases have the
// same rules, and share one value. The zero value is empty.
type pinnedCache struct {
	mu       sync.Mutex
	byCase   map[pinnedKey]*procedure.Filing
	distinct []*procedure.Filing
}

// pinnedKey has the time of filing too, because a database that is restored from a backup gives numbers out again.
type pinnedKey struct {
	number string
	filed  int64
}

// get returns the rules that kase was filed with, as a Filing with only Pack, Figures, Sources and the version of its
// steps. A cache miss calls read.
func (c *pinnedCache) get(kase record.Case, read func() (procedure.Filing, error)) (procedure.Filing, error) {
	key := pinnedKey{kase.Number, kase.StartedAt.UnixMicro()}
	c.mu.Lock()
	known := c.byCase[key]
	c.mu.Unlock()
	if known != nil {
		return *known, nil
	}

	filed, err := read()
	pinned := &procedure.Filing{Pack: filed.Pack, Figures: filed.Figures, Sources: filed.Sources}
	pinned.Facts = fmt.Appendf(nil, `{%q:%d}`, procedure.VersionField, filed.StepsVersion())
	if err != nil || filed.Case == "" {
		return *pinned, err
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byCase == nil || len(c.byCase) >= maxPinnedCases || len(c.distinct) >= maxPinnedRules {
		c.byCase, c.distinct = map[pinnedKey]*procedure.Filing{}, nil
	}

	i := slices.IndexFunc(c.distinct, func(f *procedure.Filing) bool {
		return f.Pack == pinned.Pack && reflect.DeepEqual(f, pinned)
	})
	if i >= 0 {
		pinned = c.distinct[i]
	} else {
		c.distinct = append(c.distinct, pinned)
	}

	c.byCase[key] = pinned
	return *pinned, nil
}
