package worker

import (
	"context"
	"sync"
	"time"
)

// Ticker calls a function at intervals in a goroutine of its own. Calls never overlap.
type Ticker struct {
	Every time.Duration
	Do    func(ctx context.Context) // ctx ends with Stop

	stop context.CancelFunc
	done sync.WaitGroup
}

// Start runs the ticker in the background until Stop.
func (t *Ticker) Start() error {
	ctx, stop := context.WithCancel(context.Background())
	t.stop = stop
	t.done.Go(func() {
		for tick := time.Tick(t.Every); ; {
			select {
			case <-ctx.Done():
				return
			case <-tick:
			}
			t.Do(ctx)
		}
	})
	return nil
}

// Stop ends the ticker and waits for a call in progress.
func (t *Ticker) Stop() {
	t.stop()
	t.done.Wait()
}
