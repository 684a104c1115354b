package ballot

import (
	"context"
	"fmt"
	"sync"

	"golang.org/x/mod/sumdb/tlog"
)

const pageSize = 2000

type leafReader interface {
	Leaves(ctx context.Context, number string, from int64, limit int) ([]LeafRow, error)
}

// Ledger is the in-memory RFC 6962 Merkle tree over the leaves of one poll, 64 bytes per leaf. It loads the leaves
// lazily and incrementally, and is safe for concurrent use.
type Ledger struct {
	number string
	from   leafReader
	gaps   int // Poll.Gaps when the ledger was cached

	extending sync.Mutex // lets only one goroutine read new leaves
	signing   sync.Mutex // one goroutine signs; guards last
	last      *Checkpoint

	mu     sync.RWMutex
	hashes []tlog.Hash // indexed as tlog.StoredHashIndex numbers them; what is written never changes
	size   int64
}

// NewLedger returns the ledger of a poll, with no leaves loaded.
func NewLedger(number string, from leafReader) *Ledger { return &Ledger{number: number, from: from} }

// Extend loads the leaves accepted since the last call, and returns the new size.
func (l *Ledger) Extend(ctx context.Context) (int64, error) {
	l.extending.Lock()
	defer l.extending.Unlock()

	size, hashes := l.snapshot()
	for {
		rows, err := l.from.Leaves(ctx, l.number, size, pageSize)
		if err != nil {
			return 0, fmt.Errorf("leaves of %s from %d: %w", l.number, size, err)
		}

		for _, row := range rows {
			if row.Index != size {
				return 0, fmt.Errorf("ledger of %s: leaf %d is missing", l.number, size)
			}
			// Readers hold a shorter slice of the same array, in which nothing changes.
			added, err := tlog.StoredHashes(size, []byte(row.Text), newHashReader(hashes))
			if err != nil {
				return 0, fmt.Errorf("ledger of %s: %w", l.number, err)
			}
			hashes = append(hashes, added...)
			size++
		}

		l.mu.Lock()
		l.size, l.hashes = size, hashes
		l.mu.Unlock()
		if len(rows) < pageSize {
			return size, nil
		}
	}
}

// Root returns the root of the tree over the first size leaves, which must have been loaded.
func (l *Ledger) Root(size int64) (tlog.Hash, error) {
	known, hashes := l.snapshot()
	if size < 0 || size > known {
		return tlog.Hash{}, fmt.Errorf("ledger of %s has %d leaves, not %d", l.number, known, size)
	}
	return tlog.TreeHash(size, newHashReader(hashes))
}

// Prove returns the inclusion proof of the leaf at index in the tree over the first size leaves.
func (l *Ledger) Prove(size, index int64) (tlog.RecordProof, error) {
	known, hashes := l.snapshot()
	if size > known {
		return nil, fmt.Errorf("ledger of %s has %d leaves, not %d", l.number, known, size)
	}
	return tlog.ProveRecord(size, index, newHashReader(hashes))
}

// snapshot returns the number of loaded leaves and the tree's hashes, which the caller must not modify.
func (l *Ledger) snapshot() (int64, []tlog.Hash) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.size, l.hashes
}

func newHashReader(hashes []tlog.Hash) tlog.HashReader {
	return tlog.HashReaderFunc(func(indexes []int64) ([]tlog.Hash, error) {
		found := make([]tlog.Hash, len(indexes))
		for i, index := range indexes {
			if index < 0 || index >= int64(len(hashes)) {
				return nil, fmt.Errorf("no hash %d of %d", index, len(hashes))
			}
			found[i] = hashes[index]
		}
		return found, nil
	})
}
