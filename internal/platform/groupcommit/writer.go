// Package groupcommit batches writes: items that arrive while a transaction runs share the next one. Where all
// commits wait for one lock anyway, this saves an fsync and the statements per item.
package groupcommit

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"time"
)

// Writer writes items in batches, in order of arrival.
type Writer[T any] struct {
	// Write writes a batch atomically: all items, or none and an error. It stores results in the items. Its context
	// has the values of the first item's context, and its own timeout.
	Write func(ctx context.Context, items []T) error
	// Key returns an item's key. Items with the same key never share a batch. If Key is nil, any items may.
	Key func(item T) string
	// Most is the maximum size of a batch.
	Most int
	// Budget is the timeout of a batch, so that an unresponsive database does not block the items queued behind it.
	Budget time.Duration

	mu      sync.Mutex
	waiting []entry[T]
	running bool
	idle    sync.WaitGroup
}

type entry[T any] struct {
	item   T
	caller context.Context // for its values
	done   chan error
}

// Do queues an item and blocks until it is written or ctx ends. If ctx ends first, the item may still be written, and
// the caller must not access it.
func (w *Writer[T]) Do(ctx context.Context, item T) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	e := entry[T]{item: item, caller: ctx, done: make(chan error, 1)}
	w.mu.Lock()
	w.waiting = append(w.waiting, e)
	if !w.running {
		w.running = true
		w.idle.Go(w.run)
	}

	w.mu.Unlock()
	select {
	case err := <-e.done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Wait blocks until all queued items are written. Call it after the last Do and before closing what Write writes to.
func (w *Writer[T]) Wait() { w.idle.Wait() }

// run writes batches until the queue is empty.
func (w *Writer[T]) run() {
	for batch := w.takeBatch(); len(batch) > 0; batch = w.takeBatch() {
		w.writeOrSplit(batch)
	}
}

// takeBatch removes from the queue and returns up to w.Most items with distinct keys. If there is none, it
// clears w.running.
func (w *Writer[T]) takeBatch() []entry[T] {
	w.mu.Lock()
	defer w.mu.Unlock()

	var batch, rest []entry[T]
	taken := map[string]bool{}
	for _, e := range w.waiting {
		key := ""
		if w.Key != nil {
			key = w.Key(e.item)
		}
		if len(batch) == w.Most || (w.Key != nil && taken[key]) {
			rest = append(rest, e)
			continue
		}
		taken[key] = true
		batch = append(batch, e)
	}

	w.waiting, w.running = rest, len(batch) > 0
	return batch
}

// writeOrSplit writes a batch and sends each caller the result. If the batch fails it retries each item alone, so
// only bad items fail.
func (w *Writer[T]) writeOrSplit(batch []entry[T]) {
	err := w.writeBatch(batch)
	if err != nil && len(batch) > 1 {
		for _, e := range batch {
			w.writeOrSplit([]entry[T]{e})
		}
		return
	}
	for _, e := range batch {
		e.done <- err
	}
}

// writeBatch calls w.Write with the timeout w.Budget, ignoring the callers' cancellation. It returns a
// panic as an error.
func (w *Writer[T]) writeBatch(batch []entry[T]) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("write: %v\n%s", p, debug.Stack())
		}
	}()
	items := make([]T, len(batch))
	for i, e := range batch {
		items[i] = e.item
	}
	ctx, cancel := context.WithTimeoutCause(context.WithoutCancel(batch[0].caller), w.Budget,
		errors.New("the database took too long"))
	defer cancel()
	return w.Write(ctx, items)
}
