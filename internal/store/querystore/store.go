// Package querystore answers questions about many cases at once: the lists of cases and tasks, their counts, and the
// reports and indicators. They share their conditions, such as what is late and which unit answers for it, so that a
// figure opens exactly the cases that it counts.
//
// Begin with [Reader.Cases] or [Reader.Tasks] for a list, [Reader.Overview] for a report, and [Reader.IndicatorTally]
// for an indicator.
package querystore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/awaitedstore"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/registerstore"
)

// Reader has the methods that only read.
type Reader struct {
	db        *db.Reader
	core      *store.Reader
	awaited   *awaitedstore.Reader
	registers *registerstore.Reader
}

// NewReader returns the reader on the core's database.
func NewReader(core *store.Reader) *Reader {
	return &Reader{
		db:        core.ReadDB(),
		core:      core,
		awaited:   awaitedstore.NewReader(core),
		registers: registerstore.NewReader(core),
	}
}

// Store reads and writes.
type Store struct {
	*Reader
	db *db.DB
}

// New returns the store on the core's database.
func New(core *store.Store) *Store {
	return &Store{Reader: NewReader(core.Reader()), db: core.DB()}
}
