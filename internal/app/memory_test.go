package app

import (
	"runtime"
	"runtime/debug"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestHeap(t *testing.T) {
	t.Parallel()
	before := heapStats{allocs: 1 << 30, gcTime: 10, userTime: 40}
	require.True(t, heapStats{allocs: 1<<30 + 1<<20}.isIdleSince(before))
	require.False(t, heapStats{allocs: 1<<30 + 100<<20}.isIdleSince(before), "it works")

	require.True(t, heapStats{gcTime: 12, userTime: 45}.isGCHeavy(before), "two of seven seconds")
	require.False(t, heapStats{gcTime: 11, userTime: 45}.isGCHeavy(before), "it sweeps little")
	require.False(t, before.isGCHeavy(before), "nothing was done")

	l := memoryLimit{least: SoftMemory, most: MaxMemory}
	require.Equal(t, int64(1152<<20), l.raisedLimit(SoftMemory))
	require.Equal(t, int64(MaxMemory), l.raisedLimit(MaxMemory-1))
	require.Equal(t, int64(4<<30), l.raisedLimit(4<<30), "never tighter than it is")
	require.Equal(t, int64(SoftMemory), l.idleLimit(100<<20))
	require.Equal(t, int64(1600<<20), l.idleLimit(800<<20), "many cached cases")
	require.Equal(t, int64(MaxMemory), l.idleLimit(2<<30))
	fixed := memoryLimit{least: SoftMemory, most: SoftMemory}
	require.Equal(t, int64(SoftMemory), fixed.raisedLimit(SoftMemory), "whoever sets one has it")
	require.Equal(t, int64(SoftMemory), fixed.idleLimit(1<<30))
}

func TestGCPercent(t *testing.T) {
	t.Parallel()
	for live, want := range map[uint64]int{0: 300, 8 << 20: 300, 32 << 20: 200, 64 << 20: 100, 1 << 30: 100} {
		require.Equal(t, want, gcPercent(live), live)
	}
}

// TestShort: a process that does little but sweep is seen as such.
func TestShort(t *testing.T) { // alone: it takes the limit away from other tests
	type node struct{ next [8]*node }
	kept := make([]*node, 1<<20) // 64 MiB in use, each piece of which has to be looked at: the limit leaves little room
	for i := range kept {
		kept[i] = &node{}
		for n := range kept[i].next {
			kept[i].next[n] = kept[i*n/8]
		}
	}
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(96 << 20))

	before := readHeapStats()
	require.Eventually(t, func() bool {
		for i := range 1 << 15 {
			kept[i] = &node{next: kept[i].next}
		}
		return readHeapStats().isGCHeavy(before)
	}, time.Minute, time.Millisecond)
}

// TestHeapNow: what work leaves behind is seen, and can be given back.
func TestHeapNow(t *testing.T) { // alone: other tests work meanwhile
	debug.FreeOSMemory()
	before := readHeapStats()
	left := make([]byte, 64<<20)
	for i := 0; i < len(left); i += 4096 {
		left[i] = 1
	}
	require.GreaterOrEqual(t, readHeapStats().allocs-before.allocs, uint64(64<<20))
	runtime.KeepAlive(left)
	left = nil
	runtime.GC()
	held := readHeapStats().spare
	debug.FreeOSMemory()
	require.Less(t, readHeapStats().spare+32<<20, held)
}

func TestOnlyALargeHeapIsCollectedOften(t *testing.T) {
	t.Parallel()
	require.EqualValues(t, 400, gcPercentWithin(250, 50))
	require.EqualValues(t, 25, gcPercentWithin(250, 200))
	require.EqualValues(t, lowGCPercent, gcPercentWithin(250, 240))
	require.EqualValues(t, lowGCPercent, gcPercentWithin(250, 900))
}

func TestPaceGCForTable(t *testing.T) { // alone: the percentage is that of the process
	runtime.GC()
	before := readHeapStats().gcPercent
	restore := paceGCForTable()
	table := make([]byte, 2*tableHeap)
	runtime.GC()
	require.Eventually(t, func() bool { return readHeapStats().gcPercent == lowGCPercent }, time.Minute, tableEvery)
	runtime.KeepAlive(table)
	restore()
	require.Equal(t, before, readHeapStats().gcPercent)
}
