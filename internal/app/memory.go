package app

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"

	sdkworker "go.temporal.io/sdk/worker"

	"gongzhi/internal/jobs"
)

// SoftMemory is the soft memory limit of the Go runtime. Freezing a roll of a million lines makes much garbage; near
// the limit it is collected at once instead of when the heap has doubled. Live data may exceed the limit.
const SoftMemory = 768 << 20

// MaxMemory is how far the soft limit may be raised under load. It leaves 256 MiB of 2 GiB for the program's
// file and for SQLite.
const MaxMemory = 1792 << 20

// MaxCachedCases is how many cases a worker of a cluster keeps in memory if GOMEMLIMIT leaves room: the default of the
// SDK. A case that is not cached is replayed when it moves.
const MaxCachedCases = 10_000

// cachedCaseSize is the heap and the stacks of an ordinary cached case. Such cases take at most a third of
// the memory limit.
const cachedCaseSize = 128 << 10

// LimitMemory sets the process's soft memory limit, and limits the workflow cache to cachedCases, or fewer if memory is
// short. Until ctx ends, a goroutine raises the memory limit under heavy garbage collection (unless GOMEMLIMIT is set)
// and releases memory when the program is idle. Call it before any worker is created, also the embedded engine's: the
// first worker fixes the cache's size.
func LimitMemory(ctx context.Context, cachedCases int) {
	l := memoryLimit{least: SoftMemory, most: MaxMemory}
	if os.Getenv("GOMEMLIMIT") != "" {
		l.least = debug.SetMemoryLimit(-1) // a negative value only reads the limit
		l.most = l.least
	}
	debug.SetMemoryLimit(l.least)
	sdkworker.SetStickyWorkflowCacheSize(min(int(l.most/3/cachedCaseSize), cachedCases))
	go l.adjustPeriodically(ctx)
}

// memoryLimit is the range of the soft memory limit, in bytes.
type memoryLimit struct{ least, most int64 }

const (
	memoryEvery   = 2 * time.Second
	idleTicks     = 4        // a program is idle if for so long
	idleAllocs    = 24 << 20 // it has allocated less than this
	minReleasable = 8 << 20  // free memory that is worth a collection
	minHeadroom   = 64 << 20 // garbage between two collections
)

// paceGC sets the GC percentage so that a small heap may grow by minHeadroom between collections, unless GOGC is set.
// The default cost a fifth of all work; much more headroom would stay resident after the work, because live data is
// spread over all its pages.
func paceGC() {
	if os.Getenv("GOGC") != "" {
		return
	}
	s := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/stack:bytes"}}
	metrics.Read(s)
	debug.SetGCPercent(gcPercent(s[0].Value.Uint64() + s[1].Value.Uint64()))
}

// gcPercent returns the GOGC value, from 100 to 300, that lets live bytes grow by minHeadroom.
func gcPercent(live uint64) int { return int(min(max(100*minHeadroom/max(live, 1), 100), 300)) }

// All of a large table stays in use while it is read, so the usual GC percentage would double its memory.
const (
	tableHeap    = 190_000_000 // bytes by which the heap may grow for a table before garbage is collected more often
	lowGCPercent = 10          // for a table that needs more than tableHeap
	tableEvery   = 20 * time.Millisecond
)

// paceGCForTable lowers the GC percentage as far as is needed to stay within tableHeap, until restore is called. Calls
// must not overlap.
func paceGCForTable() (restore func()) {
	before := readHeapStats()
	ctx, stop := context.WithCancel(context.Background())
	var pacing sync.WaitGroup

	pacing.Go(func() {
		jobs.Repeat(ctx, tableEvery, func() {
			now := readHeapStats()
			percent := min(gcPercentWithin(before.live+tableHeap, now.live), before.gcPercent)
			if percent != now.gcPercent {
				debug.SetGCPercent(int(percent))
			}
		})
	})
	return func() {
		stop()
		pacing.Wait()
		debug.SetGCPercent(int(before.gcPercent))
	}
}

