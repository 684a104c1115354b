package definitions

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A rehearsal simulates every path through a draft definition before it is published. This file runs rehearsals as
// background jobs and reports their progress.

// maxRehearsals is how many rehearsals a process runs at once. Each keeps the paths of its definition in memory.
const maxRehearsals = 4

// RehearsalProgress says how far the rehearsal of all paths of a draft has come.
type RehearsalProgress struct {
	Done     int  `json:"done" doc:"the number of paths that have been rehearsed"`
	Total    int  `json:"total"`
	Finished bool `json:"finished" doc:"whether the rehearsal is over, so that publishing and reviewing need not wait for it"`
}

// rehearsal is a background job that plays all paths of a draft.
type rehearsal struct {
	key    string // identifies the inputs: the definition's digest and the roles that are held
	done   atomic.Int64
	cancel context.CancelFunc
	ended  chan struct{}
	err    error // is set before ended is closed
}

// rehearsals holds the latest rehearsal of each procedure. It lives in memory: another process, or this one after a
// restart, rehearses anew.
type rehearsals struct {
	turn    cpuTurn
	slots   chan struct{}
	running sync.WaitGroup
	mu      sync.Mutex
	latest  map[procedure.Kind]*rehearsal
}

func newRehearsals(t cpuTurn) *rehearsals {
	return &rehearsals{turn: t, slots: make(chan struct{}, maxRehearsals), latest: map[procedure.Kind]*rehearsal{}}
}

// startAndWait starts a rehearsal (see start) unless one with key exists, and returns its progress when it or ctx ends.
// The job outlives ctx. A failure is returned once and then forgotten, so that the next request tries again.
func (rs *rehearsals) startAndWait(
	ctx context.Context, kind procedure.Kind, key string, total int, play func(context.Context, int) error,
) (RehearsalProgress, error) {
	progress := RehearsalProgress{Total: total}
	r := rs.findOrCancelStale(kind, key)
	if r == nil {
		select {
		case rs.slots <- struct{}{}:
			r = rs.start(kind, key, total, play)
		case <-ctx.Done():
			return progress, nil
		}
	}

	select {
	case <-r.ended:
	case <-ctx.Done():
	}

	select {
	case <-r.ended:
		if r.err != nil {
			rs.forget(kind, r)
		}
		return RehearsalProgress{Done: total, Total: total, Finished: r.err == nil}, r.err
	default:
		progress.Done = int(r.done.Load())
		return progress, nil
	}
}

// findOrCancelStale returns a procedure's rehearsal if it has the given key. Otherwise it cancels that
// rehearsal and returns nil.
func (rs *rehearsals) findOrCancelStale(kind procedure.Kind, key string) *rehearsal {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return rs.findOrCancelStaleLocked(kind, key)
}

// findOrCancelStaleLocked is findOrCancelStale for a caller that holds rs.mu.
func (rs *rehearsals) findOrCancelStaleLocked(kind procedure.Kind, key string) *rehearsal {
	r := rs.latest[kind]
	if r == nil || r.key == key {
		return r
	}
	r.cancel()
	delete(rs.latest, kind)
	return nil
}

// start returns the procedure's rehearsal with key, or starts one that calls play for paths 0 to total-1 in the
// background. The caller must have acquired one of rs.slots, which is released when the new job ends, or at
// once if none is started.
func (rs *rehearsals) start(
	kind procedure.Kind, key string, total int, play func(context.Context, int) error,
) *rehearsal {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if r := rs.findOrCancelStaleLocked(kind, key); r != nil {
		<-rs.slots
		return r
	}

	ctx, cancel := context.WithCancel(context.Background())
	r := &rehearsal{key: key, cancel: cancel, ended: make(chan struct{})}
	rs.latest[kind] = r

	rs.running.Go(func() {
		defer func() {
			if p := recover(); p != nil {
				r.err = fmt.Errorf("rehearsal of %s: panic: %v", kind, p)
			}
			cancel()
			<-rs.slots
			close(r.ended)
		}()
		for way := 0; way < total && r.err == nil; way++ {
			r.err = rs.turn.do(ctx, func() error { return play(ctx, way) })
			if ctx.Err() != nil {
				r.err = record.StaleDefinition()
			}
			r.done.Add(1)
		}
	})

	return r
}

// forget removes r if it is still the procedure's latest rehearsal.
func (rs *rehearsals) forget(kind procedure.Kind, r *rehearsal) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.latest[kind] == r {
		delete(rs.latest, kind)
	}
}

// close stops all rehearsals and waits for them.
func (rs *rehearsals) close() {
	rs.mu.Lock()
	for _, r := range rs.latest {
		r.cancel()
	}
	rs.mu.Unlock()
	rs.running.Wait()
}
