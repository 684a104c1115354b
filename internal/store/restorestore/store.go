// Package restorestore detects and records that the database was restored from a backup, so that no case number or
// position of the feed is given out twice. Begin with [Store.RecordRestore].
package restorestore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// Reader has the methods that only read.
type Reader struct {
	db *db.Reader
}

// Store reads and writes.
type Store struct {
	*Reader
	db   *db.DB
	core *store.Store
}

// New returns the store on the core's database.
func New(core *store.Store) *Store {
	return &Store{Reader: &Reader{db: core.ReadDB()}, db: core.DB(), core: core}
}
