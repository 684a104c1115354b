package memengine

import (
	"context"
	"sync"
)

type callerKey struct{}

// AsOneCaller returns a context whose queries and updates reach the engine one at a time, also from several goroutines.
// A lock of the whole engine would not do, because activities and hooks call it while an update is running.
func AsOneCaller(ctx context.Context) context.Context {
	return context.WithValue(ctx, callerKey{}, &sync.Mutex{})
}

// takeTurn waits for the other calls of the same caller, and returns the function that lets the next one go on.
func takeTurn(ctx context.Context) (release func()) {
	turn, ok := ctx.Value(callerKey{}).(*sync.Mutex)
	if !ok {
		return func() {}
	}
	turn.Lock()
	return turn.Unlock
}
