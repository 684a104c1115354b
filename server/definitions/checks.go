package definitions

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"gongzhi/procedure/flow"
)

// The paths of a definition are what takes memory and rehearsal time, so both are bounded by the number of their steps.
const (
	maxSteps       = 300_000 // of one definition
	maxCachedSteps = 400_000
	maxCachedTexts = 32
)

// checkResult holds the findings that depend only on the text of a definition. It is never modified.
type checked struct {
	digest   string
	flaws    []flow.Flaw // the checker's; with any there are no paths
	unlawful []flow.Flaw
	ways     []flow.Way
	told     []string // the paths in words
	steps    int
}

func check(d *flow.Definition, digest string) *checked {
	proof := flow.Check(d)
	c := &checked{digest: digest, flaws: proof.Flaws}
	for _, way := range proof.Ways {
		c.steps += len(way.Steps)
	}
	if c.steps > maxSteps {
		c.flaws = []flow.Flaw{{Code: "size", Message: fmt.Sprintf("各条路加起来要办 %d 次，最多能预演 %d 次：请减少答复或定期办理的次数，或者拆成两个事项", c.steps, maxSteps)}}
		c.steps = 0
	}
	if len(c.flaws) > 0 {
		return c
	}
	c.ways, c.unlawful = proof.Ways, flow.Unlawful(d)
	for _, way := range c.ways {
		c.told = append(c.told, d.Told(way))
	}
	return c
}

// turn lets one check, or one path of a rehearsal, use a processor at a time. Waiters are served in order, so a short job never waits
// for the whole of a long one.
type turn chan struct{}

func (t turn) do(ctx context.Context, work func() error) error {
	select {
	case t <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-t }()
	return work()
}

// checkCache caches a process's check results, the most recently used last.
type checks struct {
	turn turn
	mu   sync.Mutex
	kept []*checked
}

// check returns the result for a definition, from the cache if possible. A check that has begun is finished and cached, even if its
// request ends.
func (cs *checks) of(ctx context.Context, d *flow.Definition) (*checked, error) {
	digest := flow.Digest(d.Text())
	c := cs.find(digest)
	if c != nil {
		return c, nil
	}
	err := cs.turn.do(ctx, func() error {
		if c = cs.find(digest); c == nil { // another request may have checked it meanwhile
			c = check(d, digest)
			cs.keep(c)
		}
		return nil
	})
	return c, err
}

func (cs *checks) find(digest string) *checked {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	i := slices.IndexFunc(cs.kept, func(c *checked) bool { return c.digest == digest })
	if i < 0 {
		return nil
	}
	c := cs.kept[i]
	cs.kept = append(slices.Delete(cs.kept, i, i+1), c)
	return c
}

func (cs *checks) keep(c *checked) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.kept = append(cs.kept, c)
	steps := 0
	for _, c := range cs.kept {
		steps += c.steps
	}
	for len(cs.kept) > maxCachedTexts || steps > maxCachedSteps {
		steps -= cs.kept[0].steps
		cs.kept = slices.Delete(cs.kept, 0, 1)
	}
}