// gcPercentWithin returns the GOGC value that lets live bytes grow to most, but at least lowGCPercent.
func gcPercentWithin(most, live uint64) uint64 {
	room := most - min(most, live)
	return max(100*room/max(live, 1), lowGCPercent)
}

// adjustPeriodically runs until ctx ends. It calls paceGC, raises the soft limit while garbage collection dominates,
// and lowers it and releases memory when the program is idle. The runtime would collect only after two idle minutes,
// and release memory slowly.
func (l memoryLimit) adjustPeriodically(ctx context.Context) {
	last := readHeapStats()
	before := last
	leastUsual := min(last.gcPercent, 100) // only paceGCForTable sets less
	ticks := 0

	jobs.Repeat(ctx, memoryEvery, func() {
		now := readHeapStats()
		if now.gcPercent < leastUsual { // the many collections are intended
			last = now
			return
		}

		ticks++
		paceGC() // not during the start: what it leaves in use stays for good, and should lie close together
		if now.isGCHeavy(last) {
			debug.SetMemoryLimit(l.raisedLimit(debug.SetMemoryLimit(-1)))
		}

		last = now
		if ticks%idleTicks != 0 {
			return
		}

		if now.isIdleSince(before) {
			debug.SetMemoryLimit(l.idleLimit(now.live))
			if now.spare > minReleasable {
				debug.FreeOSMemory()
			}
		}

		before = now
	})
}

// raisedLimit returns 1.5 times the current limit, which is passed in bytes, but at most l.most and never less than
// the current limit.
func (l memoryLimit) raisedLimit(is int64) int64 { return max(is, min(is+is/2, l.most)) }

// idleLimit returns the soft limit for an idle program: twice the live bytes, within l's range. With less, a worker
// with thousands of cached cases would begin the morning's reminders by collecting all the time.
func (l memoryLimit) idleLimit(live uint64) int64 { return min(max(l.least, 2*int64(live)), l.most) }

// heapStats holds the runtime's memory figures in bytes, and its CPU times in seconds.
type heapStats struct {
	allocs    uint64 // allocated since the start
	live      uint64 // heap and stacks in use after the last collection
	spare     uint64 // garbage since the last collection, and free memory that has not been released
	gcTime    float64
	userTime  float64 // without garbage collection
	gcPercent uint64
}

func readHeapStats() heapStats {
	s := []metrics.Sample{
		{Name: "/gc/heap/allocs:bytes"},
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"},
		{Name: "/memory/classes/heap/free:bytes"},
		{Name: "/cpu/classes/gc/total:cpu-seconds"},
		{Name: "/cpu/classes/gc/mark/idle:cpu-seconds"},
		{Name: "/cpu/classes/user:cpu-seconds"},
		{Name: "/memory/classes/heap/stacks:bytes"},
		{Name: "/gc/gogc:percent"},
	}

	metrics.Read(s)
	held := s[2].Value.Uint64() + s[3].Value.Uint64()
	return heapStats{
		allocs:    s[0].Value.Uint64(),
		live:      s[1].Value.Uint64() + s[7].Value.Uint64(),
		spare:     held - min(held, s[1].Value.Uint64()),
		gcTime:    s[4].Value.Float64() - s[5].Value.Float64(),
		userTime:  s[6].Value.Float64(),
		gcPercent: s[8].Value.Uint64(),
	}
}

// isGCHeavy reports whether garbage collection has taken more than a quarter of the CPU time since an earlier reading.
func (h heapStats) isGCHeavy(since heapStats) bool {
	return 3*(h.gcTime-since.gcTime) > h.userTime-since.userTime
}

// isIdleSince reports whether the program has allocated less than idleAllocs bytes since an earlier reading.
func (h heapStats) isIdleSince(since heapStats) bool { return h.allocs-since.allocs < idleAllocs }
