package engine

import (
	"context"
	"sync"
)

// maxInFlight is how many commands a program sends to one case at a time. Temporal admits ten updates to a workflow
// and rejects the rest, which then back off for seconds. A case takes one command at a time anyway, so three
// servers can share the ten.
const maxInFlight = 3

// caseLimiter is a semaphore for each case that has senders. The zero value is ready for use.
type caseLimiter struct {
	mu    sync.Mutex
	cases map[string]*caseSlots
}

type caseSlots struct {
	taken   chan struct{}
	senders int // those that have a slot or wait for one
}

// do calls f when the case has a free slot. It returns the context's error if that ends first.
func (l *caseLimiter) do(ctx context.Context, number string, f func() error) error {
	slots := l.addSender(number)
	defer l.removeSender(number, slots)
	select {
	case slots.taken <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-slots.taken }()
	return f()
}

// addSender counts one more sender for a case, and returns the case's semaphore. It does not take a slot.
func (l *caseLimiter) addSender(number string) *caseSlots {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cases == nil {
		l.cases = map[string]*caseSlots{}
	}
	if l.cases[number] == nil {
		l.cases[number] = &caseSlots{taken: make(chan struct{}, maxInFlight)}
	}
	l.cases[number].senders++
	return l.cases[number]
}

// removeSender undoes addSender, and drops the semaphore when the case has no sender left.
func (l *caseLimiter) removeSender(number string, slots *caseSlots) {
	l.mu.Lock()
	defer l.mu.Unlock()
	slots.senders--
	if slots.senders == 0 {
		delete(l.cases, number)
	}
}
