package definitions

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/slicex"
)

// Limits of the check of a definition. The check lists every path that a case could take through the definition. These
// paths take the memory and the simulation time, so the limits count their steps.
const (
	maxSteps       = 300_000 // the most steps in all paths of one definition
	maxCachedSteps = 400_000
	maxCachedTexts = 32
)

// checkResult holds the findings that depend only on the text of a definition. It is never modified.
type checkResult struct {
	digest       string
	flaws        []flow.Flaw // found by checker.Check; if there are any, paths is empty
	unlawful     []flow.Flaw // the violations of law that checker.CheckLaw found
	doubts       []flow.Flaw // the warnings of checker.Doubts
	paths        []flow.Way
	descriptions []string // the paths in words
	steps        int
}

// checkDefinition checks d's structure and size (maxSteps). If both pass, it lists d's paths and legal violations.
// digest is the cache key.
func checkDefinition(d *flow.Definition, digest string) *checkResult {
	proof := checker.CheckWithDoubts(d)
	c := &checkResult{digest: digest, flaws: proof.Flaws}
	c.steps = slicex.Sum(proof.Ways, func(way flow.Way) int { return len(way.Steps) })
	if c.steps > maxSteps {
		c.flaws = []flow.Flaw{{
			Code: "size",
			Message: fmt.Sprintf(
				"各路径合计需办理 %d 次，超过预演上限 %d 次。请减少答复选项或定期办理次数，或拆分为两个事项",
				c.steps, maxSteps,
			),
		}}
		c.steps = 0
	}

	if len(c.flaws) > 0 {
		return c
	}
	c.doubts = proof.Doubts
	d = d.Expand()
	c.paths, c.unlawful = proof.Ways, checker.CheckLaw(d)
	c.descriptions = slicex.Map(c.paths, d.Summarize)
	return c
}

// cpuTurn lets one check, or one path of a rehearsal, use a processor at a time. Waiters are served in order, so a
// short job never waits for the whole of a long one.
type cpuTurn chan struct{}

// do runs work once no other work holds the semaphore t. It returns the context's error if ctx ends first.
func (t cpuTurn) do(ctx context.Context, work func() error) error {
	select {
	case t <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-t }()
	return work()
}

// checkCache caches a process's check results, the most recently used last.
type checkCache struct {
	turn    cpuTurn
	mu      sync.Mutex
	results []*checkResult
	doubts  sync.Map // the []flow.Flaw of each published text that findDoubts was asked for, by digest
}

// findDoubts returns checker.Doubts of a published version. Each is checked once: the results are small, and no
// new ones come often.
func (cs *checkCache) findDoubts(ctx context.Context, d *flow.Definition) (doubts []flow.Flaw, err error) {
	digest := flow.Digest(d.Text())
	if known, ok := cs.doubts.Load(digest); ok {
		return known.([]flow.Flaw), nil
	}
	err = cs.turn.do(ctx, func() error {
		doubts = checker.Doubts(d)
		cs.doubts.Store(digest, doubts)
		return nil
	})
	return doubts, err
}

// check returns checkDefinition's result for d, from the cache if possible. A check that has begun is finished and
// cached even if ctx ends.
func (cs *checkCache) check(ctx context.Context, d *flow.Definition) (*checkResult, error) {
	digest := flow.Digest(d.Text())
	c := cs.find(digest)
	if c != nil {
		return c, nil
	}
	err := cs.turn.do(ctx, func() error {
		if c = cs.find(digest); c == nil { // another request may have checked it meanwhile
			c = checkDefinition(d, digest)
			cs.add(c)
		}
		return nil
	})
	return c, err
}

// find returns the cached result for a digest and marks it as recently used, or returns nil.
func (cs *checkCache) find(digest string) *checkResult {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	i := slices.IndexFunc(cs.results, func(c *checkResult) bool { return c.digest == digest })
	if i < 0 {
		return nil
	}
	c := cs.results[i]
	cs.results = append(slices.Delete(cs.results, i, i+1), c)
	return c
}

// add caches a result, and evicts the least recently used ones beyond the limits.
func (cs *checkCache) add(c *checkResult) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.results = append(cs.results, c)
	steps := slicex.Sum(cs.results, func(c *checkResult) int { return c.steps })
	for len(cs.results) > maxCachedTexts || steps > maxCachedSteps {
		steps -= cs.results[0].steps
		cs.results = slices.Delete(cs.results, 0, 1)
	}
}
