package suppliers

import (
	"context"
	"sync"
)

// uploads lets each supplier send one form with files at a time. That bounds the memory that one account can hold, and
// makes a repeated request see the result of the first.
type uploads struct {
	running sync.Map // supplier id → channel that is closed at the end
}

// begin waits until the supplier has no upload running, and registers a new one. The caller must call
// end to release it.
func (u *uploads) begin(ctx context.Context, supplier string) (end func(), err error) {
	done := make(chan struct{})
	for {
		other, busy := u.running.LoadOrStore(supplier, done)
		if !busy {
			return func() {
				u.running.Delete(supplier)
				close(done)
			}, nil
		}
		ended, _ := other.(chan struct{})
		select {
		case <-ended:
		case <-ctx.Done():
			return func() {}, ctx.Err()
		}
	}
}
